package apidrive.directory.files.version;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

/** The pieces of an upload that the object store has confirmed. They are deleted unless a transaction records them. */
public interface UncommittedPieces {
    /**
     * Records the pieces, in the transaction that adds the content or part with this pin. Throws STORE_UNAVAILABLE if
     * their deletion has begun.
     *
     * @param content empty for a part, which has none yet
     */
    void commit(Connection connection, int space, UUID pin, Optional<UUID> content) throws SQLException;
}
