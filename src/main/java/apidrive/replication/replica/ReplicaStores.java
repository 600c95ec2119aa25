package apidrive.replication.replica;

import apidrive.wire.NodeId;

/** Returns the shelves of other nodes. */
public interface ReplicaStores {
    /** Returns the shelf of a node. Only its methods show whether the node answers. */
    ReplicaStore shelf(NodeId node);
}
