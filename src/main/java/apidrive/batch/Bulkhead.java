package apidrive.batch;

import static apidrive.problem.Problem.BUSY;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** A semaphore with a bounded queue: some calls run, some wait, and all others fail with BUSY at once. Thread-safe. */
public final class Bulkhead {
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);
    private static final Duration DATABASE_RETRY = Duration.ofSeconds(1);
    private static final Duration TRANSFER_RETRY = Duration.ofSeconds(5);

    /** The permission for one call to run. */
    public final class Permit implements AutoCloseable {
        private final AtomicBoolean isReleased = new AtomicBoolean();

        private Permit() {
        }

        /** Releases the permit; does nothing the second time. */
        @Override
        public void close() {
            if (!isReleased.getAndSet(true)) {
                permits.release();
            }
        }
    }

    private final int maxRunning;
    private final int maxWaiting;
    private final String busyDetail;
    private final Duration retryAfter;
    private final Semaphore permits;
    private final AtomicInteger waiting = new AtomicInteger();

    /** Creates a bulkhead that refuses calls with this text and Retry-After. */
    public Bulkhead(int maxRunning, int maxWaiting, String busyDetail, Duration retryAfter) {
        this.maxRunning = maxRunning;
        this.maxWaiting = maxWaiting;
        this.busyDetail = busyDetail;
        this.retryAfter = retryAfter;
        this.permits = new Semaphore(maxRunning);
    }

    /** Creates a bulkhead for short calls to the database. */
    public Bulkhead(int maxRunning, int maxWaiting) {
        this(maxRunning, maxWaiting, "too many retrievals are waiting for the database", DATABASE_RETRY);
    }

    /**
     * Creates a bulkhead without a queue for transfers, each of which occupies a thread until its client has finished.
     *
     * @param transfers what error messages call them, such as "uploads"
     */
    public Bulkhead(String transfers, int maxRunning) {
        this(maxRunning, 0, "this node serves at most " + maxRunning + " " + transfers + " at the same time",
                TRANSFER_RETRY);
    }

    /** Returns a permit, which the caller must close. Throws BUSY if the queue is full, or after 10 s in it. */
    public Permit acquire() {
        if (!permits.tryAcquire()) {
            await();
        }
        return new Permit();
    }

    /** Runs {@code work} with a permit. Throws like {@link #acquire}. */
    public <T> T run(Supplier<T> work) {
        Permit permit = acquire();
        try (permit) {
            return work.get();
        }
    }

    /** Returns how many permits are in use. */
    public int running() {
        return maxRunning - permits.availablePermits();
    }

    /** Returns how many calls are waiting. */
    public int waiting() {
        return waiting.get();
    }

    private void await() {
        try {
            boolean isQueueFull = waiting.incrementAndGet() > maxWaiting;
            if (isQueueFull || !permits.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw BUSY.because(busyDetail, retryAfter);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw BUSY.because("the node is stopping", retryAfter, e);
        } finally {
            waiting.decrementAndGet();
        }
    }
}
