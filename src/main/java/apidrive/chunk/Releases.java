package apidrive.chunk;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import apidrive.common.wire.ChunkId;

/**
 * Released pins. A release is final: the node refuses puts that carry a released pin, and deletes the pin's rows along
 * with any chunks left without a pin or lease. It searches for these rows three times, because a put that began before
 * the release may commit after it. Thread-safe; each method is one transaction.
 */
public interface Releases {
    /** How long a node remembers a released pin. */
    Duration RETENTION = Duration.ofDays(60);

    /** The chunks that were deleted, and whether the pin has more. */
    record Freed(Set<ChunkId> chunks, boolean hasMore) {
    }

    /** Records that these pins are released. */
    void add(Collection<UUID> pins, Instant now);

    /** Returns at most {@code limit} pins that may still have rows, beginning with those that have waited longest. */
    List<UUID> due(Instant now, int limit);

    /**
     * Forgets at most {@code limit} pins released more than {@link #RETENTION} ago; returns how many. Releases that
     * are dated in the future, because the clock was set back, become due at once.
     */
    int purge(Instant now, int limit);

    /**
     * Removes the pin from at most {@code limit} chunks, and deletes those that have no other pin. A chunk that has
     * ever had a lease is left to {@link ChunkStore#sweep}.
     */
    Freed free(UUID pin, int limit, Instant now);
}
