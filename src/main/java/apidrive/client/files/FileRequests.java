package apidrive.client.files;

import java.net.URI;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandler;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.crypto.SpaceKey;
import apidrive.client.files.Change.Outcome;
import apidrive.client.http.Http;
import apidrive.client.http.RequestFailure;
import apidrive.client.http.ServerResponse;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Format;

/** Sends the requests of {@link DriveFiles}: encrypts their paths, and confirms changes with an unknown outcome. */
public final class FileRequests {
    private static final int MAX_ANSWER_BYTES = 16 << 20;  // room for a page of 1,000 entries with long paths
    private static final int SERVER_ERROR = 500;

    private final Http http;
    private final ServerUrl server;
    private final Supplier<String> defaultSpace;
    private final Optional<String> secret;
    private final SpaceKeys keys;

    /** {@code secret} proves which files belong to the caller. */
    FileRequests(Http http, ServerUrl server, Supplier<String> defaultSpace, Optional<String> secret) {
        this.http = http;
        this.server = server;
        this.defaultSpace = defaultSpace;
        this.secret = secret;
        this.keys = new SpaceKeys(http, server);
    }

    public Http http() {
        return http;
    }

    ServerUrl server() {
        return server;
    }

    /** The name of the space that contains the path. */
    String space(DrivePath path) {
        return path.space().orElseGet(defaultSpace);
    }

    /** The key of the path's space; empty if it is not encrypted. Throws a {@link CommandFailure} if it is locked. */
    Optional<SpaceKey> key(DrivePath path) {
        return keys.of(space(path));
    }

    /** Asks for the headers of a file as it will remain after a failover; or else returns why that is not known. */
    public CompletableFuture<ServerResponse> confirmedHead(DrivePath path) {
        return confirm(path).thenCompose(answer -> answer.status() < SERVER_ERROR ? head(path)
                : CompletableFuture.completedFuture(answer));
    }

    /**
     * A change with an unknown outcome can be visible although no standby of the directory has it. Any answer to a
     * write, except a server error, proves that they have all earlier changes; this write changes nothing.
     */
    private CompletableFuture<ServerResponse> confirm(DrivePath path) {
        return put(new DrivePath(path.space(), "any"), "?check&size=0", BodyPublishers.noBody(), Map.of());
    }

    /** Returns a check that calls a change done only if it is still there after {@link #confirm}. */
    private Change.Check confirmed(DrivePath path, Change.Check check) {
        return () -> {
            Outcome seen = check.run();
            if (seen != Outcome.DONE) {
                return seen;
            }
            return await(confirm(path)).status() < SERVER_ERROR ? check.run() : Outcome.UNKNOWN;
        };
    }

    CompletableFuture<ServerResponse> head(DrivePath path) {
        return http.exchange("HEAD", url(path, ""), BodyPublishers.noBody(), headers(Map.of()), 0);
    }

    /** Writes a file, or only checks rights and quota if {@code query} says so. */
    public CompletableFuture<ServerResponse> put(DrivePath path, String query, BodyPublisher body,
            Map<String, String> headers) {
        return http.exchange("PUT", url(path, query), body, headers(headers), MAX_ANSWER_BYTES);
    }

    /** Sends a large body, like {@link Http#upload}. */
    public CompletableFuture<ServerResponse> upload(String method, DrivePath path, String query, BodyPublisher body,
            Map<String, String> headers, LongSupplier sent) {
        return http.upload(method, url(path, query), body, headers(headers), MAX_ANSWER_BYTES, sent);
    }

    /** Writes a file with the bytes of a stored object. */
    public CompletableFuture<ServerResponse> link(DrivePath path, ChunkId root, Map<String, String> headers) {
        return http.slowExchange("PUT", url(path, "?root=" + root), headers(headers), MAX_ANSWER_BYTES);
    }

    /** Reads a file's bytes. */
    CompletableFuture<ServerResponse> read(DrivePath path, Map<String, String> headers, BodyHandler<byte[]> handler) {
        return http.read(url(path, ""), headers(headers), handler);
    }

    /** Sends a request without a body, whose answer may take minutes. */
    CompletableFuture<ServerResponse> slowRequest(String method, DrivePath path, String query) {
        return http.slowExchange(method, url(path, query), headers(Map.of()), MAX_ANSWER_BYTES);
    }

    /**
     * Sends a change. If its outcome is unknown, {@code check} finds out whether to repeat it. Waits long if it
     * copies, moves, deletes or restores a folder, which can have any size.
     */
    ServerResponse change(String method, DrivePath path, String query, Map<String, String> extra,
            Change.Check check) throws InterruptedException {
        URI url = url(path, query);
        boolean isSlow = path.isFolder() && !method.equals("PUT");
        return new Change(server, () -> isSlow ? http.slowExchange(method, url, headers(extra), MAX_ANSWER_BYTES)
                : http.exchange(method, url, BodyPublishers.noBody(), headers(extra), MAX_ANSWER_BYTES),
                confirmed(path, check)).send();
    }

    /** Posts a {@link #change} whose answer may take minutes. */
    ServerResponse slowChange(DrivePath path, String query, Change.Check check) throws InterruptedException {
        return new Change(server, () -> slowRequest("POST", path, query), confirmed(path, check)).send();
    }

    ServerResponse get(DrivePath path, String query) throws InterruptedException {
        return await(request("GET", path, query));
    }

    /** Sends a request without a body. */
    public CompletableFuture<ServerResponse> request(String method, DrivePath path, String query) {
        return http.exchange(method, url(path, query), BodyPublishers.noBody(), headers(Map.of()), MAX_ANSWER_BYTES);
    }

    ServerResponse await(CompletableFuture<ServerResponse> exchange) throws InterruptedException {
        try {
            return exchange.get();
        } catch (ExecutionException e) {
            throw new CommandFailure(ExitCode.FAILED, RequestFailure.of(e.getCause()).messageFor(server));
        }
    }

    private URI url(DrivePath path, String query) {
        return server.files(space(path), stored(path).encoded(), query);
    }

    /** The path as the server knows it. */
    DrivePath stored(DrivePath path) {
        return key(path).map(key -> new DrivePath(path.space(), key.encryptPath(path.path()))).orElse(path);
    }

    private Map<String, String> headers(Map<String, String> extra) {
        Map<String, String> headers = new HashMap<>(extra);
        headers.put("Accept", Format.JSON_TYPE);
        secret.ifPresent(text -> headers.put(SecretFile.HEADER, text));
        return headers;
    }
}
