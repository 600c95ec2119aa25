package apidrive.cluster.transport;

import static apidrive.common.problem.Problem.BUSY;

import java.time.Duration;
import java.time.InstantSource;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/** Rejects replayed calls: remembers the calls of the last minute and refuses older ones. Thread-safe. */
final class ReplayGuard {
    private static final long TOLERANCE = Duration.ofSeconds(30).toMillis();
    private static final int MAX_CALLS = 500_000;  // per minute; uses 50 MB

    private final long startedMillis;
    private final long earliest;
    private final long startedNanos = System.nanoTime();
    private final Cache<Long, Boolean> calls = Caffeine.newBuilder().expireAfterWrite(Duration.ofMillis(2 * TOLERANCE))
            .executor(Runnable::run).build();

    /** Reads {@code clock} only once, so that setting it back cannot make expired calls acceptable again. */
    ReplayGuard(InstantSource clock) {
        this.startedMillis = clock.millis();
        // calls with earlier times may have been answered before this start
        this.earliest = startedMillis + TOLERANCE;
    }

    /** This node's current time in milliseconds. */
    long time() {
        return startedMillis + Duration.ofNanos(System.nanoTime() - startedNanos).toMillis();
    }

    /** A time that {@link #isNew} accepts: now, or 30 s after the start if that is later. */
    long acceptedTime() {
        return Math.max(time(), earliest);
    }

    /**
     * Records a call; returns false if it is or may be a replay. Throws BUSY if there is no room to record it.
     *
     * @param time   when it was made, on this node's clock
     * @param digest a hash of all its signed fields
     */
    boolean isNew(long time, long digest) {
        if (time < earliest || Math.abs(time - time()) > TOLERANCE) {
            return false;
        }
        if (calls.estimatedSize() >= MAX_CALLS) {
            calls.cleanUp();
            throw BUSY.because("too many calls in a minute", Duration.ofSeconds(1));
        }
        return calls.asMap().putIfAbsent(digest, Boolean.TRUE) == null;
    }
}
