package apidrive.cluster.replication.replica;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;

/**
 * Copies that must still be made: rows of {@code heal}. Some are written in the transaction that stores a chunk, the
 * others by sync and scrub. Thread-safe; several processes on one database take different tasks.
 */
public interface HealQueue {
    /** When tasks are prioritized by their number of sources, that number is capped at this value. */
    int MAX_SOURCES = 8;
    /** Longest error that is stored, in characters. */
    int MAX_ERROR = 200;
    /** The number of hints up to which a {@link Backlog} is exact. */
    int MAX_COUNTED = 5_000;

    /**
     * A copy that is missing on {@code node}. If that is the local node, heal fetches the chunk; otherwise it sends
     * it.
     *
     * @param sources other nodes known to have the chunk; may be empty
     */
    record Hint(ChunkId chunk, NodeId node, Set<NodeId> sources) {
    }

    /** A missing copy to be made now; {@code attempts} is 1 for the first attempt. */
    record Task(Hint hint, int attempts) {
    }

    /**
     * The size of the queue. Beyond {@link #MAX_COUNTED} hints, the values are estimated from that many.
     *
     * @param chunks  number of chunks that lack copies
     * @param hints   number of missing copies
     * @param failing number of missing copies with at least one failed attempt; exact below {@link #MAX_COUNTED}
     * @param oldest  age of the oldest one; zero if there is none
     */
    record Backlog(long chunks, long hints, long failing, Duration oldest) {
    }

    /** Adds hints, which are due at once. If a hint already exists, only its sources are merged. */
    void add(Collection<Hint> hints, Instant now);

    /**
     * Claims at most {@code limit} tasks that are due, those with the fewest known sources first, then those that have
     * been due longest. They are due again after {@code claim}, unless {@link #remove} or {@link #retryLater} is
     * called.
     */
    List<Task> claim(Instant now, int limit, Duration claim);

    /** Removes the hints for copies that now exist or are no longer needed. */
    void remove(Collection<Hint> hints);

    /**
     * Records that these copies could not be made, and makes them due again at {@code dueAt}. {@code error} is
     * truncated to {@link #MAX_ERROR} characters.
     */
    void retryLater(Collection<Hint> hints, String error, Instant dueAt);

    /** Caps all due times at {@code latest}; needed after the clock was set back. */
    void expedite(Instant latest);

    Backlog backlog(Instant now);
}
