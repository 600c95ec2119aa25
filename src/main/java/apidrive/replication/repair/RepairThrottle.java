package apidrive.replication.repair;

import java.time.Duration;
import java.time.Instant;
import java.util.function.DoubleSupplier;

/**
 * Limits the bytes a second that healing, sync and scrub move together. It compares the latency of clients with the
 * lowest recent value. While latency is far higher, the rate is halved; otherwise it slowly rises again (additive
 * increase, multiplicative decrease: Chiu and Jain 1989).
 */
public final class RepairThrottle {
    private static final double LEAST = 1.0 / 32;  // of the rate: healing never stops completely
    private static final double STEP = 1.0 / 16;
    private static final double FAR_ABOVE = 3;
    private static final double FORGETS = 1.02;  // factor by which the lowest latency rises with each check
    private static final double NO_MATTER_MILLIS = 5;  // lower latencies do not matter
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration BURST = Duration.ofSeconds(1);

    private final double bytesPerSecond;
    private final DoubleSupplier latencyMillis;
    private double share = 1;
    private double lowest = Double.NaN;
    private double available;
    private Instant last;
    private Instant looked;

    /** {@code latencyMillis} returns the current latency of clients, NaN if there are none. */
    public RepairThrottle(double bytesPerSecond, DoubleSupplier latencyMillis) {
        this.bytesPerSecond = bytesPerSecond;
        this.latencyMillis = latencyMillis;
    }

    /** Returns how long the caller must wait before it moves bytes; zero if it need not wait. */
    public synchronized Duration wait(Instant now) {
        refill(now);
        if (available > 0) {
            return Duration.ZERO;
        }
        return Duration.ofNanos((long) ((1 - available) / rate() * 1e9)).plusMillis(1);
    }

    /** Notes that bytes were moved. If this was more than the rate allows, later waits are longer. */
    public synchronized void spend(long bytes, Instant now) {
        refill(now);
        available -= bytes;
    }

    /** Returns the current rate in bytes a second. */
    public synchronized double rate() {
        return bytesPerSecond * share;
    }

    private void refill(Instant now) {
        if (last == null || now.isBefore(last)) {
            last = now;
            available = Math.max(available, 1);
        }
        look(now);
        double seconds = Duration.between(last, now).toNanos() / 1e9;
        available = Math.min(available + seconds * rate(), BURST.toSeconds() * rate());
        last = now;
    }

    private void look(Instant now) {
        if (looked != null && !now.isBefore(looked) && now.isBefore(looked.plus(LOOK))) {
            return;
        }
        looked = now;
        double latency = latencyMillis.getAsDouble();
        if (Double.isNaN(latency)) {
            share = Math.min(1, share + STEP);
            return;
        }
        lowest = Double.isNaN(lowest) ? latency : Math.min(latency, lowest * FORGETS);
        if (latency > NO_MATTER_MILLIS && latency > lowest * FAR_ABOVE) {
            share = Math.max(LEAST, share / 2);
        } else {
            share = Math.min(1, share + STEP);
        }
    }
}
