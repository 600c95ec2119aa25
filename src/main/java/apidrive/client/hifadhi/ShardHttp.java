package apidrive.client.hifadhi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

import apidrive.common.net.Hosts;

/** Sends requests with the shard's key. Methods return the text of an answer with status 200. Thread-safe. */
final class ShardHttp {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration TRANSFER_TIMEOUT = Duration.ofHours(1);

    private final String key;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT).build();

    ShardHttp(String key) {
        this.key = key;
    }

    static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    String call(String method, String location, String target) throws IOException {
        return send(request(location, target).timeout(ANSWER_TIMEOUT).method(method, BodyPublishers.noBody()));
    }

    String post(String location, String target, String encodedFields) throws IOException {
        return send(request(location, target).header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(encodedFields)));
    }

    String upload(String location, Path file, Map<String, String> fields) throws IOException {
        String boundary = UUID.randomUUID().toString();
        String part = "--" + boundary + "\r\nContent-Disposition: form-data; name=";
        StringBuilder head = new StringBuilder();
        fields.forEach((name, value) -> head.append(part + '"' + name + "\"\r\n\r\n" + value + "\r\n"));
        return send(request(location, "store").header("Content-Type", "multipart/form-data; boundary=" + boundary)
                .POST(BodyPublishers.concat(
                        BodyPublishers.ofString(head + part + "\"file\"; filename=\"file\"\r\n\r\n"),
                        BodyPublishers.ofFile(file), BodyPublishers.ofString("\r\n--" + boundary + "--\r\n"))));
    }

    private HttpRequest.Builder request(String location, String target) {
        String url = (location.contains("://") ? "" : "http://") + location + "/api/v1/" + target;
        return HttpRequest.newBuilder(URI.create(url)).header("SHARD-KEY", key).timeout(TRANSFER_TIMEOUT);
    }

    private String send(HttpRequest.Builder request) throws IOException {
        if (!Hosts.isCanonical(request.build().uri())) {
            throw new IOException("invalid address: " + Hosts.RULE);
        }
        try {
            HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString(UTF_8));
            if (answer.statusCode() != 200) {
                throw new HifadhiException(answer.statusCode(), answer.body());
            }
            return answer.body();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
