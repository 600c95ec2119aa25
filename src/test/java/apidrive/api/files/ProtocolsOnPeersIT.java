package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import apidrive.app.Shared;
import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.directory.base.connection.DirectoryState;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The older protocols and WebDAV at two nodes that share a directory. */
class ProtocolsOnPeersIT {
    private static final byte[] DATA = random(3_000_000);
    private static final List<String> FIELDS = List.of("Content-Type", "Content-Length", "Content-Range",
            "Content-Disposition", "ETag", "Last-Modified", "X-Colour", "X-Content-Type-Options");

    @Shared
    private static TestNetwork network;
    private static TestNode node;
    private static TestClient near;
    private static TestClient far;

    @BeforeAll
    static void connect() {
        node = network.node(1);
        near = TestClient.of(network.node(0));
        far = TestClient.of(node);
    }

    @Test
    void sos_clients_get_the_same_answers_from_both_nodes() {
        String id = hash("SHA-1", DATA);
        Reply upload = far.post("/upload", DATA, "X-Colour", "blue", "X-Mime-Type", "image/png");
        assertThat(upload.text()).isEqualTo("{\"id\":\"" + id + "\",\"status\":\"OK\",\"size\":3000000}");
        assertThat(far.post("/sos/blob/empty", new byte[0]).status()).isEqualTo(200);

        assertThat(far.get("/fetch/" + id + ".png").bytes()).isEqualTo(DATA);
        assertThat(far.get("/blob/" + id, "Range", "bytes=70000-70009").bytes())
                .isEqualTo(Arrays.copyOfRange(DATA, 70_000, 70_010));
        assertSame("GET", "/fetch/" + id);
        assertSame("HEAD", "/fetch/" + id);
        assertSame("GET", "/blob/" + id, "Range", "bytes=70000-70009");
        assertSame("GET", "/blob/empty");
        assertSame("GET", "/sos/blobs");
        assertSame("GET", "/blob/unknown");
        assertSame("GET", "/fetch/unknown");
        assertSame("GET", "/blob/NoId");
        assertSame("DELETE", "/blob/empty");
        assertSame("GET", "/sos/unknown/path?a=b");
    }

    @Test
    void webdav_clients_get_the_same_answers_from_both_nodes() {
        TestClient client = administrator(node);
        assertThat(client.stream("PUT", "/dav/public/a;b", new ByteArrayInputStream(DATA)).status()).isEqualTo(201);
        assertThat(client.with("Destination", node.uri("/dav/public/moved").toString())
                .status("MOVE", "/dav/public/a;b")).isEqualTo(201);
        byte[] query = "<propfind xmlns='DAV:'><prop><unknown/></prop></propfind>".getBytes(UTF_8);

        assertThat(far.stream("PROPFIND", "/dav/public/", new ByteArrayInputStream(query), "Depth", "1").text())
                .contains(">/dav/public/moved<", "unknown");
        assertThat(client.with("Depth", "1").status("PROPFIND", "/dav")).isEqualTo(207);
        assertSame("GET", "/dav/public/moved", "Range", "bytes=70000-70009");
        assertSame("PROPFIND", "/dav/public/moved");
        assertThat(client.status("DELETE", "/dav/public/moved")).isEqualTo(204);
    }

    @Test
    void dtfc_clients_get_the_same_answers_from_both_nodes() {
        String hash = hash("SHA-512", DATA);
        assertThat(far.put("/My%20Film.mp4", DATA).text()).contains(hash, "\"filename\":\"my-film.mp4\"");
        String empty = "/" + hash("SHA-512", new byte[0]);
        assertThat(far.put("/dtfc/empty.txt", new byte[0]).status()).isEqualTo(200);

        assertThat(far.get("/" + hash).bytes()).isEqualTo(DATA);
        assertSame("GET", "/" + hash);
        assertSame("HEAD", "/dtfc/" + hash);
        assertSame("GET", "/" + hash, "Range", "bytes=2999990-");
        assertSame("GET", "/" + hash, "Range", "bytes=3000000-");
        assertSame("GET", empty);
        assertSame("GET", "/dtfc/my-film.mp4/sha512");
        assertSame("GET", "/no/such/path");
        assertThat(far.delete("/" + hash).status()).isEqualTo(200);
        assertSame("GET", "/" + hash);
        assertThat(near.get("/" + hash).status()).isEqualTo(404);
    }

    @Test
    void the_native_api_lists_no_hashes_of_objects_or_of_sos_and_dtfc_files() {
        byte[] data = random(77);
        assertThat(near.put("/dtfc/unlisted.txt", data).status()).isEqualTo(200);
        assertThat(near.post("/upload", data).status()).isEqualTo(200);

        for (TestClient web : List.of(near, far)) {
            for (String list : List.of("files/dtfc/", "files/sos/", "files/dtfc/?recursive", "object", "name/sha1")) {
                assertThat(web.get("/api/drive/" + list).status()).as(list).isBetween(401, 405);
            }
            assertThat(web.get("/api/drive/object/" + hash("SHA-512", data)).bytes()).isEqualTo(data);
        }
    }

    @Test
    void a_dtfc_tombstone_applies_on_both_nodes_until_it_is_removed() {
        byte[] data = {1, 2, 3};
        String hash = hash("SHA-512", data);
        TestClient admin = adminSession(network.node(0));
        admin.json("PUT", "dtfc/tombstones/" + hash, "Status", 403);
        for (TestClient web : List.of(near, far)) {
            assertThat(web.get("/" + hash).text()).isEqualTo("403 Forbidden.\n");
            assertThat(web.head("/" + hash).status()).isEqualTo(403);
            assertThat(web.delete("/" + hash).status()).isEqualTo(403);
            assertThat(web.put("/marked.txt", data).status()).isEqualTo(403);
        }
        admin.json("PUT", "dtfc/tombstones/" + hash, "Status", 404);
        assertThat(far.get("/" + hash).text()).isEqualTo("404 Not Found.\n");
        assertThat(far.put("/marked.txt", data).status()).isEqualTo(410);

        admin.delete("dtfc/tombstones/" + hash);
        assertThat(far.put("/marked.txt", data).status()).isEqualTo(200);
        assertThat(near.get("/" + hash).bytes()).isEqualTo(data);
    }

    @Test
    void each_protocol_reports_a_directory_outage_in_its_own_format() {
        Map<String, String> settings = new HashMap<>(TestNetwork.closed(TestNode.NETWORK_KEY_FILE));
        try (TestDatabase unusable = TestDatabase.forDirectory()) {
            unusable.execute("INSERT INTO directory.identity (id, encrypted_key) VALUES (gen_random_uuid(), '')");
            settings.putAll(unusable.directorySettings());
            try (TestNode alone = TestNode.start(settings)) {
                TestClient web = TestClient.of(alone);
                assertRefused(web.post("/upload", new byte[9]), "{\"error\":\"upload failed\"}");
                assertRefused(web.post("/blob/a", new byte[9]), "failed to write to storage\n");
                assertRefused(web.get("/fetch/a"), DirectoryState.WRONG_KEY.reason());
                assertRefused(web.get("/blobs"), DirectoryState.WRONG_KEY.reason());
                String busy = "Service Unavailable. Try again in 2 minutes.\n";
                assertRefused(web.put("/a.txt", new byte[9]), busy);
                assertRefused(web.get("/" + hash("SHA-512", DATA)), busy);
            }
        }
    }

    /** Both nodes give the same answer. */
    private static void assertSame(String method, String path, String... headers) {
        Reply expected = near.call(method, path, null, headers);
        Reply answer = far.call(method, path, null, headers);
        assertThat(answer.status()).as(path).isEqualTo(expected.status());
        assertThat(answer.bytes()).as(path).isEqualTo(expected.bytes());
        assertThat(FIELDS).allSatisfy(field ->
                assertThat(answer.header(field)).as(path).isEqualTo(expected.header(field)));
    }

    private static void assertRefused(Reply answer, String words) {
        assertThat(answer.status()).as("%s", answer).isEqualTo(503);
        assertThat(answer.text()).startsWith(words);
        assertThat(answer.header("Retry-After")).isNotNull();
    }

    private static String hash(String algorithm, byte[] data) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(data));
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
