package apidrive.common.job;

import java.time.Duration;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs tasks on one thread after a fixed delay, which it may exceed by up to an eighth. Most of these tasks find
 * nothing to do, so adding one must be cheap: it seldom wakes the thread.
 */
public final class DelayedExecutor implements Executor, AutoCloseable {
    private static final int TICKS = 8;  // queue checks per delay period

    private record Waiting(Runnable task, long dueNanos) {
    }

    private final long delayNanos;
    private final ConcurrentLinkedQueue<Waiting> queue = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, Threads.named("apidrive-later"));

    /** Tasks must be short, and must not throw. */
    public DelayedExecutor(Duration delay) {
        this.delayNanos = delay.toNanos();
    }

    @Override
    public void execute(Runnable task) {
        queue.add(new Waiting(task, System.nanoTime() + delayNanos));
        scheduleTick();
    }

    /** Discards the waiting tasks. */
    @Override
    public void close() {
        timer.shutdownNow();
    }

    private void scheduleTick() {
        if (!isScheduled.get() && isScheduled.compareAndSet(false, true)) {
            try {
                timer.schedule(this::runDue, delayNanos / TICKS, TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException _) {
                queue.clear();  // closed
            }
        }
    }

    private void runDue() {
        for (Waiting first = queue.peek(); first != null && first.dueNanos() - System.nanoTime() <= 0;
                first = queue.peek()) {
            queue.poll().task().run();
        }
        isScheduled.set(false);
        if (!queue.isEmpty()) {
            scheduleTick();
        }
    }
}
