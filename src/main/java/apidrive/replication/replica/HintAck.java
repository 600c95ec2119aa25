package apidrive.replication.replica;

import apidrive.wire.ChunkId;
import apidrive.wire.NodeId;

/** A copy that was noted as missing, and that the node has now. */
public record HintAck(ChunkId id, NodeId node) {
}
