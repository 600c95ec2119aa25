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

    private final LocalChunks own;

    PinSender(LocalChunks own) {
        this.own = own;
    }

    /**
     * Sends longer leases, higher numbers of copies, and pins of chunks to a peer that has the chunks, too. Returns the
     * chunks that still lack pins there. A lease that is longer by at most {@code little} is not sent. Throws
     * ProblemException.
     */
    Set<ChunkId> update(ReplicaStore replicaStore, Collection<InventoryEntry> chunks, Map<ChunkId, LeaseInfo> there, Duration little,
            Instant now) {
        List<LeaseInfo> both = chunks.stream().filter(held -> there.containsKey(held.id()))
                .map(held -> LeaseInfo.of(held, now)).toList();
        List<LeaseInfo> more = both.stream().filter(mine -> mine.isMore(there.get(mine.id()), little)).toList();
        if (!more.isEmpty()) {
            replicaStore.renew(more);
        }
        Set<ChunkId> incomplete = both.stream().filter(mine -> mine.hasOtherPins(there.get(mine.id()))).map(LeaseInfo::id)
                .collect(Collectors.toSet());
        incomplete.removeAll(send(replicaStore, incomplete));
        return incomplete;
    }

    /** Returns the chunks that the peer has with all pins that are not released. Throws ProblemException. */
    Set<ChunkId> send(ReplicaStore replicaStore, Collection<ChunkId> ids) {
        Set<ChunkId> complete = new HashSet<>(ids);
        for (List<ChunkId> some : LocalReplicaStore.parts(ids, CHUNKS)) {
            Map<ChunkId, Set<UUID>> first = own.inventory().pins(some, FIRST, PINS);
            Set<ChunkId> there = replicaStore.pin(first);
            first.forEach((id, pins) -> {
                if (!there.contains(id) || pins.size() == PINS && !sendRest(replicaStore, id, pins)) {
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
            Map<ChunkId, Set<UUID>> next = own.inventory().pins(List.of(id), last(page), PINS);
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
