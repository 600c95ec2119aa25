package apidrive.cluster.status;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.placement.Placement;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;

/**
 * Adds up the known copies of chunks on reachable servers, group by group. Memory use depends only on the number of
 * partitions and servers.
 */
final class ReplicationCounts implements Consumer<ChunkCounts.Group> {
    private final ClusterView network;
    private final Placement placement;
    private final int defaultCopies;
    private final Map<ReplicationStatus.Copies, Long> copies = new HashMap<>();
    private final Map<NodeId, Long> soleCopies = new HashMap<>();
    private final long[] localChunks;
    private double lacking;
    private long queued;

    /** {@code defaultCopies} is the copy count assumed for chunks that this node does not have. */
    ReplicationCounts(ClusterView network, Placement placement, int defaultCopies) {
        this.network = network;
        this.placement = placement;
        this.defaultCopies = defaultCopies;
        this.localChunks = new long[1 << placement.bits()];
    }

    @Override
    public void accept(ChunkCounts.Group group) {
        Set<NodeId> present = nodesWithCopy(group);
        copies.merge(new ReplicationStatus.Copies(group.copies(), present.size()), group.chunks(), Long::sum);
        if (present.size() == 1) {
            soleCopies.merge(present.iterator().next(), group.chunks(), Long::sum);
        }
        lacking += group.chunks() * share(group, present.size());
        queued += group.nodes().isEmpty() ? 0 : group.chunks();
        if (group.copies().isPresent()) {
            localChunks[(int) group.partition().value()] += group.chunks();
        }
    }

    /** Returns the number of chunks by wanted and known copies. */
    Map<ReplicationStatus.Copies, Long> copies() {
        return copies;
    }

    /** Returns, for each server, the number of chunks whose only reachable copy it holds. */
    Map<NodeId, Long> soleCopies() {
        return soleCopies;
    }

    /**
     * Returns the number of chunks that have fewer copies than wanted; see
     * {@link apidrive.cluster.membership.member.LoadReport#lacking}.
     */
    double lacking() {
        return lacking;
    }

    /** Returns the number of chunks that have a hint in the heal queue. */
    long queued() {
        return queued;
    }

    /** Returns the number of chunks of this partition on this node. */
    long localChunks(IdPrefix partition) {
        return localChunks[(int) partition.value()];
    }

    /**
     * Returns this node's share of an under-replicated chunk. Several nodes count the same chunk, so their shares must
     * add up to 1. While a replica is unreachable, the nodes that have the chunk count it; once that replica is
     * replaced, the new replicas that lack the chunk count it instead.
     */
    private double share(ChunkCounts.Group group, int present) {
        int missing = Math.min(group.copies().orElse(defaultCopies), network.size()) - present;
        return missing <= 0 ? 0 : 1.0 / (group.copies().isPresent() ? present : missing);
    }

    private Set<NodeId> nodesWithCopy(ChunkCounts.Group group) {
        Set<NodeId> present = new HashSet<>(group.sources());
        group.copies().ifPresent(wanted -> {
            List<NodeId> ranking = placement.ranking(group.partition());
            present.addAll(ranking.subList(0, Math.min(wanted, ranking.size())));
            present.removeAll(group.nodes());
            present.add(network.self());
        });
        present.removeIf(node -> !network.isReachable(node));
        return present;
    }
}
