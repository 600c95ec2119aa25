package apidrive.bench.measure;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/** An evenly spaced schedule of requests that does not wait for answers. Thread-safe. */
public final class Arrivals {
    /** The count of a schedule that ends only with {@link #stop}. */
    public static final long UNTIL_STOPPED = Long.MAX_VALUE;
    private static final double NANOS = 1e9;

    private final double perSecond;
    private final long count;
    private final AtomicLong taken = new AtomicLong();
    private volatile long start;
    private volatile boolean stopped;

    public Arrivals(double perSecond, long count) {
        this.perSecond = perSecond;
        this.count = count;
    }

    /** Returns a schedule that lasts for {@code time} and has at least one request. */
    public static Arrivals within(Duration time, double perSecond) {
        return new Arrivals(perSecond, Math.max(1, Math.round(perSecond * time.toNanos() / NANOS)));
    }

    public double perSecond() {
        return perSecond;
    }

    /** Sets the {@link System#nanoTime} of the first request. Call it before {@link #next}. */
    void begin(long time) {
        start = time;
    }

    public void stop() {
        stopped = true;
    }

    /** Returns the time of the next request, which may be in the past; empty at the end of the schedule. */
    OptionalLong next() {
        long number = stopped ? count : taken.getAndIncrement();
        return number < count ? OptionalLong.of(start + Math.round(number * NANOS / perSecond)) : OptionalLong.empty();
    }
}
