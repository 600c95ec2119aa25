package apidrive.cluster.repair;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

import apidrive.chunk.BlockList;
import apidrive.chunk.Inventory;
import apidrive.chunk.InventoryEntry;
import apidrive.chunk.Lease;
import apidrive.chunk.LocalChunks;
import apidrive.chunk.Summary;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.LocalReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.job.Job;
import apidrive.common.job.Progress;
import apidrive.common.placement.Placement;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the chunks of this node with those of each peer: first the summaries of partitions, then those of smaller
 * ranges, then single ids. It adds chunks that this node lacks to the heal queue, adopts the peer's lease if it is
 * longer, and sends pins. In a closed network it also sends the owners of leases, and reads the peer's block list.
 * Every node does this, so differences are repaired on both sides. Each step handles one peer.
 */
public final class SyncJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(SyncJob.class);
    private static final Duration INTERVAL = Duration.ofMinutes(10);  // between rounds, per PEERS_PER_INTERVAL peers
    private static final int PEERS_PER_INTERVAL = 30;
    /** A placement change triggers a second round after this delay, for chunks that were too new for the first. */
    public static final Duration SECOND_ROUND_DELAY = LocalReplicaStore.SETTLE_TIME.plusSeconds(5);
    private static final Duration IDLE = Duration.ofSeconds(1);
    /**
     * A partition that differs is split into 2^6 ranges. More ranges would mean fewer ids to compare, but more
     * summaries to send.
     */
    private static final int FINER_BITS = 6;
    private static final int PARTITIONS_PER_CALL = 128;  // 8,192 finer summaries, below 200 KB
    /** Summaries do not cover leases, so ids are compared at least this often even if the summaries match. */
    private static final Duration LEASE_SYNC_INTERVAL = Duration.ofDays(2);

    private final ClusterView network;
    private final ReplicaStores peers;
    private final LocalChunks local;
    private final Inventory inventory;
    private final HealQueue queue;
    private final Lease lease;
    private final Random random;
    private final ExpiringLeaseSync expiringLeases;
    private final PinSender pins;
    private final Deque<NodeId> remainingPeers = new ArrayDeque<>();
    private final Map<NodeId, Comparison> comparisons = new HashMap<>();
    private Placement placement;
    private volatile Placement settled;  // the placement used by the last completed round
    private volatile Placement confirmed;  // the same, from the second round on
    private boolean isEarlyRound;
    private List<Summary> localSummaries = List.of();
    private Instant due = Instant.MIN;
    private long round;
    private long leaseSyncRounds = 1;
    private int peersInRound;
    private volatile boolean isRequested;

    /**
     * The result of comparing this node with another.
     *
     * @param at        time of the comparison
     * @param different the partitions in which one of the two lacked a chunk that both should have
     * @param error     why the comparison failed; empty if it succeeded
     */
    public record Comparison(Instant at, Set<IdPrefix> different, Optional<String> error) {
    }

    public SyncJob(ClusterView network, ReplicaStores peers, LocalChunks local, HealQueue queue, Lease lease,
            Random random) {
        this.network = network;
        this.peers = peers;
        this.local = local;
        this.inventory = local.inventory();
        this.queue = queue;
        this.lease = lease;
        this.random = random;
        this.expiringLeases = new ExpiringLeaseSync(network, peers, local);
        this.pins = new PinSender(network, local);
    }

    @Override
    public String name() {
        return "sync";
    }

    @Override
    public String description() {
        return "Compares this server's chunks with every other server's, and records which are missing here";
    }

    /** Begins a new round with the next step. */
    public void requestRound() {
        isRequested = true;
    }

    /**
     * Whether every peer was compared since the placement last changed: until then this node does not know which
     * chunks it lacks.
     */
    public boolean isCurrent() {
        return settled == network.placement();
    }

    /** Whether the round after {@link #SECOND_ROUND_DELAY} has ended too, so that no chunk was left out. */
    public boolean hasEndedSecondRound() {
        return confirmed == network.placement();
    }

    /** Returns the latest comparison with each peer that was reachable when the most recent round began. */
    public synchronized Map<NodeId, Comparison> comparisons() {
        return Map.copyOf(comparisons);
    }

    @Override
    public synchronized Optional<Progress> progress() {
        return remainingPeers.isEmpty() ? Optional.empty()
                : Optional.of(new Progress(peersInRound - remainingPeers.size(), peersInRound, "servers"));
    }

    @Override
    public Duration step(Instant now) {
        expiringLeases.send(now);
        Optional<NodeId> peer = next(now);
        if (peer.isEmpty()) {
            return IDLE;
        }
        Comparison comparison;
        try {
            comparison = new Comparison(now, Set.copyOf(compare(peer.get(), now)), Optional.empty());
        } catch (ProblemException e) {
            LOG.info("sync failed peer={} cause={}", peer.get(), e.detail());
            comparison = new Comparison(now, Set.of(), Optional.of(e.detail()));
        }
        synchronized (this) {
            comparisons.put(peer.get(), comparison);
        }
        return Duration.ZERO;
    }

    /** Returns the peer to compare with now; empty after the end of a round, until the next one is due. */
    private synchronized Optional<NodeId> next(Instant now) {
        boolean isChanged = placement != network.placement();
        boolean isClockSetBack = due.isAfter(now.plus(INTERVAL.multipliedBy(1 + peersInRound / PEERS_PER_INTERVAL)));
        boolean isDue = !now.isBefore(due) || isClockSetBack;
        boolean needsRound = isRequested || isChanged || isDue;
        if (remainingPeers.isEmpty() && needsRound) {
            isRequested = false;
            placement = network.placement();
            List<NodeId> order = new ArrayList<>(new TreeSet<>(network.reachable()));
            Collections.shuffle(order, random);
            comparisons.keySet().retainAll(order);
            remainingPeers.addAll(order);
            peersInRound = order.size();
            Duration interval = INTERVAL.multipliedBy(1 + order.size() / PEERS_PER_INTERVAL);
            isEarlyRound = isChanged || isEarlyRound && !isDue;  // a requested round does not replace the second
            if (isChanged || !isEarlyRound) {
                due = now.plus(isChanged ? SECOND_ROUND_DELAY : interval);
            }
            round = round == 0 ? now.getEpochSecond() / interval.toSeconds() : round + 1;
            leaseSyncRounds = Math.max(1, LEASE_SYNC_INTERVAL.dividedBy(interval));
            localSummaries = order.isEmpty() ? List.of()
                    : inventory.summaries(List.of(IdPrefix.ALL), placement.bits(), now,
                            now.minus(LocalReplicaStore.SETTLE_TIME));
        }
        Optional<NodeId> peer = Optional.ofNullable(remainingPeers.poll());
        if (peer.isEmpty()) {
            settled = placement;
            confirmed = isEarlyRound ? null : placement;
        }
        return peer;
    }

    /** Returns the partitions in which this node or the peer lacks something. */
    private Set<IdPrefix> compare(NodeId peer, Instant now) {
        ReplicaStore replicaStore = peers.replicaStore(peer);
        int bits = placement.bits();
        if (network.isClosed()) {
            readBlocks(replicaStore);
        }
        List<Summary> remoteSummaries = replicaStore.summaries(List.of(IdPrefix.ALL), bits);
        List<IdPrefix> different = difference(localSummaries, remoteSummaries, peer);
        Set<IdPrefix> nonEmpty = new HashSet<>();
        localSummaries.forEach(summary -> nonEmpty.add(summary.prefix()));
        Set<IdPrefix> toList = new TreeSet<>();
        List<IdPrefix> toSplit = new ArrayList<>();
        for (IdPrefix prefix : different) {
            if (nonEmpty.contains(prefix) && !isLeaseSyncDue(prefix)) {
                toSplit.add(prefix);
            } else {
                toList.add(prefix);
            }
        }
        for (IdPrefix prefix : nonEmpty) {
            if (isLeaseSyncDue(prefix) && placement.rank(prefix, peer) >= 0) {
                toList.add(prefix);
            }
        }
        compareIds(replicaStore, peer, toList, now);
        for (List<IdPrefix> partitions : LocalReplicaStore.batches(toSplit, PARTITIONS_PER_CALL)) {
            Instant settled = now.minus(LocalReplicaStore.SETTLE_TIME);
            compareIds(replicaStore, peer, difference(inventory.summaries(partitions, bits + FINER_BITS, now, settled),
                    replicaStore.summaries(partitions, bits + FINER_BITS), peer), now);
        }
        Set<IdPrefix> all = new HashSet<>(different);
        all.addAll(SummaryDiff.between(remoteSummaries, localSummaries, prefix -> rank(prefix, peer),
                prefix -> rank(prefix, network.self())));
        return all;
    }

    private List<IdPrefix> difference(List<Summary> mine, List<Summary> theirs, NodeId peer) {
        return SummaryDiff.between(mine, theirs, prefix -> rank(prefix, network.self()), prefix -> rank(prefix, peer));
    }

    private boolean isLeaseSyncDue(IdPrefix partition) {
        return partition.value() % leaseSyncRounds == round % leaseSyncRounds;
    }

    /** Compares ids and leases under these prefixes of equal length, a page at a time. */
    private void compareIds(ReplicaStore replicaStore, NodeId peer, Collection<IdPrefix> within, Instant now) {
        if (within.isEmpty()) {
            return;
        }
        ChunkId after = ChunkId.LOWEST;
        List<LeaseInfo> page;
        do {
            page = replicaStore.list(within, after);
            if (!page.isEmpty()) {
                after = page.get(page.size() - 1).id();
                reconcile(replicaStore, peer, page, local.now());
            }
        } while (page.size() == ReplicaStore.MAX_IDS);
    }

    private void reconcile(ReplicaStore replicaStore, NodeId peer, List<LeaseInfo> theirs, Instant now) {
        Map<ChunkId, InventoryEntry> mine = new HashMap<>();
        inventory.find(theirs.stream().map(LeaseInfo::id).toList(), now).forEach(entry -> mine.put(entry.id(), entry));
        List<HealQueue.Hint> missing = new ArrayList<>();
        List<InventoryEntry> later = new ArrayList<>();
        List<ChunkId> pinned = new ArrayList<>();
        for (LeaseInfo remote : theirs) {
            InventoryEntry localEntry = mine.get(remote.id());
            if (localEntry == null) {
                if (belongsHere(remote) && !local.blocks().isBlocked(remote.id())) {
                    missing.add(new HealQueue.Hint(remote.id(), network.self(), Set.of(peer)));
                }
                continue;
            }
            if (isLater(remote, localEntry, now) || remote.copies() > localEntry.copies()) {
                later.add(new InventoryEntry(remote.id(), remote.copies(), lease.end(now, remote.remaining())));
            }
            if (LeaseInfo.of(localEntry, now).hasOtherPins(remote)) {
                pinned.add(remote.id());
            }
        }
        if (!later.isEmpty()) {
            local.merge(later);
        }
        pins.send(replicaStore, pinned);
        pins.sendOwners(replicaStore, mine.values().stream().map(entry -> LeaseInfo.of(entry, now)).toList());
        if (!missing.isEmpty()) {
            queue.add(missing, now);
        }
    }

    private boolean isLater(LeaseInfo remote, InventoryEntry localEntry, Instant now) {
        return lease.end(now, remote.remaining()).isAfter(localEntry.leasedUntil().plus(lease.step()));
    }

    /** Adds the peer's block list to this node's. */
    private void readBlocks(ReplicaStore replicaStore) {
        List<BlockList.Entry> page = replicaStore.blocks(ChunkId.LOWEST);
        local.blocks().merge(page, local.now());
        while (page.size() == ReplicaStore.MAX_IDS) {
            page = replicaStore.blocks(page.get(page.size() - 1).id());
            local.blocks().merge(page, local.now());
        }
    }

    private boolean belongsHere(LeaseInfo remote) {
        int rank = rank(IdPrefix.of(remote.id(), placement.bits()), network.self());
        return rank >= 0 && rank < remote.copies();
    }

    /** Returns the position of the node in the ranking of the partition that contains {@code prefix}. */
    private int rank(IdPrefix prefix, NodeId node) {
        IdPrefix partition = new IdPrefix(placement.bits(), prefix.value() >> prefix.bits() - placement.bits());
        return placement.rank(partition, node);
    }
}
