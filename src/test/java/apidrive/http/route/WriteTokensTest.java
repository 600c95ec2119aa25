package apidrive.http.route;

import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.createToken;
import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.common.job.Background;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.Secret;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One setting requires a token for every write in every protocol. */
class WriteTokensTest {
    private static final String ENTRIES = "SELECT count(*) FROM directory.entry";
    private static final byte[] DATA = random(3_000);
    private static final String CHUNK = "/api/drive/chunk/" + Chunk.of(DATA).id();
    private static final String UNKNOWN_TOKEN = "apidrive_" + "0".repeat(32) + "_" + "a".repeat(43);
    private static TestNode node;
    private static TestClient web;
    private static TestClient admin;
    private static String writer;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("public-access", "read", "cors-origins", "*"));
        web = TestClient.of(node);
        admin = adminSession(node);
        writer = createToken(admin, "writer");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource(nullValues = "-", value = {"PUT,/api/drive/chunk,-", "POST,/api/drive/chunk,-",
            "POST,/api/drive/store,-",
        "POST,/api/drive/batch/store,-", "PUT,/api/drive/object,-", "POST,/api/drive/object,-",
        "DELETE,/api/drive/object/abc,-",
        "PUT,/api/drive/files/public/a,-", "DELETE,/api/drive/files/public/a,-",
        "POST,/api/drive/upload,-", "PATCH,/api/drive/upload/x,-", "DELETE,/api/drive/upload/x,-",
        "PUT,/API/Drive/Chunk/,-", "PROPPATCH,/api/drive/slots,-",
        "POST,/upload,{\"error\":\"upload failed\"}", "POST,/sos/upload,{\"error\":\"upload failed\"}",
        "POST,/blob/abc,sign in", "POST,/sos/blob/abc,sign in", "PUT,/a.txt,401 Unauthorized.",
        "PUT,/dtfc/a.txt,401 Unauthorized.", "DELETE,/dtfc/a.txt,401 Unauthorized.",
        "PUT,/refreshpeers.html,401 Unauthorized."})
    void each_protocol_refuses_anonymous_writes_in_its_own_format(String method, String path, String expectedText) {
        Reply refused = web.call(method, path, DATA);
        assertThat(refused.status()).isEqualTo(401);
        assertThat(refused.header("WWW-Authenticate")).startsWith("Basic realm=").contains("Bearer realm=");
        if (expectedText == null) {
            assertThat(refused.header("Content-Type")).startsWith("application/problem+json");
            assertThat(refused.problem()).isEqualTo("unauthenticated");
        } else {
            assertThat(refused.header("Content-Type")).isEqualToIgnoringWhitespace("text/plain; charset=utf-8");
            assertThat(refused.text()).startsWith(expectedText);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bearer", "bearer", "Basic"})
    void a_writer_token_works_in_every_protocol(String scheme) {
        String[] authorization = {"Authorization", authorization(scheme, writer)};
        byte[] data = random(2_000 + scheme.hashCode() % 100);
        assertThat(web.put("/api/drive/chunk", data, authorization).status()).isEqualTo(200);
        assertThat(web.post("/upload", data, authorization).status()).isEqualTo(200);
        assertThat(web.post("/sos/blob/abc", data, authorization).status()).isEqualTo(200);
        assertThat(web.put("/a.txt", data, authorization).status()).isEqualTo(200);
        Reply file = web.put("/api/drive/files/public/a", data, authorization);
        assertThat(file.status()).isEqualTo(201);
        assertThat(web.delete("/api/drive/files/public/a", "Authorization", authorization[1], "Apidrive-Secret",
                file.document().text("Secret").orElseThrow()).status()).isEqualTo(204);
        String hash = web.put("/dtfc/b.txt", data, authorization).document().text("sha512").orElseThrow();
        assertThat(web.delete("/" + hash, authorization).status()).isEqualTo(200);
        Reply upload = web.call("POST", "/api/drive/upload", null, "Authorization", authorization[1],
                "Tus-Resumable", "1.0.0", "Upload-Length", "5");
        assertThat(upload.status()).isEqualTo(201);
        assertThat(web.delete(upload.header("Location"), "Authorization", authorization[1],
                "Tus-Resumable", "1.0.0").status()).isEqualTo(204);
    }

    @Test
    void reads_need_no_token() {
        web.put("/api/drive/chunk", DATA, "Authorization", authorization("Bearer", writer));
        String root = web.put("/api/drive/object", DATA, "Authorization",
                authorization("Bearer", writer)).document().text("Root").orElseThrow();
        String id = Chunk.of(DATA).id().toString();
        assertThat(web.get(CHUNK).bytes()).isEqualTo(DATA);
        assertThat(web.get("/api/drive/object/" + root).bytes()).isEqualTo(DATA);
        assertThat(web.head(CHUNK).status()).isEqualTo(200);
        assertThat(web.post("/api/drive/retrieve", "{\"Id\":\"" + id + "\"}", "Content-Type", "application/json")
                .status()).isEqualTo(200);
        assertThat(web.post("/API/Drive/Retrieve/", "{\"Id\":\"" + id + "\"}", "Content-Type", "application/json")
                .status()).isEqualTo(200);
        for (String many : List.of("retrieve", "renew")) {
            assertThat(web.post("/api/drive/batch/" + many, new byte[0], "Content-Type", "application/bson").status())
                    .isEqualTo(200);
        }
        assertThat(web.get("/blobs").status()).isEqualTo(200);
        assertThat(web.get("/health.html").status()).isEqualTo(200);
        assertThat(web.call("OPTIONS", "/api/drive/upload", null).status()).isEqualTo(204);
        assertThat(web.post("/api/peer/nothing", DATA).status()).as("peers authenticate differently").isEqualTo(404);
    }

    @Test
    void admin_tokens_can_write_but_writer_tokens_cannot_administer() {
        String token = createToken(admin, "token");
        assertThat(web.put("/api/drive/chunk", DATA, "Authorization", authorization("Bearer", token))
                .status()).isEqualTo(200);
        assertThat(web.get("/api/admin/tokens", "Authorization", authorization("Bearer", token))
                .status()).isEqualTo(200);
        assertThat(web.get("/api/admin/tokens", "Authorization", authorization("Bearer", writer)).status())
                .isEqualTo(403);
        byte[] signIn = ("{\"Token\":\"" + writer + "\"}").getBytes(UTF_8);
        assertThat(web.post("/api/admin/session", signIn, "Content-Type", "application/json").status()).isEqualTo(401);
        admin = adminSession(node);
    }

    @Test
    void a_revoked_token_is_refused_within_seconds() {
        String token = createToken(admin, "writer");
        assertThat(web.put("/api/drive/chunk", DATA, "Authorization", authorization("Bearer", token))
                .status()).isEqualTo(200);
        String id = UUID.fromString(token.substring(9, 41)
                .replaceFirst("(.{8})(.{4})(.{4})(.{4})(.{12})", "$1-$2-$3-$4-$5")).toString();
        assertThat(admin.delete("tokens/" + id).status()).isEqualTo(204);
        Awaitility.await().pollInterval(Duration.ofSeconds(3))
                .untilAsserted(() -> assertThat(
                web.put("/api/drive/chunk", DATA, "Authorization", authorization("Bearer", token))
                .status()).isEqualTo(401));
        admin = adminSession(node);
    }

    @Test
    void stores_only_the_hash_of_a_token() {
        String secret = writer.substring(42);
        assertThat(node.database().number("SELECT count(*) FROM directory.credential"
                + " WHERE NOT administers AND hash = '" + Secret.hash(secret) + "'")).isPositive();
        assertThat(node.database()
                .number("SELECT count(*) FROM directory.credential t WHERE t::text LIKE '%" + secret + "%'")).isZero();
        assertThat(node.database()
                .number("SELECT count(*) FROM directory.audit a WHERE a::text LIKE '%" + secret + "%'")).isZero();
    }

    @Test
    void wrong_tokens_do_not_hinder_valid_ones() {
        try (TestNode other = TestNode.start(Map.of("public-access", "read"))) {
            String good = createToken(adminSession(other), "writer");
            try (TestNode sibling = TestNode.start(other.database(), Map.of("public-access", "read"))) {
                TestClient there = TestClient.of(sibling);
                List<CompletableFuture<Integer>> many = IntStream.range(0, 24)
                        .mapToObj(i -> Background.supply(() ->
                        there.put("/api/drive/chunk", random(100 + i), "Authorization",
                                authorization("Bearer", good)).status())).toList();
                assertThat(many.stream().map(CompletableFuture::join)).containsOnly(200);
                for (int i = 0; i < 10; i++) {
                    assertThat(there.put("/a.txt", DATA, "Authorization",
                            authorization("Basic", UNKNOWN_TOKEN)).status()).isEqualTo(401);
                }
                assertThat(there.put("/api/drive/chunk", DATA, "Authorization",
                        authorization("Bearer", good)).status())
                        .as("a token verified earlier still works").isEqualTo(200);
            }
        }
    }

    @Test
    void refuses_basic_credentials_from_another_origin() throws IOException {
        String basic = "Authorization: " + authorization("Basic", writer);
        String authority = "127.0.0.1:" + node.uri("/").getPort();
        assertThat(raw("POST /blob/page HTTP/1.1\r\n" + basic + "\r\nOrigin: https://evil.example\r\n"))
                .startsWith("HTTP/1.1 403 ");
        assertThat(raw("POST /blob/page HTTP/1.1\r\n" + basic + "\r\nOrigin: null\r\n")).startsWith("HTTP/1.1 403 ");
        assertThat(raw("POST /blob/page HTTP/1.1\r\n" + basic + "\r\nOrigin: http://" + authority + "\r\n"))
                .startsWith("HTTP/1.1 200 ");
        assertThat(raw("POST /blob/page HTTP/1.1\r\nAuthorization: " + authorization("Bearer", writer)
                + "\r\nOrigin: https://evil.example\r\n"))
                .as("browsers never add a bearer token automatically").startsWith("HTTP/1.1 200 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/drive/files/public/../../../admin/x", "/api/drive/files/public/../../../peer/x",
        "/api/admin/../drive/files/public/x", "/api/admin/..;/drive/files/public/x",
        "/api/drive/files/public/x/../../../../../api/drive/retrieve", "//api/drive/files/public/x",
        "/api/drive/files/public/%2e%2e/%2e%2e/%2e%2e/admin/x", "/api/admin/%2e%2e/drive/chunk",
        "/api/drive;x/files/public/x",
        "/api/drive/retrieve/../chunk"})
    void path_tricks_do_not_bypass_the_token_check(String path) throws IOException {
        long before = node.database().number(ENTRIES);
        assertThat(raw("PUT " + path + " HTTP/1.1\r\n")).matches("(?s)HTTP/1.1 4\\d\\d .*").doesNotContain("\"Root\"");
        assertThat(node.database().number(ENTRIES)).isEqualTo(before);
    }

    @Test
    void accepts_a_token_imported_from_another_node() {
        try (TestNode other = TestNode.start(Map.of("public-access", "read"))) {
            TestClient there = TestClient.of(other);
            TestClient itsAdmin = adminSession(other);
            assertThat(there.put("/api/drive/chunk", DATA, "Authorization", authorization("Bearer", writer))
                    .status()).isEqualTo(401);
            Document imported = new Document().with("Name", "from there").with("Kind", "writer").with("Token", writer);
            assertThat(itsAdmin.json("POST", "tokens", imported).status()).isEqualTo(200);
            assertThat(there.put("/api/drive/chunk", DATA, "Authorization", authorization("Bearer", writer))
                    .status()).isEqualTo(200);

            assertThat(itsAdmin.json("POST", "tokens", imported).status()).as("twice").isEqualTo(400);
            for (Document wrong : List.of(new Document().with("Name", "x").with("Kind", "token").with("Token", writer),
                    new Document().with("Name", "x").with("Kind", "writer").with("Token", "guess"),
                    new Document().with("Name", "x").with("Kind", "link"))) {
                assertThat(itsAdmin.json("POST", "tokens", wrong).status()).isEqualTo(400);
            }
        }
    }

    private static String authorization(String scheme, String token) {
        return scheme + " " + (scheme.equals("Basic")
                ? Base64.getEncoder().encodeToString(("user:" + token).getBytes(UTF_8)) : token);
    }

    /** Sends these headers with a two-byte body, and returns the raw answer. */
    private static String raw(String header) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", node.uri("/").getPort())) {
            socket.getOutputStream().write((header + "Host: 127.0.0.1:" + node.uri("/").getPort()
                    + "\r\nContent-Length: 2\r\nConnection: close\r\n\r\nxy").getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
