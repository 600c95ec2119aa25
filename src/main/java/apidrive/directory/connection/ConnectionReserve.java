package apidrive.directory.connection;

import static apidrive.common.sql.SqlFailure.LOCK_NOT_AVAILABLE;
import static apidrive.common.sql.SqlFailure.QUERY_CANCELED;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;
import apidrive.common.sql.SqlFailure;
import apidrive.common.sql.TimeLimit;

/**
 * Keeps a quarter of a pool's connections for short work. Shares alone cannot do that: a few addresses can send slow
 * changes, and one slow transaction, on any node, makes clients at many addresses wait for its locks. Thread-safe.
 *
 * <p>There is a permit for each of the other connections. A transaction that gets none runs anyway, but is rolled back
 * if it meets a lock, or is a client's change that takes a second. It then waits without a connection, and runs again.
 * Addresses take turns for the permits, so it gets one in the end. Reads take permits too, because they can be slow.
 */
final class ConnectionReserve {
    private static final Duration LOCK_TIMEOUT = Duration.ofMillis(20);  // twice what a change takes
    private static final Duration MAX_PAUSE = Duration.ofSeconds(4);
    private static final Duration MAX_CHANGE = Duration.ofSeconds(1);
    private static final Duration PAUSE_IF_SLOW = Duration.ofSeconds(15);  // the database may only have been busy

    /** One work's request for a permit, which keeps its place in the queue over all attempts. For one thread. */
    final class Permit implements AutoCloseable {
        private final boolean hasTimeLimit;
        private FairQueue.Ticket ticket;  // null until the work has its share of the pool
        private boolean isMissing;
        private long pauseNanos = FairQueue.CHECK_INTERVAL.toNanos();

        private Permit(boolean hasTimeLimit) {
            this.hasTimeLimit = hasTimeLimit;
        }

        /** Runs the work once. Tells it how long it may wait for each lock; empty if it has the permit. */
        <T> T attempt(Function<Optional<Duration>, T> work) {
            if (ticket == null) {
                ticket = permits.enter(Client.currentAddress());
            }
            isMissing = !ticket.admitted().isDone();
            Supplier<T> once = () -> work.apply(isMissing ? Optional.of(LOCK_TIMEOUT) : Optional.empty());
            return isMissing && hasTimeLimit ? TimeLimit.runStrictly(MAX_CHANGE, once) : once.get();
        }

        /** Whether the last attempt failed at a limit that it would not have had with the permit. */
        boolean wasMissingFor(SqlFailure failure) {
            return isMissing && (failure.is(LOCK_NOT_AVAILABLE) || hasTimeLimit && failure.is(QUERY_CANCELED));
        }

        /** Waits for the permit, but only for a pause, because a lock may be free much sooner. */
        void awaitNextAttempt(SqlFailure failure) {
            long end = System.nanoTime() + (failure.is(QUERY_CANCELED) ? PAUSE_IF_SLOW.toNanos() : pauseNanos);
            pauseNanos = Math.min(2 * pauseNanos, MAX_PAUSE.toNanos());
            ticket.awaitWhile(() -> System.nanoTime() - end < 0);
        }

        @Override
        public void close() {
            if (ticket != null) {
                ticket.release();
            }
        }
    }

    private final FairQueue permits;

    ConnectionReserve(int connections) {
        int all = connections - Math.round(connections / 4f);
        this.permits = new FairQueue(all, all - 1, FairQueue.UNLIMITED);  // no address gets the last one
    }

    /** {@code hasTimeLimit} says whether work without the permit is also rolled back if it is slow. */
    Permit newPermit(boolean hasTimeLimit) {
        return new Permit(hasTimeLimit);
    }
}
