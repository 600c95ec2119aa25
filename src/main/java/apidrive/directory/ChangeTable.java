package apidrive.directory;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;

import apidrive.common.sql.Sql;
import apidrive.directory.right.Caller;

/** The log of changes: one row of {@code change} for each change of a file or folder. */
public final class ChangeTable {
    static final Duration RETENTION = Duration.ofDays(365);

    private static final String INSERT = """
            INSERT INTO directory.change (space, at, actor, client, action, path) VALUES (?, ?, ?, ?::cidr, ?, ?)""";
    private static final String DELETE = "DELETE FROM directory.change WHERE at < ?";

    private ChangeTable() {
    }

    /** Adds a row in the transaction that makes the change. */
    public static void add(Connection connection, int space, Caller caller, Instant now, String action,
            String path) throws SQLException {
        Sql.run(connection, INSERT, space, now, caller.name(), caller.client(), action, path);
    }

    /** Deletes rows that are older than a year. */
    static void deleteOld(Connection connection, Instant now) throws SQLException {
        Sql.run(connection, DELETE, now.minus(RETENTION));
    }
}
