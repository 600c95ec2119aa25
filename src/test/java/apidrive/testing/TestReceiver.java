package apidrive.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.job.Threads;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

/** The receiver of webhooks, on loopback. It never answers a request for {@code /slow}. */
public final class TestReceiver implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** A message that has arrived. */
    public record Request(Headers headers, byte[] body) {
        /** Returns the member with these names in the record, or in a message without one; null if there is none. */
        public Object get(String... names) {
            Document message = Format.JSON.readDocument(body);
            List<?> records = (List<?>) message.get("Records").orElseThrow();
            Object value = records.isEmpty() ? message : records.get(0);
            for (String name : names) {
                value = value == null ? null : ((Document) value).get(name).orElse(null);
            }
            return value;
        }

        /** Such as {@code Put bucket/key 12}, or {@code log-expired bucket/prefix}. */
        @Override
        public String toString() {
            if (get("eventName") == null) {
                return (get("Reason") == null ? get("Event") : get("Reason")) + " " + get("Bucket") + "/"
                        + get("Prefix");
            }
            return Stream.of(get("eventName").toString().split(":")[1],
                    get("s3", "bucket", "name") + "/" + get("s3", "object", "key"), get("s3", "object", "size"))
                    .filter(part -> part != null).map(Object::toString).collect(Collectors.joining(" "));
        }
    }

    private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final ExecutorService threads = Executors.newCachedThreadPool(Threads.named("test-receiver"));
    private final HttpServer server;
    private volatile int status = 204;

    public TestReceiver() {
        server = Ports.serve(this::handle, threads);
    }

    public String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    /** Sets the status of further answers. */
    public void answer(int next) {
        status = next;
    }

    /** Waits for the next requests, and removes them. */
    public List<Request> await(int count) {
        assertThat(Threads.await(PATIENCE, Duration.ofMillis(10), () -> requests.size() >= count))
                .as("%d requests in %s", count, requests).isTrue();
        return Stream.generate(requests::remove).limit(count).toList();
    }

    /** Returns the requests that have arrived, and removes them. */
    public List<Request> drain() {
        List<Request> all = new ArrayList<>();
        requests.drainTo(all);
        return all;
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
        threads.shutdown();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            int answer = status;
            requests.add(new Request(exchange.getRequestHeaders(), exchange.getRequestBody().readAllBytes()));
            if (exchange.getRequestURI().getPath().equals("/slow")) {
                Uninterruptibles.awaitUninterruptibly(closed);
            }
            exchange.getResponseHeaders().set("Location", url("/elsewhere"));
            exchange.sendResponseHeaders(answer, -1);
        }
    }
}
