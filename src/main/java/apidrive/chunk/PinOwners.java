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

    /** Records that the owner of this pin is unreachable; returns when this was first recorded. */
    Instant markUnreachable(UUID pin, Instant now);

    /** Records that the nodes with these ids answer. */
    void markReachable(Collection<UUID> owners);
}
