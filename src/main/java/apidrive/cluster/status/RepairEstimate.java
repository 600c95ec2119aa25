package apidrive.cluster.status;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Estimates how long repair will take, from how fast the number of missing chunks has fallen. Not thread-safe. */
final class RepairEstimate {
    private record Count(long chunks, Instant at) {
    }

    private Count highest;  // null until the first count
    private Count latest;

    /** Forgets all counts, because repair begins anew. */
    void restart() {
        highest = null;
    }

    /**
     * Records the present number of missing chunks. Returns the time until it is zero if it goes on falling as it has
     * since it was highest; empty if it has not fallen. A large drive counts rarely, so each count has the time at
     * which it was first seen.
     */
    Optional<Duration> update(long chunks, Instant now) {
        if (highest == null || chunks == 0 || chunks > highest.chunks() || now.isBefore(latest.at())) {
            highest = new Count(chunks, now);
            latest = highest;
        } else if (chunks != latest.chunks()) {
            latest = new Count(chunks, now);
        }
        long repaired = highest.chunks() - chunks;
        if (repaired == 0) {
            return Optional.empty();
        }
        double millisPerChunk = Duration.between(highest.at(), latest.at()).toMillis() / (double) repaired;
        Duration left = Duration.ofMillis(Math.round(chunks * millisPerChunk));
        boolean hasStalled = now.isAfter(latest.at().plus(left));
        return hasStalled ? Optional.empty() : Optional.of(left);
    }
}
