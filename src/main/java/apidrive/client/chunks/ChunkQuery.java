package apidrive.client.chunks;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import apidrive.client.http.Candidates.Candidate;
import apidrive.client.http.Query;
import apidrive.client.http.QueryResult;
import apidrive.client.http.RequestBatchers;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.ServerResponse;
import apidrive.common.manifest.Manifest;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** Retrieves a chunk with the request of the original API Drive, and verifies its bytes. */
final class ChunkQuery implements Query<byte[]> {
    private final RequestBatchers batchers;
    private final Manifest manifest;
    private final int order;
    private final byte[] requestBody;

    ChunkQuery(RequestBatchers batchers, Manifest manifest, int order) {
        this.batchers = batchers;
        this.manifest = manifest;
        this.order = order;
        this.requestBody = Format.BSON.write(new Document().with("Id", manifest.id(order)));
    }

    @Override
    public CompletableFuture<ServerResponse> send(Candidate candidate) {
        return batchers.retrieve(candidate.url(), requestBody);
    }

    @Override
    public QueryResult<byte[]> read(ServerResponse answer) {
        if (!answer.isSuccess()) {
            return QueryResult.none(RequestFailure.of(answer));
        }
        try {
            Optional<byte[]> data = answer.document().bytes("Data");
            if (data.isEmpty()) {
                return QueryResult.none(RequestFailure.wrong("its answer contains no data"));
            }
            return manifest.accepts(order, data.get()) ? QueryResult.of(data.get())
                    : QueryResult.none(
                            RequestFailure.wrong("it returned the wrong bytes for chunk " + manifest.id(order)));
        } catch (ProblemException e) {
            return QueryResult.none(RequestFailure.wrong("its answer cannot be read: " + e.detail()));
        }
    }

    @Override
    public String describe() {
        return "chunk " + order + " (" + manifest.id(order) + ")";
    }
}
