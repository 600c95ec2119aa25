package apidrive.app.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import apidrive.legacy.sos.Raw;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.Thorough;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code serve} from the packaged WAR. */
class ServeIT {
    private static final Path SETPRIV = Path.of("/usr/bin/setpriv");

    @TempDir
    private Path folder;

    @Test
    void reports_all_invalid_settings_and_exits_with_2() throws Exception {
        Path file = Files.writeString(folder.resolve("apidrive.properties"), "slotz = 3\nlifetime = tomorrow\n");
        try (WarProcess node = WarProcess.command(folder.resolve("log"), "serve", "--config", file.toString(),
                "--port", "99999", "--slots", "many", "--data", folder.resolve("data").toString())) {
            assertThat(node.awaitExit()).isEqualTo(2);
            assertThat(node.output())
                    .contains("4 errors", "slotz", "APIDRIVE_LIFETIME", "APIDRIVE_PORT", "APIDRIVE_SLOTS")
                    .contains("reference/settings.md").doesNotContain("\tat ");
        }
        assertThat(folder.resolve("data")).doesNotExist();
    }

    @Test
    void an_unknown_option_gives_exit_code_2() throws Exception {
        try (WarProcess node = WarProcess.start(folder.resolve("log"), "--sloots", "3")) {
            assertThat(node.awaitExit()).isEqualTo(2);
            assertThat(node.output()).contains("--sloots", "--slots");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void chooses_its_heap_in_the_same_process_and_keeps_its_exit_code() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-XX:MaxRAM=64g",
                "-Xlog:gc+init:stdout:pid", "-jar", System.getProperty("apidrive-test.war"), "serve", "--sloots");
        builder.environment().remove("JDK_JAVA_OPTIONS");
        Process java = builder.redirectErrorStream(true).start();

        assertThat(java.inputReader().readAllAsString()).doesNotContain("WARNING")
                .containsSubsequence("[" + java.pid() + "] Heap Max Capacity: 2G", "--sloots");
        assertThat(java.waitFor()).isEqualTo(2);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void keeps_the_arguments_that_java_has_read_from_a_pipe() throws Exception {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", "exec \"$0\" @<(echo -jar) \"$1\" serve --sloots",
                System.getProperty("java.home") + "/bin/java", System.getProperty("apidrive-test.war"));
        builder.environment().remove("JDK_JAVA_OPTIONS");
        Process java = builder.redirectErrorStream(true).start();

        assertThat(java.inputReader().readAllAsString()).contains("--sloots");
        assertThat(java.waitFor()).isEqualTo(2);
    }

    @Test
    void refuses_a_second_node_in_its_folder_and_stops_in_order() throws Exception {
        String data = folder.resolve("data").toString();
        try (Clients clients = new Clients();
             WarProcess first = WarProcess.start(folder.resolve("first"), "--port", "0", "--data", data)) {
            URI url = first.awaitUrl();
            try (WarProcess second = WarProcess.start(folder.resolve("second"), "--port", "0", "--data", data)) {
                assertThat(second.awaitExit()).isEqualTo(1);
                assertThat(second.output()).contains("Another node is running on the folder " + data, "APIDRIVE_DATA");
            }
            assertThat(servers(data)).as("PostgreSQL of the first").isNotEmpty();
            assertStores(clients, url);

            try (Socket waiting = new Socket(url.getHost(), url.getPort())) {
                String feed = "/api/drive/changes/public";
                waiting.getOutputStream().write("GET %s?wait=30&cursor=%s HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n"
                        .formatted(feed, TestClient.of(url).get(feed).one("Cursor")).getBytes(UTF_8));
                assertFinishesUploadAfterSigterm(first, url);
                assertThat(first.awaitExit()).isEqualTo(143);
            }
            assertThat(first.output()).doesNotContain("did not stop cleanly");
            assertThat(servers(data)).as("PostgreSQL left behind").isEmpty();
            try (Stream<Path> left = Files.list(folder)) {
                assertThat(left.filter(path -> path.getFileName().toString().startsWith("apidrive-")))
                        .as("unpacked libraries left behind").isEmpty();
            }
        }
    }

    /** A refused request ends only with its body, and so can outlast the start of a stop. */
    @Test
    void does_not_wait_for_a_connection_whose_request_ends_during_the_stop() throws Exception {
        try (WarProcess node = WarProcess.start(folder.resolve("log"), "--port", "0", "--data",
                folder.resolve("data").toString())) {
            URI url = node.awaitUrl();
            try (Socket socket = new Socket(url.getHost(), url.getPort())) {
                OutputStream out = socket.getOutputStream();
                out.write("PUT /api/admin/policy HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 2000000\r\n\r\n"
                        .getBytes(UTF_8));
                out.write(new byte[1_999_999]);
                assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8)).isEqualTo("HTTP/1.1 401");

                node.signal("TERM");
                Thread.sleep(400);  // after the stop has begun, and before its idle timeout of a second
                out.write(0);

                assertThat(node.awaitExit()).isEqualTo(143);
            }
            assertThat(node.output()).doesNotContain("did not stop cleanly");
        }
    }

    @Test
    void serves_its_libraries_and_an_extra_port_and_refuses_bare_line_feeds() throws Exception {
        int port = Ports.next();
        try (WarProcess node = WarProcess.start(folder.resolve("log"), "--port", "0", "--data",
                folder.resolve("data").toString(),
                "--port-protocols", port + "=sos-blob,")) {
            URI url = node.awaitUrl();
            assertThat(node.awaitOutput("Port ")).contains("Port " + port + ": sos-blob");
            assertThat(get(url + "/alive")).isEqualTo("200 alive");
            assertThat(get("http://127.0.0.1:" + port + "/alive")).isEqualTo("200 alive");
            assertThat(get("http://127.0.0.1:" + port + "/health/ready"))
                    .isEqualTo("404 404 - content is not hosted here.");
            assertServesLibraries(url);
            assertRefusesBareLineFeeds(url);
            assertThat(Raw.exchange(url.getPort(), "POST https://localhost/index.php/login/v2 HTTP/1.1\r\n"
                    + "Host: localhost\r\nConnection: close\r\n\r\n")).as("only a connection can have TLS")
                    .contains("http://localhost/account/");
            assertThat(Stream.of("GET /health/live", "GET /WEB-INF/x", "OPTIONS *", "GET /%00"))
                    .as("Jetty's own answers end the connection").map(line -> answersToTwo(url, line))
                    .containsExactly(2, 1, 1, 1);
        }
    }

    @Test
    void the_war_fits_the_documented_upload_limit() throws Exception {
        long size = Files.size(Path.of(System.getProperty("apidrive-test.war")));

        assertThat(size).isLessThan(100 << 20);  // half of the limit in deploy.md, which later releases must fit too
    }

    @Test
    void starts_with_removed_settings_and_warns_once_of_each() throws Exception {
        Path settings = Files.writeString(folder.resolve("settings"), "uploads = 8\ndownloads = 8\n");
        try (TestDatabase database = TestDatabase.withPartitions();
             WarProcess node = WarProcess.start(folder.resolve("log"), "--port", "0", "--data", folder.toString(),
                     "--jdbc-url", database.jdbcUrl(), "--jdbc-user", TestDatabase.RUNNER, "--jdbc-owner",
                     TestDatabase.OWNER, "--config", settings.toString(), "--uploads", "4", "--weight", "1")) {
            node.awaitUrl();

            assertThat(node.output()).containsOnlyOnce("APIDRIVE_UPLOADS").containsOnlyOnce("APIDRIVE_DOWNLOADS")
                    .containsOnlyOnce("APIDRIVE_WEIGHT");
        }
    }

    @Thorough
    @Test
    void an_unreachable_database_gives_exit_code_1() throws Exception {
        try (WarProcess node = WarProcess.start(folder.resolve("log"), "--port", "0", "--data", folder.toString(),
                "--jdbc-url", "jdbc:postgresql://127.0.0.1:1/none")) {
            assertThat(node.awaitExit()).isEqualTo(1);
            assertThat(node.output()).contains("The database did not answer within", "operate/troubleshooting.md");
        }
    }

    @Test
    void serves_as_a_plain_user() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")),
                "the tests run as a plain user, so every other test of this class shows it");
        assumeTrue(Files.isExecutable(SETPRIV), "there is no setpriv to change the user with");
        Path home = Files.createTempDirectory("apidrive-plain-user");
        try {
            Path war = Files.copy(Path.of(System.getProperty("apidrive-test.war")), home.resolve("apidrive.war"));
            Files.setPosixFilePermissions(war, PosixFilePermissions.fromString("rw-r--r--"));
            Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
            try (Clients clients = new Clients();
                 WarProcess node = WarProcess.start(List.of(SETPRIV.toString(), "--reuid", "nobody",
                         "--regid=nogroup", "--clear-groups"), home.resolve("log"), war, "--port", "0", "--data",
                         home.resolve("data").toString())) {
                assertStores(clients, node.awaitUrl());
                assertThat(Files.getOwner(home.resolve("data")).getName()).isEqualTo("nobody");
            }
            assertThat(servers(home.toString())).isEmpty();
        } finally {
            delete(home);
        }
    }

    private static void assertServesLibraries(URI url) {
        for (String file : List.of("chart.js", "js-sha256.js", "marked.js", "papaparse.js",
                "pdfjs/pdf.mjs", "pdfjs/pdf.worker.mjs",
                "pdfjs/standard_fonts/FoxitSerif.pfb", "pdfjs/cmaps/H.bcmap",
                "pdfjs/wasm/openjpeg_nowasm_fallback.js")) {
            assertThat(get(url + "/lib/" + file)).as(file).startsWith("200 ");
        }
        assertThat(get(url + "/shared/chevron.svg")).startsWith("200 ").doesNotContain("tabler:");
    }

    /** A proxy may find the end of such a body elsewhere, and so pass on a request that it has not seen. */
    private static void assertRefusesBareLineFeeds(URI url) throws IOException {
        String head = "PUT /api/drive/chunk HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n";
        String next = "GET /health/live HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
        assertThat(Raw.exchange(url.getPort(), head + "1\r\nX\r\n0\r\n\r\n" + next)).contains("\"up\"");
        for (String body : List.of("1\r\nX\r\n0\r\n\n", "1\r\nX\r\n0\n\r\n", "1\r\nX\n0\r\n\r\n", "1\nX\r\n0\r\n\r\n",
                "1;a\nX\r\n0\r\n\r\n", "1;a=\"\n\"\r\nX\r\n0\r\n\r\n", "1\r\nX\r\n0\r\nA: b\n\r\n",
                "1\r\nX\r\n0\r\nA: b\r\n\n")) {
            assertThat(Raw.exchange(url.getPort(), head + body + next)).as(body).startsWith("HTTP/1.1 400 ")
                    .containsOnlyOnce("HTTP/1.1 ");
        }
    }

    /** Returns the status and the body. */
    private static String get(String url) {
        Reply answer = TestClient.of(URI.create(url)).get("");
        return answer.status() + " " + answer.text();
    }

    /** The node and its unpacked libraries must outlast a running request. */
    private void assertFinishesUploadAfterSigterm(WarProcess node, URI url) throws Exception {
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            OutputStream out = socket.getOutputStream();
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            out.write(("PUT /api/drive/chunk HTTP/1.1\r\nHost: 127.0.0.1\r\nExpect: 100-continue\r\n"
                    + "Transfer-Encoding: chunked\r\n\r\n").getBytes(UTF_8));
            assertThat(in.readLine()).contains(" 100 ");

            node.signal("TERM");
            Awaitility.await().during(Duration.ofSeconds(1)).untilAsserted(() -> {
                out.write("1\r\nx\r\n".getBytes(UTF_8));
                assertThat(folder).isDirectoryContaining(path -> Files.exists(path.resolve("webapp")));
            });
            out.write("0\r\n\r\n".getBytes(UTF_8));

            assertThat(in.lines().filter(line -> line.startsWith("HTTP/")).findFirst()).hasValue("HTTP/1.1 200 OK");
        }
    }

    private static void assertStores(Clients clients, URI url) throws Exception {
        clients.start(url);
        Awaitility.await().until(() -> clients.acknowledged() > 50);
        clients.stop();
        assertThat(clients.missing(url)).isEmpty();
    }

    /** The processes of PostgreSQL whose data is below {@code folder}. */
    private static List<Long> servers(String folder) {
        return ProcessHandle.allProcesses().filter(process -> commandLine(process).contains(folder))
                .filter(process -> commandLine(process).contains("bin/postgres")).map(ProcessHandle::pid).toList();
    }

    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline"));
        } catch (IOException _) {
            return "";  // it has just ended
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    /** Pipelines a request twice, and counts the answers. */
    private static int answersToTwo(URI url, String line) throws IOException {
        String head = line + " HTTP/1.1\r\nHost: localhost\r\n";
        try (Socket socket = new Socket("127.0.0.1", url.getPort())) {
            socket.getOutputStream().write((head + "\r\n" + head + "Connection: close\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8).split("HTTP/1.1 \\d").length - 1;
        }
    }
}
