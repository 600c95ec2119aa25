package apidrive.api.chunks;

import java.net.URI;
import java.util.List;

import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.replication.write.WriteResult;
import apidrive.http.Answer;

/** Reports the replicas of a stored chunk, so that the client can record them. */
public final class ReplicaHeader {
    /** The comma-separated base URLs of the servers that have the chunk on disk when the answer is sent. */
    static final String FIELD = "Chunk-Replicas";

    private ReplicaHeader() {
    }

    /**
     * Returns the answer to a store. The replicas go in a header, because the original body has no member for them.
     */
    public static Answer storeAnswer(ReplicatedChunks chunks, WriteResult stored, String mediaType) {
        return Answer.of(ChunkDocuments.stored(stored.info()), mediaType)
                .with(FIELD, String.join(", ", urls(chunks, stored)));
    }

    static List<String> urls(ReplicatedChunks chunks, WriteResult stored) {
        return chunks.urls(stored).stream().map(URI::toString).toList();
    }
}
