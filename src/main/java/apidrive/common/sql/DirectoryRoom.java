package apidrive.common.sql;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * The {@link Disk#roomForRows} of the directory's disk, as its node has reported it a second or two ago.
 * {@link Long#MAX_VALUE} for an external PostgreSQL.
 */
public record DirectoryRoom(long bytes) {
    public static final DirectoryRoom UNKNOWN = new DirectoryRoom(Long.MAX_VALUE);

    /** Reads the room through a connection to the directory. */
    public static DirectoryRoom read(Connection connection) throws SQLException {
        return Sql.first(connection, "SELECT directory.disk_room()", row -> new DirectoryRoom(row.getLong(1)))
                .orElseThrow();
    }

    /** Throws NO_FREE_SLOT if new rows would take from the reserve. */
    public void requireNotFull() {
        if (bytes <= 0) {
            throw Disk.refusal("is full");
        }
    }

    /** Throws NO_FREE_SLOT if the reserve is used up too. The rest stays for sign-ins and resets. */
    public void requireNotExhausted() {
        if (bytes == Disk.EXHAUSTED) {
            throw Disk.refusal("is so full that it accepts no changes");
        }
    }
}
