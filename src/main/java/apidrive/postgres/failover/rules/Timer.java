package apidrive.postgres.failover.rules;

import java.time.Duration;

/** Measures for how long a condition has held in every observation. */
final class Timer {
    /** After a longer gap, such as a pause of the process, the condition may not have held throughout. */
    private static final Duration MAX_GAP = Duration.ofSeconds(6);

    private boolean isRunning;
    private long startNanos;
    private long lastNanos;

    /** Records an observation; returns zero unless the condition holds. */
    Duration update(boolean holds, long nanos) {
        if (!holds || !isRunning || nanos - lastNanos > MAX_GAP.toNanos()) {
            startNanos = nanos;
        }
        isRunning = holds;
        lastNanos = nanos;
        return Duration.ofNanos(nanos - startNanos);
    }
}
