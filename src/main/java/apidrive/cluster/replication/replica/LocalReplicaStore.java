package apidrive.cluster.replication.replica;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.chunk.BlockList;
import apidrive.chunk.ChunkStore;
import apidrive.chunk.InventoryEntry;
import apidrive.chunk.Lease;
import apidrive.chunk.LocalChunks;
import apidrive.chunk.PutResult;
import apidrive.chunk.StoredChunk;
import apidrive.chunk.Summary;
import apidrive.cluster.release.NodeReleases;
import apidrive.cluster.release.PinId;
import apidrive.cluster.release.Release;
import apidrive.common.job.Futures;
import apidrive.common.placement.Placement;
import apidrive.common.problem.Problem;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import com.google.common.collect.Iterables;

/** Serves the chunks of this node to its peers. Times are sent as durations, because clocks differ. */
public final class LocalReplicaStore implements ReplicaStore {
    /** For this time after a write, its other copies may still be in flight. */
    public static final Duration SETTLE_TIME = Duration.ofSeconds(10);

    private final LocalChunks local;
    private final ClusterView network;
    private final Lease lease;
    private final InstantSource clock;
    private final HealQueue queue;
    private final NodeReleases releases;

    public LocalReplicaStore(LocalChunks local, ClusterView network, HealQueue queue, NodeReleases releases,
            Lease lease, InstantSource clock) {
        this.local = local;
        this.queue = queue;
        this.releases = releases;
        this.network = network;
        this.lease = lease;
        this.clock = clock;
    }

    @Override
    public List<Optional<Problem>> store(List<Replica> replicas) {
        if (!network.acceptsChunks()) {  // the sender's view is stale; the refusal makes it try another node
            return replicas.stream().map(_ -> Optional.of(Problem.NO_FREE_SLOT)).toList();
        }
        Instant now = clock.instant();
        return local.store(replicas.stream().map(replica -> replica.within(network).toPut(lease, now)).toList())
                .stream().map(Futures::join).map(PutResult::refusal).toList();
    }

    @Override
    public Map<ChunkId, Replica> fetch(Collection<ChunkId> ids, boolean forClient) {
        Instant now = clock.instant();
        Map<ChunkId, Replica> found = read(ids, local, now);
        if (!forClient) {
            return withPins(found, local, network);
        }
        Lease.Term term = lease.from(now);
        Duration below = Duration.between(now, term.renewBelow());
        List<Replica> due = found.values().stream()
                .filter(replica -> !replica.remaining().isZero() && replica.remaining().compareTo(below) < 0).toList();
        if (!due.isEmpty()) {
            local.merge(due.stream()
                    .map(replica -> new InventoryEntry(replica.chunk().id(), replica.copies(), term.until()))
                    .toList());
            local.addLateRenewals(due.stream().filter(replica -> lease.isLate(replica.remaining()))
                    .map(replica -> replica.chunk().id()).toList());
            due.forEach(replica -> found.put(replica.chunk().id(),
                    Replica.ofStored(replica.chunk(), replica.copies(), lease.lifetime())));
        }
        return found;
    }

    /** Reads local chunks without their pins. Omits missing and damaged ones. */
    public static Map<ChunkId, Replica> read(Collection<ChunkId> ids, LocalChunks local, Instant now) {
        Map<ChunkId, Replica> found = new HashMap<>();
        Iterables.partition(ids, ChunkStore.MAX_GET).forEach(batch -> local.copies(batch).forEach((id, read) -> {
            if (read.refusal().isEmpty()) {
                StoredChunk stored = read.stored();
                Duration left = Duration.between(now, stored.leasedUntil());
                found.put(id, Replica.ofStored(stored.chunk(), stored.copies(),
                        left.isNegative() ? Duration.ZERO : left));
            }
        }));
        return found;
    }

    /** Attaches the local pins and owners to each chunk, and the object's metadata to each root. */
    public static Map<ChunkId, Replica> withPins(Map<ChunkId, Replica> found, LocalChunks local, ClusterView network) {
        Map<ChunkId, StoredObject> objects = local.inventory().objects(found.keySet());
        local.inventory().pins(found.keySet(), PinId.LOWEST, Replica.MAX_PINS).forEach((id, pins) -> found
                .computeIfPresent(id, (same, replica) -> replica.with(pins, Optional.ofNullable(objects.get(id)))));
        List<ChunkId> leased = found.keySet().stream().filter(id -> !found.get(id).remaining().isZero()).toList();
        if (!leased.isEmpty()) {
            local.inventory().owners(leased, Replica.MAX_OWNERS)
                    .forEach((id, owners) -> found.put(id, found.get(id).withOwners(owners).within(network)));
        }
        return found;
    }

    @Override
    public List<LeaseInfo> leases(Collection<ChunkId> ids) {
        Instant now = clock.instant();
        return toLeases(local.inventory().find(ids, now).stream().filter(this::isReplica).toList(), now);
    }

    /** Whether this node should have the chunk. Only then may other nodes rely on its copy. */
    private boolean isReplica(InventoryEntry stored) {
        Placement placement = network.placement();
        int rank = placement.rank(placement.partition(stored.id()), network.self());
        boolean isRanked = rank >= 0 && rank < stored.copies();
        return isRanked && !network.isDraining() && !local.blocks().isBlocked(stored.id());
    }

    @Override
    public List<Summary> summaries(Collection<IdPrefix> within, int bits) {
        return local.inventory().summaries(within, bits, clock.instant());
    }

    @Override
    public List<LeaseInfo> list(Collection<IdPrefix> within, ChunkId after) {
        Instant now = clock.instant();
        return toLeases(local.inventory().list(within, after, MAX_IDS, now), now);
    }

    @Override
    public void renew(List<LeaseInfo> leases) {
        Instant now = clock.instant();
        local.merge(leases.stream()
                .map(remote -> new InventoryEntry(remote.id(), remote.copies(), lease.end(now, remote.remaining())))
                .toList());
    }

    @Override
    public Set<ChunkId> addOwners(Map<ChunkId, Set<String>> owners) {
        if (!network.isClosed()) {
            throw FORBIDDEN.because("in an open network, a node does not accept the owners of chunks from another");
        }
        return local.inventory().addOwners(owners);
    }

    @Override
    public Set<ChunkId> pin(Map<ChunkId, Set<UUID>> pins) {
        return local.inventory().pin(pins);
    }

    @Override
    public Set<UUID> pins(ChunkId id, UUID after) {
        return local.inventory().pins(List.of(id), after, MAX_IDS).getOrDefault(id, Set.of());
    }

    @Override
    public void block(List<BlockList.Entry> entries) {
        if (!network.isClosed()) {
            throw FORBIDDEN.because("in an open network, a node cannot block chunks on another");
        }
        local.blocks().merge(entries, clock.instant());
    }

    @Override
    public List<BlockList.Entry> blocks(ChunkId after) {
        return local.blocks().after(after, MAX_IDS);
    }

    @Override
    public void release(Release release) {
        releases.accept(release);
    }

    @Override
    public Release released(List<UUID> pins) {
        return releases.released(pins);
    }

    /** Ignores acknowledgements of this node's own copies: it checks those itself. */
    @Override
    public void acknowledgeHints(List<HintAck> copies) {
        queue.remove(copies.stream().filter(copy -> !copy.node().equals(network.self()))
                .map(copy -> new HealQueue.Hint(copy.id(), copy.node(), Set.of())).toList());
    }

    private static List<LeaseInfo> toLeases(List<InventoryEntry> stored, Instant now) {
        return stored.stream().map(one -> LeaseInfo.of(one, now)).toList();
    }
}
