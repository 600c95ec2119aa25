package apidrive.client.transfer;

import java.util.concurrent.CompletableFuture;

import apidrive.client.http.Candidates.Candidate;
import apidrive.client.http.Http;
import apidrive.client.http.Query;
import apidrive.client.http.QueryResult;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;
import apidrive.manifest.Manifest;

/** Asks whether a server has a chunk, without its bytes: {@code HEAD /api/drive/chunk/{id}?here=true}. */
final class PresenceQuery implements Query<PresenceQuery.Finding> {
    enum Finding {
        HERE,
        /** Not under this route, which the server may not have. */
        NOT_HERE,
        /** The server has no such route. */
        NOT_TOLD
    }

    private final Http http;
    private final ServerUrl server;
    private final Manifest manifest;
    private final int order;

    PresenceQuery(Http http, ServerUrl server, Manifest manifest, int order) {
        this.http = http;
        this.server = server;
        this.manifest = manifest;
        this.order = order;
    }

    @Override
    public CompletableFuture<ServerResponse> ask(Candidate candidate) {
        return http.head(server.chunkHere(manifest.id(order)));
    }

    @Override
    public QueryResult<Finding> read(ServerResponse answer) {
        return switch (answer.status()) {
            case 404, 410 -> QueryResult.of(Finding.NOT_HERE);
            case 405, 501 -> QueryResult.of(Finding.NOT_TOLD);
            default -> !answer.isSuccess() ? QueryResult.none(RequestFailure.of(answer))
                    : isTheChunk(answer) ? QueryResult.of(Finding.HERE)
                    : QueryResult.none(RequestFailure.wrong("it keeps other bytes than those of " + words()));
        };
    }

    @Override
    public String words() {
        return "chunk " + order + " (" + manifest.id(order) + ")";
    }

    /** Size and digest, as far as both sides tell them. */
    private boolean isTheChunk(ServerResponse answer) {
        var length = answer.headers().firstValueAsLong("Content-Length");
        if (length.isPresent() && manifest.size(order).isPresent() && length.getAsLong() != manifest.size(order).getAsInt()) {
            return false;
        }
        return answer.headers().firstValue("ETag").filter(tag -> tag.matches("\"\\p{XDigit}{64}\""))
                .flatMap(tag -> manifest.digest(order).map(digest -> tag.equalsIgnoreCase("\"" + digest + "\""))).orElse(true);
    }
}
