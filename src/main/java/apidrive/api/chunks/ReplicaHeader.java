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

    /** Adds the replicas to the answer to a store. They go in a header, because the original body has no member. */
    public static Answer addTo(Answer answer, ReplicatedChunks chunks, WriteResult stored) {
        return answer.with(FIELD, String.join(", ", urls(chunks, stored)));
    }

    static List<String> urls(ReplicatedChunks chunks, WriteResult stored) {
        return chunks.urls(stored).stream().map(URI::toString).toList();
    }
}
