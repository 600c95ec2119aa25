package apidrive.cluster.repair;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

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
import apidrive.common.placement.Placement;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;
import com.google.common.collect.Iterables;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the chunks of this node with those of peers, under one placement: first the summaries of partitions, then
 * those of smaller ranges, then single ids. It adds chunks that this node lacks to the heal queue, adopts the peer's
 * lease if it is longer, and sends pins. In a closed network it also sends the owners of leases, and reads the peer's
 * block list.
 *
 * <p>Summaries only save work. If a node cannot compute them in time, all ids are compared, a page at a time.
 */
final class SyncRound {
    private static final Logger LOG = LoggerFactory.getLogger(SyncRound.class);
    /**
     * A partition that differs is split into 2^6 ranges. More ranges would mean fewer ids to compare, but more
     * summaries to send.
     */
    private static final int FINER_BITS = 6;
    private static final int PARTITIONS_PER_CALL = 128;  // 8,192 finer summaries, below 200 KB

    private final ClusterView network;
    private final Placement placement;
    private final LocalChunks local;
    private final Inventory inventory;
    private final HealQueue queue;
    private final Lease lease;
    private final Predicate<IdPrefix> isLeaseSyncDue;
    private final PinSender pins;
    private List<Summary> localSummaries;  // computed once, when the first peer has answered

    /** {@code isLeaseSyncDue} selects the partitions whose ids are compared even if their summaries match. */
    SyncRound(ClusterView network, Placement placement, LocalChunks local, HealQueue queue, Lease lease,
            Predicate<IdPrefix> isLeaseSyncDue) {
        this.network = network;
        this.placement = placement;
        this.local = local;
        this.inventory = local.inventory();
        this.queue = queue;
        this.lease = lease;
        this.isLeaseSyncDue = isLeaseSyncDue;
        this.pins = new PinSender(network, local);
    }

    /** Returns the partitions in which this node or the peer may lack something. */
    Set<IdPrefix> compare(ReplicaStore replicaStore, NodeId peer, Instant now) {
        if (network.isClosed()) {
            readBlocks(replicaStore);
        }
        try {
            return compareSummaries(replicaStore, peer, now);
        } catch (ProblemException | SqlFailure e) {
            LOG.info("summaries failed, so all ids are compared peer={} cause={}", peer, e.getMessage());
            compareIds(replicaStore, peer, List.of(IdPrefix.ALL));
            return LongStream.range(0, 1L << placement.bits())
                    .mapToObj(value -> new IdPrefix(placement.bits(), value)).collect(Collectors.toSet());
        }
    }

    private Set<IdPrefix> compareSummaries(ReplicaStore replicaStore, NodeId peer, Instant now) {
        int bits = placement.bits();
        Instant settled = now.minus(LocalReplicaStore.SETTLE_TIME);
        List<Summary> remoteSummaries = replicaStore.summaries(List.of(IdPrefix.ALL), bits);
        if (localSummaries == null) {
            localSummaries = inventory.summaries(List.of(IdPrefix.ALL), bits, now, settled);
        }
        List<IdPrefix> different = difference(localSummaries, remoteSummaries, peer);
        Set<IdPrefix> nonEmpty = new HashSet<>();
        localSummaries.forEach(summary -> nonEmpty.add(summary.prefix()));
        Set<IdPrefix> toList = new TreeSet<>();
        List<IdPrefix> toSplit = new ArrayList<>();
        for (IdPrefix prefix : different) {
            if (nonEmpty.contains(prefix) && !isLeaseSyncDue.test(prefix)) {
                toSplit.add(prefix);
            } else {
                toList.add(prefix);
            }
        }
        for (IdPrefix prefix : nonEmpty) {
            if (isLeaseSyncDue.test(prefix) && placement.rank(prefix, peer) >= 0) {
                toList.add(prefix);
            }
        }
        compareIds(replicaStore, peer, toList);
        for (List<IdPrefix> partitions : Iterables.partition(toSplit, PARTITIONS_PER_CALL)) {
            compareIds(replicaStore, peer, difference(inventory.summaries(partitions, bits + FINER_BITS, now, settled),
                    replicaStore.summaries(partitions, bits + FINER_BITS), peer));
        }
        Set<IdPrefix> all = new HashSet<>(different);
        all.addAll(SummaryDiff.between(remoteSummaries, localSummaries, prefix -> rank(prefix, peer),
                prefix -> rank(prefix, network.self())));
        return all;
    }

    private List<IdPrefix> difference(List<Summary> mine, List<Summary> theirs, NodeId peer) {
        return SummaryDiff.between(mine, theirs, prefix -> rank(prefix, network.self()), prefix -> rank(prefix, peer));
    }

    /** Compares ids and leases under these prefixes of equal length, a page at a time. */
    private void compareIds(ReplicaStore replicaStore, NodeId peer, Collection<IdPrefix> within) {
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
