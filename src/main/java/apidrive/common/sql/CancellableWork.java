package apidrive.common.sql;

import static apidrive.common.problem.Problem.BUSY;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Supplier;

/**
 * Work that can hold its locks for minutes, and that a more urgent transaction on any node may therefore cancel. It is
 * marked by its {@code application_name}. Unlike a lock, that can end before the commit, which must not be cancelled.
 */
public enum CancellableWork {
    /** A change of many rows, such as a move between spaces. */
    CHANGE("apidrive-long-change"),
    /** The work by which an ordinary account takes access away. */
    REVOCATION("apidrive-revocation"),
    /** An administrator's change of accounts or groups. */
    ADMINISTRATION("apidrive-administration");

    private static final String CANCEL = """
            WITH RECURSIVE blocker (pid) AS (
                SELECT unnest(pg_blocking_pids(?)) UNION SELECT unnest(pg_blocking_pids(pid)) FROM blocker)
            SELECT pg_cancel_backend(pid) FROM blocker JOIN pg_stat_activity USING (pid) WHERE application_name = ?""";
    private static final String CANCEL_ALL = """
            SELECT pg_cancel_backend(pid) FROM pg_stat_activity
             WHERE application_name = ? AND datname = current_database() AND usename = current_user""";

    private final String applicationName;

    CancellableWork(String applicationName) {
        this.applicationName = applicationName;
    }

    /** From now on, each statement of the transaction may fail with {@link SqlFailure#QUERY_CANCELED}. */
    public void begin(Connection connection) throws SQLException {
        Sql.run(connection, "SET LOCAL application_name = '" + applicationName + "'");
    }

    /** Another statement must follow before the commit, because a cancellation may be on its way. */
    public static void end(Connection connection) throws SQLException {
        Sql.run(connection, "SET LOCAL application_name TO DEFAULT");
    }

    /** Runs a whole transaction. Throws BUSY if it was cancelled, or has timed out. */
    public static <T> T explainCancellation(Supplier<T> transaction) {
        try {
            return transaction.get();
        } catch (SqlFailure e) {
            throw e.is(SqlFailure.QUERY_CANCELED) ? BUSY.because("nothing was changed, because this took too long or "
                    + "held up a change of an account; try again, or choose fewer items", Outage.RETRY, e) : e;
        }
    }

    /**
     * Cancels the work of this kind that blocks a session, also through others. Call it repeatedly: it misses work
     * that is between two statements.
     *
     * @param backend the process id of the blocked session
     */
    public void cancelBlockers(Database database, int backend) {
        database.rows(CANCEL, row -> true, backend, applicationName);
    }

    /** Cancels all work of this kind in the database. Call it repeatedly, like {@link #cancelBlockers}. */
    public void cancelAll(Connection connection) throws SQLException {
        Sql.run(connection, "SELECT pg_stat_clear_snapshot()");  // a transaction keeps its first view of the sessions
        Sql.run(connection, CANCEL_ALL, applicationName);
    }
}
