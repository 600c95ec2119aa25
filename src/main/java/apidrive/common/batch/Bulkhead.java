package apidrive.common.batch;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import apidrive.common.job.Threads;

/**
 * A semaphore with a queue around an outside resource, such as a cloud, an LDAP server or a child process. Calls run
 * in the order of their arrival. One that finds the queue full, or waits for a minute, fails with BUSY. Thread-safe.
 */
public final class Bulkhead {
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final int MIN_OF_HEAP = 4;

    /** The permission for one call to run. Close it exactly once. */
    public interface Permit extends AutoCloseable {
        @Override
        void close();
    }

    private final Semaphore permits;
    private final long maxCalls;
    private final AtomicInteger calls = new AtomicInteger();
    private final String busyDetail;
    private final Duration retryAfter;

    /** Creates a bulkhead in which any number of calls may wait. After too long a wait, they get this text. */
    public Bulkhead(int maxRunning, String busyDetail) {
        this(maxRunning, Integer.MAX_VALUE, busyDetail, RETRY);
    }

    /** Creates a bulkhead that refuses calls with this text and Retry-After. */
    public Bulkhead(int maxRunning, int maxWaiting, String busyDetail, Duration retryAfter) {
        this.permits = new Semaphore(maxRunning, true);
        this.maxCalls = (long) maxRunning + maxWaiting;
        this.busyDetail = busyDetail;
        this.retryAfter = retryAfter;
    }

    /** Creates a bulkhead with a permit for each {@code heapEach} bytes of the heap, and at least four. */
    public static Bulkhead ofHeap(long heapEach, String busyDetail) {
        return new Bulkhead((int) Math.max(MIN_OF_HEAP, Runtime.getRuntime().maxMemory() / heapEach), busyDetail);
    }

    /** Returns a permit, which the caller must close. Throws BUSY if the queue is full, or the wait is too long. */
    public Permit acquire() {
        if (calls.incrementAndGet() > maxCalls || !Threads.acquire(permits, MAX_WAIT)) {
            calls.decrementAndGet();
            throw BUSY.because(busyDetail, retryAfter);
        }
        return () -> {
            calls.decrementAndGet();
            permits.release();
        };
    }

    /** Runs {@code work} with a permit. Throws like {@link #acquire}. */
    public <T> T run(Supplier<T> work) {
        Permit permit = acquire();
        try (permit) {
            return work.get();
        }
    }

    /** Returns how many calls are waiting. */
    public int waiting() {
        return permits.getQueueLength();
    }
}
