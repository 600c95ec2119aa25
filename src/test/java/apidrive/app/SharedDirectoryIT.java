package apidrive.app;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.share;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import apidrive.common.wire.Chunk;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three full nodes of a closed network share one directory. */
class SharedDirectoryIT {
    private static final String PATH = "/api/drive/files/public/";
    private static final String PART = "application/offset+octet-stream";
    private static final String[] SECRET = {"Apidrive-Secret", "a-secret-that-is-long-enough-for-this-test-0"};

    @TempDir
    private static Path folder;
    private static TestNetwork network;
    private static TestNode first;
    private static TestNode second;
    private static TestNode third;

    @BeforeAll
    static void start() throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "a key that all nodes of this test share");
        Map<String, String> settings = new HashMap<>(TestNetwork.closed(key));
        settings.put("cors-origins", "https://app.example");
        network = TestNetwork.start(3, settings);
        first = network.node(0);
        second = network.node(1);
        third = network.node(2);
    }

    @AfterAll
    static void stop() {
        network.close();
    }

    @Test
    void a_client_that_waits_at_one_node_gets_a_change_made_at_another() {
        String feed = "/api/drive/changes/public";
        String wait = feed + "?wait=30&cursor=" + TestClient.of(first).get(feed).one("Cursor");
        CompletableFuture<Reply> waiting = TestFiles.waitForChange(TestClient.of(second), wait);

        TestClient.of(third).put(PATH + "awaited", "x", SECRET).is(201);

        assertThat(waiting.join().all("Changes.Path")).containsExactly("awaited");
        TestClient.of(third).delete(PATH + "awaited", SECRET).is(204);
    }

    @Test
    void all_have_the_same_files_and_a_deletion_frees_space_on_all() {
        byte[] data = random(300_000);
        Reply put = TestClient.of(third).put(PATH + "a/b?ack=all", data, SECRET);
        assertThat(put.status()).as(put.text()).isEqualTo(201);
        for (TestNode node : List.of(first, second, third)) {
            assertThat(TestClient.of(node).get(PATH + "a/b").bytes()).isEqualTo(data);
            assertThat(TestClient.of(node).get(PATH).text()).contains("\"Name\":\"a\"");
        }
        assertThat(copies(data)).isEqualTo(3);

        assertThat(TestClient.of(third).delete(PATH + "a/b", SECRET).status()).isEqualTo(204);
        assertThat(TestClient.of(second).get(PATH + "a/b").status()).isEqualTo(404);
        Awaitility.await().until(() -> copies(data) == 0);
    }

    @Test
    void all_nodes_give_the_same_answers() {
        TestClient reader = TestClient.of(first);
        TestClient writer = TestClient.of(third);
        String name = PATH + "Caf%C3%A9%20100%25;%20%23/x%2By";
        Reply put = writer.put(name, random(90_000), "Content-Type", "image/png",
                "Apidrive-Meta-Owner", "J%C3%BCrgen");
        assertThat(put.status()).as(put.text()).isEqualTo(201);
        String secret = put.document().text("Secret").orElseThrow();
        String location = put.header("Location");
        for (String[] headers : List.of(new String[] {"Range", "bytes=70000-70009"},
                new String[] {"If-None-Match", put.header("ETag")}, new String[] {"Range", "bytes=90000-"})) {
            Reply one = reader.get(location, headers);
            Reply other = writer.get(location, headers);
            assertThat(other.status()).isEqualTo(one.status());
            assertThat(other.bytes()).isEqualTo(one.bytes());
            for (String field
                    : List.of("Content-Type", "ETag", "Last-Modified", "Apidrive-Meta-Owner", "Apidrive-Version",
                    "Content-Range", "Content-Disposition", "Cache-Control")) {
                assertThat(other.header(field)).as(field).isEqualTo(one.header(field));
            }
        }
        assertThat(writer.put(name, new byte[1]).status()).as("of another client").isEqualTo(403);
        assertThat(writer.put(name, random(200_000)).status()).as("before all bytes are sent").isEqualTo(403);
        assertThat(writer.call("POST", name + "?move=moved%20%2B", null, "Apidrive-Secret", secret).status())
                .isEqualTo(200);
        assertThat(writer.get(location).status()).isEqualTo(404);
        assertThat(reader.get(PATH + "moved%20%2B").bytes()).isEqualTo(random(90_000));
    }

    @Test
    void exactly_one_concurrent_create_succeeds_across_all_nodes() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(16);
        List<CompletableFuture<Integer>> answers = new ArrayList<>();
        for (int client = 0; client < 16; client++) {
            TestClient web = TestClient.of(List.of(first, second, third).get(client % 3));
            byte[] body = {(byte) client};
            answers.add(CompletableFuture.supplyAsync(() ->
                    web.put(PATH + "raced", body, "If-None-Match", "*").status(), threads));
        }
        CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)).get();
        threads.shutdown();
        assertThat(answers.stream().map(CompletableFuture::join)).containsOnly(201, 412).containsOnlyOnce(201);
    }

    @Test
    void all_nodes_share_accounts_and_links() {
        TestClient admin = administrator(third);
        TestClient ada = invite(admin, "ada");
        admin.ok("PUT", "/api/admin/accounts/ada", "IsAdministrator", true);
        ada.write(FILES + "ada/a", "private");
        String link = createLink(ada, "ada/a");

        for (TestNode node : List.of(first, second, third)) {
            assertThat(ada.at(node).status("GET", "/api/admin/node")).isEqualTo(200);
            assertThat(ada.at(node).read("/api/drive/shares")).contains(link);
            assertThat(TestClient.of(node).read(link)).isEqualTo("private");
        }
    }

    @Test
    void a_right_granted_to_an_address_resists_spoofing_and_expires() {
        TestClient ben = invite(administrator(first), "ben");
        TestClient stranger = TestClient.of(third).with("X-Forwarded-For", "192.0.2.1");
        share(ben, "ben/", "Kind", "address", "With", "192.0.2.1");
        assertThat(stranger.status("GET", FILES + "ben/")).isEqualTo(401);

        share(ben, "ben/", "Kind", "address", "With", "127.0.0.1", "EndsAt", Instant.now().plusSeconds(600));
        assertThat(stranger.status("GET", FILES + "ben/")).isEqualTo(200);
        assertThat(stranger.with("Origin", "https://evil.example").status("GET", FILES + "ben/"))
                .isEqualTo(401);

        network.directory().execute("UPDATE directory.right SET ends_at = now() WHERE ends_at IS NOT NULL");
        assertThat(stranger.status("GET", FILES + "ben/")).isEqualTo(401);
    }

    @Test
    void other_nodes_keep_long_headers_semicolons_and_encodings() {
        String metadata = "%E4%B8%AD".repeat(1_200);
        String[] headers = {"Origin", "https://app.example", "Content-Encoding", "br", "Apidrive-Meta-A", metadata};
        TestClient web = TestClient.of(third);
        String root = web.put(PATH + "a;b?ack=all", random(21), headers).document().text("Root").orElseThrow();

        Reply read = web.get(PATH + "a%3Bb", "Origin", "https://other.example");
        assertThat(read.header("Apidrive-Meta-A")).isEqualTo(metadata);
        assertThat(read.header("Content-Encoding")).isEqualTo("br");
        assertThat(read.headers().allValues("Access-Control-Allow-Origin")).containsExactly("*");
        assertThat(web.get("/api/drive/object/" + root).header("Content-Encoding")).isEqualTo("br");
    }

    @Test
    void an_aborted_upload_stores_no_file() throws Exception {
        try (Socket socket = new Socket("127.0.0.1", third.uri("").getPort())) {
            socket.getOutputStream().write(("PUT " + PATH + "half HTTP/1.1\r\nHost: localhost\r\n"
                    + "Transfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\n").getBytes(UTF_8));
            socket.shutdownOutput();
            Awaitility.await().until(() -> third.requests(PATH + "half") == 1);
        }

        assertThat(TestClient.of(first).get(PATH + "half").status()).isEqualTo(404);
    }

    @Test
    void an_upload_that_begins_on_one_node_resumes_on_another() {
        byte[] data = random(200_001);
        String upload = TestClient.of(first).post("/api/drive/upload", Arrays.copyOf(data, 100_000), "Tus-Resumable",
                "1.0.0", "Upload-Length", "200001", "Content-Type", PART, SECRET[0], SECRET[1]).header("Location");

        assertThat(TestClient.of(second).call("HEAD", upload, null, "Tus-Resumable", "1.0.0").header("Upload-Offset"))
                .isEqualTo("100000");
        String object = TestClient.of(second).call("PATCH", upload, Arrays.copyOfRange(data, 100_000, data.length),
                "Tus-Resumable", "1.0.0", "Upload-Offset", "100000", "Content-Type", PART).header("Object-Location");

        assertThat(TestClient.of(third).get(object).bytes()).isEqualTo(data);
        assertThat(TestClient.of(third).delete(object, SECRET).status()).isEqualTo(204);
        Awaitility.await().until(() -> copies(data) == 0);
    }

    @Test
    void all_nodes_announce_that_they_are_full_nodes() {
        Awaitility.await().untilAsserted(() -> assertThat(TestClient.of(first).get("/api/drive/servers").documents())
                .extracting(server -> server.text("Role").orElseThrow()).containsExactly("full", "full", "full"));
    }

    @Test
    void any_node_may_drain_if_the_directory_is_elsewhere() {
        TestClient admin = administrator(first);
        invite(admin, "cleo");

        admin.ok("PUT", "/api/admin/network/state", "State", "draining");
        admin.ok("PUT", "/api/admin/network/state", "State", "active");

        network.awaitAllActive();
    }

    /** How many nodes have the first chunk. */
    private static long copies(byte[] data) {
        String copies = "SELECT count(*) FROM apidrive.chunk WHERE id = '"
                + Chunk.of(Arrays.copyOf(data, Chunk.MAX_BYTES)).id() + "'";
        return first.database().number(copies) + second.database().number(copies) + third.database().number(copies);
    }
}
