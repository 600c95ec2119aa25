package apidrive.object;

import static apidrive.problem.Problem.BUSY;

import java.time.Duration;
import java.util.concurrent.Semaphore;

/**
 * Limits how many transfers run at the same time, because each needs a thread until its client has finished.
 * Thread-safe.
 */
public final class TransferLimit {
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final String what;
    private final int most;
    private final Semaphore free;

    /** Allows {@code most} transfers; {@code what} names them in errors, in the plural. */
    public TransferLimit(String what, int most) {
        this.what = what;
        this.most = most;
        this.free = new Semaphore(most);
    }

    /** The place of one transfer. */
    public final class Permit implements AutoCloseable {
        private boolean isTaken = true;

        private Permit() {
        }

        /** Ends the transfer; does nothing the second time. */
        @Override
        public synchronized void close() {
            if (isTaken) {
                isTaken = false;
                free.release();
            }
        }
    }

    /** Begins a transfer. Throws BUSY if there are as many as allowed. */
    public Permit acquire() {
        if (!free.tryAcquire()) {
            throw BUSY.because("this node serves at most " + most + " " + what + " at the same time", RETRY);
        }
        return new Permit();
    }

    /** Returns how many transfers run now. */
    public int running() {
        return most - free.availablePermits();
    }
}
