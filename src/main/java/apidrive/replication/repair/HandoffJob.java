package apidrive.replication.repair;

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
import apidrive.job.Job;
import apidrive.placement.Placement;
import apidrive.problem.ProblemException;
import apidrive.replication.replica.ClusterView;
import apidrive.replication.replica.HealQueue;
import apidrive.replication.replica.LeaseInfo;
import apidrive.replication.replica.ReplicaStore;
import apidrive.replication.replica.ReplicaStores;
import apidrive.wire.ChunkId;
import apidrive.wire.IdPrefix;
import apidrive.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles chunks on this node that belong on other nodes: it stored them because another node did not answer, or their
 * part of the id space moved, or this node is draining. It notes missing copies in the heal queue. When all nodes that
 * should have a chunk have confirmed it, with a lease that is as long, this node deletes its copy. A draining node
 * deletes nothing: it is switched off afterwards. One step is one page.
 */
public final class HandoffJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(HandoffJob.class);
    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final Duration SOON = Duration.ofSeconds(10);  // while draining, or while copies are missing
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final int PAGE = 512;

    /**
     * The progress of a drain.
     *
     * @param left   number of chunks that some node had not confirmed at the last check
     * @param isDone whether a complete check, begun while draining, found none left, so that the node may be switched
     *               off
     */
    public record Drain(long left, boolean isDone) {
    }

    private final ClusterView network;
    private final ReplicaStores peers;
    private final LocalChunks own;
    private final Inventory inventory;
    private final HealQueue queue;
    private final PinSender pins;
    private Placement looked;
    private List<IdPrefix> strays = List.of();
    private ChunkId after;
    private Instant due = Instant.MIN;
    private long unconfirmed;
    private boolean wasDraining;
    private volatile Drain drain = new Drain(0, false);

    public HandoffJob(ClusterView network, ReplicaStores peers, LocalChunks own, HealQueue queue) {
        this.network = network;
        this.peers = peers;
        this.own = own;
        this.inventory = own.inventory();
        this.queue = queue;
        this.pins = new PinSender(own);
    }

    @Override
    public String name() {
        return "handoff";
    }

    @Override
    public String description() {
        return "Sends chunks to the servers that should have them, and deletes them here once all have a copy";
    }

    /** Returns the progress of the drain; if there is none, no chunks are left and it is not done. */
    public Drain drain() {
        return drain;
    }

    @Override
    public Duration step(Instant now) {
        boolean isDraining = network.isDraining();
        if (after == null) {
            boolean isChanged = looked != network.placement() || wasDraining != isDraining;
            if (!isChanged && now.isBefore(due) && !due.isAfter(now.plus(INTERVAL))) {
                return IDLE;
            }
            begin(now, isDraining);
        }
        List<InventoryEntry> page = strays.isEmpty() ? List.of() : inventory.list(strays, after, PAGE, now);
        if (!page.isEmpty()) {
            after = page.get(page.size() - 1).id();
            look(page.stream().filter(this::isStray).toList(), now);
        }
        if (page.size() == PAGE) {
            return Duration.ZERO;
        }
        after = null;
        due = unconfirmed > 0 ? now.plus(SOON) : due;
        boolean isDone = isDraining && wasDraining && unconfirmed == 0 && looked == network.placement()
                && !looked.contains(network.self());
        if (isDone && !drain.isDone()) {
            LOG.info("drain finished: the other servers have all chunks, and this one may be switched off");
        }
        drain = new Drain(isDraining ? unconfirmed : 0, isDone);
        return IDLE;
    }

    private void begin(Instant now, boolean isDraining) {
        looked = network.placement();
        wasDraining = isDraining;
        due = now.plus(isDraining ? SOON : INTERVAL);
        unconfirmed = 0;
        after = ChunkId.LOWEST;
        Set<IdPrefix> parts = new TreeSet<>();
        for (Summary summary : inventory.summaries(List.of(IdPrefix.ALL), looked.bits(), now, now)) {
            int rank = looked.rank(summary.prefix(), network.self());
            if (rank < 0 || rank >= summary.copies()) {
                parts.add(summary.prefix());
            }
        }
        strays = List.copyOf(parts);
    }

    private boolean isStray(InventoryEntry held) {
        int rank = looked.rank(looked.part(held.id()), network.self());
        return (rank < 0 || rank >= held.copies()) && !own.blocks().isBlocked(held.id());
    }

    private void look(List<InventoryEntry> strays, Instant now) {
        Map<NodeId, List<InventoryEntry>> asked = new HashMap<>();
        strays.forEach(held -> looked.holders(held.id(), held.copies())
                .forEach(holder -> asked.computeIfAbsent(holder, node -> new ArrayList<>()).add(held)));
        Map<ChunkId, Integer> confirmed = new HashMap<>();
        List<HealQueue.Need> needs = new ArrayList<>();
        asked.forEach((holder, chunks) -> confirmedBy(holder, chunks, now).ifPresentOrElse(
                there -> chunks.forEach(held -> {
                    if (there.contains(held.id())) {
                        confirmed.merge(held.id(), 1, Integer::sum);
                    } else {
                        needs.add(new HealQueue.Need(held.id(), holder, Set.of(network.self())));
                    }
                }), () -> LOG.debug("handoff waits for server {}", holder)));
        if (!needs.isEmpty()) {
            queue.add(needs, now);
        }
        List<InventoryEntry> released = new ArrayList<>();
        for (InventoryEntry held : strays) {
            int holders = looked.holders(held.id(), held.copies()).size();
            boolean isSafe = holders > 0 && confirmed.getOrDefault(held.id(), 0) == holders
                    && holders >= Math.min(held.copies(), network.size());  // silent nodes may have the others
            unconfirmed += isSafe ? 0 : 1;
            if (isSafe && holders == held.copies() && !network.isDraining()) {
                released.add(held);
            }
        }
        if (!released.isEmpty() && looked == network.placement()) {  // otherwise this node may have to keep them by now
            own.release(released);  // except chunks that a client stored again meanwhile
            LOG.debug("copies released count={}", released.size());
        }
    }

    /**
     * Returns the chunks that the node has with all leases and pins that they have here; empty if it does not answer.
     */
    private Optional<Set<ChunkId>> confirmedBy(NodeId holder, Collection<InventoryEntry> chunks, Instant now) {
        if (!network.isReachable(holder)) {
            return Optional.empty();
        }
        try {
            ReplicaStore replicaStore = peers.replicaStore(holder);
            Map<ChunkId, LeaseInfo> there = new HashMap<>();
            replicaStore.held(chunks.stream().map(InventoryEntry::id).toList()).forEach(leased -> there.put(leased.id(), leased));
            Set<ChunkId> complete = new HashSet<>(there.keySet());
            complete.removeAll(pins.update(replicaStore, chunks, there, Duration.ZERO, now));
            return Optional.of(complete);
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }
}
