package apidrive.cluster.replication.write;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.cluster.replication.replica.HintAck;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;

/**
 * Tracks which node stores the hints of one write, and which copies are durable. It sends nothing itself. Thread-safe.
 *
 * <p>One node gets the hints together with the chunk. If that node fails, a node that has stored the chunk takes over.
 * Fallback nodes always get hints.
 */
final class WriteHints {
    private final ChunkId id;
    private final List<NodeId> replicas;
    private final HintAckJob acks;
    private final Set<NodeId> stored = new HashSet<>();
    private final Deque<NodeId> successors = new ArrayDeque<>();  // have the chunk, and can take over the hints
    private final List<NodeId> unacknowledged = new ArrayList<>();
    private NodeId hintNode;  // should store the hints; null after it failed, until there is a successor
    private NodeId ackNode;  // the first node that has stored hints; null until then

    /** {@code replicas} are the nodes that should have the chunk; {@code hintNode} gets the hints first. */
    WriteHints(ChunkId id, List<NodeId> replicas, NodeId hintNode, HintAckJob acks) {
        this.id = id;
        this.replicas = replicas;
        this.hintNode = hintNode;
        this.acks = acks;
    }

    /** Returns the hints to send to {@code node} with the chunk; empty if another node stores them. */
    synchronized List<NodeId> hintsFor(NodeId node) {
        return storesHints(node) ? missingExcept(node) : List.of();
    }

    /** Returns the replicas, other than {@code node}, that have not confirmed a copy. */
    synchronized List<NodeId> missingExcept(NodeId node) {
        return replicas.stream().filter(replica -> !replica.equals(node) && !stored.contains(replica)).toList();
    }

    /** Records a durable copy. Returns the node that must take over the hints; usually empty. */
    synchronized Optional<NodeId> onStored(NodeId node) {
        if (storesHints(node)) {
            hintNode = node;
            ackNode = ackNode == null ? node : ackNode;
        }
        acknowledge(node);
        stored.add(node);
        successors.add(node);
        return chooseSuccessor();
    }

    /** Records a refusal or a failed call. Returns the node that must take over the hints; usually empty. */
    synchronized Optional<NodeId> onFailed(NodeId node) {
        if (node.equals(hintNode)) {
            hintNode = null;
        }
        return chooseSuccessor();
    }

    private boolean storesHints(NodeId node) {
        return node.equals(hintNode) || !replicas.contains(node);
    }

    /** Queues the removal of the hint for this copy, as soon as it is known which node has stored the hints. */
    private void acknowledge(NodeId node) {
        unacknowledged.add(node);
        if (ackNode != null) {
            unacknowledged.stream().filter(replica -> !replica.equals(ackNode))
                    .forEach(replica -> acks.add(ackNode, new HintAck(id, replica)));
            unacknowledged.clear();
        }
    }

    private Optional<NodeId> chooseSuccessor() {
        if (hintNode != null) {
            return Optional.empty();
        }
        hintNode = successors.poll();
        return Optional.ofNullable(hintNode);
    }
}
