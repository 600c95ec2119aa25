package apidrive.client.http;

import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import apidrive.wire.Format;

/** Asynchronous exchanges over HTTP/1.1, each with a bound on its answer's size and on its time. Follows no redirect. */
public final class Http implements Closeable {
    /** The most bytes read of an answer with one chunk: as JSON numbers it may take that many. */
    public static final int MOST_CHUNK_ANSWER = 512 * 1_024;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SLOW_TIMEOUT = Duration.ofHours(6);  // a terabyte at 50 MB/s
    private static final String KEEP_ALIVE = "jdk.httpclient.keepalive.timeout";
    private static final String KEEP_ALIVE_SECONDS = "10";  // servers close idle connections after 20 s (Tomcat) or more
    private static final int LEAST_THREADS = 2;
    private static final int OK = 200;

    private static final String BUFFER = "jdk.httpclient.bufsize";
    private static final String BUFFER_BYTES = "65536";  // a chunk in a read or two; by default it takes five

    static {
        System.getProperties().putIfAbsent(KEEP_ALIVE, KEEP_ALIVE_SECONDS);
        System.getProperties().putIfAbsent(BUFFER, BUFFER_BYTES);
    }

    private final HttpClient client;
    private final ExecutorService executor;
    private final ScheduledThreadPoolExecutor timer;
    private final Duration timeout;
    private final Tokens tokens;

    /** Each exchange may take {@code timeout} from its first to its last byte. */
    public Http(Duration timeout, Tokens tokens) {
        this.timeout = timeout;
        this.tokens = tokens;
        this.executor = Executors.newFixedThreadPool(Math.max(LEAST_THREADS, Runtime.getRuntime().availableProcessors()),
                task -> daemon(task, "apidrive-http"));
        this.timer = new ScheduledThreadPoolExecutor(1, task -> daemon(task, "apidrive-timer"));
        timer.setRemoveOnCancelPolicy(true);
        this.client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(executor)
                .connectTimeout(CONNECT_TIMEOUT).followRedirects(HttpClient.Redirect.NEVER).build();
    }

    /** Sends a BSON document and takes a BSON answer. */
    public CompletableFuture<ServerResponse> post(URI url, BodyPublisher body, int most) {
        return send(bson(url, body), whole(most));
    }

    /**
     * Sends BSON documents one after another. Of a success, {@code sink} gets each document of at most {@code most} bytes
     * as it comes and the answer's body is empty; any other answer has its body.
     */
    CompletableFuture<ServerResponse> postMany(URI url, BodyPublisher body, int most, DocumentsBody.Sink sink) {
        return send(bson(url, body), head -> head.statusCode() == OK ? new DocumentsBody(most, sink)
                : whole(most).apply(head));
    }

    public CompletableFuture<ServerResponse> get(URI url, int most) {
        return send(request(url, "GET", BodyPublishers.noBody()).header("Accept", Format.JSON_TYPE), whole(most));
    }

    /** Sends a JSON document to what a server guards. */
    CompletableFuture<ServerResponse> administer(String method, URI url, byte[] body, int most) {
        return send(request(url, method, BodyPublishers.ofByteArray(body)).header("Content-Type", Format.JSON_TYPE)
                .header("Accept", Format.JSON_TYPE), whole(most));
    }

    public CompletableFuture<ServerResponse> head(URI url) {
        return send(request(url, "HEAD", BodyPublishers.noBody()), whole(0));
    }

    /** An exchange with these fields, whose answer has at most {@code most} bytes. */
    public CompletableFuture<ServerResponse> exchange(String method, URI url, BodyPublisher body, Map<String, String> fields, int most) {
        HttpRequest.Builder request = request(url, method, body);
        fields.forEach(request::header);
        return send(request, whole(most));
    }

    /** An exchange without a body, which the server may answer only after it has read or rewritten whole files. */
    public CompletableFuture<ServerResponse> slowExchange(String method, URI url, Map<String, String> fields, int most) {
        HttpRequest.Builder request = request(url, method, BodyPublishers.noBody());
        fields.forEach(request::header);
        return send(request, whole(most), SLOW_TIMEOUT);
    }

    /** A GET with these fields, whose body goes to {@code handler}. */
    public CompletableFuture<ServerResponse> read(URI url, Map<String, String> fields, BodyHandler<byte[]> handler) {
        HttpRequest.Builder request = request(url, "GET", BodyPublishers.noBody());
        fields.forEach(request::header);
        return send(request, handler);
    }

    /** Runs the task on an exchange's thread, {@code delay} from now. */
    public Future<?> after(Duration delay, Runnable task) {
        return timer.schedule(() -> executor.execute(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        executor.shutdown();
    }

    private static HttpRequest.Builder request(URI url, String method, BodyPublisher body) {
        return HttpRequest.newBuilder(url).method(method, body);
    }

    private static HttpRequest.Builder bson(URI url, BodyPublisher body) {
        return request(url, "POST", body).header("Content-Type", Format.BSON_TYPE).header("Accept", Format.BSON_TYPE);
    }

    /** Collects a body of at most {@code most} bytes. */
    public static BodyHandler<byte[]> whole(int most) {
        return head -> new BoundedBody(most, head.headers().firstValueAsLong("Content-Length").orElse(BoundedBody.UNKNOWN));
    }

    private CompletableFuture<ServerResponse> send(HttpRequest.Builder request, BodyHandler<byte[]> handler) {
        return send(request, handler, timeout);
    }

    /** The future may be cancelled, which closes the connection. */
    private CompletableFuture<ServerResponse> send(HttpRequest.Builder request, BodyHandler<byte[]> handler, Duration limit) {
        tokens.of(request.build()).ifPresent(text -> request.header("Authorization", "Bearer " + text));
        CompletableFuture<HttpResponse<byte[]>> exchange;
        try {
            exchange = client.sendAsync(request.build(), handler);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(new IOException("no such address can be: " + e.getMessage(), e));
        }
        CompletableFuture<ServerResponse> answer = new CompletableFuture<>();
        Future<?> alarm = timer.schedule(() -> {
            answer.completeExceptionally(new TimeoutException("no whole answer within " + limit.toSeconds() + " s"));
        }, limit.toNanos(), TimeUnit.NANOSECONDS);
        exchange.whenComplete((response, failure) -> {
            if (failure != null) {
                answer.completeExceptionally(failure);
            } else {
                answer.complete(ServerResponse.of(response.statusCode(), response.headers(), response.body()));
            }
        });
        answer.whenComplete((done, failure) -> {
            alarm.cancel(false);
            if (failure != null) {
                exchange.cancel(true);
            }
        });
        return answer;
    }

    private static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
