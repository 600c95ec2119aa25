package apidrive.api.chunks;

import apidrive.chunk.ChunkInfo;
import apidrive.chunk.OffHeapResponse;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.http.ProblemAnswers;

/** Builds the documents that the chunk routes answer with. Members are written in the order shown. */
public final class ChunkDocuments {
    private ChunkDocuments() {
    }

    /** The original API Drive's answer to a store ({@code Data} is null), plus size, digest and expiry. */
    public static Document stored(ChunkInfo info) {
        return new Document().with("Id", info.id()).with("Data", null).with("Size", info.size())
                .with("Digest", info.digest().toString()).with("ExpiresAt", info.leasedUntil().orElse(null));
    }

    /** The original API Drive's answer to a retrieve: {@code Id} is null. */
    public static Document retrieved(byte[] data) {
        return OffHeapResponse.document(data);
    }

    /** One result of a batch retrieve; it includes the id. */
    static Document retrieved(ChunkId id, byte[] data) {
        return new Document().with("Id", id).with("Data", data);
    }

    static Document renewed(ChunkId id, java.time.Instant expiresAt) {
        return new Document().with("Id", id).with("ExpiresAt", expiresAt);
    }

    /**
     * One failed result of a batch; {@code id} is null if the item was malformed. {@code RetryAfter}, in seconds,
     * replaces the Retry-After header of a single request.
     */
    static Document failed(ChunkId id, ProblemException failure) {
        Document document = new Document().with("Id", id);
        ProblemAnswers.document(failure.problem(), failure.detail()).members().forEach(document::with);
        failure.retryAfter().ifPresent(wait -> document.with("RetryAfter", Math.max(1, wait.toSeconds())));
        return document;
    }
}
