package apidrive.common.batch;

import java.time.Duration;
import java.time.Instant;
import java.util.function.DoubleSupplier;

/**
 * Gives background jobs such as heal and scrub the bytes per second that clients leave idle. While client latency is
 * far above its recent minimum, the rate is halved every second; otherwise it slowly rises, up to a limit (additive
 * increase, multiplicative decrease: Chiu and Jain 1989). Without clients it doubles every second.
 */
public final class Throttle {
    /** The rate at which jobs begin, in bytes per second, unless the limit is lower. Any disk and LAN can spare it. */
    static final double FIRST_RATE = 32 << 20;
    private static final double MIN_SHARE = 1.0 / 32;  // of the first rate: jobs never stop completely
    private static final double STEP = 1.0 / 16;  // of the first rate
    /** A rate far above what the jobs use would have to be halved many times before clients notice. */
    private static final double HEADROOM = 2;
    private static final double OVERLOAD_FACTOR = 3;
    private static final double BASELINE_DRIFT = 1.02;  // factor by which the lowest latency rises with each check
    private static final double MIN_LATENCY_MILLIS = 5;  // lower latencies do not matter
    private static final Duration ADJUST_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BURST = Duration.ofSeconds(1);

    private final double limit;
    private final double firstRate;
    private final DoubleSupplier latencyMillis;
    private double rate;
    private double lowest = Double.NaN;
    private double available;
    private long consumed;  // bytes since the last adjustment
    private Instant last;
    private Instant adjustedAt;

    /**
     * @param limit         the highest rate, in bytes per second
     * @param latencyMillis returns the current latency of clients, NaN if there are none
     */
    public Throttle(double limit, DoubleSupplier latencyMillis) {
        this.limit = limit;
        this.firstRate = Math.min(limit, FIRST_RATE);
        this.latencyMillis = latencyMillis;
        this.rate = firstRate;
    }

    /** Returns how long the caller must wait before it moves bytes; zero if it need not wait. */
    public synchronized Duration delay(Instant now) {
        refill(now);
        if (available > 0) {
            return Duration.ZERO;
        }
        return Duration.ofNanos((long) ((1 - available) / rate * 1e9)).plusMillis(1);
    }

    /** Records that bytes were moved. If this was more than the rate allows, later waits are longer. */
    public synchronized void consume(long bytes, Instant now) {
        refill(now);
        available -= bytes;
        consumed += bytes;
    }

    /** Returns the current rate in bytes per second. */
    public synchronized double rate() {
        return rate;
    }

    private void refill(Instant now) {
        if (last == null || now.isBefore(last)) {
            last = now;
            available = Math.max(available, 1);
        }
        adjustRate(now);
        double seconds = Duration.between(last, now).toNanos() / 1e9;
        available = Math.min(available + seconds * rate, BURST.toSeconds() * rate);
        last = now;
    }

    private void adjustRate(Instant now) {
        if (adjustedAt != null && !now.isBefore(adjustedAt) && now.isBefore(adjustedAt.plus(ADJUST_INTERVAL))) {
            return;
        }
        adjustedAt = now;
        double used = (double) consumed / ADJUST_INTERVAL.toSeconds();
        double highest = Math.min(limit, Math.max(firstRate, Math.max(HEADROOM * used, rate / 2)));
        consumed = 0;
        double latency = latencyMillis.getAsDouble();
        if (Double.isNaN(latency)) {
            rate = highest;
            return;
        }
        lowest = Double.isNaN(lowest) ? latency : Math.min(latency, lowest * BASELINE_DRIFT);
        if (latency > MIN_LATENCY_MILLIS && latency > lowest * OVERLOAD_FACTOR) {
            rate = Math.max(MIN_SHARE * firstRate, rate / 2);
        } else {
            rate = Math.min(highest, rate + STEP * firstRate);
        }
    }
}
