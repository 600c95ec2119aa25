package apidrive.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.stream.Stream;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** A whole HTTP response, with the method and the URL of its request. */
public record Reply(String method, URI uri, int status, HttpHeaders headers, byte[] bytes) {

    /** Returns the first value of the header, or null. */
    public String header(String name) {
        return headers.firstValue(name).orElse(null);
    }

    /** Returns {@code name=value} of the first cookie that the reply sets. */
    public String cookie() {
        return headers.firstValue("Set-Cookie").orElseThrow().split(";")[0];
    }

    public String text() {
        return new String(bytes, UTF_8);
    }

    public Document document() {
        return Format.JSON.readDocument(bytes);
    }

    public List<Document> documents() {
        return Format.JSON.readDocuments(bytes);
    }

    /** Asserts the status. */
    public Reply is(int expected) {
        assertThat(status).as(this::describe).isEqualTo(expected);
        return this;
    }

    /** Asserts success, and returns the JSON document; it is empty if there is no body. */
    public Document ok() {
        assertThat(status).as(this::describe).isBetween(200, 204);
        return bytes.length == 0 ? new Document() : document();
    }

    /** Asserts that the reply is a problem document, and returns the last part of its type. */
    public String problem() {
        Document problem = document();
        assertThat(header("Content-Type")).as(this::describe).isEqualTo("application/problem+json");
        assertThat(problem.number("status")).as(this::describe).hasValue(status);
        assertThat(problem.get("Message")).as(this::describe).isEqualTo(problem.get("detail"));
        return problem.text("type").orElseThrow().substring("urn:apidrive:problem:".length());
    }

    /** Asserts success, and returns the JSON values at a path such as {@code dirs.name}, with arrays flattened. */
    public List<String> all(String path) {
        assertThat(status).as(this::describe).isBetween(200, 201);
        Stream<?> values = documents().stream();
        for (String name : path.split("\\.")) {
            values = values.flatMap(value -> ((Document) value).get(name).stream())
                    .flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value));
        }
        return values.map(Object::toString).toList();
    }

    /** Asserts that {@link #all} finds exactly one value, and returns it. */
    public String one(String path) {
        assertThat(all(path)).as("%s in %s", path, text()).hasSize(1);
        return all(path).get(0);
    }

    @Override
    public String toString() {
        return "(" + method + " " + uri + ") " + status;
    }

    private String describe() {
        return this + " " + text();
    }
}
