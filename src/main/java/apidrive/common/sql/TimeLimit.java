package apidrive.common.sql;

import static apidrive.common.problem.Problem.BUSY;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Limits the time of work whose number of statements depends on a client. PostgreSQL before version 17 limits only
 * each statement.
 */
public final class TimeLimit {
    /** For a change or a listing. With a last statement of this length, it ends before a wait for its locks does. */
    public static final Duration OF_REQUEST = Duration.ofSeconds(25);

    /** Not set_config: a SELECT would take the transaction's snapshot. SET has no parameters. */
    private static final String SET_STATEMENT_TIMEOUT = "SET LOCAL statement_timeout = ";
    /** The {@link System#nanoTime} at which the limit of this thread ends. */
    private static final ThreadLocal<Long> END = new ThreadLocal<>();

    private TimeLimit() {
    }

    /**
     * Runs work on this thread. After {@code limit}, each further statement through {@link Sql} fails like one that
     * has timed out, with {@link SqlFailure#QUERY_CANCELED}. A running statement is not cancelled. A nested
     * call can only shorten the limit.
     */
    public static <T> T run(Connection connection, Duration limit, Database.Work<T> work) throws SQLException {
        Long outer = begin(limit);
        try {
            return work.on(connection);
        } finally {
            END.set(outer);
        }
    }

    /** Runs a whole transaction. Throws BUSY if it has timed out. */
    public static <T> T explainTimeout(Supplier<T> transaction) {
        try {
            return transaction.get();
        } catch (SqlFailure e) {
            throw e.is(SqlFailure.QUERY_CANCELED) ? BUSY.because("nothing was changed, because this took too long; "
                    + "try again, or choose fewer items", Outage.RETRY, e) : e;
        }
    }

    /** Returns the end of the outer limit, or null. */
    private static Long begin(Duration limit) {
        Long outer = END.get();
        long end = System.nanoTime() + limit.toNanos();
        END.set(outer != null && outer - end < 0 ? outer : end);
        return outer;
    }

    /** Runs work whose statements may each take {@code timeout}, also if that exceeds the timeout of the socket. */
    public static <T> T extend(Connection connection, Duration timeout, Database.Work<T> work) throws SQLException {
        setStatementTimeout(connection, timeout);
        int usual = connection.getNetworkTimeout();
        connection.setNetworkTimeout(Runnable::run, (int) timeout.toMillis());
        try {
            return work.on(connection);
        } finally {
            if (!connection.isClosed()) {
                connection.setNetworkTimeout(Runnable::run, usual);
            }
        }
    }

    /**
     * Runs the deferred triggers of the transaction now, and all later ones at once. Call it after work on many rows,
     * because PostgreSQL applies no statement timeout to the triggers that a commit runs.
     */
    public static void runDeferredTriggers(Connection connection) throws SQLException {
        check();
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET CONSTRAINTS ALL IMMEDIATE");
        }
    }

    /** Replaces the timeout of each statement, until the transaction ends. */
    public static void setStatementTimeout(Connection connection, Duration timeout) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(SET_STATEMENT_TIMEOUT + timeout.toMillis());
        }
    }

    /** Returns an SQL expression that limits each further wait for a lock. A shorter limit stays. */
    public static String lockWaitsAtMost(Duration timeout) {
        return """
                CASE WHEN current_setting('lock_timeout')::interval NOT BETWEEN '1ms' AND '%1$sms'
                     THEN set_config('lock_timeout', '%1$sms', true) END""".formatted(timeout.toMillis());
    }

    /** Lets statements take as long as the timeout of the socket allows, until the transaction ends. */
    public static void removeStatementTimeout(Connection connection) throws SQLException {
        setStatementTimeout(connection, Duration.ZERO);
    }

    static void check() throws SQLException {
        Long end = END.get();
        if (end != null && System.nanoTime() - end >= 0) {
            throw new SQLException("the transaction exceeded its time limit", SqlFailure.QUERY_CANCELED);
        }
    }
}
