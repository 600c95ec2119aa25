package apidrive.directory.account;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;

import apidrive.common.sql.CancellableWork;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import com.google.common.util.concurrent.Uninterruptibles;

/**
 * The lock that makes the changes of administrators run one at a time, on all nodes. It lasts until the transaction
 * ends. An urgent change closes a gate in front of it, and cancels the changes that have passed the gate.
 */
final class AdministratorsLock {
    static final int CLASS = 0x61646d6e;  // any number that no other advisory lock uses

    private static final int TURN = 0;
    private static final int GATE = 1;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    /** Nodes of 1.0.0-rc.1 know no gate, and could keep the lock among themselves. */
    private static final Duration MAX_POLLING = Duration.ofMinutes(1);

    private static final String LOCK = "SELECT pg_advisory_xact_lock(?, ?)";
    private static final String LOCK_SHARED = "SELECT pg_advisory_xact_lock_shared(?, ?)";
    private static final String TRY_LOCK = "SELECT WHERE pg_try_advisory_xact_lock(?, ?)";
    /** Also on a connection that is reserved for short work: only one transaction gets this far. */
    private static final String WAIT_FOR_LOCKS = "SET LOCAL lock_timeout = 0";

    private AdministratorsLock() {
    }

    /** Waits for the lock. This and each later statement may fail with {@link SqlFailure#QUERY_CANCELED}. */
    static void acquire(Connection connection) throws SQLException {
        Savepoint beforeGate = connection.setSavepoint();
        Sql.run(connection, LOCK_SHARED, CLASS, GATE);
        connection.rollback(beforeGate);  // releases the gate
        connection.releaseSavepoint(beforeGate);
        CancellableWork.ADMINISTRATION.begin(connection);
        awaitTurn(connection);
    }

    /**
     * Gets the lock before all that call {@link #acquire} later, and cancels the earlier ones after {@code patience}.
     * It polls, because the waiting changes may have all other connections of the pool.
     */
    static void acquireUrgently(Connection connection, Duration patience) throws SQLException {
        Sql.run(connection, LOCK, CLASS, GATE);
        long start = System.nanoTime();
        while (!Sql.exists(connection, TRY_LOCK, CLASS, TURN) && System.nanoTime() - start < MAX_POLLING.toNanos()) {
            if (System.nanoTime() - start > patience.toNanos()) {
                CancellableWork.ADMINISTRATION.cancelAll(connection);
            }
            Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
        }
        awaitTurn(connection);
    }

    private static void awaitTurn(Connection connection) throws SQLException {
        Sql.run(connection, LOCK, CLASS, TURN);
        Sql.run(connection, WAIT_FOR_LOCKS);
    }
}
