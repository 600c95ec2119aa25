package apidrive.cluster.status;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

import apidrive.cluster.repair.SyncJob;
import apidrive.cluster.replication.replica.MemberClusterView;
import apidrive.common.placement.Placement;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;

/** Counts the copies of chunks from the database, the placement, and the last comparisons with other nodes. */
public final class ReplicationStatusCollector {
    /** Keeps the sum of all shares above zero, and is too small to change a sum that is above it anyway. */
    private static final double UNKNOWN_SHARE = 1e-6;

    private final MemberClusterView network;
    private final ChunkCounts chunkCounts;
    private final SyncJob sync;
    private final int copies;
    private volatile ReplicationStatus last;
    private volatile double share;
    private Placement current;
    private Instant placementChangedAt;
    private Optional<Instant> lastMissingAt = Optional.empty();
    private UnderReplicated lacking = new UnderReplicated(0, 0, true);

    /**
     * Chunks of the whole network that have fewer copies than wanted.
     *
     * @param peak      the highest count since it was last zero
     * @param isCounted whether every node has recounted since the last node failure; until then the count may be low
     */
    public record UnderReplicated(long chunks, long peak, boolean isCounted) {
    }

    /** {@code copies} is the default number of copies of a chunk. */
    public ReplicationStatusCollector(MemberClusterView network, ChunkCounts chunkCounts, SyncJob sync, int copies) {
        this.network = network;
        this.chunkCounts = chunkCounts;
        this.sync = sync;
        this.copies = copies;
    }

    /**
     * Counts the copies. When servers join or leave, chunks get new replicas, and only the next sync shows what these
     * lack. Until then this returns the previous status, because a new count would find no missing copies. If copies
     * were missing, the {@link #share} stays above zero until a count after the second round.
     */
    public synchronized ReplicationStatus collect(Instant now) {
        boolean isUnknown = !sync.hasEndedSecondRound() && lacking.chunks() > 0;
        if (last == null || sync.isCurrent()) {
            last = count(now);
        }
        share = Math.max(last.lacking(), isUnknown ? UNKNOWN_SHARE : 0);
        if (lacking(now).chunks() > 0) {
            lastMissingAt = Optional.of(now);
        } else if (lastMissingAt.isPresent() && now.isAfter(lastMissingAt.get().plus(SyncJob.SECOND_ROUND_DELAY))) {
            lastMissingAt = Optional.empty();
            sync.requestRound();  // the comparisons must also show that all copies exist again
        }
        return last;
    }

    /** Returns this node's share of the under-replicated chunks at the last count; 0 before the first. */
    public double share() {
        return share;
    }

    /** Whether the last count found a chunk with only one reachable copy. */
    boolean hasSoleCopies() {
        return last != null && !last.soleCopies().isEmpty();
    }

    /**
     * Returns the sum of the latest counts of all nodes. Nodes adopt a new placement at different times, which makes
     * the sum wrong for a few seconds; during that time this returns the previous result.
     */
    public synchronized UnderReplicated lacking(Instant now) {
        if (current != network.placement()) {
            current = network.placement();
            placementChangedAt = now;
        }
        if (lacking.chunks() == 0 || now.isAfter(placementChangedAt.plus(SyncJob.SECOND_ROUND_DELAY))) {
            double sum = share() + network.lackingElsewhere();
            long chunks = sum == 0 ? 0 : Math.max(1, Math.round(sum));
            lacking = new UnderReplicated(chunks, chunks == 0 ? 0 : Math.max(lacking.peak(), chunks),
                    network.isCounted());
        }
        return lacking;
    }

    /** Whether some chunks lack copies, or the nodes have changed and are yet to be compared and counted. */
    public boolean mayLackCopies(Instant now) {
        UnderReplicated count = lacking(now);
        return count.chunks() > 0 || !count.isCounted() || !sync.isCurrent();
    }

    private ReplicationStatus count(Instant now) {
        Placement placement = network.placement();
        ReplicationCounts counts = chunkCounts.scan(placement.bits(), now,
                () -> new ReplicationCounts(network, placement, copies));
        Map<NodeId, SyncJob.Comparison> comparisons = sync.comparisons();
        return new ReplicationStatus(now, counts.copies(), counts.soleCopies(),
                partitions(new CompleteReplicas(network, comparisons, copies), placement.bits(), counts),
                comparisons, counts.lacking());
    }

    private static Map<Integer, ReplicationStatus.Partitions> partitions(CompleteReplicas complete, int bits,
            ReplicationCounts counts) {
        Map<Integer, ReplicationStatus.Partitions> partitions = new HashMap<>();
        for (int value = 0; value < 1 << bits; value++) {
            IdPrefix partition = new IdPrefix(bits, value);
            OptionalInt number = complete.of(partition);
            if (number.isPresent()) {
                partitions.merge(number.getAsInt(), new ReplicationStatus.Partitions(1, counts.localChunks(partition)),
                        (total, one) -> total.plus(one.chunks()));
            }
        }
        return partitions;
    }
}
