package apidrive.common.job;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Runs work on a separate thread in case it hangs, and waits for it with a timeout. Concurrent callers share one run,
 * so there is at most one such thread.
 */
public final class SharedRun<T> {
    private final String name;
    private final Supplier<T> work;
    private final Duration timeout;
    private CompletableFuture<T> running = CompletableFuture.completedFuture(null);
    private volatile Optional<T> last = Optional.empty();

    /** {@code name} is the name of the thread. */
    public SharedRun(String name, Supplier<T> work, Duration timeout) {
        this.name = name;
        this.work = work;
        this.timeout = timeout;
    }

    /** Returns the result of the current run, or of a new one; empty on timeout. Rethrows failures of the work. */
    public Optional<T> await() {
        try {
            return Optional.of(running().get(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw Futures.cause(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Like {@link #await}, but returns the result of the last run on timeout. Empty if that run has failed. */
    public Optional<T> latest() {
        try {
            return await().or(() -> last);
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    private synchronized CompletableFuture<T> running() {
        if (running.isDone()) {
            running = CompletableFuture.supplyAsync(work, run -> Threads.start(name, run))
                    .whenComplete((result, failure) -> last = Optional.ofNullable(result));
        }
        return running;
    }
}
