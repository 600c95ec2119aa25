package apidrive.chunk;

import java.time.Duration;
import java.time.Instant;

/**
 * How long a chunk is kept: {@code lifetime} after it was stored or last retrieved. Retrievals update a lease in the
 * database at most once per {@link #step}.
 */
public record Lease(Duration lifetime) {
    private static final int WRITES_PER_LIFETIME = 30;
    private static final Duration MAX_STEP = Duration.ofDays(1);
    private static final Duration LATE = Duration.ofDays(3);  // sync compares all leases every two days

    /** A lease that begins now. A chunk whose lease ends before {@code renewBelow} is renewed until {@code until}. */
    public record Term(Instant now, Instant until, Instant renewBelow) {
    }

    /** The lease of a chunk stored or retrieved at {@code now}. */
    public Term from(Instant now) {
        Instant until = now.plus(lifetime);
        return new Term(now, until, until.minus(step()));
    }

    /** Converts remaining time to an expiry time, capped at one lifetime from now. Zero (no lease) becomes 1970. */
    public Instant end(Instant now, Duration remaining) {
        return remaining.isZero() ? Instant.EPOCH : now.plus(remaining.compareTo(lifetime) < 0 ? remaining : lifetime);
    }

    /** Whether a renewal is so close to expiry that peers might delete their copies before sync reports it. */
    public boolean isLate(Duration remaining) {
        return remaining.compareTo(LATE) < 0;
    }

    /** Returns the shortest extension of a lease: a thirtieth of the lifetime, but at most a day. */
    public Duration step() {
        Duration part = lifetime.dividedBy(WRITES_PER_LIFETIME);
        return part.compareTo(MAX_STEP) < 0 ? part : MAX_STEP;
    }
}
