package apidrive.directory.base.connection;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Activity;
import apidrive.common.job.SleepingJob;

/**
 * Moves the {@link GuardedClock}. It runs on every full node, because each dates rows by its own clock. Only the
 * holder of the job lock counts the time that passes.
 */
public final class GuardedClockJob implements SleepingJob {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final GuardedClock clock;
    private final DirectoryConnection directory;
    private final JobLock lock;

    private long lastNanos = System.nanoTime();

    public GuardedClockJob(GuardedClock clock, DirectoryConnection directory, JobLock lock) {
        this.clock = clock;
        this.directory = directory;
        this.lock = lock;
    }

    @Override
    public String name() {
        return "guarded-clock";
    }

    @Override
    public String description() {
        return "Keeps a wrong clock from deleting versions, trash and logs early";
    }

    @Override
    public Duration step(Instant now) {
        // While this process was frozen, another node may have counted the time.
        long elapsedNanos = Math.min(System.nanoTime() - lastNanos, Activity.SLEEP.plus(INTERVAL).toNanos());
        lastNanos = System.nanoTime();
        if (directory.isUp()) {
            clock.advance(lock.isHeld() ? Duration.ofNanos(elapsedNanos) : Duration.ZERO);
        }
        return INTERVAL;
    }
}
