package apidrive.replication.repair;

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
import apidrive.replication.replica.LeaseInfo;
import apidrive.replication.replica.LocalReplicaStore;
import apidrive.replication.replica.ReplicaStore;
import apidrive.wire.ChunkId;

/** Sends the leases and pins of chunks to a peer that has the chunks as well. */
public final class PinSender {
    /** Below all pins. */
    public static final UUID FIRST = new UUID(0, 0);
    private static final int CHUNKS = 64;
    private static final int PINS = ReplicaStore.MAX_IDS / CHUNKS;  // of each chunk in one call

    private final LocalChunks local;

    PinSender(LocalChunks local) {
        this.local = local;
    }

    /**
     * Sends longer leases, higher numbers of copies, and pins of chunks to a peer that has the chunks, too. Returns
     * the chunks that still lack pins there. A lease that is longer by at most {@code tolerance} is not sent. Throws
     * ProblemException.
     */
    Set<ChunkId> update(ReplicaStore replicaStore, Collection<InventoryEntry> chunks, Map<ChunkId, LeaseInfo> remote,
            Duration tolerance,
            Instant now) {
        List<LeaseInfo> both = chunks.stream().filter(entry -> remote.containsKey(entry.id()))
                .map(entry -> LeaseInfo.of(entry, now)).toList();
        List<LeaseInfo> more = both.stream().filter(mine -> mine.exceeds(remote.get(mine.id()), tolerance)).toList();
        if (!more.isEmpty()) {
            replicaStore.renew(more);
        }
        Set<ChunkId> incomplete = both.stream().filter(mine -> mine.hasOtherPins(remote.get(mine.id())))
                .map(LeaseInfo::id)
                .collect(Collectors.toSet());
        incomplete.removeAll(send(replicaStore, incomplete));
        return incomplete;
    }

    /** Returns the chunks that the peer has with all pins that are not released. Throws ProblemException. */
    Set<ChunkId> send(ReplicaStore replicaStore, Collection<ChunkId> ids) {
        Set<ChunkId> complete = new HashSet<>(ids);
        for (List<ChunkId> batch : LocalReplicaStore.batches(ids, CHUNKS)) {
            Map<ChunkId, Set<UUID>> first = local.inventory().pins(batch, FIRST, PINS);
            Set<ChunkId> remote = replicaStore.pin(first);
            first.forEach((id, pins) -> {
                if (!remote.contains(id) || pins.size() == PINS && !sendRest(replicaStore, id, pins)) {
                    complete.remove(id);
                }
            });
        }
        return complete;
    }

    /** Sends the pins of a chunk after these; returns whether the peer still has the chunk. */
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

    /** The last of pins that are ascending in the order of PostgreSQL, which is not that of Java. */
    static UUID last(Set<UUID> pins) {
        return List.copyOf(pins).get(pins.size() - 1);
    }
}
