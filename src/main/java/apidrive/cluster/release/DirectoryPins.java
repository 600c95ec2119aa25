package apidrive.cluster.release;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The directory's record of released pins, and of pins that it was asked about and does not know. Periods are measured
 * in the directory's running time, which only {@link #addRunningTime} advances. Thread-safe; each method is one
 * transaction.
 */
public interface DirectoryPins {
    /** For {@link #releaseDue}: all scheduled pins are due, whatever any clock says. */
    Instant ANY_TIME = Instant.parse("9999-01-01T00:00:00Z");

    /** How long the directory waits before it releases an unknown pin, such as that of an unfinished upload. */
    Duration UNKNOWN_PIN_RETENTION = Duration.ofDays(30);

    /**
     * Returns which of these pins are released, and records those that are unknown. The answer holds after a failover
     * of the database too.
     */
    Set<UUID> released(Collection<UUID> pins);

    /**
     * Releases at most {@code limit} pins whose time both {@code dueBy} and the guarded clock have reached, except
     * during a pause.
     */
    void releaseDue(Instant dueBy, int limit);

    /**
     * Checks at most {@code limit} pins that have been unknown for {@link #UNKNOWN_PIN_RETENTION}, and releases those
     * that still are, except during a pause. Returns how many it checked.
     */
    int releaseUnknown(int limit);

    /** Returns at most {@code limit} released pins that are still to be sent to the nodes. */
    List<UUID> unsent(int limit);

    /** Records that these pins were sent to the nodes. */
    void markSent(Collection<UUID> pins);

    /** Advances the running time by at most {@code elapsed}, the time since this node last called the method. */
    void addRunningTime(Duration elapsed);

    /** Forgets at most {@code limit} pins released {@link apidrive.chunk.Releases#RETENTION} ago; returns how many. */
    int purge(int limit);
}
