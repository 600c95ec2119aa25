package apidrive.object.owner;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.SleepingJob;

/** Keeps the numbers of {@link OwnerLimits} current: each second while limited clients store, otherwise seldom. */
public final class OwnerCountJob implements SleepingJob {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int IDLE_STEPS = 15;
    private static final int PAUSE_FACTOR = 20;  // counting takes at most a twentieth of the time

    private final OwnerLimits limits;
    private final Runnable measureCapacity;
    private int idleSteps = IDLE_STEPS;
    private boolean wasActive;

    public OwnerCountJob(OwnerLimits limits, Runnable measureCapacity) {
        this.limits = limits;
        this.measureCapacity = measureCapacity;
    }

    @Override
    public String name() {
        return "owners";
    }

    @Override
    public String description() {
        return "Counts what each account and address has stored outside private spaces";
    }

    /** Counts once more after the last activity, because a chunk may have been admitted but not yet stored. */
    @Override
    public Duration step(Instant now) {
        measureCapacity.run();
        boolean isActive = limits.pollActivity();
        boolean isDue = isActive || wasActive || ++idleSteps >= IDLE_STEPS;
        wasActive = isActive;
        if (!isDue) {
            return INTERVAL;
        }
        idleSteps = 0;
        long begin = System.nanoTime();
        limits.recount();
        return INTERVAL.plus(Duration.ofNanos(System.nanoTime() - begin).multipliedBy(PAUSE_FACTOR));
    }
}
