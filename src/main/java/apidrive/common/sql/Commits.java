package apidrive.common.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.regex.Pattern;

/**
 * Tells a confirmed commit from one with an unknown outcome. If its wait for a synchronous standby is cancelled,
 * PostgreSQL reports success with a warning. The commit is then visible, but a failover may still undo it.
 */
final class Commits {
    /** The classes of SQLSTATE after a cancel and a shutdown. Notices, as of IF NOT EXISTS, have other classes. */
    private static final Pattern WARNING = Pattern.compile("(01|57)...");
    private static final String TRANSACTION_RESOLUTION_UNKNOWN = "08007";

    private Commits() {
    }

    /** Commits the transaction; throws if the outcome is unknown. */
    static void commit(Connection connection) throws SQLException {
        connection.clearWarnings();
        connection.commit();
        requireNoWarning(connection.getWarnings());
    }

    /** Throws if the statement was a transaction of its own, and its outcome is unknown. */
    static void requireConfirmed(Connection connection, Statement statement) throws SQLException {
        if (connection.getAutoCommit()) {
            requireNoWarning(statement.getWarnings());
        }
    }

    private static void requireNoWarning(SQLWarning first) throws SQLException {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            if (WARNING.matcher(String.valueOf(warning.getSQLState())).matches()) {
                throw new SQLException("the outcome of a commit is unknown: " + warning.getMessage(),
                        TRANSACTION_RESOLUTION_UNKNOWN);
            }
        }
    }
}
