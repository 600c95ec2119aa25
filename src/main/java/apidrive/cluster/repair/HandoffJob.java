package apidrive.cluster.repair;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import apidrive.chunk.Inventory;
import apidrive.chunk.InventoryEntry;
import apidrive.chunk.LocalChunks;
import apidrive.chunk.Summary;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.job.Job;
import apidrive.common.placement.Placement;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;
import com.google.common.collect.Comparators;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands off local chunks that belong on other nodes. A chunk is misplaced if this node stored it as a fallback, if its
 * partition has moved, or if this node is draining. The job adds missing copies to the heal queue, and deletes the
 * local copy once every replica has confirmed the chunk with a lease at least as long. A draining node deletes
 * nothing, because it is about to be switched off. Each step handles one page.
 */
public final class HandoffJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(HandoffJob.class);
    private static final Duration INTERVAL = Duration.ofMinutes(5);
    // after a change, while draining, or while copies are missing
    private static final Duration SHORT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final int PAGE = 512;

    /**
     * The progress of a drain.
     *
     * @param left   number of chunks that some node had not confirmed at the last check
     * @param isDone whether a full pass that began during the drain found none left, so the node may be switched off
     */
    public record Drain(long left, boolean isDone) {
    }

    private final ClusterView network;
    private final ReplicaStores peers;
    private final LocalChunks local;
    private final Inventory inventory;
    private final HealQueue queue;
    private final PinSender pins;
    private Placement placement;
    private List<IdPrefix> misplaced = List.of();
    private ChunkId after;
    private Instant due = Instant.MIN;
    private Duration interval = SHORT_INTERVAL;
    private long unconfirmed;
    private boolean wasDraining;
    private volatile Drain drain = new Drain(0, false);

    public HandoffJob(ClusterView network, ReplicaStores peers, LocalChunks local, HealQueue queue) {
        this.network = network;
        this.peers = peers;
        this.local = local;
        this.inventory = local.inventory();
        this.queue = queue;
        this.pins = new PinSender(network, local);
    }

    @Override
    public String name() {
        return "handoff";
    }

    @Override
    public String description() {
        return "Sends chunks to the servers that should have them, and deletes them here once all have a copy";
    }

    /** Returns the progress of the drain, or {@code Drain(0, false)} if the node is not draining. */
    public Drain drain() {
        return drain;
    }

    @Override
    public Duration step(Instant now) {
        boolean isDraining = network.isDraining();
        if (after == null) {
            boolean isChanged = placement != network.placement() || wasDraining != isDraining;
            boolean isClockSetBack = due.isAfter(now.plus(INTERVAL));
            boolean isDue = !now.isBefore(due) || isClockSetBack;
            if (!isChanged && !isDue) {
                return IDLE;
            }
            begin(now, isDraining);
        }
        List<InventoryEntry> page = misplaced.isEmpty() ? List.of() : inventory.list(misplaced, after, PAGE, now);
        if (!page.isEmpty()) {
            after = page.getLast().id();
            handOff(page.stream().filter(this::isMisplaced).toList(), now);
        }
        if (page.size() == PAGE) {
            return Duration.ZERO;
        }
        after = null;
        due = unconfirmed > 0 ? now.plus(SHORT_INTERVAL) : due;
        boolean isDrainPass = isDraining && wasDraining;
        boolean hasLeftPlacement = placement == network.placement() && !placement.contains(network.self());
        boolean isDone = isDrainPass && hasLeftPlacement && unconfirmed == 0;
        if (isDone && !drain.isDone()) {
            LOG.info("the other servers have all chunks; the admin page shows when this one may be switched off");
        }
        drain = new Drain(isDraining ? unconfirmed : 0, isDone);
        return IDLE;
    }

    /** The interval starts short after a change, because writers that have not heard of it still send copies here. */
    private void begin(Instant now, boolean isDraining) {
        interval = isDraining || placement != network.placement() ? SHORT_INTERVAL
                : Comparators.min(interval.multipliedBy(2), INTERVAL);
        placement = network.placement();
        wasDraining = isDraining;
        due = now.plus(interval);
        unconfirmed = 0;
        after = ChunkId.LOWEST;
        Set<IdPrefix> partitions = new TreeSet<>();
        for (Summary summary : inventory.summaries(List.of(IdPrefix.ALL), placement.bits(), now)) {
            int rank = placement.rank(summary.prefix(), network.self());
            if (rank < 0 || rank >= summary.copies()) {
                partitions.add(summary.prefix());
            }
        }
        misplaced = isDraining ? List.of(IdPrefix.ALL) : List.copyOf(partitions);  // a drain relies on no sum
    }

    private boolean isMisplaced(InventoryEntry entry) {
        int rank = placement.rank(placement.partition(entry.id()), network.self());
        boolean isReplica = rank >= 0 && rank < entry.copies();
        return !isReplica && !local.blocks().isBlocked(entry.id());
    }

    private void handOff(List<InventoryEntry> misplaced, Instant now) {
        Map<NodeId, List<InventoryEntry>> byReplica = new HashMap<>();
        misplaced.forEach(entry -> placement.replicas(entry.id(), entry.copies())
                .forEach(replica -> byReplica.computeIfAbsent(replica, _ -> new ArrayList<>()).add(entry)));
        Map<ChunkId, Integer> confirmed = new HashMap<>();
        List<HealQueue.Hint> hints = new ArrayList<>();
        byReplica.forEach((replica, chunks) -> confirmedBy(replica, chunks, now).ifPresentOrElse(
                remote -> chunks.forEach(entry -> {
                    if (remote.contains(entry.id())) {
                        confirmed.merge(entry.id(), 1, Integer::sum);
                    } else {
                        hints.add(new HealQueue.Hint(entry.id(), replica, Set.of(network.self())));
                    }
                }), () -> LOG.debug("handoff waits for server {}", replica)));
        if (!hints.isEmpty()) {
            queue.add(hints, now);
        }
        List<InventoryEntry> released = new ArrayList<>();
        for (InventoryEntry entry : misplaced) {
            int replicas = placement.replicas(entry.id(), entry.copies()).size();
            boolean isConfirmedByAll = replicas > 0 && confirmed.getOrDefault(entry.id(), 0) == replicas;
            // Unreachable nodes drop out of the placement, so also check that enough replicas are left.
            boolean isSafe = isConfirmedByAll && replicas >= Math.min(entry.copies(), network.size());
            unconfirmed += isSafe ? 0 : 1;
            if (isSafe && replicas == entry.copies() && !network.isDraining()) {
                released.add(entry);
            }
        }
        // If the placement has changed, this node may have become a replica of these chunks.
        if (!released.isEmpty() && placement == network.placement()) {
            local.release(released);  // except chunks that a client stored again meanwhile
            LOG.debug("copies released count={}", released.size());
        }
    }

    /**
     * Brings the replica's leases, owners and pins up to date, and returns the chunks that it now has with all these;
     * empty if it does not answer.
     */
    private Optional<Set<ChunkId>> confirmedBy(NodeId replica, Collection<InventoryEntry> chunks, Instant now) {
        if (!network.isReachable(replica)) {
            return Optional.empty();
        }
        try {
            ReplicaStore replicaStore = peers.replicaStore(replica);
            Map<ChunkId, LeaseInfo> remote = new HashMap<>();
            replicaStore.leases(chunks.stream().map(InventoryEntry::id).toList())
                    .forEach(leased -> remote.put(leased.id(), leased));
            Set<ChunkId> complete = new HashSet<>(remote.keySet());
            complete.removeAll(pins.update(replicaStore, chunks, remote, Duration.ZERO, now));
            return Optional.of(complete);
        } catch (ProblemException _) {
            return Optional.empty();
        }
    }
}
