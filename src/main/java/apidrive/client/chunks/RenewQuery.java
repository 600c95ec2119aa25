package apidrive.client.chunks;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import apidrive.client.http.ByteArraysBody;
import apidrive.client.http.Candidates.Candidate;
import apidrive.client.http.Http;
import apidrive.client.http.Query;
import apidrive.client.http.QueryResult;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** Asks a server to extend the leases of some chunks; the answer is empty if it has no such route. */
final class RenewQuery implements Query<Optional<List<Document>>> {
    private static final int MAX_ANSWER_BYTES = 4 << 20;

    private final Http http;
    private final int count;
    private final byte[] body;

    RenewQuery(Http http, List<ChunkId> ids) {
        this.http = http;
        this.count = ids.size();
        this.body = Format.BSON.write(ids.stream().map(id -> new Document().with("Id", id)).toList());
    }

    /** Sends the request. The URL of the candidate must be the retrieve route of an API Drive server. */
    @Override
    public CompletableFuture<ServerResponse> send(Candidate candidate) {
        return http.post(ServerUrl.ofRetrieve(candidate.url()).orElseThrow().renew(),
                new ByteArraysBody(List.of(body)), MAX_ANSWER_BYTES);
    }

    @Override
    public QueryResult<Optional<List<Document>>> read(ServerResponse answer) {
        if (answer.status() == 404 || answer.status() == 405 || answer.status() == 501) {
            return QueryResult.of(Optional.empty());
        }
        if (!answer.isSuccess()) {
            return QueryResult.none(RequestFailure.of(answer));
        }
        try {
            List<Document> results = Format.BSON.readDocuments(answer.body());
            return results.size() == count ? QueryResult.of(Optional.of(results))
                    : QueryResult.none(
                            RequestFailure.of(new IOException("it returned " + results.size() + " results for " + count
                            + " chunks")));
        } catch (ProblemException e) {
            return QueryResult.none(RequestFailure.of(new IOException("its answer cannot be read: " + e.detail())));
        }
    }

    @Override
    public String describe() {
        return "the renewal of " + count + " chunks";
    }
}
