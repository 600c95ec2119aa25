package apidrive.cluster.repair;

import java.time.Duration;
import java.time.Instant;

/** An exponentially weighted average of events per second. An event's weight falls to about a third in a minute. */
final class RateMeter {
    private static final double MINUTE = 60;

    private double rate;
    private Instant last = Instant.EPOCH;

    /** Adds {@code count} events at {@code now}. */
    synchronized void add(long count, Instant now) {
        decay(now);
        rate += count / MINUTE;
    }

    synchronized double perSecond(Instant now) {
        decay(now);
        return rate;
    }

    private void decay(Instant now) {
        double seconds = Math.max(0, Duration.between(last, now).toMillis() / 1e3);
        rate *= Math.exp(-seconds / MINUTE);
        last = now;
    }
}
