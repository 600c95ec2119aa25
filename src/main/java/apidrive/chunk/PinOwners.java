package apidrive.chunk;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/**
 * The pins on this node, and their owners: the directories that release them. Thread-safe; each method is one
 * transaction.
 */
public interface PinOwners {
    /** Returns at most {@code limit} distinct pins above {@code after}, in PostgreSQL's sort order. */
    List<UUID> after(UUID after, int limit);

    /** Returns what {@link #saveLastChecked} last saved; at first the UUID of zeros. */
    UUID lastChecked();

    /** Saves how far a check of the pins has come, so that it can go on after a restart. */
    void saveLastChecked(UUID pin);

    /** Records that the owner of this pin is unreachable; returns when this was first recorded. */
    Instant markUnreachable(UUID pin, Instant now);

    /** Returns the owners that are recorded as unreachable, each as the lowest possible of its pins. */
    List<UUID> unreachable();

    /** Records that these owners are reachable. */
    void markReachable(Collection<UUID> owners);
}
