package apidrive.legacy.dtfc;

import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.storeObject;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.TreeBuilder;
import apidrive.common.tree.TreeShape;
import apidrive.common.wire.Chunk;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** The limits of the dtfc protocol, and its checks against serving wrong bytes. */
class DtfcLimitsTest {
    private static final String SLOW_PUT =
            "PUT /slow.txt HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\nExpect: 100-continue\r\n\r\n";
    private static final String BUSY = "Service Unavailable. Try again in 2 minutes.\n";

    @Shared
    private static TestNode shared;

    @Test
    void redirects_to_https_except_for_health_and_peers() throws Exception {
        try (TestNode node = TestNode.start(Map.of("dtfc-https", "true", "trusted-proxies", "127.0.0.1"))) {
            TestClient web = TestClient.of(node);
            String hash = put(web, "/a.txt", bytes("a"));
            String get = "GET /" + hash;
            assertThat(raw(node, get + " HTTP/1.1\r\nHost: files.example:8080\r\n")).startsWith("HTTP/1.1 301 ")
                    .contains("\r\nLocation: https://files.example/" + hash + "\r\n");
            assertThat(raw(node, "GET /dtfc/no-such?x=1 HTTP/1.1\r\nHost: files.example\r\n"))
                    .startsWith("HTTP/1.1 301 ")
                    .contains("\r\nLocation: https://files.example/dtfc/no-such?x=1\r\n");
            assertThat(raw(node, get + " HTTP/1.1\r\nHost: files.example\r\nX-Forwarded-Proto: https\r\n"))
                    .startsWith("HTTP/1.1 200 ");
            assertThat(raw(node, get + "/nopeerload HTTP/1.1\r\nHost: files.example\r\n")).as("from a peer")
                    .startsWith("HTTP/1.1 200 ");
            assertThat(raw(node, "GET /health.html HTTP/1.1\r\nHost: files.example\r\n")).startsWith("HTTP/1.1 200 ");
            assertThat(raw(node, "HEAD /" + hash + " HTTP/1.1\r\nHost: files.example\r\n"))
                    .startsWith("HTTP/1.1 200 ");
            assertThat(raw(node, get + " HTTP/1.1\r\nHost: [::1]:8080\r\n")).startsWith("HTTP/1.1 200 ");
            assertThat(raw(node, get + " HTTP/1.1\r\nHost: localhost\r\n")).startsWith("HTTP/1.1 200 ");
            assertThat(web.get("/" + hash).status()).isEqualTo(200);
        }
        String hash = put(TestClient.of(shared), "/plain.txt", bytes("served without HTTPS"));
        assertThat(raw(shared, "GET /" + hash + " HTTP/1.1\r\nHost: files\r\n")).as("off by default")
                .startsWith("HTTP/1.1 200 ");
    }

    @Test
    void a_setting_makes_deletions_permanent() {
        try (TestNode node = TestNode.start(Map.of("dtfc-permanent-deletes", "true"))) {
            TestClient web = TestClient.of(node);
            String hash = put(web, "/gone.txt", bytes("gone"));
            web.delete("/" + hash);
            Reply again = web.put("/gone.txt", bytes("gone"));

            assertThat(again.status()).isEqualTo(410);
            assertThat(again.text()).isEqualTo("410 Gone.\n");
            assertThat(web.get("/" + hash).status()).isEqualTo(404);
        }
    }

    @Test
    void limits_concurrent_requests_per_address() throws Exception {
        try (TestNode node = TestNode.start(Map.of("dtfc-transfers", "1"))) {
            TestClient web = TestClient.of(node);
            String hash = put(web, "/a.txt", bytes("a"));
            try (Socket slow = open(node, SLOW_PUT)) {
                assertThat(slow.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 100");
                Awaitility.await().untilAsserted(() -> assertThat(web.get("/" + hash).status()).isEqualTo(429));
                Reply refused = web.get("/" + hash);
                assertThat(refused.text()).isEqualTo("429 Too Many Requests.\n");
                assertThat(refused.header("Retry-After")).isNotNull();
                assertThat(web.get("/health.html").status()).isEqualTo(200);
            }
            Awaitility.await().untilAsserted(() -> assertThat(web.get("/" + hash).status()).isEqualTo(200));
            for (int i = 0; i < 3; i++) {
                web.get("/" + "0".repeat(128));
                web.get("/" + hash, "Range", "bytes=9-");
                assertThat(web.head("/" + hash).status()).as("every request releases its permit").isEqualTo(200);
            }
        }
    }

    @Test
    void size_rate_and_capacity_limits_return_errors() {
        try (TestNode node = TestNode.start(Map.of("object-bytes", "100KiB", "rate-chunks", "10"))) {
            TestClient web = TestClient.of(node);
            Reply large = web.put("/large.bin", random(102_401));
            assertThat(large.status()).isEqualTo(413);
            assertThat(large.text()).isEqualTo("413 Too Large.\n");
            for (int i = 0; i < 3; i++) {
                put(web, "/some.bin", random(70_000 + i));
            }
            assertThat(web.put("/more.bin", random(90_000)).status()).isEqualTo(429);
        }
        try (TestNode node = TestNode.start(Map.of("slots", "3"))) {
            TestClient web = TestClient.of(node);
            Reply refused = web.put("/full.bin", random(500_000));
            assertThat(refused.status()).isEqualTo(507);
            assertThat(refused.text()).isEqualTo("507 No Room.\n");
            assertThat(web.get("/" + Sha512.of(random(500_000))).status()).isEqualTo(404);
        }
    }

    @Test
    void a_truncated_body_stores_no_file() throws Exception {
        try (Socket cut = open(shared, "PUT /cut.txt HTTP/1.1\r\nHost: x\r\nContent-Length: 10\r\n\r\n12345")) {
            cut.shutdownOutput();
            assertThat(new String(cut.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1))
                    .startsWith("HTTP/1.1 500 ")
                    .endsWith("\r\n\r\nInternal server error.\n");
        }
        assertThat(TestClient.of(shared).get("/" + Sha512.of(bytes("12345"))).status()).isEqualTo(404);
        assertThat(TestClient.of(shared).put("/part.txt", bytes("x"), "Content-Range", "bytes 0-0/2").status())
                .isEqualTo(400);
    }

    @Test
    void the_first_matching_rule_sets_the_copies() {
        try (TestNode node = TestNode.start(Map.of("dtfc-copies", "*.log=1, video/*=5"))) {
            TestClient web = TestClient.of(node);
            put(web, "/a.log", bytes("a log"));
            put(web, "/a.mp4", bytes("a film"));
            put(web, "/a.txt", bytes("a text"));
            assertThat(copies(node, bytes("a log"))).isEqualTo(1);
            assertThat(copies(node, bytes("a film"))).isEqualTo(5);
            assertThat(copies(node, bytes("a text"))).isEqualTo(3);
        }
    }

    @Test
    void bytes_that_were_tampered_with_are_not_served() throws Exception {
        try (TestNode node = TestNode.start(Map.of("cache-bytes", "0"))) {
            TestClient web = TestClient.of(node);
            String hash = put(web, "/small.bin", random(1_000));
            String large = put(web, "/large.bin", random(800_000));  // more than is read before the answer begins
            node.database().execute(
                    "UPDATE apidrive.chunk_data SET data = set_byte(data, 500, get_byte(data, 500) # 1) WHERE id IN ("
                    + "'" + id(random(1_000)) + "', '" + id(Arrays.copyOfRange(random(800_000), 655_360, 720_896))
                    + "')");

            assertThat(web.get("/" + hash).status()).isEqualTo(404);
            assertThatThrownBy(() -> web.get("/" + large)).as("the connection ends before the damage")
                    .isInstanceOf(RuntimeException.class);
            assertThat(web.get("/" + large, "Range", "bytes=0-99").bytes())
                    .isEqualTo(Arrays.copyOf(random(800_000), 100));
        }
    }

    @Test
    void detects_a_forged_root_before_the_last_chunk() throws Exception {
        try (TestNode node = TestNode.start()) {
            TestClient web = TestClient.of(node);
            byte[] wanted = random(150_000);
            String hash = put(web, "/wanted.bin", wanted);
            byte[] others = random(150_001);
            byte[] root = forgedRoot(web, others, hash);
            node.database().execute("UPDATE directory.content SET root = '\\x" + Chunk.of(root).digest() + "',"
                    + " size = 150001, sha1 = decode(repeat('00', 20), 'hex'), sha256 = decode(repeat('00', 32), "
                    + "'hex')");

            assertThatThrownBy(() -> web.get("/" + hash)).isInstanceOf(RuntimeException.class);
            String answer = raw(node, "GET /" + hash + " HTTP/1.1\r\nHost: x\r\n");
            assertThat(answer).startsWith("HTTP/1.1 200 ").contains("Content-Length: 150001");
            assertThat(answer.substring(answer.indexOf("\r\n\r\n") + 4)).as("two of three leaves").hasSize(131_072);
        }
    }

    @Test
    void an_entry_pointing_to_other_bytes_is_404() throws Exception {
        try (TestNode node = TestNode.start()) {
            TestClient web = TestClient.of(node);
            String hash = put(web, "/wanted.bin", random(1_000));
            storeObject(web, random(2_000));
            node.database().execute("UPDATE directory.content SET root = '\\x" + Chunk.of(random(2_000)).digest()
                    + "'");
            assertThat(web.get("/" + hash).status()).isEqualTo(404);
        }
    }

    @Test
    void health_fails_without_a_database() throws Exception {
        try (TestNode node = TestNode.start(Map.of("pool", "5"))) {
            TestClient web = TestClient.of(node);
            node.database().execute("REVOKE SELECT ON apidrive.node FROM " + TestDatabase.RUNNER);
            Reply health = web.get("/health.html");
            assertThat(health.status()).isEqualTo(503);
            assertThat(health.text()).isEqualTo(BUSY);
        }
    }

    /** Stores {@code data} under a root that claims another SHA-512, and returns that root. */
    private static byte[] forgedRoot(TestClient web, byte[] data, String claimed) {
        TreeBuilder tree = new TreeBuilder(TreeShape.STANDARD, _ -> { });
        for (int from = 0; from < data.length; from += Chunk.MAX_BYTES) {
            byte[] leaf = Arrays.copyOfRange(data, from, Math.min(data.length, from + Chunk.MAX_BYTES));
            store(web, leaf);
            tree.leaf(Chunk.of(leaf).digest(), leaf.length);
        }
        byte[] root = tree.root(ObjectDigests.of(new byte[20], new byte[32], HexFormat.of().parseHex(claimed)));
        store(web, root);
        return root;
    }

    private static void store(TestClient web, byte[] chunk) {
        assertThat(web.put("/api/drive/chunk", chunk).status()).isEqualTo(200);
    }

    private static long copies(TestNode node, byte[] data) {
        return node.database().number("SELECT copies FROM apidrive.chunk WHERE id = '" + id(data) + "'");
    }

    private static String id(byte[] data) {
        return Chunk.of(data).id().toString();
    }

    private static String put(TestClient web, String path, byte[] data) {
        Reply answer = web.put(path, data);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return Sha512.of(data);
    }

    /** Sends raw request headers; returns the whole answer, one character for each byte. */
    private static String raw(TestNode node, String header) throws Exception {
        try (Socket socket = open(node, header + "Connection: close\r\n\r\n")) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private static Socket open(TestNode node, String request) throws Exception {
        Socket socket = new Socket("127.0.0.1", node.uri("/").getPort());
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        socket.getOutputStream().flush();
        return socket;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
