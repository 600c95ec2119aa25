package apidrive.cluster.repair;

import static apidrive.common.problem.Problem.NOT_READY;

import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.HealQueue;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;

/**
 * Queues repairs of missing copies: this node fetches chunks that it lacks, and sends chunks that it has. Thread-safe.
 */
public final class RepairRequests {
    private final ClusterView network;
    private final HealQueue queue;
    private final InstantSource clock;

    public RepairRequests(ClusterView network, HealQueue queue, InstantSource clock) {
        this.network = network;
        this.queue = queue;
        this.clock = clock;
    }

    /** Whether this node can take part in the repair: it either needs the chunk or has it. */
    public boolean canRepair(Set<NodeId> lacking, Set<NodeId> present) {
        return lacking.contains(network.self()) || present.contains(network.self());
    }

    /** Adds the copies that this node can make to the heal queue. Throws NOT_READY if it cannot make all of them. */
    public void request(ChunkId id, Set<NodeId> lacking, Set<NodeId> present) {
        boolean isLocal = present.contains(network.self());
        Collection<HealQueue.Hint> hints = lacking.stream().filter(node -> isLocal || node.equals(network.self()))
                .map(node -> new HealQueue.Hint(id, node, present)).toList();
        queue.add(hints, clock.instant());
        if (hints.size() < lacking.size()) {
            List<NodeId> others = lacking.stream().filter(node -> !node.equals(network.self())).sorted().toList();
            throw NOT_READY.because("this server lacks the chunk and cannot send it to "
                    + others.stream().map(NodeId::toString).collect(Collectors.joining(", ")));
        }
    }
}
