package apidrive.common.batch;

import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import com.google.common.collect.Comparators;

/**
 * Gives background jobs such as heal and scrub the time that clients leave idle: if a client was served since the last
 * step, the job rests twice as long as its step took. So clients never take more than two thirds of its time. The
 * throttle also limits the combined bytes per second of the jobs. Thread-safe.
 *
 * <p>Watching the latency of clients was rejected: a new server never learns how low it is without repair.
 */
public final class Throttle {
    private static final int REST_FACTOR = 2;
    /** A longer step has waited for a slow line or peer, and has not kept this node busy. */
    static final Duration MAX_REST = Duration.ofSeconds(2);
    private static final Duration BURST = Duration.ofSeconds(1);

    private final double rate;
    private final LongSupplier served;
    private long servedBefore;
    private double available;
    private Instant last;

    /**
     * @param rate   the limit, in bytes per second
     * @param served returns a count that rises whenever a client is served
     */
    public Throttle(double rate, LongSupplier served) {
        this.rate = rate;
        this.served = served;
    }

    /**
     * Runs a step of a job, unless it must wait for the limit. The step must call {@link #consume}, and returns the
     * pause that it wants. Returns the pause that the job has to make.
     */
    public Duration run(Instant now, Supplier<Duration> step) {
        Duration delay = delay(now);
        if (!delay.isZero()) {
            return delay;
        }
        long begin = System.nanoTime();
        Duration pause = step.get();
        Duration rest = Comparators.min(Duration.ofNanos(REST_FACTOR * (System.nanoTime() - begin)), MAX_REST);
        return pollServed() ? Comparators.max(pause, rest) : pause;
    }

    /** Records that bytes were moved. If this was more than the rate allows, later waits are longer. */
    public synchronized void consume(long bytes, Instant now) {
        refill(now);
        available -= bytes;
    }

    /** Returns the limit, in bytes per second. */
    public double rate() {
        return rate;
    }

    /** Returns how long a job must wait before it moves bytes; zero if it need not wait. */
    synchronized Duration delay(Instant now) {
        refill(now);
        if (available > 0) {
            return Duration.ZERO;
        }
        return Duration.ofNanos((long) ((1 - available) / rate * 1e9)).plusMillis(1);
    }

    /** Whether a client was served since the last call. */
    private synchronized boolean pollServed() {
        long before = servedBefore;
        servedBefore = served.getAsLong();
        return servedBefore != before;
    }

    private void refill(Instant now) {
        if (last == null || now.isBefore(last)) {
            last = now;
            available = Math.max(available, 1);
        }
        double seconds = Duration.between(last, now).toNanos() / 1e9;
        available = Math.min(available + seconds * rate, BURST.toSeconds() * rate);
        last = now;
    }
}
