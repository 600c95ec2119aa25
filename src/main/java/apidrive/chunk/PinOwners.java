package apidrive.chunk;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/**
 * The pins on this node, and their owners: the nodes that release them. Thread-safe; each method is one transaction.
 */
public interface PinOwners {
    /** Returns at most {@code limit} pins above {@code after}, each once, in the order of PostgreSQL. */
    List<UUID> after(UUID after, int limit);

    /** Notes that the owner of this pin does not answer; returns since when that is so. */
    Instant silentSince(UUID pin, Instant now);

    /** Notes that the nodes with these ids answer. */
    void answered(Collection<UUID> owners);
}
