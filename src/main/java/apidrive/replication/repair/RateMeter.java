package apidrive.replication.repair;

import java.time.Duration;
import java.time.Instant;

/** Measures how often something happens per second. Events of a minute ago count a third of new ones. */
final class RateMeter {
    private static final double MINUTE = 60;

    private double rate;
    private Instant last = Instant.EPOCH;

    /** Adds {@code count} events at {@code now}. */
    synchronized void add(long count, Instant now) {
        age(now);
        rate += count / MINUTE;
    }

    synchronized double perSecond(Instant now) {
        age(now);
        return rate;
    }

    private void age(Instant now) {
        double seconds = Math.max(0, Duration.between(last, now).toMillis() / 1e3);
        rate *= Math.exp(-seconds / MINUTE);
        last = now;
    }
}
