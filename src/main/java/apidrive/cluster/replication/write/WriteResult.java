package apidrive.cluster.replication.write;

import java.util.List;

import apidrive.chunk.ChunkInfo;
import apidrive.common.wire.NodeId;

/**
 * The result of a confirmed write: the chunk, and the nodes that have a durable copy so far. This node comes first if
 * it is one of them.
 */
public record WriteResult(ChunkInfo info, List<NodeId> replicas) {
}
