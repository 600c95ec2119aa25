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
import apidrive.common.owner.Owner;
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
 * @param owners    ids of the owners of its lease, at most {@link #MAX_OWNERS}
 */
public record Replica(Chunk chunk, int copies, Duration remaining, boolean isFresh, Collection<NodeId> hints,
        Set<UUID> pins, Optional<StoredObject> object, Set<String> owners) {
    public static final int MAX_PINS = 1_024;  // 16 KiB
    /** Enough that removing single addresses does not delete a copy of a chunk that many have stored. */
    public static final int MAX_OWNERS = 16;

    /** A copy of a chunk that the sender has. */
    public static Replica ofStored(Chunk chunk, int copies, Duration remaining) {
        return new Replica(chunk, copies, remaining, false, List.of(), Set.of(), Optional.empty(), Set.of());
    }

    /** A new write from a client, with either a lease or a pin. */
    public static Replica ofFresh(PendingWrite write, Duration remaining, Collection<NodeId> hints) {
        return new Replica(write.chunk(), write.writeConcern().copies(), remaining, true, hints,
                write.pin().map(Set::of).orElse(Set.of()), write.object(), write.owners());
    }

    /** Returns the chunk with these pins, and the object whose root it is. */
    public Replica with(Set<UUID> newPins, Optional<StoredObject> root) {
        return new Replica(chunk, copies, remaining, isFresh, hints, newPins, root, owners);
    }

    public Replica withOwners(Set<String> ids) {
        return new Replica(chunk, copies, remaining, isFresh, hints, pins, object, ids);
    }

    /**
     * Returns the chunk as it may pass between nodes of this network. In an open one, a node neither reveals its
     * clients nor believes what others say about theirs.
     */
    public Replica within(ClusterView network) {
        return owners.isEmpty() || network.isClosed() ? this : withOwners(Set.of(Owner.OPERATOR.id()));
    }

    /** Converts this to a put on the node that receives it at {@code now}. */
    public Put toPut(Lease lease, Instant now) {
        return new Put(chunk, copies, isFresh, lease.end(now, remaining), hints, pins, object, owners);
    }
}
