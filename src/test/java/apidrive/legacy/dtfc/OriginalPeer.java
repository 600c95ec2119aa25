package apidrive.legacy.dtfc;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.testing.TestClient;

/**
 * Simulates an original dtfc server that loads a missing file. It tries its peers in order, appends the path to each
 * URL as text, reads the name from the header, resumes an interrupted download, and verifies the hash.
 */
final class OriginalPeer {
    private static final Pattern NAME = Pattern.compile("filename=\"(.*)\"");
    private final List<String> peers;
    private final int interruptAfter;

    record Loaded(byte[] data, String fileName) {
    }

    /** The first download is interrupted after {@code interruptAfter} bytes. */
    OriginalPeer(int interruptAfter, String... peers) {
        this.peers = List.of(peers);
        this.interruptAfter = interruptAfter;
    }

    /** Loads a file; empty if no peer returns bytes with this hash. */
    Optional<Loaded> load(String hash) throws InterruptedException {
        for (String peer : peers) {
            try {
                Optional<Loaded> loaded = loadFrom(peer + hash + "/nopeerload")
                        .filter(got -> Sha512.of(got.data()).equals(hash));
                if (loaded.isPresent()) {
                    return loaded;
                }
            } catch (IOException | UncheckedIOException _) {
                continue;  // try the next peer
            }
        }
        return Optional.empty();
    }

    private Optional<Loaded> loadFrom(String url) throws IOException, InterruptedException {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        HttpResponse<InputStream> first = get(url, 0);
        if (first.statusCode() != 200) {
            first.body().close();
            return Optional.empty();
        }
        try (InputStream body = first.body()) {
            data.write(body.readNBytes(interruptAfter));
        }
        HttpResponse<InputStream> rest = get(url, data.size());
        try (InputStream body = rest.body()) {
            if (rest.statusCode() == 206) {
                data.write(body.readAllBytes());
            }
        }
        Matcher name = NAME.matcher(first.headers().firstValue("Content-Disposition").orElse(""));
        return Optional.of(new Loaded(data.toByteArray(), name.find() ? name.group(1) : null));
    }

    private HttpResponse<InputStream> get(String url, int from) {
        TestClient client = TestClient.of(URI.create(url)).with("User-Agent", "dtfc/0.0.5");
        return from > 0 ? client.open("", "Range", "bytes=" + from + "-") : client.open("");
    }
}
