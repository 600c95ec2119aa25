package apidrive.cluster.replication.read;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.LeaseInfo;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.job.Futures;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;

/**
 * Finds out which nodes have a chunk, by asking all possible replicas. A node confirms a copy only if it is undamaged
 * and belongs on that node. Thread-safe.
 */
public final class ReplicaLocator {
    /**
     * The answers of the nodes.
     *
     * @param present     for each chunk, the nodes that have it; may be empty
     * @param lacking     for each chunk that was found, the replicas that reported not having it
     * @param unreachable servers that may have some of the chunks, but did not answer
     */
    public record Locations(Map<ChunkId, Set<NodeId>> present, Map<ChunkId, Set<NodeId>> lacking,
            Set<NodeId> unreachable) {
    }

    private static final int MAX_COPIES = 8;  // the most that a client can ask for

    private final ClusterView network;
    private final ReplicaStores peers;
    private final ReplicaStore local;
    private final Executor executor;

    /** {@code local} is the replica store of this node; {@code executor} runs calls to the others. */
    public ReplicaLocator(ClusterView network, ReplicaStores peers, ReplicaStore local, Executor executor) {
        this.network = network;
        this.peers = peers;
        this.local = local;
        this.executor = executor;
    }

    /** Returns which nodes have each of at most {@link ReplicaStore#MAX_IDS} chunks. */
    public Locations locate(Collection<ChunkId> ids) {
        Map<NodeId, List<ChunkId>> idsByNode = new HashMap<>();
        Map<ChunkId, Set<NodeId>> present = new HashMap<>();
        Set<NodeId> unreachable = new HashSet<>();
        for (ChunkId id : new HashSet<>(ids)) {
            present.put(id, new HashSet<>());
            List<NodeId> ranking = network.placement().ranking(network.placement().partition(id));
            for (NodeId node : ranking.stream().limit(MAX_COPIES).toList()) {
                idsByNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(id);
            }
        }
        Map<ChunkId, Integer> wanted = new HashMap<>();
        Map<NodeId, CompletableFuture<List<LeaseInfo>>> calls = new HashMap<>();
        idsByNode.forEach((node, batch) -> {
            if (node.equals(network.self()) || network.isReachable(node)) {
                calls.put(node, CompletableFuture.supplyAsync(() -> replicaStore(node).leases(batch), executor));
            } else {
                unreachable.add(node);
            }
        });
        calls.forEach((node, call) -> {
            try {
                Futures.join(call).forEach(lease -> {
                    present.getOrDefault(lease.id(), new HashSet<>()).add(node);
                    wanted.merge(lease.id(), lease.copies(), Math::max);
                });
            } catch (ProblemException _) {
                unreachable.add(node);
            }
        });
        Map<ChunkId, Set<NodeId>> lacking = new HashMap<>();
        present.forEach((id, nodes) -> {
            Set<NodeId> others = new HashSet<>(network.placement().replicas(id, wanted.getOrDefault(id, 0)));
            others.removeAll(nodes);
            others.removeAll(unreachable);
            lacking.put(id, others);
        });
        return new Locations(present, lacking, unreachable);
    }

    private ReplicaStore replicaStore(NodeId node) {
        return node.equals(network.self()) ? local : peers.replicaStore(node);
    }
}
