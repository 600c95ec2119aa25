package apidrive.replication.status;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

import apidrive.replication.repair.SyncJob;
import apidrive.replication.replica.ClusterView;
import apidrive.wire.IdPrefix;
import apidrive.wire.NodeId;

/**
 * Counts the complete copies of a part of the id space: that of this node, and those of servers that had the same
 * chunks at the last comparison.
 */
public final class CompleteReplicas {
    private final ClusterView network;
    private final Map<NodeId, SyncJob.Compared> comparisons;
    private final int copies;

    /** {@code copies} is the usual number of copies of a chunk. */
    public CompleteReplicas(ClusterView network, Map<NodeId, SyncJob.Compared> comparisons, int copies) {
        this.network = network;
        this.comparisons = comparisons;
        this.copies = copies;
    }

    /** Returns the servers that should have the part. */
    public List<NodeId> holders(IdPrefix part) {
        List<NodeId> ranking = network.placement().ranking(part);
        return ranking.subList(0, Math.min(copies, ranking.size()));
    }

    /**
     * Returns the number of complete copies; empty if this node should not have the part, because it then knows nothing
     * about it.
     */
    public OptionalInt of(IdPrefix part) {
        List<NodeId> holders = holders(part);
        return holders.contains(network.self())
                ? OptionalInt.of(1 + (int) holders.stream().filter(holder -> isWhole(holder, part)).count()) : OptionalInt.empty();
    }

    private boolean isWhole(NodeId holder, IdPrefix part) {
        SyncJob.Compared compared = comparisons.get(holder);
        return compared != null && compared.error().isEmpty() && network.isReachable(holder) && !compared.different().contains(part);
    }
}
