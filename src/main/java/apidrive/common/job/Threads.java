package apidrive.common.job;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Creates daemon threads, which do not keep the process alive, and lets a thread wait. */
public final class Threads {
    /** What a thread waits for. */
    @FunctionalInterface
    public interface Condition<E extends Exception> {
        boolean holds() throws E;
    }

    private Threads() {
    }

    /** Returns a factory of daemon threads with this name. */
    public static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Starts a daemon thread. */
    public static Thread start(String name, Runnable task) {
        Thread thread = named(name).newThread(task);
        thread.start();
        return thread;
    }

    /**
     * Tests {@code condition} at once, and again after each {@code interval}, until it holds. Returns false if
     * {@code timeout} has passed first, or if the thread was interrupted.
     */
    public static <E extends Exception> boolean await(Duration timeout, Duration interval, Condition<E> condition)
            throws E {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() - deadline > 0 || !sleep(interval)) {
                return false;
            }
        }
        return true;
    }

    /** Takes a permit; returns false after {@code maxWait}. An interrupted thread takes only one that is free. */
    public static boolean acquire(Semaphore permits, Duration maxWait) {
        try {
            return permits.tryAcquire(maxWait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return permits.tryAcquire();
        }
    }

    /** Sleeps. Returns false if the thread was interrupted, and leaves its interrupt flag set. */
    public static boolean sleep(Duration time) {
        try {
            Thread.sleep(time);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
