package apidrive.api.drive;

import java.net.URI;
import java.util.List;

import apidrive.api.http.Answer;
import apidrive.replication.ReplicatedChunks;
import apidrive.replication.write.WriteResult;

/** Reports the replicas of a stored chunk, so that the client can record them. */
final class ReplicaHeader {
    /** The comma-separated base URLs of the servers that have the chunk on disk when the answer is sent. */
    static final String FIELD = "Chunk-Replicas";

    private ReplicaHeader() {
    }

    /**
     * Returns the answer to a store. The replicas go in a header, because the original body has no member for them.
     */
    static Answer storeAnswer(ReplicatedChunks chunks, WriteResult stored, String mediaType) {
        return Answer.of(ChunkDocuments.stored(stored.info()), mediaType)
                .with(FIELD, String.join(", ", urls(chunks, stored)));
    }

    static List<String> urls(ReplicatedChunks chunks, WriteResult stored) {
        return chunks.urls(stored).stream().map(URI::toString).toList();
    }
}
