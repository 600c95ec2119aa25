package apidrive.bench.client;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Runs a task on several threads. */
public final class Parallel {
    /** {@code thread} is counted from 0. */
    public interface Task {
        void run(int thread) throws Exception;
    }

    private Parallel() {
    }

    /** Returns when all threads have ended; throws if one has failed. */
    public static void run(int threads, Task task) throws InterruptedException, ExecutionException {
        ExecutorService pool = Executors.newCachedThreadPool();
        try {
            List<Callable<Void>> calls = IntStream.range(0, threads).<Callable<Void>>mapToObj(thread -> () -> {
                task.run(thread);
                return null;
            }).toList();
            for (Future<Void> result : pool.invokeAll(calls)) {
                result.get();
            }
        } finally {
            pool.shutdown();
        }
    }
}
