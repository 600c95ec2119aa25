package apidrive.cluster.replication.replica;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.placement.Placement;
import apidrive.common.wire.NodeId;

/** The network as this node sees it now. Thread-safe. */
public interface ClusterView {
    /** This node. */
    NodeId self();

    /** Returns the placement of chunks; the same object as long as it does not change. */
    Placement placement();

    /** Whether the node is believed to be up: it is not dead and has not left. True for this node. */
    boolean isReachable(NodeId node);

    /** Returns the other nodes that are believed to be up, in no particular order. */
    Collection<NodeId> reachable();

    /** Returns the other nodes that do not answer but may come back, in no order. */
    Collection<NodeId> unreachable();

    /** Returns the directory that a node announces, also for this node; empty for a storage node or an unknown one. */
    Optional<NodeId> directoryOf(NodeId node);

    /**
     * Returns the other reachable nodes that announce the directory whose id begins with the same 8 bytes as the pin,
     * in the order of their ids. In an open network a node can announce any directory, so check its signatures.
     */
    List<NodeId> servingPin(UUID pin);

    /** Returns the number of nodes that store chunks, including this one and those that do not answer; at least 1. */
    int size();

    /** Returns the URL of a node; empty if the node is unknown. */
    Optional<URI> url(NodeId node);

    /** Returns the URL of a node. Throws NOT_FOUND if the node is unknown. */
    default URI requireUrl(NodeId node) {
        return url(node).orElseThrow(() -> NOT_FOUND.because("server " + node + " has left the network"));
    }

    /** Returns the host and port of a node for people to read, or its id if it is unknown. */
    default String name(NodeId node) {
        return url(node).map(URI::getAuthority).orElseGet(node::toString);
    }

    /** Returns the last known load of a node, from 0 (idle) to 1 (full); 0 if unknown. */
    double load(NodeId node);

    /** Whether this node stores new chunks: it is neither draining nor read-only. */
    boolean acceptsChunks();

    /** Whether this node is draining: others must get its chunks before it is switched off. */
    boolean isDraining();

    /** Whether the network is closed: its nodes share a key and trust each other. */
    boolean isClosed();

    /** Whether another database with this node's key, such as the original of a copy, runs in its place. */
    boolean isReplaced();
}
