package apidrive.api.drive;

import java.net.URI;
import java.util.List;

import apidrive.api.http.Answer;
import apidrive.replication.ReplicatedChunks;
import apidrive.replication.write.WriteResult;

/** Tells who keeps a chunk that was stored, so that the client can note it down. */
final class ReplicaHeader {
    /** The base URLs of the servers that keep the chunk durably by the time of the answer, comma-separated. */
    static final String FIELD = "Chunk-Holders";

    private ReplicaHeader() {
    }

    /** The answer to a store, with the holders in a header field: the original's contract has no member for them. */
    static Answer name(ReplicatedChunks chunks, WriteResult stored, String mediaType) {
        return Answer.of(ChunkDocuments.stored(stored.info()), mediaType).with(FIELD, String.join(", ", texts(chunks, stored)));
    }

    static List<String> texts(ReplicatedChunks chunks, WriteResult stored) {
        return chunks.urls(stored).stream().map(URI::toString).toList();
    }
}
