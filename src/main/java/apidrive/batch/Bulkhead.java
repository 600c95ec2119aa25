package apidrive.batch;

import static apidrive.problem.Problem.BUSY;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** A semaphore with a bounded queue: some calls run, some wait, and all others fail with BUSY at once. */
public final class Bulkhead {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Semaphore passing;
    private final int queue;
    private final AtomicInteger waiting = new AtomicInteger();

    /** At most {@code width} calls run, and {@code queue} wait. */
    public Bulkhead(int width, int queue) {
        this.passing = new Semaphore(width);
        this.queue = queue;
    }

    /** Runs {@code work} as soon as there is room. Throws BUSY if the queue is full, or after 10 s in it. */
    public <T> T pass(Supplier<T> work) {
        if (!passing.tryAcquire()) {
            await();
        }
        try {
            return work.get();
        } finally {
            passing.release();
        }
    }

    /** Returns how many calls wait. */
    public int waiting() {
        return waiting.get();
    }

    private void await() {
        try {
            if (waiting.incrementAndGet() > queue || !passing.tryAcquire(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                throw BUSY.because("too many retrievals are waiting for the database", RETRY);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw BUSY.because("the node is stopping", RETRY, e);
        } finally {
            waiting.decrementAndGet();
        }
    }
}
