package apidrive.directory.files.space;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.base.secret.Secret;

/**
 * The advisory lock of a space, which lasts until the transaction ends. Waiters get it in the order of arrival. Each
 * method also disables sequential scans in the same round trip, as {@link Database#inTransactionByIndex} does.
 */
public final class SpaceLock {
    private static final String SELECT =
            "SELECT set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true), ";
    private static final String EXCLUSIVE = "pg_advisory_xact_lock(?)";
    private static final String SHARED = "pg_advisory_xact_lock_shared(?)";
    private static final String SHORT_STATEMENTS = ", set_config('statement_timeout', ?::bigint::text, true)";
    private static final String SHARED_SOON = "set_config('lock_timeout', '100ms', true), " + SHARED
            + ", set_config('lock_timeout', before, true) FROM current_setting('lock_timeout') AS before";
    private static final String SHORT_WAITS = TimeLimit.lockWaitsAtMost(Duration.ofMillis(250));
    /** Shorter than deadlock_timeout, because two moves may ask for their locks in opposite orders. */
    private static final String LIMIT_SECOND_WAIT = "SELECT before, "
            + TimeLimit.lockWaitsAtMost(Duration.ofMillis(700)) + " FROM current_setting('lock_timeout') AS before";
    private static final String SET_LOCK_TIMEOUT = "SELECT set_config('lock_timeout', ?, true)";
    private static final int MAX_SWAPS = 10;

    /** Statements on arrays would otherwise be planned anew for each length. */
    private static final String FOR_SEVERAL = "set_config('plan_cache_mode', 'force_generic_plan', true), "
            + SHORT_WAITS + ", " + SHARED + SHORT_STATEMENTS;

    private SpaceLock() {
    }

    /** Waits for the lock without a limit of its own; a shared lock waits only for an exclusive one. */
    public static void acquire(Connection connection, String space, boolean isExclusive) throws SQLException {
        Sql.rows(connection, SELECT + (isExclusive ? EXCLUSIVE : SHARED), row -> row, key(space));
    }

    /** Acquires the lock for a request. Each further statement may take {@link TimeLimit#OF_REQUEST}. */
    public static void acquireForRequest(Connection connection, String space, boolean isExclusive)
            throws SQLException {
        Sql.rows(connection, SELECT + (isExclusive ? EXCLUSIVE : SHARED) + SHORT_STATEMENTS, row -> row, key(space),
                timeout());
    }

    /**
     * Acquires the shared lock for a transaction with the changes of several clients. This and each further wait for
     * a lock fails with the state LOCK_NOT_AVAILABLE within 250 ms, so that all do not wait for what one needs.
     */
    public static void acquireForSeveral(Connection connection, String space) throws SQLException {
        Sql.rows(connection, SELECT + FOR_SEVERAL, row -> row, key(space), timeout());
    }

    /**
     * Acquires the exclusive locks of two spaces for a request. If the second stays taken, releases the
     * first and begins with the second, so that a busy space does not stop the other. Fails with the state
     * LOCK_NOT_AVAILABLE if both are busy again and again.
     */
    public static void acquireBoth(Connection connection, String one, String other) throws SQLException {
        List<String> spaces = Stream.of(one, other).sorted().toList();
        Savepoint start = connection.setSavepoint();
        for (int attempt = 0; ; attempt++) {
            acquireForRequest(connection, spaces.get(attempt % 2), true);
            String usualTimeout = Sql.first(connection, LIMIT_SECOND_WAIT, row -> row.getString(1)).orElseThrow();
            try {
                acquireForRequest(connection, spaces.get(1 - attempt % 2), true);
                Sql.run(connection, SET_LOCK_TIMEOUT, usualTimeout);
                connection.releaseSavepoint(start);
                return;
            } catch (SQLException e) {
                if (attempt == MAX_SWAPS || !SqlFailure.LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
                    throw e;
                }
                connection.rollback(start);
            }
        }
    }

    private static long timeout() {
        return TimeLimit.OF_REQUEST.toMillis();
    }

    /**
     * Acquires the shared lock, or rolls back and returns false after 100 ms. Without any wait, a flood of
     * refused folder moves, which any client can send for any space, would keep a job from ever getting the lock.
     */
    public static boolean acquireSoon(Connection connection, String space) throws SQLException {
        try {
            Sql.rows(connection, SELECT + SHARED_SOON, row -> row, key(space));
            return true;
        } catch (SQLException e) {
            if (!SqlFailure.LOCK_NOT_AVAILABLE.equals(e.getSQLState())) {
                throw e;
            }
            connection.rollback();
            return false;
        }
    }

    /** Not PostgreSQL's hashtext, with which a person could register a name that has the lock of another space. */
    private static long key(String name) {
        return ByteBuffer.wrap(Secret.sha256(name)).getLong();
    }
}
