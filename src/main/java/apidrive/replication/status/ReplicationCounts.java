package apidrive.replication.status;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import apidrive.placement.Placement;
import apidrive.replication.replica.ClusterView;
import apidrive.wire.IdPrefix;
import apidrive.wire.NodeId;

/**
 * Counts the known copies of chunks on servers that answer, group by group. Its memory depends only on the numbers of
 * parts and servers.
 */
final class ReplicationCounts implements Consumer<ChunkCounts.Group> {
    private final ClusterView network;
    private final Placement placement;
    private final int usual;
    private final Map<ReplicationStatus.Copies, Long> copies = new HashMap<>();
    private final Map<NodeId, Long> only = new HashMap<>();
    private final long[] here;
    private double lacking;

    /** {@code usual} is the number of copies that a chunk should have if this node does not have it. */
    ReplicationCounts(ClusterView network, Placement placement, int usual) {
        this.network = network;
        this.placement = placement;
        this.usual = usual;
        this.here = new long[1 << placement.bits()];
    }

    @Override
    public void accept(ChunkCounts.Group group) {
        Set<NodeId> keepers = keepers(group);
        copies.merge(new ReplicationStatus.Copies(group.copies(), keepers.size()), group.chunks(), Long::sum);
        if (keepers.size() == 1) {
            only.merge(keepers.iterator().next(), group.chunks(), Long::sum);
        }
        lacking += group.chunks() * share(group, keepers.size());
        if (group.copies().isPresent()) {
            here[(int) group.part().value()] += group.chunks();
        }
    }

    /** Returns the number of chunks by wanted and known copies. */
    Map<ReplicationStatus.Copies, Long> copies() {
        return copies;
    }

    /** Returns, by server, the number of chunks of which it has the only copy that counts. */
    Map<NodeId, Long> only() {
        return only;
    }

    /** Returns the number of chunks that have fewer copies than wanted; see {@link apidrive.peer.member.LoadReport#lacking}. */
    double lacking() {
        return lacking;
    }

    /** Returns the number of chunks of this part on this node. */
    long here(IdPrefix part) {
        return here[(int) part.value()];
    }

    /**
     * The fraction of a chunk with missing copies that this node counts, so that the fractions of all nodes add up to
     * 1. While a holder is away, every node that keeps the chunk counts it; when new holders have replaced that one,
     * those that lack the chunk count it.
     */
    private double share(ChunkCounts.Group group, int keepers) {
        int missing = Math.min(group.copies().orElse(usual), network.size()) - keepers;
        return missing <= 0 ? 0 : 1.0 / (group.copies().isPresent() ? keepers : missing);
    }

    private Set<NodeId> keepers(ChunkCounts.Group group) {
        Set<NodeId> keepers = new HashSet<>(group.sources());
        group.copies().ifPresent(wanted -> {
            List<NodeId> ranking = placement.ranking(group.part());
            keepers.addAll(ranking.subList(0, Math.min(wanted, ranking.size())));
            keepers.removeAll(group.nodes());
            keepers.add(network.self());
        });
        keepers.removeIf(node -> !network.isReachable(node));
        return keepers;
    }
}
