package apidrive.app.release;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.net.URLEncoder;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;

/**
 * A running node with the samples of a release.
 *
 * @param isFromBackup whether it was restored from the backup, which has neither leased chunks nor pieces
 */
record SampleDrive(TestNode node, RecordedRelease release, boolean isFromBackup) {
    /** Returns text that differs for each name, and compresses well. */
    static byte[] bytes(String name, int size) {
        return Arrays.copyOf((name + "\n").repeat(size / name.length() + 1).getBytes(UTF_8), size);
    }

    TestClient stranger() {
        return TestClient.of(node);
    }

    TestClient admin() {
        return TestAdmin.adminSession(node);
    }

    /** Signs in with the password, as a browser does. */
    TestClient signIn(String name) {
        return stranger().session(stranger().json("POST", "/api/drive/session", "Name", name, "Password", PASSWORD));
    }

    /** Saves an id or a secret for the check. */
    void remember(String name, String value) {
        release.facts().setProperty(name, value);
    }

    String recall(String name) {
        return Objects.requireNonNull(release.facts().getProperty(name), name);
    }

    /** Stores a file, and adds it to {@link RecordedRelease#files}. {@code path} begins with the space. */
    void put(TestClient owner, String path, int size, String... headers) {
        owner.put(url(path), bytes(path, size), headers).ok();
        release.addFile(path, bytes(path, size));
    }

    static String url(String path) {
        return FILES + URLEncoder.encode(path, UTF_8).replace("%2F", "/").replace("+", "%20");
    }

    /** Runs jobs again and again until the query finds a row. */
    void runJobsUntil(String query, String... jobs) {
        TestClient admin = admin();
        await(query).atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofMillis(500)).until(() -> {
            Stream.of(jobs).forEach(job -> admin.post("jobs/" + job + "/run"));
            return node.database().number("SELECT count(*) FROM (" + query + ") AS found") > 0;
        });
    }
}
