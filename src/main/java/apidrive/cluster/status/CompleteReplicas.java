package apidrive.cluster.status;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

import apidrive.cluster.repair.SyncJob;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;

/**
 * Counts the complete copies of a partition: this node's own, plus one for each reachable replica that matched it at
 * the last sync.
 */
public final class CompleteReplicas {
    private final ClusterView network;
    private final Map<NodeId, SyncJob.Comparison> comparisons;
    private final int copies;

    /** {@code copies} is the default number of copies of a chunk. */
    public CompleteReplicas(ClusterView network, Map<NodeId, SyncJob.Comparison> comparisons, int copies) {
        this.network = network;
        this.comparisons = comparisons;
        this.copies = copies;
    }

    /** Returns the servers that should have the partition. */
    public List<NodeId> replicas(IdPrefix partition) {
        List<NodeId> ranking = network.placement().ranking(partition);
        return ranking.subList(0, Math.min(copies, ranking.size()));
    }

    /**
     * Returns the number of complete copies; empty if this node should not have the partition, because it then knows
     * nothing about it.
     */
    public OptionalInt of(IdPrefix partition) {
        List<NodeId> replicas = replicas(partition);
        return replicas.contains(network.self())
                ? OptionalInt.of(1 + (int) replicas.stream().filter(replica -> isComplete(replica, partition)).count())
                : OptionalInt.empty();
    }

    private boolean isComplete(NodeId replica, IdPrefix partition) {
        SyncJob.Comparison comparison = comparisons.get(replica);
        boolean wasCompared = comparison != null && comparison.error().isEmpty();
        return wasCompared && network.isReachable(replica) && !comparison.different().contains(partition);
    }
}
