package apidrive.directory.connection;

import java.time.Duration;
import java.util.Optional;

import apidrive.common.batch.Client;
import apidrive.common.batch.FairQueue;
import apidrive.common.sql.SqlFailure;

/**
 * Keeps a quarter of a pool's connections from waiting for locks. Shares alone cannot do that: one slow transaction,
 * on any node, makes clients at many addresses wait, each within its share. Thread-safe.
 *
 * <p>There is a permit for each of the other connections. A transaction that gets none runs anyway, but is rolled back
 * if it meets a lock. It then waits without a connection, and runs again. Addresses take turns for the permits, so
 * even a lock that is never free reaches it in the end. Reads take permits too, because they can be as slow as a wait.
 */
final class LockWaits {
    private static final Duration LOCK_TIMEOUT = Duration.ofMillis(20);  // twice what a change takes
    private static final Duration MAX_PAUSE = Duration.ofSeconds(4);

    /** One work's request for a permit, which keeps its place in the queue over all attempts. For one thread. */
    final class Permit implements AutoCloseable {
        private FairQueue.Ticket ticket;  // null until the work has its share of the pool
        private boolean isMissing;
        private long pauseNanos = FairQueue.CHECK_INTERVAL.toNanos();

        /** Returns how long the attempt that begins now may wait for each lock; empty if it has the permit. */
        Optional<Duration> beginAttempt() {
            if (ticket == null) {
                ticket = permits.enter(Client.current().map(Client::address).orElse(""));
            }
            isMissing = !ticket.admitted().isDone();
            return isMissing ? Optional.of(LOCK_TIMEOUT) : Optional.empty();
        }

        /** Whether the last attempt failed at a lock for which it was not allowed to wait. */
        boolean wasMissingFor(SqlFailure failure) {
            return isMissing && failure.is(SqlFailure.LOCK_NOT_AVAILABLE);
        }

        /** Waits for the permit, but only for a growing pause, because the lock may be free much sooner. */
        void awaitNextAttempt() {
            long end = System.nanoTime() + pauseNanos;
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

    LockWaits(int connections) {
        this.permits = new FairQueue(connections - Math.round(connections / 4f), FairQueue.UNLIMITED);
    }

    Permit newPermit() {
        return new Permit();
    }
}
