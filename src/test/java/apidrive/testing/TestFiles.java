package apidrive.testing;

import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

import apidrive.api.files.ChangesHandler;
import apidrive.common.job.Background;
import apidrive.common.wire.Document;
import apidrive.object.read.InlineBytes;

/** Makes bytes, stores them and shares them through the native API. */
public final class TestFiles {
    public static final String FILES = "/api/drive/files/";
    /** The header with which a client stores an object that it deletes later. */
    public static final String[] UPLOADER = {"Apidrive-Secret", "a-secret-that-is-long-enough-for-this-test-0"};

    private TestFiles() {
    }

    /** Stores an object, and returns its root. */
    public static String storeObject(TestClient client, byte[] body, String... headers) {
        return client.put("/api/drive/object", body, headers).is(201).document().text("Root").orElseThrow();
    }

    /** Shares {@code space/path}; {@code members} are further names and values of the request. */
    public static Document share(TestClient owner, String spaceAndPath, Object... members) {
        String[] parts = spaceAndPath.split("/", 2);
        return owner.ok("POST", "/api/drive/shares",
                Stream.concat(Stream.of("Space", parts[0], "Path", parts[1]), Stream.of(members)).toArray());
    }

    /** Creates a link like {@link #share}; returns its path, {@code /s/SECRET}. */
    public static String createLink(TestClient owner, String spaceAndPath, Object... members) {
        return URI.create(share(owner, spaceAndPath, members).text("Url").orElseThrow()).getPath();
    }

    /** Returns random bytes, which are the same for the same size. */
    public static byte[] random(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    public static byte[] gzip(byte[] bytes) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    /** Sends a request to the change feed of a node in this process, and returns when the request waits there. */
    public static CompletableFuture<Reply> waitForChange(TestClient client, String url) {
        CompletableFuture<Reply> reply = Background.supply(() -> client.get(url));
        await().until(() -> Thread.getAllStackTraces().values().stream().flatMap(Arrays::stream).anyMatch(frame ->
                frame.getClassName().equals(ChangesHandler.class.getName()) && frame.getMethodName().equals("pause")));
        return reply;
    }

    /** Pads a text with spaces until a private file with it is too large to be inline, and so gets a chunk. */
    public static String chunked(String text) {
        return text + " ".repeat(InlineBytes.MAX_BYTES + 1 - text.length());
    }

    /** Adds copies of the file with this id to its folder, by SQL. They have numbers as names, and use no quota. */
    public static void multiply(TestDatabase directory, long file, int copies) {
        directory.execute("""
                WITH seed AS (SELECT * FROM directory.entry JOIN directory.version USING (space, entry, version)
                               WHERE entry = %d),
                added AS (
                    INSERT INTO directory.entry (space, parent, key, version, stored_at)
                    SELECT space, parent, generate_series(1, %d), 1, now() FROM seed RETURNING entry)
                INSERT INTO directory.version (space, entry, version, content, media_type, metadata, stored_at)
                SELECT space, added.entry, 1, content, media_type, metadata, now() FROM seed, added"""
                .formatted(file, copies));
    }
}
