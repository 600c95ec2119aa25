package apidrive.cluster.repair;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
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
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.common.placement.Placement;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;
import com.google.common.collect.Lists;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One comparison of this node's chunks with those of a peer, under one placement: first the summaries of partitions,
 * then those of smaller ranges, then single ids. It adds chunks that this node lacks to the heal queue, adopts the
 * peer's lease if it is longer, and sends pins. In a closed network it also sends the owners of leases, and reads the
 * peer's block list.
 *
 * <p>Summaries only save work. If a node cannot compute them in time, all ids are compared, a page at a time.
 */
final class PeerSync {
    private static final Logger LOG = LoggerFactory.getLogger(PeerSync.class);
    /**
     * A partition that differs is split into up to 2^6 ranges. More ranges would mean fewer ids to compare, but more
     * summaries to send.
     */
    private static final int FINER_BITS = 6;
    private static final int PARTITIONS_PER_CALL = 128;  // 8,192 finer summaries, below 200 KB
    private static final int CALLS_PER_STEP = 20;  // a few seconds; enough for 1,024 partitions with few chunks

    private final ClusterView network;
    private final Placement placement;
    private final LocalChunks local;
    private final Inventory inventory;
    private final HealQueue queue;
    private final Lease lease;
    private final PinSender pins;
    private final NodeId peer;
    private final ReplicaStore replicaStore;
    private final Set<IdPrefix> different = new HashSet<>();
    private final Deque<List<IdPrefix>> toSplit = new ArrayDeque<>();
    private Collection<IdPrefix> toList = List.of();  // prefixes of equal length
    private ChunkId listedUntil = ChunkId.LOWEST;
    private long listedIds;

    PeerSync(ClusterView network, Placement placement, LocalChunks local, HealQueue queue, Lease lease, NodeId peer,
            ReplicaStore replicaStore) {
        this.network = network;
        this.placement = placement;
        this.local = local;
        this.inventory = local.inventory();
        this.queue = queue;
        this.lease = lease;
        this.pins = new PinSender(network, local);
        this.peer = peer;
        this.replicaStore = replicaStore;
    }

    /**
     * Compares the summaries of all partitions. {@code isLeaseSyncDue} selects the partitions whose ids are compared
     * even if their summaries match.
     */
    void begin(Predicate<IdPrefix> isLeaseSyncDue, Instant now) {
        if (network.isClosed()) {
            readBlocks();
        }
        try {
            List<Summary> theirs = replicaStore.summaries(List.of(IdPrefix.ALL), placement.bits());
            plan(inventory.summaries(List.of(IdPrefix.ALL), placement.bits(), now), theirs, isLeaseSyncDue);
        } catch (ProblemException | SqlFailure e) {
            LOG.info("summaries failed, so all ids are compared peer={} cause={}", peer, e.getMessage());
            toList = List.of(IdPrefix.ALL);
            LongStream.range(0, 1L << placement.bits())
                    .forEach(value -> different.add(new IdPrefix(placement.bits(), value)));
        }
    }

    /** Compares the next ranges that differ; returns whether the comparison has ended. */
    boolean advance(Instant now) {
        for (int call = 0; call < CALLS_PER_STEP && !hasEnded(); call++) {
            if (toList.isEmpty()) {
                toList = split(toSplit.remove(), now);
                listedUntil = ChunkId.LOWEST;
            } else {
                comparePage();
            }
        }
        return hasEnded();
    }

    /** Returns the partitions in which this node or the peer may lack something. */
    Set<IdPrefix> different() {
        return Set.copyOf(different);
    }

    /** Returns how many single ids were compared. */
    long listedIds() {
        return listedIds;
    }

    private boolean hasEnded() {
        return toList.isEmpty() && toSplit.isEmpty();
    }

    private void plan(List<Summary> mine, List<Summary> theirs, Predicate<IdPrefix> isLeaseSyncDue) {
        Set<IdPrefix> nonEmpty = mine.stream().map(Summary::prefix).collect(Collectors.toSet());
        Set<IdPrefix> whole = new TreeSet<>();
        List<IdPrefix> inParts = new ArrayList<>();
        for (IdPrefix prefix : difference(mine, theirs)) {
            different.add(prefix);
            if (nonEmpty.contains(prefix) && !isLeaseSyncDue.test(prefix) && prefix.bits() < Summary.FINE_BITS) {
                inParts.add(prefix);
            } else {
                whole.add(prefix);
            }
        }
        for (IdPrefix prefix : nonEmpty) {
            if (isLeaseSyncDue.test(prefix) && placement.rank(prefix, peer) >= 0) {
                whole.add(prefix);
            }
        }
        toList = whole;
        toSplit.addAll(Lists.partition(inParts, PARTITIONS_PER_CALL));
        different.addAll(SummaryDiff.between(theirs, mine, prefix -> rank(prefix, peer),
                prefix -> rank(prefix, network.self())));
    }

    /** Returns the smaller ranges that differ within these partitions. */
    private List<IdPrefix> split(List<IdPrefix> partitions, Instant now) {
        int bits = Math.min(placement.bits() + FINER_BITS, Summary.FINE_BITS);
        try {
            return difference(inventory.summaries(partitions, bits, now), replicaStore.summaries(partitions, bits));
        } catch (ProblemException | SqlFailure e) {
            LOG.info("summaries failed, so whole partitions are compared peer={} cause={}", peer, e.getMessage());
            return partitions;
        }
    }

    private List<IdPrefix> difference(List<Summary> mine, List<Summary> theirs) {
        return SummaryDiff.between(mine, theirs, prefix -> rank(prefix, network.self()), prefix -> rank(prefix, peer));
    }

    /** Compares the next page of ids and leases. */
    private void comparePage() {
        List<LeaseInfo> page = replicaStore.list(toList, listedUntil);
        listedIds += page.size();
        if (!page.isEmpty()) {
            listedUntil = page.getLast().id();
            reconcile(page, local.now());
        }
        if (page.size() < ReplicaStore.MAX_IDS) {
            toList = List.of();
        }
    }

    private void reconcile(List<LeaseInfo> theirs, Instant now) {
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
    private void readBlocks() {
        List<BlockList.Entry> page = replicaStore.blocks(ChunkId.LOWEST);
        local.blocks().merge(page, local.now());
        while (page.size() == ReplicaStore.MAX_IDS) {
            page = replicaStore.blocks(page.getLast().id());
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
