package apidrive.legacy.sos;

import java.io.ByteArrayInputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.testing.Reply;
import apidrive.testing.TestClient;

/**
 * Simulates the original SOS API server and its replication job. Like them, it joins URLs as text, sends bodies
 * without Content-Length, forwards the {@code X-} headers, and ignores the status of an upload.
 */
final class OriginalApi {
    private static final Pattern ID = Pattern.compile("\"([^\"]*)\"");
    private final List<String> locations;

    /** The result of a replication run. */
    record Mirrored(int copies, List<String> failed) {
    }

    OriginalApi(String... locations) {
        this.locations = List.of(locations);
    }

    /** Uploads to the first reachable blob server and returns its answer; null if none is reachable. */
    String upload(byte[] data, String... headers) {
        for (String location : locations) {
            try {
                return post(location + "/blob/" + Sha1.of(data), data, headers).text();
            } catch (UncheckedIOException _) {
                continue;  // try the next server
            }
        }
        return null;
    }

    /** Returns the answer of the first blob server that has the blob; null if none has it. */
    Reply fetch(String id) {
        for (String location : locations) {
            try {
                Reply answer = call("GET", location + "/blob/" + id);
                if (answer.status() == 200) {
                    return answer;
                }
            } catch (UncheckedIOException _) {
                continue;  // try the next server
            }
        }
        return null;
    }

    /** Copies every blob to every server that lacks it. */
    Mirrored replicate() {
        int copies = 0;
        List<String> failed = new ArrayList<>();
        for (String source : locations) {
            Matcher ids = ID.matcher(call("GET", source + "/blobs").text());
            while (ids.find()) {
                String path = "/blob/" + ids.group(1);
                for (String member : locations) {
                    if (!member.equals(source) && call("HEAD", member + path).status() != 200) {
                        Reply object = call("GET", source + path);
                        if (post(member + path, object.bytes(), metadata(object)).status() == 200) {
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

    private Reply post(String url, byte[] data, String... headers) {
        return TestClient.of(URI.create(url)).stream("POST", "", new ByteArrayInputStream(data), headers);
    }

    private Reply call(String method, String url) {
        return TestClient.of(URI.create(url)).call(method, "", null);
    }

    private static String[] metadata(Reply answer) {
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
