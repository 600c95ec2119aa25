package apidrive.replication.replica;

import apidrive.wire.ChunkId;
import apidrive.wire.NodeId;

/** Confirms that the node has the chunk now, so that the hint for this copy can be removed. */
public record HintAck(ChunkId id, NodeId node) {
}
