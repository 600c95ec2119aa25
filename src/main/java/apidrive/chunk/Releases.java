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

    /**
     * How long a node waits before releasing a pin that it owns but has no record of, such as the pin of an unfinished
     * upload.
     */
    Duration UNKNOWN_PIN_RETENTION = Duration.ofDays(30);

    /** The chunks that were deleted, and whether the pin has more. */
    record Freed(Set<ChunkId> chunks, boolean hasMore) {
    }

    /** Schedules the release of pins that this node owns. */
    void schedule(Collection<UUID> pins, Instant at);

    /** Makes all scheduled releases due now. */
    void expedite(Instant now);

    /** Postpones scheduled releases, so that none is due before {@code until}. */
    void postpone(Instant until);

    /** Releases at most {@code limit} scheduled pins whose time has come. */
    void releaseDue(Instant now, int limit);

    /** Records that other nodes have released these pins. */
    void add(Collection<UUID> pins, Instant now);

    /**
     * Returns which of these pins, all owned by this node, are released. A pin that the node has no record of is
     * released {@link #UNKNOWN_PIN_RETENTION} after it was first queried, measured in {@code runningTime}.
     */
    Set<UUID> released(Collection<UUID> pins, Instant now, Instant runningTime);

    /** Returns at most {@code limit} pins that may still have rows, beginning with those that have waited longest. */
    List<UUID> due(Instant now, int limit);

    /** Returns at most {@code limit} released pins of this node that are still to be sent to other nodes. */
    List<UUID> unsent(int limit);

    /** Records that these were sent to the other nodes. */
    void markSent(Collection<UUID> pins);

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
