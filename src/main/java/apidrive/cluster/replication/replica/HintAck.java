package apidrive.cluster.replication.replica;

import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;

/** Confirms that the node has the chunk now, so that the hint for this copy can be removed. */
public record HintAck(ChunkId id, NodeId node) {
}
