package apidrive.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;

import apidrive.common.sql.Sql;
import apidrive.directory.right.Caller;

/** The log of changes: one row of {@code change} for each change of a file or folder. */
public final class ChangeTable {
    static final Duration RETENTION = Duration.ofDays(365);
    /** The log of a private space keeps at least the time for which its trash keeps files. */
    static final Duration MIN_PRIVATE_RETENTION = Duration.ofDays(30);
    private static final Duration MIN_PUBLIC_RETENTION = Duration.ofDays(1);
    private static final int ABBREVIATED_BYTES = 255;  // with its row, less than the 512 bytes of a public entry
    private static final String ELLIPSIS = "…";

    private static final String INSERT = """
            INSERT INTO directory.change (space, at, actor, client, action, path) VALUES (?, ?, ?, ?::cidr, ?, ?)""";
    private static final String DELETE = "DELETE FROM directory.change WHERE at < ?";
    private static final String DELETE_OF_SPACE = DELETE + " AND space = ?";

    private ChangeTable() {
    }

    /** Adds a row in the transaction that makes the change. */
    public static void add(Connection connection, int space, Caller caller, Instant now, String action,
            String path) throws SQLException {
        Sql.run(connection, INSERT, space, now, caller.name(), caller.client(), action, path);
    }

    /** Returns a path for a row that no limit refuses: at most 255 bytes, without the middle of a longer one. */
    public static String abbreviate(FilePath path) {
        byte[] bytes = path.toString().getBytes(UTF_8);
        if (bytes.length <= ABBREVIATED_BYTES) {
            return path.toString();
        }
        int end = (ABBREVIATED_BYTES - ELLIPSIS.getBytes(UTF_8).length) / 2;
        return (new String(bytes, 0, end, UTF_8) + ELLIPSIS + new String(bytes, bytes.length - end, end, UTF_8))
                .replace("\uFFFD", "");  // the remains of a character that was cut
    }

    /** Makes room in a space: deletes its rows that are older than 30 days, or in a public space than one day. */
    static void shorten(Connection connection, int space, boolean isPublic, Instant now) throws SQLException {
        Sql.run(connection, DELETE_OF_SPACE, now.minus(isPublic ? MIN_PUBLIC_RETENTION : MIN_PRIVATE_RETENTION),
                space);
    }

    /** Deletes rows that are older than a year. */
    static void deleteOld(Connection connection, Instant now) throws SQLException {
        Sql.run(connection, DELETE, now.minus(RETENTION));
    }
}
