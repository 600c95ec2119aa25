package apidrive.common.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;

/**
 * Tells a confirmed commit from one with an unknown outcome. If its wait for a synchronous standby is cancelled,
 * PostgreSQL reports success with a warning. The commit is then visible, but a failover may still undo it.
 */
final class Commits {
    private static final String NOTICE = "00";  // the class of SQLSTATE for messages below a warning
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
            if (!String.valueOf(warning.getSQLState()).startsWith(NOTICE)) {
                throw new SQLException("the outcome of a commit is unknown: " + warning.getMessage(),
                        TRANSACTION_RESOLUTION_UNKNOWN);
            }
        }
    }
}
