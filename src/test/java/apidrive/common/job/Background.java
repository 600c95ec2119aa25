package apidrive.common.job;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs each task of a test in a thread of its own. The default pool of {@link CompletableFuture} has one thread on two
 * cores, and Java's HTTP client needs that thread to deliver its answers.
 */
public final class Background {
    private static final Executor NEW_THREAD = task -> Threads.start("background", task);

    private Background() {
    }

    public static <T> CompletableFuture<T> supply(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, NEW_THREAD);
    }

    public static CompletableFuture<Void> run(Runnable task) {
        return CompletableFuture.runAsync(task, NEW_THREAD);
    }
}
