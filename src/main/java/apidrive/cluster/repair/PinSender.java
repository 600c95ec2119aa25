package apidrive.cluster.repair;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import apidrive.chunk.InventoryEntry;
import apidrive.chunk.LocalChunks;
import apidrive.cluster.release.PinId;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.Replica;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.common.wire.ChunkId;
import com.google.common.collect.Iterables;

/** Sends the leases, their owners, and the pins of chunks to a peer that has the chunks as well. */
public final class PinSender {
    private static final int CHUNKS = 64;
    private static final int PINS = ReplicaStore.MAX_IDS / CHUNKS;  // per chunk and call

    private final ClusterView network;
    private final LocalChunks local;

    PinSender(ClusterView network, LocalChunks local) {
        this.network = network;
        this.local = local;
    }

    /**
     * Brings a peer's leases, owners, copy counts and pins up to date for the chunks that both nodes have. Returns the
     * chunks that still lack pins or owners there. Ignores lease differences of up to {@code tolerance}. Throws
     * ProblemException.
     */
    Set<ChunkId> update(ReplicaStore replicaStore, Collection<InventoryEntry> chunks, Map<ChunkId, LeaseInfo> remote,
            Duration tolerance, Instant now) {
        List<LeaseInfo> both = chunks.stream().filter(entry -> remote.containsKey(entry.id()))
                .map(entry -> LeaseInfo.of(entry, now)).toList();
        List<LeaseInfo> ahead = both.stream().filter(mine -> mine.exceeds(remote.get(mine.id()), tolerance)).toList();
        if (!ahead.isEmpty()) {
            replicaStore.renew(ahead);
        }
        Set<ChunkId> incomplete = both.stream().filter(mine -> mine.hasOtherPins(remote.get(mine.id())))
                .map(LeaseInfo::id).collect(Collectors.toSet());
        incomplete.removeAll(send(replicaStore, incomplete));
        incomplete.addAll(sendOwners(replicaStore, both));
        return incomplete;
    }

    /**
     * Sends the owners of the chunks that have a lease here. Otherwise the peer may know only an address, and delete
     * its copy with that address's data. Returns the chunks that the peer no longer has. Throws ProblemException.
     */
    Set<ChunkId> sendOwners(ReplicaStore replicaStore, List<LeaseInfo> mine) {
        Set<ChunkId> missing = new HashSet<>();
        if (!network.isClosed()) {
            return missing;  // there a removal applies to one node, and the other copies stay
        }
        List<ChunkId> leased = mine.stream().filter(one -> !one.remaining().isZero()).map(LeaseInfo::id).toList();
        for (List<ChunkId> batch : Iterables.partition(leased, ReplicaStore.MAX_OWNED)) {
            Map<ChunkId, Set<String>> owners = local.inventory().owners(batch, Replica.MAX_OWNERS);
            if (!owners.isEmpty()) {
                missing.addAll(owners.keySet());
                missing.removeAll(replicaStore.addOwners(owners));
            }
        }
        return missing;
    }

    /** Sends the pins; returns the chunks that now have all unreleased pins on the peer. Throws ProblemException. */
    Set<ChunkId> send(ReplicaStore replicaStore, Collection<ChunkId> ids) {
        Set<ChunkId> complete = new HashSet<>(ids);
        for (List<ChunkId> batch : Iterables.partition(ids, CHUNKS)) {
            Map<ChunkId, Set<UUID>> first = local.inventory().pins(batch, PinId.LOWEST, PINS);
            Set<ChunkId> remote = replicaStore.pin(first);
            first.forEach((id, pins) -> {
                if (!remote.contains(id) || pins.size() == PINS && !sendRest(replicaStore, id, pins)) {
                    complete.remove(id);
                }
            });
        }
        return complete;
    }

    /** Sends the pins that follow {@code sent}; returns whether the peer still has the chunk. */
    private boolean sendRest(ReplicaStore replicaStore, ChunkId id, Set<UUID> sent) {
        Set<UUID> page = sent;
        while (page.size() == PINS) {
            Map<ChunkId, Set<UUID>> next = local.inventory().pins(List.of(id), last(page), PINS);
            if (next.isEmpty()) {
                return true;
            }
            if (!replicaStore.pin(next).contains(id)) {
                return false;
            }
            page = next.get(id);
        }
        return true;
    }

    /** Returns the last pin in iteration order. Comparing would not work: Java sorts UUIDs unlike PostgreSQL. */
    static UUID last(Set<UUID> pins) {
        return List.copyOf(pins).get(pins.size() - 1);
    }
}
