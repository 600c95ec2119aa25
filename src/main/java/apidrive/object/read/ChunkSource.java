package apidrive.object.read;

import java.util.Collection;
import java.util.Map;

import apidrive.chunk.GetResult;
import apidrive.common.wire.ChunkId;

/** Reads the chunks of an object, from the whole network or from this node only. Thread-safe. */
@FunctionalInterface
public interface ChunkSource {
    /**
     * Returns a result for each of at most {@link apidrive.chunk.ChunkStore#MAX_GET} chunks, after verifying its
     * bytes. Throws BUSY.
     */
    Map<ChunkId, GetResult> retrieve(Collection<ChunkId> ids);
}
