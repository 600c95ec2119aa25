package apidrive.common.batch;

import java.time.Duration;
import java.time.Instant;
import java.util.function.DoubleSupplier;

/**
 * Limits the combined bytes per second of background jobs such as heal and scrub. While client latency is far above
 * its recent minimum, the rate is halved every second; otherwise it slowly rises again (additive increase,
 * multiplicative decrease: Chiu and Jain 1989).
 */
public final class Throttle {
    private static final double MIN_SHARE = 1.0 / 32;  // of the rate: jobs never stop completely
    private static final double STEP = 1.0 / 16;
    private static final double OVERLOAD_FACTOR = 3;
    private static final double BASELINE_DRIFT = 1.02;  // factor by which the lowest latency rises with each check
    private static final double MIN_LATENCY_MILLIS = 5;  // lower latencies do not matter
    private static final Duration ADJUST_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BURST = Duration.ofSeconds(1);

    private final double bytesPerSecond;
    private final DoubleSupplier latencyMillis;
    private double share = 1;
    private double lowest = Double.NaN;
    private double available;
    private Instant last;
    private Instant adjustedAt;

    /** {@code latencyMillis} returns the current latency of clients, NaN if there are none. */
    public Throttle(double bytesPerSecond, DoubleSupplier latencyMillis) {
        this.bytesPerSecond = bytesPerSecond;
        this.latencyMillis = latencyMillis;
    }

    /** Returns how long the caller must wait before it moves bytes; zero if it need not wait. */
    public synchronized Duration delay(Instant now) {
        refill(now);
        if (available > 0) {
            return Duration.ZERO;
        }
        return Duration.ofNanos((long) ((1 - available) / rate() * 1e9)).plusMillis(1);
    }

    /** Records that bytes were moved. If this was more than the rate allows, later waits are longer. */
    public synchronized void consume(long bytes, Instant now) {
        refill(now);
        available -= bytes;
    }

    /** Returns the current rate in bytes per second. */
    public synchronized double rate() {
        return bytesPerSecond * share;
    }

    private void refill(Instant now) {
        if (last == null || now.isBefore(last)) {
            last = now;
            available = Math.max(available, 1);
        }
        adjustRate(now);
        double seconds = Duration.between(last, now).toNanos() / 1e9;
        available = Math.min(available + seconds * rate(), BURST.toSeconds() * rate());
        last = now;
    }

    private void adjustRate(Instant now) {
        if (adjustedAt != null && !now.isBefore(adjustedAt) && now.isBefore(adjustedAt.plus(ADJUST_INTERVAL))) {
            return;
        }
        adjustedAt = now;
        double latency = latencyMillis.getAsDouble();
        if (Double.isNaN(latency)) {
            share = Math.min(1, share + STEP);
            return;
        }
        lowest = Double.isNaN(lowest) ? latency : Math.min(latency, lowest * BASELINE_DRIFT);
        if (latency > MIN_LATENCY_MILLIS && latency > lowest * OVERLOAD_FACTOR) {
            share = Math.max(MIN_SHARE, share / 2);
        } else {
            share = Math.min(1, share + STEP);
        }
    }
}
