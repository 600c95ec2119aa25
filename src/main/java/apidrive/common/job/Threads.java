package apidrive.common.job;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;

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

    /** Whether a thread is running Java code, or waiting only for a processor. False while it waits for a socket. */
    public static boolean isComputing(Thread thread) {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId());
        return info != null && info.getThreadState() == Thread.State.RUNNABLE && !info.isInNative();
    }

    /** Sleeps. Returns false if the thread was interrupted, and leaves its interrupt flag set. */
    public static boolean sleep(Duration time) {
        try {
            Thread.sleep(time.toMillis());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
