package apidrive.chunk.postgres;

import apidrive.chunk.Put;
import apidrive.chunk.Slots;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;

/** A put, and the number of the partition that its bytes go to if they are new. */
record PreparedPut(Put put, int expiryPartition) {
    Chunk chunk() {
        return put.chunk();
    }

    ChunkId id() {
        return put.chunk().id();
    }

    /** Returns the bytes of the node's capacity that the chunk takes if it is new. */
    long room() {
        return ExpiryPartitions.isForPinned(expiryPartition) ? Slots.room(chunk().size()) : Chunk.MAX_BYTES;
    }
}
