package apidrive.postgres.raft;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Waits for threads also while the caller is interrupted, as it often is when a node stops. */
final class Uninterrupted {
    private Uninterrupted() {
    }

    /** Returns whether the thread has ended in time. Keeps the caller's interrupt flag. */
    static boolean join(Thread thread, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean wasInterrupted = false;
        while (thread.isAlive() && deadline - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }
}
