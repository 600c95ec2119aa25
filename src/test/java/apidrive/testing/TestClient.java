package apidrive.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * The HTTP client of all tests. It speaks HTTP/1.1, follows no redirect, stores no cookie and has no timeout.
 * Immutable: {@link #with} and its relatives return another client.
 *
 * <p>A path is sent as it is written. It may be a whole URL; without a leading slash, it follows the prefix of
 * {@link #under}. Names and values alternate in {@code headers}. A failed connection throws UncheckedIOException.
 */
public final class TestClient {
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String origin;
    private final String prefix;
    private final List<String> ownHeaders;
    private final Duration timeout;
    private final boolean isDocumented;

    private TestClient(String origin, String prefix, List<String> ownHeaders, Duration timeout, boolean isDocumented) {
        this.origin = origin;
        this.prefix = prefix;
        this.ownHeaders = ownHeaders;
        this.timeout = timeout;
        this.isDocumented = isDocumented;
    }

    /** Returns a client that is not signed in. */
    public static TestClient of(TestNode node) {
        return of(node.uri(""));
    }

    /** Returns a client of the server with this URL. The empty path stands for the URL itself. */
    public static TestClient of(URI url) {
        String origin = url.getScheme() + "://" + url.getRawAuthority();
        return new TestClient(origin, url.toString().substring(origin.length()), List.of(), null, false);
    }

    /** Sends the same headers to another node. */
    public TestClient at(TestNode node) {
        return new TestClient(node.uri("").toString(), prefix, ownHeaders, timeout, isDocumented);
    }

    /** Puts {@code prefix}, such as {@code /dav/}, before each path that has no leading slash. */
    public TestClient under(String prefix) {
        return new TestClient(origin, prefix, ownHeaders, timeout, isDocumented);
    }

    /** Fails a request if the head of its reply does not arrive in time. */
    public TestClient timeout(Duration timeout) {
        return new TestClient(origin, prefix, ownHeaders, timeout, isDocumented);
    }

    /** Fails the test if a reply does not match the OpenAPI document. */
    public TestClient documented() {
        return new TestClient(origin, prefix, ownHeaders, timeout, true);
    }

    /** Adds headers to each request. A header that is added twice is sent twice. */
    public TestClient with(String... headers) {
        List<String> all = Stream.concat(ownHeaders.stream(), Stream.of(headers)).toList();
        return new TestClient(origin, prefix, all, timeout, isDocumented);
    }

    /** Drops all added headers, and with them the credentials. */
    public TestClient signedOut() {
        return new TestClient(origin, prefix, List.of(), timeout, isDocumented);
    }

    public TestClient bearer(String token) {
        return with("Authorization", "Bearer " + token);
    }

    public TestClient basic(String password) {
        return with("Authorization", "Basic " + Base64.getEncoder().encodeToString(("x:" + password).getBytes(UTF_8)));
    }

    /** Sends, like a browser, only the cookie and the CSRF token of a successful sign-in. */
    public TestClient session(Reply signIn) {
        String csrf = signIn.ok().text("Csrf").orElseThrow();
        return signedOut().with("Cookie", signIn.cookie(), "X-CSRF-Token", csrf);
    }

    public URI uri(String path) {
        return URI.create(path.matches("https?://.*") ? path : origin + (path.startsWith("/") ? "" : prefix) + path);
    }

    public Reply get(String path, String... headers) {
        return call("GET", path, null, headers);
    }

    public Reply head(String path, String... headers) {
        return call("HEAD", path, null, headers);
    }

    public Reply delete(String path, String... headers) {
        return call("DELETE", path, null, headers);
    }

    public Reply put(String path, byte[] body, String... headers) {
        return call("PUT", path, body, headers);
    }

    public Reply put(String path, String text, String... headers) {
        return put(path, text.getBytes(UTF_8), headers);
    }

    public Reply post(String path) {
        return call("POST", path, null);
    }

    public Reply post(String path, byte[] body, String... headers) {
        return call("POST", path, body, headers);
    }

    public Reply post(String path, String text, String... headers) {
        return post(path, text.getBytes(UTF_8), headers);
    }

    /** Posts a text as JSON, even if it is malformed. */
    public Reply postJson(String path, String json) {
        return post(path, json, "Content-Type", Format.JSON_TYPE);
    }

    public Reply postBson(String path, Document... documents) {
        return post(path, Format.BSON.write(List.of(documents)), "Content-Type", Format.BSON_TYPE);
    }

    /** Sends any request; {@code body} may be null. */
    public Reply call(String method, String path, byte[] body, String... headers) {
        BodyPublisher bytes = body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body);
        return with(headers).exchange(method, path, bytes);
    }

    /** Sends a body without Content-Length. */
    public Reply stream(String method, String path, InputStream body, String... headers) {
        return with(headers).exchange(method, path, BodyPublishers.ofInputStream(() -> body));
    }

    /** Sends a GET, and returns as soon as the head of the reply has arrived. */
    public HttpResponse<InputStream> open(String path, String... headers) {
        return with(headers).send("GET", path, BodyPublishers.noBody(), BodyHandlers.ofInputStream());
    }

    /** Sends a JSON object. The reply must match the OpenAPI document. */
    public Reply json(String method, String path, Document body) {
        return documented().call(method, path, Format.JSON.write(body), "Content-Type", Format.JSON_TYPE);
    }

    /**
     * Sends a JSON object whose names and values alternate in {@code members}, or no body if there are none. The reply
     * must match the OpenAPI document.
     */
    public Reply json(String method, String path, Object... members) {
        Document body = new Document();
        for (int i = 0; i < members.length; i += 2) {
            body.with((String) members[i], members[i + 1]);
        }
        return members.length == 0 ? documented().call(method, path, null) : json(method, path, body);
    }

    /** Sends {@link #json(String, String, Object...) JSON}, asserts success, and returns the reply's document. */
    public Document ok(String method, String path, Object... members) {
        return json(method, path, members).ok();
    }

    /** Sends a request without a body, and returns the status. */
    public int status(String method, String path) {
        return call(method, path, null).status();
    }

    /** Returns the text of the reply to a GET, whatever its status. */
    public String read(String path) {
        return get(path).text();
    }

    /** Returns the value of the first metric whose line begins with {@code series}. Fails if there is none. */
    public double metric(String series) {
        return read("/metrics").lines().filter(line -> line.startsWith(series))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).findFirst()
                .orElseThrow(() -> new AssertionError("there is no metric " + series));
    }

    /** Sends a PUT, and returns the status. */
    public int write(String path, String text) {
        return put(path, text).status();
    }

    /** Sends {@code count} requests at the same time; returns their statuses. */
    public static List<Integer> concurrently(int count, IntUnaryOperator request) {
        List<CompletableFuture<Integer>> all = IntStream.range(0, count).mapToObj(number -> CompletableFuture
                .supplyAsync(() -> request.applyAsInt(number), task -> new Thread(task).start())).toList();
        return all.stream().map(CompletableFuture::join).toList();
    }

    private Reply exchange(String method, String path, BodyPublisher body) {
        HttpResponse<byte[]> response = send(method, path, body, BodyHandlers.ofByteArray());
        Reply reply = new Reply(method, response.uri(), response.statusCode(), response.headers(), response.body());
        if (isDocumented) {
            OpenApi.check(reply);
        }
        return reply;
    }

    private <T> HttpResponse<T> send(String method, String path, BodyPublisher body, BodyHandler<T> handler) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri(path)).method(method, body);
        if (!ownHeaders.isEmpty()) {
            request.headers(ownHeaders.toArray(String[]::new));
        }
        if (timeout != null) {
            request.timeout(timeout);
        }
        try {
            return HTTP.send(request.build(), handler);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
