package apidrive.backup.nextcloud.source;

import java.net.URI;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.Http;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.Refusal;
import apidrive.client.http.RetryPolicy;
import apidrive.client.http.ServerResponse;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * The drive that an import fills. A request is sent again while the drive is busy or away, so each must be harmless to
 * repeat. Methods throw a {@link Refusal} if the drive refuses, and a {@link CommandFailure} if it stays away for five
 * minutes. Paths begin with a slash, and are percent-encoded. Thread-safe.
 */
public final class Target implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);  // outlasts a restart or a failover
    private static final int MAX_ANSWER_BYTES = 64 << 20;
    private static final Map<String, String> JSON =
            Map.of("Content-Type", Format.JSON_TYPE, "Accept", Format.JSON_TYPE);

    private final NodeQuery node;
    private final Http http;

    public Target(NodeQuery node) {
        this.node = node;
        this.http = new Http(TIMEOUT, node.tokens());
    }

    public Document get(String path) throws InterruptedException {
        return call(() -> http.exchange("GET", url(path), BodyPublishers.noBody(), Map.of("Accept", Format.JSON_TYPE),
                MAX_ANSWER_BYTES));
    }

    /** Sends a JSON document and returns the answer, which may be empty. */
    public Document send(String method, String path, Document body) throws InterruptedException {
        return call(() -> http.exchange(method, url(path), BodyPublishers.ofByteArray(Format.JSON.write(body)), JSON,
                MAX_ANSWER_BYTES));
    }

    /** Sends a PUT of any size. It times out only if {@code sent}, the count of its bytes, stands still. */
    public Document upload(String path, BodyPublisher body, LongSupplier sent) throws InterruptedException {
        return call(() -> http.upload("PUT", url(path), body, Map.of(), MAX_ANSWER_BYTES, sent));
    }

    @Override
    public void close() {
        http.close();
    }

    private Document call(Supplier<CompletableFuture<ServerResponse>> request) throws InterruptedException {
        ServerResponse answer;
        try {
            answer = new RetryPolicy(TIMEOUT).send(node.server(), request);
        } catch (CommandFailure e) {
            throw new CommandFailure(ExitCode.INCOMPLETE, e.getMessage() + "; run the same command again");
        }
        if (!answer.isSuccess()) {
            throw new Refusal(node.server(), answer);
        }
        return answer.body().length == 0 ? new Document() : answer.document();
    }

    private URI url(String path) {
        return URI.create(node.server().base() + path);
    }
}
