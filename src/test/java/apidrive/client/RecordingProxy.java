package apidrive.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

import apidrive.app.TestNode;
import com.sun.net.httpserver.HttpExchange;

/** Stands in front of a node, records all that clients send and get, and can refuse requests or lie. */
final class RecordingProxy implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Pattern NOT_FORWARDED =
            Pattern.compile("(?i)host|connection|content-length|transfer-encoding|expect|upgrade|http2-settings");

    /** One text per request: the request line, then the headers and the bodies of request and response. */
    final Queue<String> traffic = new ConcurrentLinkedQueue<>();
    /** Chooses by their request line the requests that get the answer 403. */
    volatile Predicate<String> refused = _ -> false;
    /** Chooses by their request line the requests that reach the node, but whose answers are lost. */
    volatile Predicate<String> unanswered = _ -> false;
    /** Changes the bodies of responses. */
    volatile UnaryOperator<String> lie = body -> body;
    private final TestNode node;
    private final FakeServer server = FakeServer.start().with((route, exchange) -> forward(exchange));

    RecordingProxy(TestNode node) {
        this.node = node;
    }

    String url() {
        return server.url();
    }

    @Override
    public void close() {
        server.close();
    }

    private boolean forward(HttpExchange exchange) throws IOException, InterruptedException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String line = exchange.getRequestMethod() + " " + exchange.getRequestURI();
        if (refused.test(line)) {
            exchange.sendResponseHeaders(403, -1);
            exchange.close();
            return true;
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(node.uri(exchange.getRequestURI().toString()))
                .method(exchange.getRequestMethod(), BodyPublishers.ofByteArray(body));
        exchange.getRequestHeaders().forEach((header, values) -> {
            if (!NOT_FORWARDED.matcher(header).matches()) {
                request.header(header, values.get(0));
            }
        });
        HttpResponse<byte[]> answer = HTTP.send(request.build(), BodyHandlers.ofByteArray());
        traffic.add(line + "\n" + exchange.getRequestHeaders().entrySet() + new String(body, ISO_8859_1)
                + answer.headers().map() + new String(answer.body(), ISO_8859_1));
        if (unanswered.test(line)) {
            throw new IOException("the answer is lost");
        }
        answer.headers().map().forEach((header, values) -> exchange.getResponseHeaders()
                .set(header, values.get(0).replace(node.uri("").toString(), url())));
        exchange.getResponseHeaders().remove("Transfer-Encoding");
        byte[] sent = lie.apply(new String(answer.body(), ISO_8859_1)).getBytes(ISO_8859_1);
        exchange.sendResponseHeaders(answer.statusCode(), sent.length == 0 ? -1 : sent.length);
        if (sent.length > 0) {
            exchange.getResponseBody().write(sent);
        }
        exchange.close();
        return true;
    }
}
