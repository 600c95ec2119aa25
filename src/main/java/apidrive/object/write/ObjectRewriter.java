package apidrive.object.write;

import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.chunk.ChunkStore;
import apidrive.chunk.StoredChunk;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.common.tree.TreeWalk;
import apidrive.common.wire.ChunkId;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.OpenObject;

/**
 * Stores the chunks of an existing object again, so that all their replicas have them with a new pin. Unlike
 * {@link ObjectPinner}, it also reaches replicas that have deleted them. Thread-safe.
 */
public final class ObjectRewriter {
    private final ReplicatedChunks chunks;
    private final ObjectReader reader;

    public ObjectRewriter(ReplicatedChunks chunks, ObjectReader reader) {
        this.chunks = chunks;
        this.reader = reader;
    }

    /**
     * Returns when a quorum of each chunk is durable; hints bring the other copies. Throws OBJECT_NOT_FOUND, and the
     * errors of reading and storing chunks. After a failure the caller releases the pin.
     */
    public void rewrite(ChunkId root, UUID pin) {
        OpenObject object = reader.openTree(root);
        StoredChunk top = chunks.retrieve(root);
        ChunkUploader uploader = new ChunkUploader(chunks, chunks.writeConcern(null, null).withDefault(top.copies()),
                () -> { }, pin, Optional.empty());
        try {
            Set<ChunkId> page = new HashSet<>();
            Iterator<TreeWalk.Leaf> leaves = object.leaves(0, node -> page.add(ChunkId.of(node)));
            while (leaves.hasNext()) {
                page.add(ChunkId.of(leaves.next().digest()));
                if (page.size() >= ChunkStore.MAX_GET / 2) {  // the next leaf may add a node on each level
                    store(page, uploader);
                }
            }
            store(page, uploader);
            uploader.put(top.chunk(), reader.find(root));
            uploader.drain();
        } finally {
            uploader.abandon();
        }
    }

    private void store(Set<ChunkId> page, ChunkUploader uploader) {
        if (!page.isEmpty()) {
            chunks.retrieve(page).forEach((id, result) -> uploader.put(result.orThrow(id).chunk(), Optional.empty()));
            page.clear();
        }
    }
}
