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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

import apidrive.common.job.Threads;
import apidrive.common.net.Hosts;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** Sends asynchronous HTTP/1.1 requests, each with a timeout and a response size limit. Follows no redirects. */
public final class Http implements Closeable {
    /** The size limit of an answer with one chunk; large enough for bytes encoded as JSON numbers. */
    public static final int MAX_CHUNK_ANSWER = 512 * 1_024;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SLOW_TIMEOUT = Duration.ofHours(6);  // a terabyte at 50 MB/s
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(5);  // so a frozen node is left early
    private static final String KEEP_ALIVE = "jdk.httpclient.keepalive.timeout";
    // servers close idle connections after 20 s (Tomcat) or more
    private static final String KEEP_ALIVE_SECONDS = "10";
    private static final int MIN_THREADS = 2;
    private static final int OK = 200;

    private static final String BUFFER = "jdk.httpclient.bufsize";
    private static final String BUFFER_BYTES = "65536";  // a chunk needs one or two reads instead of five

    static {
        System.getProperties().putIfAbsent(KEEP_ALIVE, KEEP_ALIVE_SECONDS);
        System.getProperties().putIfAbsent(BUFFER, BUFFER_BYTES);
    }

    private final HttpClient client;
    private final ExecutorService executor;
    private final ScheduledThreadPoolExecutor timer;
    private final Duration timeout;
    private final Tokens tokens;
    private final Optional<DriveNodes> nodes;

    /** {@code timeout} limits each request from the first byte sent to the last byte received. */
    public Http(Duration timeout, Tokens tokens) {
        this(timeout, tokens, Optional.empty());
    }

    /** Requests for the server of {@code nodes} go on with another node if it fails: see {@link Failover}. */
    public Http(Duration timeout, Tokens tokens, Optional<DriveNodes> nodes) {
        this.nodes = nodes;
        this.timeout = timeout;
        this.tokens = tokens;
        this.executor = Executors.newFixedThreadPool(Math.max(MIN_THREADS, Runtime.getRuntime().availableProcessors()),
                Threads.named("apidrive-http"));
        this.timer = new ScheduledThreadPoolExecutor(1, Threads.named("apidrive-timer"));
        timer.setRemoveOnCancelPolicy(true);
        this.client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(executor)
                .connectTimeout(CONNECT_TIMEOUT).followRedirects(HttpClient.Redirect.NEVER).build();
    }

    /** Sends a BSON document and expects a BSON answer. */
    public CompletableFuture<ServerResponse> post(URI url, BodyPublisher body, int maxBytes) {
        return send(bson(url, body), collectBody(maxBytes));
    }

    /**
     * Sends a sequence of BSON documents. On success, {@code sink} gets each result of at most {@code maxBytes} as it
     * arrives, and the response body is empty. An error response keeps its body.
     */
    CompletableFuture<ServerResponse> postMany(URI url, BodyPublisher body, int maxBytes, DocumentsBody.Sink sink) {
        return send(bson(url, body), head -> head.statusCode() == OK ? new DocumentsBody(maxBytes, sink)
                : collectBody(maxBytes).apply(head));
    }

    public CompletableFuture<ServerResponse> get(URI url, int maxBytes) {
        return exchange("GET", url, BodyPublishers.noBody(), Map.of("Accept", Format.JSON_TYPE), maxBytes);
    }

    /** Sends a JSON document and expects a JSON answer. */
    CompletableFuture<ServerResponse> sendJson(String method, URI url, byte[] body, int maxBytes) {
        return exchange(method, url, BodyPublishers.ofByteArray(body),
                Map.of("Content-Type", Format.JSON_TYPE, "Accept", Format.JSON_TYPE), maxBytes);
    }

    public CompletableFuture<ServerResponse> head(URI url) {
        return exchange("HEAD", url, BodyPublishers.noBody(), Map.of(), 0);
    }

    /** Sends a request with these headers; accepts an answer of at most {@code maxBytes}. */
    public CompletableFuture<ServerResponse> exchange(String method, URI url, BodyPublisher body,
            Map<String, String> headers, int maxBytes) {
        return send(request(url, method, body, headers), collectBody(maxBytes));
    }

    /** Sends a request with no body and a long timeout, because the server may have to read or rewrite whole files. */
    public CompletableFuture<ServerResponse> slowExchange(String method, URI url, Map<String, String> headers,
            int maxBytes) {
        return send(request(url, method, BodyPublishers.noBody(), headers), collectBody(maxBytes), SLOW_TIMEOUT);
    }

    /** Sends a large body. The timeout limits only the pauses of {@code sent}, which counts its bytes. */
    public CompletableFuture<ServerResponse> upload(String method, URI url, BodyPublisher body,
            Map<String, String> headers, int maxBytes, LongSupplier sent) {
        CompletableFuture<ServerResponse> exchange =
                send(request(url, method, body, headers), collectBody(maxBytes), SLOW_TIMEOUT);
        AtomicLong before = new AtomicLong(sent.getAsLong());
        Future<?> watch = timer.scheduleWithFixedDelay(() -> {
            long now = sent.getAsLong();
            if (before.getAndSet(now) == now) {
                exchange.completeExceptionally(new TimeoutException("no progress for " + timeout.toSeconds() + " s"));
            }
        }, timeout.toNanos(), timeout.toNanos(), TimeUnit.NANOSECONDS);
        exchange.whenComplete((answer, failure) -> watch.cancel(false));
        return exchange;
    }

    /** Sends a GET with these headers, and passes the response body to {@code handler}. */
    public CompletableFuture<ServerResponse> read(URI url, Map<String, String> headers, BodyHandler<byte[]> handler) {
        return send(request(url, "GET", BodyPublishers.noBody(), headers), handler);
    }

    /**
     * Sends a GET and waits until {@code body} has received an answer with this status; returns the failure, if any.
     * The timeout limits only the pauses of the answer.
     */
    public Optional<RequestFailure> stream(URI url, Map<String, String> headers, int status, StreamedBody body)
            throws InterruptedException {
        CompletableFuture<ServerResponse> exchange = send(request(url, "GET", BodyPublishers.noBody(), headers),
                head -> head.statusCode() == status ? body : collectBody(MAX_CHUNK_ANSWER).apply(head), SLOW_TIMEOUT);
        while (true) {
            long before = body.written();
            try {
                ServerResponse answer = exchange.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
                return answer.status() == status ? Optional.empty() : Optional.of(RequestFailure.of(answer));
            } catch (ExecutionException e) {
                return Optional.of(RequestFailure.of(e.getCause()));
            } catch (TimeoutException _) {
                if (body.written() == before) {
                    exchange.completeExceptionally(new TimeoutException("no data for " + timeout.toSeconds() + " s"));
                }
            }
        }
    }

    /** Asks the drive for its full nodes. After a failure, the nodes that are known stay in use. */
    public void learnNodes() {
        nodes.ifPresent(drive -> {
            HttpRequest.Builder request = HttpRequest.newBuilder(ServerPage.first(drive.server(), "&confirmed=true"));
            send(request.header("Accept", Format.JSON_TYPE), collectBody(MAX_CHUNK_ANSWER), LIST_TIMEOUT)
                    .thenApply(answer -> answer.isSuccess() ? ServerPage.of(answer).servers() : List.<Document>of())
                    .thenAccept(drive::learn).exceptionally(_ -> null).join();
        });
    }

    /** Whether a request to this URL carries a token. */
    public boolean sendsToken(URI url) {
        return tokens.of(HttpRequest.newBuilder(url).build()).isPresent();
    }

    /** Runs the task on a thread of the HTTP client after {@code delay}. */
    public Future<?> after(Duration delay, Runnable task) {
        return timer.schedule(() -> executor.execute(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        executor.shutdown();
    }

    private static HttpRequest.Builder request(URI url, String method, BodyPublisher body,
            Map<String, String> headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(url).method(method, body);
        headers.forEach(request::header);
        return request;
    }

    private static HttpRequest.Builder bson(URI url, BodyPublisher body) {
        return request(url, "POST", body, Map.of("Content-Type", Format.BSON_TYPE, "Accept", Format.BSON_TYPE));
    }

    /** Collects a body of at most {@code maxBytes}. */
    public static BodyHandler<byte[]> collectBody(int maxBytes) {
        return new Collector(maxBytes);
    }

    private record Collector(int maxBytes) implements BodyHandler<byte[]> {
        @Override
        public HttpResponse.BodySubscriber<byte[]> apply(HttpResponse.ResponseInfo head) {
            return new BoundedBody(maxBytes,
                    head.headers().firstValueAsLong("Content-Length").orElse(BoundedBody.UNKNOWN));
        }
    }

    private CompletableFuture<ServerResponse> send(HttpRequest.Builder request, BodyHandler<byte[]> handler) {
        return send(request, handler, timeout);
    }

    /** Sends a request. Cancelling the future closes the connection. */
    private CompletableFuture<ServerResponse> send(HttpRequest.Builder request, BodyHandler<byte[]> handler,
            Duration limit) {
        if (!Hosts.isCanonical(request.build().uri())) {  // the URL may come from a server's Location or Link header
            return CompletableFuture.failedFuture(new IOException("invalid address: " + Hosts.RULE));
        }
        tokens.of(request.build()).ifPresent(text -> request.header("Authorization", "Bearer " + text));
        HttpRequest complete = request.build();
        Optional<String> route = nodes.flatMap(drive -> drive.route(complete.uri()));
        if (route.isEmpty()) {
            return sendOnce(complete, handler, limit);
        }
        // A body that goes to a sink cannot begin again; its reader resumes by itself.
        boolean isRepeatable = Set.of("GET", "HEAD").contains(complete.method()) && handler instanceof Collector;
        return new Failover(nodes.get(), route.get(), isRepeatable,
                url -> sendOnce(request.copy().uri(url).build(), handler, limit), this::after).start();
    }

    private CompletableFuture<ServerResponse> sendOnce(HttpRequest request, BodyHandler<byte[]> handler,
            Duration limit) {
        CompletableFuture<HttpResponse<byte[]>> exchange;
        try {
            exchange = client.sendAsync(request, handler);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(new IOException("invalid address: " + e.getMessage(), e));
        }
        CompletableFuture<ServerResponse> answer = new CompletableFuture<>();
        Future<?> timeoutTask = timer.schedule(() -> {
            answer.completeExceptionally(
                    new TimeoutException("no complete answer within " + limit.toSeconds() + " s"));
        }, limit.toNanos(), TimeUnit.NANOSECONDS);
        exchange.whenComplete((response, failure) -> {
            if (failure != null) {
                answer.completeExceptionally(failure);
            } else {
                answer.complete(ServerResponse.of(response.uri(), response.statusCode(), response.headers(),
                        response.body()));
            }
        });
        answer.whenComplete((done, failure) -> {
            timeoutTask.cancel(false);
            if (failure != null) {
                exchange.cancel(true);
            }
        });
        return answer;
    }
}
