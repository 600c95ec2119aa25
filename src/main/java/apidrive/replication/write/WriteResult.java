package apidrive.replication.write;

import java.util.List;

import apidrive.chunk.ChunkInfo;
import apidrive.wire.NodeId;

/**
 * A chunk whose store was confirmed, and the nodes that have a durable copy so far; this node comes first if it is one
 * of them.
 */
public record WriteResult(ChunkInfo info, List<NodeId> replicas) {
}
