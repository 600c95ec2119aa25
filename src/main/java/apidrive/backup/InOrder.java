package apidrive.backup;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

import apidrive.common.job.Futures;

/** Runs a few tasks at a time, and hands their results to the calling thread in the order of their submission. */
public final class InOrder<T> {
    /** Processes a result. */
    @FunctionalInterface
    public interface Receiver<T> {
        void accept(T result) throws IOException, InterruptedException;
    }

    private final ExecutorService threads;
    private final int window;
    private final Receiver<T> receiver;
    private final Deque<Future<T>> running = new ArrayDeque<>();

    /** At most {@code window} results are in memory. */
    public InOrder(ExecutorService threads, int window, Receiver<T> receiver) {
        this.threads = threads;
        this.window = window;
        this.receiver = receiver;
    }

    /** Starts a task. Throws what an earlier task or the receiver throws. */
    public void submit(Callable<T> task) throws IOException, InterruptedException {
        if (running.size() == window) {
            receiveOldest();
        }
        running.add(threads.submit(task));
    }

    /** Returns when the receiver has got all results. */
    public void drain() throws IOException, InterruptedException {
        while (!running.isEmpty()) {
            receiveOldest();
        }
    }

    private void receiveOldest() throws IOException, InterruptedException {
        try {
            receiver.accept(running.remove().get());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw Futures.cause(e);
        }
    }
}
