package apidrive.api.files;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

import apidrive.api.objects.Counts;
import apidrive.app.launch.WarProcess;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that is killed with kill -9 while clients write and delete files, and started again on the same folder. */
class KilledFilesIT {
    private static final int CLIENTS = 8;
    private static final int ENOUGH = 150;
    private static final String FILES = "/api/drive/files/public/";
    private static final String PINS = "SELECT count(DISTINCT pin) FROM apidrive.pin";
    private static final String SECRET = "a-secret-that-is-long-enough-for-this-test-0";

    @TempDir
    private Path folder;

    @Test
    void every_answered_change_survives_and_every_file_can_be_read() throws Exception {
        Map<String, Boolean> answered = new ConcurrentHashMap<>();  // false for a file that was deleted
        killUnderLoad(answered);
        killAtEachStep(answered);
        try (WarProcess node = begin("after")) {
            URI url = node.awaitUrl();
            List<String> files = files(url);
            answered.forEach((name, isThere) -> assertThat(files.contains(name)).as(name).isEqualTo(isThere));
            for (String name : files) {
                assertThat(send(url, "GET", name, null).bytes()).as(name).isEqualTo(content(name));
            }
            Counts counts = new Counts(folder.resolve("data"));
            Counts directory = counts.ofDirectory();
            assertThat(directory.number("""
                    SELECT count(*) FROM directory.content LEFT JOIN directory.version USING (space, content)
                     WHERE version IS NULL""")).as("contents without a file").isZero();
            Awaitility.await().untilAsserted(() -> assertThat(counts.texts("SELECT DISTINCT pin FROM apidrive.pin"))
                    .as("pins that have a file, or that the directory will release").isSubsetOf(directory.texts("""
                    SELECT content FROM directory.content UNION SELECT pin FROM directory.pending_release
                     UNION SELECT pin FROM directory.unknown_pin""")));
            assertThat(directory.number("SELECT count(*) FROM directory.unknown_pin"))
                    .as("pins of uploads that were cut off").isLessThanOrEqualTo(CLIENTS + 2);
            assertThat(directory.number("""
                    SELECT count(*) FROM directory.pending_release JOIN directory.content ON content = pin"""))
                    .as("pins of files that the node will release").isZero();
        }
    }

    private void killUnderLoad(Map<String, Boolean> answered) throws Exception {
        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
        try (WarProcess node = begin("under-load")) {
            URI url = node.awaitUrl();
            for (int client = 0; client < CLIENTS; client++) {
                String name = client + "/";
                clients.submit(() -> {
                    for (int number = 0; change(url, name + number, answered); number++) {
                        Thread.onSpinWait();
                    }
                    return null;
                });
            }
            Awaitility.await().until(() -> answered.size() >= ENOUGH);
            node.kill();
        } finally {
            clients.shutdown();
            assertThat(clients.awaitTermination(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        }
    }

    /**
     * Kills the node with a request stalled at each stage: a half-sent upload, and an upload and a deletion both
     * before and after their commit. {@code KilledFreeingIT} covers the last stage, the deletion of the chunks.
     */
    private void killAtEachStep(Map<String, Boolean> answered) throws Exception {
        ExecutorService clients = Executors.newCachedThreadPool();
        try (WarProcess node = begin("each-step")) {
            URI url = node.awaitUrl();
            for (String name : List.of("written", "deleted-0", "deleting")) {
                assertThat(change(url, name, answered)).isTrue();
            }
            Counts counts = new Counts(folder.resolve("data"));
            long pins = counts.number(PINS);
            try (Socket half = new Socket("127.0.0.1", url.getPort());
                    Connection blocker = counts.ofDirectory().connect()) {
                half.getOutputStream().write(("PUT " + FILES + "half HTTP/1.1\r\nHost: localhost\r\n"
                        + "Content-Length: 400000\r\n\r\n" + "x".repeat(200_000)).getBytes(UTF_8));
                blocker.setAutoCommit(false);
                Sql.run(blocker, "LOCK TABLE directory.change");  // each transaction writes to it before its commit
                clients.submit(() -> send(url, "PUT", "writing", content("writing")));
                clients.submit(() -> send(url, "DELETE", "deleting", null));
                Awaitility.await().until(() -> counts.number(PINS) == pins + 2
                        && counts.ofDirectory().number("SELECT count(*) FROM pg_locks WHERE NOT granted") >= 2);
                node.kill();
            }
            answered.putAll(Map.of("half", false, "writing", false));
        } finally {
            clients.shutdown();
        }
    }

    /** Writes a file, and deletes every third one; returns false once the node is gone. */
    private boolean change(URI url, String name, Map<String, Boolean> answered) {
        try {
            if (send(url, "PUT", name, content(name)).status() != 201) {
                return false;
            }
            if (!name.matches(".*[0369]")) {
                answered.put(name, true);
            } else if (send(url, "DELETE", name, null).status() == 204) {
                answered.put(name, false);
            }
            return true;
        } catch (UncheckedIOException _) {
            return false;
        }
    }

    private List<String> files(URI url) {
        List<String> files = new ArrayList<>();
        String after = "";
        while (after != null) {
            Document page = send(url, "GET", "?recursive&limit=500&after=" + after, null).document();
            ((List<?>) page.get("Entries").orElseThrow()).stream().map(Document.class::cast)
                    .filter(entry -> entry.text("Kind").orElseThrow().equals("file"))
                    .forEach(entry -> files.add(entry.text("Name").orElseThrow()));
            after = page.text("Next").orElse(null);
        }
        return files;
    }

    private Reply send(URI url, String method, String path, byte[] body) {
        return TestClient.of(url).call(method, FILES + path, body, "Apidrive-Secret", SECRET);
    }

    /** Returns one or two chunks of bytes derived from the name. */
    private static byte[] content(String name) {
        return random(1 + Math.floorMod(name.hashCode(), 100_000));
    }

    private WarProcess begin(String log) throws Exception {
        return WarProcess.start(folder.resolve(log), "--port", "0", "--data", folder.resolve("data").toString(),
                "--cache-bytes", "0");
    }
}
