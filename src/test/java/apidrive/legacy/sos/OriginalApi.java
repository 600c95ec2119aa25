package apidrive.legacy.sos;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Simulates the original SOS API server and its replication job. Like them, it joins URLs as text, sends bodies
 * without Content-Length, forwards the {@code X-} headers, and ignores the status of an upload.
 */
final class OriginalApi {
    private static final Pattern ID = Pattern.compile("\"([^\"]*)\"");
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<String> locations;

    /** The result of a replication run. */
    record Mirrored(int copies, List<String> failed) {
    }

    OriginalApi(String... locations) {
        this.locations = List.of(locations);
    }

    /** Uploads to the first reachable blob server and returns its answer; null if none is reachable. */
    String upload(byte[] data, String... headers) throws InterruptedException {
        for (String location : locations) {
            try {
                return new String(post(location + "/blob/" + Sha1.of(data), data, headers).body());
            } catch (IOException e) {
                continue;  // try the next server
            }
        }
        return null;
    }

    /** Returns the answer of the first blob server that has the blob; null if none has it. */
    HttpResponse<byte[]> fetch(String id) throws InterruptedException {
        for (String location : locations) {
            try {
                HttpResponse<byte[]> answer = call("GET", location + "/blob/" + id);
                if (answer.statusCode() == 200) {
                    return answer;
                }
            } catch (IOException e) {
                continue;  // try the next server
            }
        }
        return null;
    }

    /** Copies every blob to every server that lacks it. */
    Mirrored replicate() throws IOException, InterruptedException {
        int copies = 0;
        List<String> failed = new ArrayList<>();
        for (String source : locations) {
            Matcher ids = ID.matcher(new String(call("GET", source + "/blobs").body()));
            while (ids.find()) {
                String path = "/blob/" + ids.group(1);
                for (String member : locations) {
                    if (!member.equals(source) && call("HEAD", member + path).statusCode() != 200) {
                        HttpResponse<byte[]> object = call("GET", source + path);
                        if (post(member + path, object.body(), metadata(object)).statusCode() == 200) {
                            copies++;
                        } else {
                            failed.add(member + path);
                        }
                    }
                }
            }
        }
        return new Mirrored(copies, failed);
    }

    private HttpResponse<byte[]> post(String url, byte[] data, String... headers) throws IOException,
            InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                .POST(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(data)));
        return http.send((headers.length > 0 ? request.headers(headers) : request).build(),
                BodyHandlers.ofByteArray());
    }

    private HttpResponse<byte[]> call(String method, String url) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(URI.create(url)).method(method, BodyPublishers.noBody()).build(),
                BodyHandlers.ofByteArray());
    }

    private static String[] metadata(HttpResponse<?> answer) {
        Map<String, List<String>> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        all.putAll(answer.headers().map());
        List<String> kept = new ArrayList<>();
        all.forEach((name, values) -> {
            if (name.toLowerCase().startsWith("x-")) {
                kept.add(name);
                kept.add(values.get(0));
            }
        });
        return kept.toArray(String[]::new);
    }
}
