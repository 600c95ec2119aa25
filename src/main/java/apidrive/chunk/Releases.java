package apidrive.chunk;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import apidrive.wire.ChunkId;

/**
 * Released pins. A release is final: the node refuses chunks that are stored with a released pin, and deletes the rows
 * of the pin with all chunks that nothing else keeps. It searches for such rows three times, because a transaction
 * that stores a chunk may have begun before the release. Thread-safe; each method is one transaction.
 */
public interface Releases {
    /** How long a node remembers a released pin. */
    Duration RETENTION = Duration.ofDays(60);

    /**
     * How long a node keeps a pin that begins with its id but that it does not know, such as that of an unfinished
     * upload.
     */
    Duration UNKNOWN_PIN_RETENTION = Duration.ofDays(30);

    /** The chunks that were deleted, and whether the pin has more. */
    record Freed(Set<ChunkId> chunks, boolean hasMore) {
    }

    /** Releases pins of this node at that time. */
    void schedule(Collection<UUID> pins, Instant at);

    /** Releases scheduled pins now instead of at their time. */
    void expedite(Instant now);

    /** Releases no scheduled pin before {@code until}. */
    void postpone(Instant until);

    /** Releases at most {@code limit} scheduled pins whose time has come. */
    void releaseDue(Instant now, int limit);

    /** Records that other nodes have released these pins. */
    void add(Collection<UUID> pins, Instant now);

    /**
     * Returns those of these pins of this node that are released. A pin that the node does not know is released {@link
     * #UNKNOWN_PIN_RETENTION} after the first call with it. {@code runningTime} is the clock for this.
     */
    Set<UUID> released(Collection<UUID> pins, Instant now, Instant runningTime);

    /** Returns at most {@code limit} pins that may still have rows, beginning with those that have waited longest. */
    List<UUID> due(Instant now, int limit);

    /** Returns at most {@code limit} released pins of this node that are still to be sent to other nodes. */
    List<UUID> unsent(int limit);

    /** Records that these were sent to the other nodes. */
    void markSent(Collection<UUID> pins);

    /**
     * Forgets at most {@code limit} pins that were released longer ago than {@link #RETENTION}; returns how many.
     * Pins that were released at a later time than now, before the clock was set back, are due at once.
     */
    int purge(Instant now, int limit);

    /**
     * Deletes the pin from at most {@code limit} chunks, and the chunks that nothing else keeps. A chunk that
     * ever had a lease is left to {@link ChunkStore#sweep}.
     */
    Freed free(UUID pin, int limit, Instant now);
}
