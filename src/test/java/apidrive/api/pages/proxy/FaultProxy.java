package apidrive.api.pages.proxy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import apidrive.testing.Ports;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/** An HTTP proxy to a real node, into which a test can inject faults. */
public final class FaultProxy implements AutoCloseable {
    /** Answers or aborts a request instead of the node; returns false to forward it. */
    public interface Fault {
        boolean intercept(HttpExchange exchange, byte[] body) throws IOException, InterruptedException;
    }

    private final HttpClient client = HttpClient.newHttpClient();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;
    private final URI node;
    private volatile Fault fault = (exchange, body) -> false;

    public FaultProxy(URI node) {
        this.node = node;
        server = Ports.serve(this::handle, threads);
    }

    public URI uri(String path) {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
    }

    public void inject(Fault fault) {
        this.fault = fault;
    }

    public static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    /** Sends the request to the node, and returns its answer without passing it on. */
    public HttpResponse<byte[]> forward(HttpExchange exchange, byte[] body)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(node.resolve(exchange.getRequestURI()))
                .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
        for (String name : List.of("Accept", "Apidrive-Key", "Content-Type", "Cookie", "If-Match", "If-None-Match",
                "Range", "Tus-Resumable", "Upload-Length", "Upload-Metadata", "Upload-Offset", "X-CSRF-Token")) {
            if (exchange.getRequestHeaders().getFirst(name) != null) {
                request.header(name, exchange.getRequestHeaders().getFirst(name));
            }
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    private void handle(HttpExchange exchange) throws IOException {
        try {
            byte[] body = exchange.getRequestBody().readAllBytes();
            if (fault.intercept(exchange, body)) {
                return;
            }
            HttpResponse<byte[]> response = forward(exchange, body);
            response.headers().map().forEach((name, values) -> {
                boolean isHeadLength = exchange.getRequestMethod().equals("HEAD")
                        && name.equalsIgnoreCase("content-length");
                if (isHeadLength || !name.matches("(?i)content-length|transfer-encoding|connection|date")) {
                    exchange.getResponseHeaders().put(name, values);
                }
            });
            answer(exchange, response.statusCode(), response.body());
        } catch (InterruptedException _) {
            exchange.close();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
