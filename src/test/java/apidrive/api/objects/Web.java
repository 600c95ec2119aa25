package apidrive.api.objects;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.zip.GZIPOutputStream;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** An HTTP client for tests of objects and protocols. */
public final class Web {
    /** The header with which a client stores an object that it deletes later. */
    public static final String[] UPLOADER = {"Apidrive-Secret", "a-secret-that-is-long-enough-for-this-test-0"};

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final TestNode node;

    public Web(TestNode node) {
        this.node = node;
    }

    /** Sends a request; {@code headers} alternate names and values, and {@code body} may be null. */
    public HttpResponse<byte[]> call(String method, String path, byte[] body, String... headers) {
        return send(method, path, body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body), headers);
    }

    /** Sends a body without Content-Length. */
    public HttpResponse<byte[]> stream(String method, String path, InputStream body, String... headers) {
        return send(method, path, BodyPublishers.ofInputStream(() -> body), headers);
    }

    /** Stores an object and returns its root. */
    public String store(byte[] body, String... headers) {
        HttpResponse<byte[]> answer = call("PUT", "/api/drive/object", body, headers);
        if (answer.statusCode() != 201) {
            throw new AssertionError(answer + " " + text(answer));
        }
        return document(answer).text("Root").orElseThrow();
    }

    public URI uri(String path) {
        return node.uri(path);
    }

    public static Document document(HttpResponse<byte[]> answer) {
        return Format.JSON.readDocument(answer.body());
    }

    public static String header(HttpResponse<?> answer, String name) {
        return answer.headers().firstValue(name).orElse(null);
    }

    public static String text(HttpResponse<byte[]> answer) {
        return new String(answer.body(), StandardCharsets.UTF_8);
    }

    /** Returns the problem type of an answer. */
    public static String problem(HttpResponse<byte[]> answer) {
        return document(answer).text("type").orElseThrow().substring("urn:apidrive:problem:".length());
    }

    public static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    public static byte[] random(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    private HttpResponse<byte[]> send(String method, String path, BodyPublisher body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(node.uri(path)).method(method, body);
        if (headers.length > 0) {
            request.headers(headers);
        }
        try {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
