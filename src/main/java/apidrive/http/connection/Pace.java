package apidrive.http.connection;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Measures how long the node waits for one client. Time that the node itself needs does not count. Thread-safe. */
final class Pace {
    /** How far a client can get ahead of the minimum rate. Socket buffers make even a steady client look uneven. */
    private static final long MAX_LEAD_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** Applies only while other requests wait. */
    private static final long MIN_BYTES_PER_SECOND = 8_192;

    private boolean isWaiting;
    private long waitingSince;
    private long lagNanos;

    synchronized void startWaiting() {
        if (!isWaiting) {
            isWaiting = true;
            waitingSince = System.nanoTime();
        }
    }

    synchronized void stopWaiting() {
        lagNanos += pause().toNanos();
        isWaiting = false;
    }

    synchronized void transferred(int bytes) {
        stopWaiting();
        lagNanos = Math.max(-MAX_LEAD_NANOS, lagNanos - TimeUnit.SECONDS.toNanos(bytes) / MIN_BYTES_PER_SECOND);
    }

    /** The length of the current wait. */
    synchronized Duration pause() {
        return isWaiting ? Duration.ofNanos(System.nanoTime() - waitingSince) : Duration.ZERO;
    }

    /** How far the client is behind the minimum data rate; zero exactly if the node is not waiting for it now. */
    synchronized Duration lag() {
        if (!isWaiting) {
            return Duration.ZERO;
        }
        return Duration.ofNanos(Math.max(1, lagNanos + pause().toNanos()));
    }
}
