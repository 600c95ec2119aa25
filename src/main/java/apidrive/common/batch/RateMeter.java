package apidrive.common.batch;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;

/** An exponential moving average of events per second. Thread-safe, without locks. */
public final class RateMeter {
    private record Rate(double perSecond, Instant at) {
    }

    private final double timeConstantSeconds;
    private final AtomicReference<Rate> last = new AtomicReference<>(new Rate(0, Instant.EPOCH));

    /** The weight of an event falls to about a third (1/e) in {@code timeConstant}. */
    public RateMeter(Duration timeConstant) {
        this.timeConstantSeconds = seconds(timeConstant);
    }

    /** Adds {@code count} events. It reads the clock itself, so that a delayed thread cannot store an old time. */
    public void add(long count, InstantSource clock) {
        last.updateAndGet(before -> {
            Instant now = clock.instant();
            return new Rate(decayed(before, now) + count / timeConstantSeconds, now);
        });
    }

    /** A time before the last event counts as the time of that event. */
    public double perSecond(Instant now) {
        return decayed(last.get(), now);
    }

    private double decayed(Rate rate, Instant now) {
        double age = Math.max(0, seconds(Duration.between(rate.at(), now)));
        return rate.perSecond() * Math.exp(-age / timeConstantSeconds);
    }

    private static double seconds(Duration time) {
        return time.getSeconds() + time.getNano() / 1e9;
    }
}
