package apidrive.replication.replica;

import apidrive.wire.NodeId;

/** Returns the replica stores of other nodes. */
public interface ReplicaStores {
    /** Returns the replica store of a node. Only its methods show whether the node answers. */
    ReplicaStore replicaStore(NodeId node);
}
