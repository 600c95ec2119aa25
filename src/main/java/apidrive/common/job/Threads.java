package apidrive.common.job;

import java.time.Duration;
import java.util.concurrent.ThreadFactory;

/** Creates daemon threads, which do not keep the process alive. */
public final class Threads {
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
