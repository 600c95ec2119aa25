package apidrive.app.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The features of {@code serve} that operators of SOS and dtfc expect. */
class OperatorsIT {
    private static final Map<String, String> OWN_NETWORK = Map.of("allow-private-peers", "true", "gossip-period",
            "PT0.2S");

    @TempDir
    private Path folder;

    @Thorough
    @Test
    void joins_servers_from_options_and_an_optional_file() throws Exception {
        try (TestNode one = TestNode.start(OWN_NETWORK); TestNode two = TestNode.start(OWN_NETWORK);
             TestNode listedInFile = TestNode.start(OWN_NETWORK);
                     TestDatabase database = TestDatabase.withPartitions()) {
            Path list = Files.writeString(folder.resolve("sos.conf"), "[default]\n-: " + listedInFile.uri("") + "\n");
            Path settings = Files.writeString(folder.resolve("settings"), "join-file = " + list + "\n");
            int port = Ports.next();
            List<String> options = List.of("--config", settings.toString(), "--port", Integer.toString(port), "--url",
                    "http://127.0.0.1:" + port, "--allow-private-peers", "true",
                    "--open-network", "true", "--join", one.uri("") + "," + two.uri(""));
            List<String> without = new ArrayList<>(options);
            without.addAll(List.of("--join-file", ""));
            try (WarProcess node = begin(database, without)) {
                URI url = node.awaitUrl();
                await().untilAsserted(() -> assertThat(active(url)).isEqualTo(3));
                await().during(Duration.ofSeconds(2))
                        .untilAsserted(() -> assertThat(active(listedInFile.uri("")))
                        .isEqualTo(1));
            }
            try (WarProcess node = begin(database, options)) {
                URI url = node.awaitUrl();
                await().untilAsserted(() -> assertThat(active(url)).as("option and file both apply").isEqualTo(4));
            }
        }
    }

    @Test
    void logs_requests_without_names_or_ids_and_needs_no_external_program() throws Exception {
        Path log = folder.resolve("access.log");
        try (TestDatabase database = TestDatabase.withPartitions();
             WarProcess node = WarProcess.start(List.of("/usr/bin/env", "PATH=/nonexistent"), folder.resolve("log"),
                     Path.of(System.getProperty("apidrive-test.war")),
                     options(database, List.of("--port", "0", "--access-log", log.toString())))) {
            URI url = node.awaitUrl();
            byte[] data = "a note".getBytes();
            String sha512 = hash("SHA-512", data);
            send("PUT", url, "/dtfc/note.txt", data);
            send("GET", url, "/" + sha512 + "/nopeerload?token=secret", null);
            send("GET", url, "/sos/fetch/" + hash("SHA-1", data) + ".txt", null);
            send("GET", url, "/blob/nothing", null);
            send("GET", url, "/api/drive/object/" + "0".repeat(8) + "-1111-8111-8111-" + "0".repeat(12), null);
            for (String path : List.of("/dav/ada/diary", "/api/v1/me/files/by-path:/diary:",
                    "/api/v1/download/a@diary", "/api/drive/%66iles/ada/diary", "/api/drive/slots")) {
                send("GET", url, path, null);
            }
            await().untilAsserted(() -> assertThat(Files.readAllLines(log)).hasSize(10));
            List<String> lines = Files.readAllLines(log);
            assertThat(lines).anyMatch(line -> line.matches("127\\.0\\.0\\.1 \\d{4}-\\d\\d-\\d\\dT[0-9:.]*Z "
                    + "\"PUT /dtfc/\\.\\.\\. HTTP/1\\.1\" 200 received=6 sent=\\d{3} took=\\d+\\.\\d{3}"));
            assertThat(lines.stream().map(line -> line.split(" ")[3])).containsExactlyInAnyOrder("/dtfc/...", "/...",
                    "/sos/...", "/...", "/api/drive/object/...", "/dav/...", "/api/...", "/api/...", "/api/...",
                    "/api/drive/slots");
            assertReturnsFileAndMetadata(url);
        }
    }

    @Thorough
    @Test
    void stores_all_data_in_one_folder_and_reports_usage() throws Exception {
        Path data = folder.resolve("data");
        byte[] file = new byte[5_000_000];
        new Random(5).nextBytes(file);
        try (WarProcess node = WarProcess.start(folder.resolve("log"), "--port", "0", "--data", data.toString(),
                "--restore-window", "PT0S")) {
            URI url = node.awaitUrl();
            long before = size(data);
            long used = slots(url);
            assertThat(send("PUT", url, "/dtfc/film.bin", file).status()).isEqualTo(200);
            assertThat(size(data) - before).as("bytes, as df shows them").isGreaterThan(file.length);
            assertThat(slots(url) - used).as("76 full leaves, the last one and the root").isBetween(76L, 77L);
            assertThat(send("DELETE", url, "/" + hash("SHA-512", file), null).status()).isEqualTo(200);
            await().untilAsserted(() -> assertThat(slots(url)).isLessThanOrEqualTo(used + 1));
        }
    }

    private static void assertReturnsFileAndMetadata(URI url) throws Exception {
        byte[] data = "text that a program is to look at".getBytes();
        assertThat(send("PUT", url, "/dtfc/text.txt", data).status()).isEqualTo(200);
        assertThat(send("GET", url, "/" + hash("SHA-512", data), null).bytes()).isEqualTo(data);
        Reply metadata = send("GET", url, "/" + hash("SHA-512", data) + "/ffmetadata", null);
        assertThat(metadata.text()).contains("\"metadata\":{");
        assertThat(metadata.status()).isEqualTo(200);
    }

    private WarProcess begin(TestDatabase database, List<String> more) throws IOException {
        return WarProcess.start(folder.resolve("log"), options(database, more));
    }

    private String[] options(TestDatabase database, List<String> more) {
        List<String> options =
                new ArrayList<>(List.of("--data", folder.resolve("data").toString(), "--jdbc-url", database.jdbcUrl(),
                "--jdbc-user", TestDatabase.RUNNER, "--jdbc-owner", TestDatabase.OWNER));
        options.addAll(more);
        return options.toArray(String[]::new);
    }

    private static long active(URI url) {
        return send("GET", url, "/api/drive/servers?state=active", null).documents().size();
    }

    private static long slots(URI url) {
        return send("GET", url, "/api/drive/slots", null).document().number("Used").orElseThrow();
    }

    private static Reply send(String method, URI node, String path, byte[] body) {
        return TestClient.of(URI.create(node + path)).call(method, "", body, "Accept", "application/json");
    }

    private static String hash(String algorithm, byte[] data) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(data));
    }

    private static long size(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
        }
    }
}
