package apidrive.cluster.replication.replica;

import apidrive.common.wire.NodeId;

/** Returns the replica stores of other nodes. */
public interface ReplicaStores {
    /** Returns the replica store of a node, without checking that the node is reachable. */
    ReplicaStore replicaStore(NodeId node);
}
