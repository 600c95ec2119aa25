package apidrive.client.chunks;

import java.util.concurrent.CompletableFuture;

import apidrive.client.http.Candidates.Candidate;
import apidrive.client.http.Http;
import apidrive.client.http.Query;
import apidrive.client.http.QueryResult;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;
import apidrive.common.manifest.Manifest;

/** Asks whether a server has a chunk, without its bytes: {@code HEAD /api/drive/chunk/{id}?here=true}. */
record PresenceQuery(Http http, ServerUrl server, Manifest manifest, int order)
        implements Query<PresenceQuery.Finding> {
    enum Finding {
        HERE,
        /** The server lacks either the chunk or this route. */
        NOT_HERE,
        /** The server has no such route. */
        UNSUPPORTED
    }

    @Override
    public CompletableFuture<ServerResponse> send(Candidate candidate) {
        return http.head(server.chunkHere(manifest.id(order)));
    }

    @Override
    public QueryResult<Finding> read(ServerResponse answer) {
        return switch (answer.status()) {
            case 404, 410 -> QueryResult.of(Finding.NOT_HERE);
            case 405, 501 -> QueryResult.of(Finding.UNSUPPORTED);
            default -> answer.isSuccess() ? verify(answer) : QueryResult.none(RequestFailure.of(answer));
        };
    }

    @Override
    public String describe() {
        return "chunk " + order + " (" + manifest.id(order) + ")";
    }

    private QueryResult<Finding> verify(ServerResponse answer) {
        return matchesManifest(answer) ? QueryResult.of(Finding.HERE)
                : QueryResult.none(RequestFailure.wrong("it has the wrong bytes for " + describe()));
    }

    /** Compares size and digest, if both the response and the manifest have them. */
    private boolean matchesManifest(ServerResponse answer) {
        var length = answer.headers().firstValueAsLong("Content-Length");
        if (length.isPresent() && manifest.size(order).isPresent()
                && length.getAsLong() != manifest.size(order).getAsInt()) {
            return false;
        }
        return answer.headers().firstValue("ETag").filter(tag -> tag.matches("\"\\p{XDigit}{64}\""))
                .flatMap(tag -> manifest.digest(order)
                        .map(digest -> tag.equalsIgnoreCase("\"" + digest + "\""))).orElse(true);
    }
}
