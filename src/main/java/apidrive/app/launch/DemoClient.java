package apidrive.app.launch;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** Calls the API of a demo's node with a token, or without one if it is null. A refusal is an {@link IOException}. */
record DemoClient(HttpClient http, URI server, String token) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    DemoClient withToken(String other) {
        return new DemoClient(http, server, other);
    }

    /** Sends a request without a body to a route below {@code /api/}. */
    Document call(String method, String route) throws IOException, InterruptedException {
        return send(request(route).method(method, BodyPublishers.noBody()));
    }

    Document post(String route, Map<String, ?> members) throws IOException, InterruptedException {
        return send(request(route).header("Content-Type", Format.JSON_TYPE)
                .POST(BodyPublishers.ofByteArray(Format.JSON.write(Document.of(members)))));
    }

    /** Stores a file that was changed some hours ago. Its path begins with its space. */
    void put(String path, int hoursAgo, byte[] bytes) throws IOException, InterruptedException {
        send(request("drive/files/" + path).PUT(BodyPublishers.ofByteArray(bytes))
                .header("Apidrive-Modified-At", Instant.now().minus(Duration.ofHours(hoursAgo)).toString()));
    }

    void put(String path, int hoursAgo, String text) throws IOException, InterruptedException {
        put(path, hoursAgo, text.getBytes(StandardCharsets.UTF_8));
    }

    private HttpRequest.Builder request(String route) {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.resolve("/api/" + route.replace(" ", "%20")))
                .timeout(TIMEOUT).header("Accept", Format.JSON_TYPE).header("User-Agent", "the demo");
        return token == null ? request : request.header("Authorization", "Bearer " + token);
    }

    private Document send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> answer = http.send(request.build(), BodyHandlers.ofString());
        if (answer.statusCode() / 100 != 2) {
            throw new IOException(answer.body());
        }
        return answer.body().isEmpty() ? new Document() : Format.parseJson(answer.body());
    }
}
