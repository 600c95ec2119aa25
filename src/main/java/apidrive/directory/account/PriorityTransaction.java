package apidrive.directory.account;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

import apidrive.common.batch.Client;
import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.CancellableWork;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.Spaces;
import apidrive.directory.origin.Origins;
import com.google.common.util.concurrent.Uninterruptibles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A transaction that takes access away, such as a password reset. An intruder must not be able to make it time out or
 * lose deadlocks.
 *
 * <p>PostgreSQL has no deadlock priority, and a client can choose the loser by timing its requests. So a second thread
 * finds a deadlock before PostgreSQL does, and cancels the other statement. That statement waits for a lock, so it is
 * never a commit. One order for all locks was rejected as the only defence: each cascading deletion has its own.
 * The same thread cancels {@link CancellableWork} that is still in the way after five seconds.
 *
 * @param ownSpace that of the ordinary account that acts. Empty for an administrator, whose transactions run one at a
 *                 time, and have priority over those of other accounts
 * @param isUrgent whether it also has priority over those of administrators; see {@link AdministratorsLock}
 */
public record PriorityTransaction(Database database, Optional<String> ownSpace, boolean isUrgent) {
    private static final Logger LOG = LoggerFactory.getLogger(PriorityTransaction.class);
    /** For each statement. An intruder may have created very many shares, or have several slow changes waiting. */
    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final Duration FIRST_TRY = Duration.ofSeconds(4);
    /** Longer than the first try, so that a member's reset usually spares the moves of colleagues. */
    private static final Duration PATIENCE = FIRST_TRY.plusSeconds(1);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);  // deadlock_timeout is 1 s by default
    private static final int ATTEMPTS = 10;  // an opponent must win each of them

    private static final String BACKEND = "SELECT pg_backend_pid()";
    /** A reset counts from its end, because an intruder can delay it, and begin a sign-in or a rewind meanwhile. */
    private static final String DATE_RESETS =
            "UPDATE directory.account SET reset_at = GREATEST(reset_at, clock_timestamp()) WHERE reset_at = now()";
    private static final String OPPONENTS = """
            WITH RECURSIVE chain (blocker, waits_for) AS (
                SELECT pid, pid FROM unnest(pg_blocking_pids(?)) AS pid
                 UNION
                SELECT blocker, unnest(pg_blocking_pids(waits_for)) FROM chain)
            SELECT blocker FROM chain
             WHERE waits_for = ? AND blocker NOT IN (
                   SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND classid = ?::integer AND granted)""";
    private static final String CANCEL_OPPONENTS =
            "SELECT pg_cancel_backend(blocker) FROM (" + OPPONENTS + ") AS opponent WHERE blocker = ANY (?)";

    PriorityTransaction(Database database, String name, boolean isAdministrator) {
        this(database, isAdministrator ? Optional.empty() : Optional.of(name), false);
    }

    PriorityTransaction(Database database, Audit.Actor actor) {
        this(database, actor.name(), actor.isAdministrator());
    }

    PriorityTransaction(Database database, Identity client) {
        this(database, client.name(), client.isAdministrator());
    }

    public static PriorityTransaction ofAdministrator(Database database) {
        return new PriorityTransaction(database, Optional.empty(), false);
    }

    /** An operator's lock-out is urgent, because an intruder in an administrator's account can queue slow changes. */
    static PriorityTransaction ofLockOut(Database database, Audit.Actor actor) {
        return database.autocommit(connection -> Origins.isOperator(connection, actor))
                ? new PriorityTransaction(database, Optional.empty(), true) : new PriorityTransaction(database, actor);
    }

    /** Runs the work like {@link Database#inTransaction}, and again if it was cancelled. */
    public <T> T call(Database.Work<T> work) {
        return callWithoutSpaces(ownSpace.isEmpty() ? work : connection -> runSparingGroups(connection, work));
    }

    /**
     * Like {@link #call}, for the reset of an account by its owner. It begins with an {@link AccessFreeze}, which for
     * an administrator includes the appointees except {@code spared}.
     */
    <T> T callOwnReset(String name, Optional<UUID> spared, Database.Work<T> work) {
        return callWithoutSpaces(connection -> {
            if (ownSpace.isEmpty()) {
                AccessFreeze.withAppointees(connection, name, spared);
                return work.on(connection);
            }
            AccessFreeze.ofAccount(connection, name);
            return runSparingGroups(connection, work);
        });
    }

    /** Like {@link #call}, for work that locks no space, and so should wait for none. */
    <T> T callWithoutSpaces(Database.Work<T> work) {
        // An ordinary account could otherwise keep all threads, with revocations that wait for its own slow change.
        Client.Wait wait = ownSpace.isEmpty() ? Client.Wait.UNLIMITED : Client.Wait.UNTIL_CANCELLED;
        for (int attempt = 1; ; attempt++) {
            try {
                return Client.callWith(wait, () -> attempt(work));
            } catch (SqlFailure e) {
                if (attempt == ATTEMPTS || !e.is(SqlFailure.QUERY_CANCELED)) {
                    throw e;
                }
            }
        }
    }

    /**
     * An account can make its own revocation slow, and so keep the spaces of its groups locked. Therefore only a short
     * first try locks them, and the second relies on winning its deadlocks. The own space stays locked in between,
     * so that an intruder's change of the password cannot get ahead.
     */
    private <T> T runSparingGroups(Connection connection, Database.Work<T> work) throws SQLException {
        Spaces.stopChanges(connection, ownSpace.orElseThrow());
        Savepoint start = connection.setSavepoint();
        try {
            TimeLimit.setStatementTimeout(connection, FIRST_TRY);
            return TimeLimit.run(connection, FIRST_TRY, work);
        } catch (SQLException e) {
            if (!SqlFailure.QUERY_CANCELED.equals(e.getSQLState())) {
                throw e;
            }
            connection.rollback(start);  // releases the later locks, and restores the timeout
            Spaces.lockOnlyOwnForRevocation(connection);
            return work.on(connection);
        }
    }

    private <T> T attempt(Database.Work<T> work) {
        return database.inTransaction(connection -> TimeLimit.extend(connection, TIMEOUT, same -> {
            begin(connection);
            int backend = Sql.first(connection, BACKEND, row -> row.getInt(1)).orElseThrow();
            CountDownLatch ended = new CountDownLatch(1);
            Threads.start("deadlock-check", () -> cancelOpponents(backend, ended));
            try {
                T result = work.on(connection);
                CancellableWork.end(connection);
                Sql.run(connection, DATE_RESETS);
                return result;
            } finally {
                ended.countDown();
            }
        }));
    }

    private void begin(Connection connection) throws SQLException {
        if (ownSpace.isPresent()) {
            CancellableWork.REVOCATION.begin(connection);
        } else if (isUrgent) {
            AdministratorsLock.acquireUrgently(connection, PATIENCE);
        } else {
            AdministratorsLock.acquire(connection);
        }
    }

    public void run(Database.Step step) {
        call(connection -> {
            step.on(connection);
            return null;
        });
    }

    private void cancelSlowWork(int backend) {
        CancellableWork.CHANGE.cancelBlockers(database, backend);
        if (ownSpace.isEmpty()) {
            CancellableWork.REVOCATION.cancelBlockers(database, backend);  // it runs again afterwards
        }
    }

    /**
     * Looks twice, because each call of {@code pg_blocking_pids} sees another moment. A session that gives up its wait
     * in between, and queues again, seems to be both before and behind this one. A real deadlock stays.
     */
    private void winDeadlocks(int backend) {
        Integer[] suspects = database.rows(OPPONENTS, row -> row.getInt(1), backend, backend, AdministratorsLock.CLASS)
                .toArray(Integer[]::new);
        if (suspects.length > 0) {
            database.rows(CANCEL_OPPONENTS, row -> true, backend, backend, AdministratorsLock.CLASS, suspects);
        }
    }

    private void cancelOpponents(int backend, CountDownLatch ended) {
        long start = System.nanoTime();
        while (!Uninterruptibles.awaitUninterruptibly(ended, CHECK_INTERVAL)) {
            try {
                winDeadlocks(backend);
                if (System.nanoTime() - start > PATIENCE.toNanos()) {
                    cancelSlowWork(backend);
                }
            } catch (SqlFailure | ProblemException e) {
                LOG.debug("the check for deadlocks failed, so PostgreSQL may choose the loser", e);
            }
        }
    }
}
