package apidrive.cluster.replication.replica;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.chunk.Lease;
import apidrive.chunk.Put;
import apidrive.cluster.replication.write.PendingWrite;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.NodeId;

/**
 * A chunk that one node sends to another.
 *
 * @param copies    copies that the network should have, 1 to 8
 * @param remaining remaining time of its lease; zero for none. A duration, because the nodes' clocks differ
 * @param isFresh   true for a new write from a client
 * @param hints     nodes that the sender might fail to reach; the receiver stores hints to deliver it to them later
 * @param pins      its pins, at most {@link #MAX_PINS}; any others follow in separate calls
 * @param object    the object whose root it is; empty for other chunks
 */
public record Replica(Chunk chunk, int copies, Duration remaining, boolean isFresh, Collection<NodeId> hints,
        Set<UUID> pins, Optional<StoredObject> object) {
    public static final int MAX_PINS = 1_024;  // 16 KiB

    /** A copy of a chunk that the sender has. */
    public static Replica ofStored(Chunk chunk, int copies, Duration remaining) {
        return new Replica(chunk, copies, remaining, false, List.of(), Set.of(), Optional.empty());
    }

    /** A new write from a client, with either a lease or a pin. */
    public static Replica ofFresh(PendingWrite write, Duration remaining, Collection<NodeId> hints) {
        return new Replica(write.chunk(), write.writeConcern().copies(), remaining, true, hints,
                write.pin().map(Set::of).orElse(Set.of()), write.object());
    }

    /** Returns the chunk with these pins, and the object whose root it is. */
    public Replica with(Set<UUID> newPins, Optional<StoredObject> root) {
        return new Replica(chunk, copies, remaining, isFresh, hints, newPins, root);
    }

    /** Converts this to a put on the node that receives it at {@code now}. */
    public Put toPut(Lease lease, Instant now) {
        return new Put(chunk, copies, isFresh, lease.end(now, remaining), hints, pins, object);
    }
}
