package apidrive.object.write;

import java.util.Optional;

import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;

/** Receives the chunks of one object from an {@link ObjectChunker}. */
public interface ChunkSink {
    /** Stores nothing, for an object whose bytes go elsewhere but which still needs its root. */
    ChunkSink NONE = new ChunkSink() {
        @Override
        public void put(Chunk chunk, Optional<StoredObject> object) {
        }

        @Override
        public void drain() {
        }
    };

    /**
     * Begins to store a chunk; {@code object} is present if it is the root of public bytes. Throws if this chunk or an
     * earlier one could not be stored.
     */
    void put(Chunk chunk, Optional<StoredObject> object);

    /** Returns when the chunks so far are durable enough for their root to follow. */
    void drain();
}
