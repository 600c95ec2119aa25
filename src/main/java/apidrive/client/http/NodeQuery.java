package apidrive.client.http;

import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * Single requests to one server. Methods throw a {@link CommandFailure} if the server refuses or does not answer.
 *
 * @param nodes the nodes that may answer in its place
 */
public record NodeQuery(ServerUrl server, Tokens tokens, Duration timeout, Optional<DriveNodes> nodes) {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_ANSWER_BYTES = 16 << 20;  // a list of a hundred thousand servers

    public NodeQuery(ServerUrl server, Tokens tokens) {
        this(server, tokens, DEFAULT_TIMEOUT, Optional.empty());
    }

    public NodeQuery(ServerUrl server, String token) {
        this(server, Tokens.forServers(List.of(server), Optional.of(token)));
    }

    /** Returns a copy that goes on with another of these nodes if the server fails. */
    public NodeQuery via(DriveNodes drive) {
        return new NodeQuery(server, tokens, timeout, Optional.of(drive));
    }

    public Document get(URI url) throws InterruptedException {
        return get(url, ServerResponse::document);
    }

    /** {@code reader} may throw {@link ProblemException}. */
    public <T> T get(URI url, Function<ServerResponse, T> reader) throws InterruptedException {
        return read(answer("", http -> http.get(url, MAX_ANSWER_BYTES)), reader);
    }

    /** Sends a JSON document and returns the answer, which may be empty. */
    public Document send(String method, URI url, Document body) throws InterruptedException {
        String note = method.equals("GET") ? "" : RequestFailure.UNKNOWN_OUTCOME;
        return read(answer(note, http -> http.sendJson(method, url, Format.JSON.write(body), MAX_ANSWER_BYTES)),
                answer -> answer.body().length == 0 ? new Document() : answer.document());
    }

    public void delete(URI url, Map<String, String> headers) throws InterruptedException {
        read(sendDelete(url, headers), ServerResponse::status);
    }

    /** Revokes the token that the request carries. Also succeeds if the token is no longer valid. */
    public void revokeToken() throws InterruptedException {
        ServerResponse answer = sendDelete(server.api("session"), Map.of());
        if (!answer.isUnauthorized()) {
            read(answer, ServerResponse::status);
        }
    }

    private ServerResponse sendDelete(URI url, Map<String, String> headers) throws InterruptedException {
        return answer(RequestFailure.UNKNOWN_OUTCOME,
                http -> http.exchange("DELETE", url, BodyPublishers.noBody(), headers, MAX_ANSWER_BYTES));
    }

    /** {@code note} ends the message about a request that may have arrived. */
    private ServerResponse answer(String note, Function<Http, CompletableFuture<ServerResponse>> call)
            throws InterruptedException {
        try (Http http = new Http(timeout, tokens, nodes)) {
            return call.apply(http).get();
        } catch (ExecutionException e) {
            throw new CommandFailure(ExitCode.FAILED, RequestFailure.of(e.getCause()).messageFor(server)
                    + (RequestFailure.isUnsent(e) ? "" : note));
        }
    }

    private <T> T read(ServerResponse answer, Function<ServerResponse, T> reader) {
        if (!answer.isSuccess()) {
            throw new Refusal(server, answer);
        }
        try {
            return reader.apply(answer);
        } catch (ProblemException e) {
            throw new CommandFailure(ExitCode.FAILED, server + ": its answer cannot be read: " + e.detail());
        }
    }
}
