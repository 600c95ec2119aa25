package apidrive.directory.base.connection;

import static apidrive.common.sql.SqlFailure.LOCK_NOT_AVAILABLE;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.common.sql.SqlFailure;
import com.google.common.collect.Comparators;

/**
 * Lets work wait for a connection to the directory, in the order of arrival and for up to a minute. Thread-safe.
 *
 * <p>A quarter of the connections never wait for a lock: a transaction that meets one there is rolled back, and tries
 * again after a pause. So the writers of a space in which a large folder is being moved do not stop the whole drive.
 */
public final class ConnectionQueue {
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);  // as long as a statement may take
    private static final Duration LOCK_TIMEOUT = Duration.ofMillis(20);  // twice what a change takes
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(4);

    /**
     * Runs work in the queue of the pool that is in use. Throws {@link SqlFailure} after a minute.
     *
     * @param isUp if false, work skips the queue, so that requests do not wait for the directory one after another
     */
    record Limit(Supplier<ConnectionQueue> queue, BooleanSupplier isUp) implements Database.Limit {
        @Override
        public <T> T run(Supplier<T> work) {
            return queue.get().withConnection(isUp, work);
        }

        @Override
        public <T> T runRepeatable(Function<Optional<Duration>, T> work) {
            return queue.get().runRepeatable(isUp, work);
        }
    }

    private final Semaphore connections;
    private final Semaphore lockWaits;
    /** Work that needs a second connection must not wait behind itself. */
    private final ThreadLocal<Boolean> hasConnection = ThreadLocal.withInitial(() -> false);

    /** {@code connections} is the number that all work together may use. */
    public ConnectionQueue(int connections) {
        this.connections = new Semaphore(connections, true);
        this.lockWaits = new Semaphore(connections - Math.round(connections / 4f), true);
    }

    private <T> T runRepeatable(BooleanSupplier isUp, Function<Optional<Duration>, T> work) {
        if (hasConnection.get()) {
            return work.apply(Optional.empty());
        }
        long start = System.nanoTime();
        AtomicBoolean mayAwaitLocks = new AtomicBoolean();
        for (Duration pause = FIRST_PAUSE; ; pause = Comparators.min(pause.multipliedBy(2), MAX_PAUSE)) {
            try {
                return withConnection(isUp, () -> {
                    mayAwaitLocks.set(mayAwaitLocks.get() || Threads.acquire(lockWaits, Duration.ZERO));
                    return work.apply(mayAwaitLocks.get() ? Optional.empty() : Optional.of(LOCK_TIMEOUT));
                });
            } catch (SqlFailure e) {
                if (mayAwaitLocks.get() || !e.is(LOCK_NOT_AVAILABLE) || mustGiveUp(start)) {
                    throw e;
                }
            } finally {
                if (mayAwaitLocks.get()) {
                    lockWaits.release();
                }
            }
            mayAwaitLocks.set(Threads.acquire(lockWaits, pause));
        }
    }

    private <T> T withConnection(BooleanSupplier isUp, Supplier<T> work) {
        if (hasConnection.get() || !awaitConnection(isUp)) {
            return work.get();
        }
        hasConnection.set(true);
        try {
            return work.get();
        } finally {
            hasConnection.remove();
            connections.release();
        }
    }

    /** Returns false if the directory is away. */
    private boolean awaitConnection(BooleanSupplier isUp) {
        if (!isUp.getAsBoolean()) {
            return false;
        }
        if (!Threads.acquire(connections, MAX_WAIT)) {
            throw SqlFailure.noConnection(new SQLException("all connections to the directory are busy"));
        }
        boolean isStillUp = isUp.getAsBoolean();
        if (!isStillUp) {
            connections.release();
        }
        return isStillUp;
    }

    private static boolean mustGiveUp(long startNanos) {
        return System.nanoTime() - startNanos > MAX_WAIT.toNanos() || Thread.currentThread().isInterrupted();
    }
}
