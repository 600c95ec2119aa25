package apidrive.replication.status;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

import apidrive.placement.Placement;
import apidrive.replication.repair.SyncJob;
import apidrive.replication.replica.MemberClusterView;
import apidrive.wire.IdPrefix;
import apidrive.wire.NodeId;

/** Counts the copies of chunks from the database, the placement, and the last comparisons with other nodes. */
public final class ReplicationStatusCollector {
    private final MemberClusterView network;
    private final ChunkCounts known;
    private final SyncJob sync;
    private final int copies;
    private volatile ReplicationStatus last;
    private Placement current;
    private Instant placed;
    private Optional<Instant> missing = Optional.empty();
    private Lacking lacking = new Lacking(0, 0, true);

    /**
     * Chunks of the whole network that have fewer copies than wanted.
     *
     * @param most      the highest number of them since there were none
     * @param isCounted whether every node has counted its chunks since the last death; until then there may be more
     */
    public record Lacking(long chunks, long most, boolean isCounted) {
    }

    /** {@code copies} is the usual number of copies of a chunk. */
    public ReplicationStatusCollector(MemberClusterView network, ChunkCounts known, SyncJob sync, int copies) {
        this.network = network;
        this.known = known;
        this.sync = sync;
        this.copies = copies;
    }

    /**
     * Counts the copies. When servers come or go, chunks get new holders, and only the next comparison shows what
     * these lack: until then the last replication status stands, because a new one would find no missing copies.
     */
    public synchronized ReplicationStatus look(Instant now) {
        if (last == null || sync.isCurrent()) {
            last = count(now);
        }
        if (lacking(now).chunks() > 0) {
            missing = Optional.of(now);
        } else if (missing.isPresent() && now.isAfter(missing.get().plus(SyncJob.AGAIN))) {
            missing = Optional.empty();
            sync.ask();  // the comparisons must also show that all copies exist again
        }
        return last;
    }

    /**
     * Returns this node's share of the chunks that have fewer copies than wanted, at the last replication status; 0 before the
     * first.
     */
    public double share() {
        return last == null ? 0 : last.lacking();
    }

    /**
     * Returns the sum of the latest counts of all nodes. After a change of the placement the nodes switch to the new
     * one at different times, so that the sum is wrong for some seconds; until then this returns the previous result.
     */
    public synchronized Lacking lacking(Instant now) {
        if (current != network.placement()) {
            current = network.placement();
            placed = now;
        }
        if (lacking.chunks() == 0 || now.isAfter(placed.plus(SyncJob.AGAIN))) {
            double sum = share() + network.lackingElsewhere();
            long chunks = sum == 0 ? 0 : Math.max(1, Math.round(sum));
            lacking = new Lacking(chunks, chunks == 0 ? 0 : Math.max(lacking.most(), chunks), network.isCounted());
        }
        return lacking;
    }

    private ReplicationStatus count(Instant now) {
        Placement placement = network.placement();
        ReplicationCounts tally = known.tell(placement.bits(), now, () -> new ReplicationCounts(network, placement, copies));
        Map<NodeId, SyncJob.Compared> comparisons = sync.comparisons();
        return new ReplicationStatus(now, tally.copies(), tally.only(), parts(new CompleteReplicas(network, comparisons, copies), placement.bits(), tally),
                comparisons, tally.lacking());
    }

    private static Map<Integer, ReplicationStatus.Parts> parts(CompleteReplicas whole, int bits, ReplicationCounts tally) {
        Map<Integer, ReplicationStatus.Parts> parts = new HashMap<>();
        for (int value = 0; value < 1 << bits; value++) {
            IdPrefix part = new IdPrefix(bits, value);
            OptionalInt number = whole.of(part);
            if (number.isPresent()) {
                parts.merge(number.getAsInt(), new ReplicationStatus.Parts(1, tally.here(part)),
                        (some, one) -> some.plus(one.chunks()));
            }
        }
        return parts;
    }
}
