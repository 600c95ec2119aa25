package apidrive.directory.files.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.right.Caller;

/**
 * Decides which items of a trash were deleted together. Sync tools delete a folder file by file, so a group has the
 * items that one client has deleted without a long pause. The calling method owns the transaction.
 */
public final class TrashGroups {
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);
    private static final int LOCK_CLASS = 0x74726173;  // "tras"; the locks of spaces have one key, and never collide

    private static final String LAST = """
            SELECT group_id FROM directory.trash WHERE deleted_by = ? AND space = ? AND deleted_at > ?
             ORDER BY deleted_at DESC LIMIT 1""";
    private static final String LOCK = "SELECT pg_advisory_xact_lock(%d, hashtext(?))".formatted(LOCK_CLASS);

    private TrashGroups() {
    }

    /** The value of {@code deleted_by}. What a client has moved away is never in a group with what it has deleted. */
    public static String client(Caller caller, boolean isMoved) {
        return caller.name() + " " + caller.client() + (isMoved ? " move" : "");
    }

    /** Returns the group of a new item. A new group makes the client's other deletions wait until the commit. */
    public static UUID find(Connection connection, int space, String client, Instant now) throws SQLException {
        Optional<UUID> group = last(connection, space, client, now);
        if (group.isPresent()) {
            return group.get();
        }
        Sql.rows(connection, LOCK, row -> row, space + " " + client);
        return last(connection, space, client, now).orElseGet(UUID::randomUUID);
    }

    private static Optional<UUID> last(Connection connection, int space, String client, Instant now)
            throws SQLException {
        return Sql.first(connection, LAST, Sql::uuid, client, space, now.minus(MAX_PAUSE));
    }
}
