package apidrive.http.connection;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.common.job.Threads;

/**
 * Starts a check of the memory as soon as the buffers of requests have grown by a certain size. A check at fixed times
 * is not enough: routes can fill the heap with unread answers between two checks, or during a slow one. Thread-safe.
 */
final class BufferGrowth {
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(5);

    private final long maxUnchecked;
    private final Executor executor;
    private final Runnable check;
    private final AtomicLong unchecked = new AtomicLong();

    /** {@code executor} runs the check after more than {@code maxUnchecked} bytes. Neither of them may throw. */
    BufferGrowth(long maxUnchecked, Executor executor, Runnable check) {
        this.maxUnchecked = maxUnchecked;
        this.executor = executor;
        this.check = check;
    }

    /** Never waits. */
    void add(long bytes) {
        long before = unchecked.getAndAdd(bytes);
        if (before <= maxUnchecked && before + bytes > maxUnchecked) {
            executor.execute(this::runCheck);
        }
    }

    /** Waits up to ten seconds while a check is due. The caller must hold no lock. */
    void awaitCheck() {
        Threads.await(MAX_WAIT, POLL, () -> unchecked.get() <= maxUnchecked);
    }

    private void runCheck() {
        long checked = unchecked.get();
        check.run();
        if (unchecked.addAndGet(-checked) > maxUnchecked) {
            executor.execute(this::runCheck);
        }
    }
}
