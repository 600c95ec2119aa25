package apidrive.common.job;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;

/**
 * Whether a node is idle: nothing has changed for a minute. Its {@link SleepingJob sleeping jobs} then run every
 * 90 seconds, and the next change wakes them. So a change that is not recorded delays work, but loses none.
 * Thread-safe.
 */
public final class Activity {
    /** The least time between two steps of a sleeping job. All jobs together run about 200 statements. */
    public static final Duration SLEEP = Duration.ofSeconds(90);
    /** The time from the last change until the node is idle. It covers the jobs' first retries. */
    public static final Duration IDLE_AFTER = Duration.ofMinutes(1);

    private final LongSupplier nanoTime;
    private final List<Runnable> wakeListeners = new CopyOnWriteArrayList<>();
    private long changedNanos;
    private volatile boolean isIdle;

    /** {@code nanoTime} is a monotonic clock. The node is not idle at first. */
    public Activity(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.changedNanos = nanoTime.getAsLong();
    }

    /** Records that there may be new work, and wakes the sleeping jobs. Never waits for a job or a database. */
    public synchronized void recordChange() {
        changedNanos = nanoTime.getAsLong();
        if (isIdle) {
            isIdle = false;
            wakeListeners.forEach(Runnable::run);
        }
    }

    /** Records that a check has found no change. Only this call makes the node idle. */
    public synchronized void recordNoChange() {
        isIdle = nanoTime.getAsLong() - changedNanos >= IDLE_AFTER.toNanos();
    }

    public boolean isIdle() {
        return isIdle;
    }

    void onWake(Runnable listener) {
        wakeListeners.add(listener);
    }
}
