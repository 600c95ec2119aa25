package apidrive.api.files;

import static apidrive.api.objects.Web.header;
import static apidrive.api.objects.Web.random;
import static apidrive.api.objects.Web.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import apidrive.api.accounts.Person;
import apidrive.api.admin.AdminCaller;
import apidrive.api.objects.Web;
import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.common.config.JoinToken;
import apidrive.common.config.NodeConfig;
import apidrive.common.wire.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Protocols at a node that joined by a token: it forwards their requests to the node that has the directory. */
@Timeout(120)
class ForwardedProtocolIT {
    private static final byte[] DATA = random(3_000_000);
    private static final List<String> FIELDS = List.of("Content-Type", "Content-Length", "Content-Range",
            "Content-Disposition", "ETag", "Last-Modified", "X-Colour", "X-Content-Type-Options");

    @TempDir
    private static Path folder;
    private static NodeConfig.Key key;
    private static TestNode directory;
    private static TestNode node;
    private static Web near;
    private static Web far;

    @BeforeAll
    static void start() throws Exception {
        Path file = Files.writeString(folder.resolve("key"), "a key that the nodes of this test share");
        key = new NodeConfig.Key(Files.readAllBytes(file));
        directory = TestNode.start(TestNetwork.closed(file));
        node = joined(directory);
        near = new Web(directory);
        far = new Web(node);
    }

    @AfterAll
    static void stop() {
        node.close();
        directory.close();
    }

    @Test
    void sos_clients_get_the_answers_of_the_node_with_the_directory() {
        String id = hash("SHA-1", DATA);
        HttpResponse<byte[]> upload = far.call("POST", "/upload", DATA, "X-Colour", "blue", "X-Mime-Type",
                "image/png");
        assertThat(text(upload)).isEqualTo("{\"id\":\"" + id + "\",\"status\":\"OK\",\"size\":3000000}");
        assertThat(far.call("POST", "/sos/blob/empty", new byte[0]).statusCode()).isEqualTo(200);

        assertThat(far.call("GET", "/fetch/" + id + ".png", null).body()).isEqualTo(DATA);
        assertThat(far.call("GET", "/blob/" + id, null, "Range", "bytes=70000-70009").body())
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
    void webdav_clients_get_the_answers_of_the_node_with_the_directory() {
        Person client = Person.administrator(directory).at(node);
        assertThat(client.stream("/dav/public/a;b", DATA).statusCode()).isEqualTo(201);
        assertThat(client.with("Destination", node.uri("/dav/public/moved").toString())
                .status("MOVE", "/dav/public/a;b")).isEqualTo(201);
        byte[] query = "<propfind xmlns='DAV:'><prop><unknown/></prop></propfind>".getBytes(UTF_8);

        assertThat(text(far.stream("PROPFIND", "/dav/public/", new ByteArrayInputStream(query), "Depth", "1",
                "apidrive-dav-base", "/forged"))).contains(">/dav/public/moved<", "unknown");
        assertThat(client.with("Depth", "1").status("PROPFIND", "/dav")).isEqualTo(207);
        assertSame("GET", "/dav/public/moved", "Range", "bytes=70000-70009");
        assertSame("PROPFIND", "/dav/public/moved");
        assertThat(client.status("DELETE", "/dav/public/moved")).isEqualTo(204);
    }

    @Test
    void dtfc_clients_get_the_answers_of_the_node_with_the_directory() {
        String hash = hash("SHA-512", DATA);
        assertThat(text(far.call("PUT", "/My%20Film.mp4", DATA))).contains(hash, "\"filename\":\"my-film.mp4\"");
        String empty = "/" + hash("SHA-512", new byte[0]);
        assertThat(far.call("PUT", "/dtfc/empty.txt", new byte[0]).statusCode()).isEqualTo(200);

        assertThat(far.call("GET", "/" + hash, null).body()).isEqualTo(DATA);
        assertSame("GET", "/" + hash);
        assertSame("HEAD", "/dtfc/" + hash);
        assertSame("GET", "/" + hash, "Range", "bytes=2999990-");
        assertSame("GET", "/" + hash, "Range", "bytes=3000000-");
        assertSame("GET", empty);
        assertSame("GET", "/dtfc/my-film.mp4/sha512");
        assertSame("GET", "/no/such/path");
        assertThat(far.call("DELETE", "/" + hash, null).statusCode()).isEqualTo(200);
        assertSame("GET", "/" + hash);
        assertThat(near.call("GET", "/" + hash, null).statusCode()).isEqualTo(404);
    }

    @Test
    void the_native_api_lists_no_hashes_of_objects_or_of_sos_and_dtfc_files() {
        byte[] data = random(77);
        assertThat(near.call("PUT", "/dtfc/unlisted.txt", data).statusCode()).isEqualTo(200);
        assertThat(near.call("POST", "/upload", data).statusCode()).isEqualTo(200);

        for (Web web : List.of(near, far)) {
            for (String list : List.of("files/dtfc/", "files/sos/", "files/dtfc/?recursive", "object", "name/sha1")) {
                assertThat(web.call("GET", "/api/drive/" + list, null).statusCode()).as(list).isBetween(401, 405);
            }
            assertThat(web.call("GET", "/api/drive/object/" + hash("SHA-512", data), null).body()).isEqualTo(data);
        }
    }

    @Test
    void a_dtfc_tombstone_applies_on_both_nodes_until_it_is_removed() {
        byte[] data = {1, 2, 3};
        String hash = hash("SHA-512", data);
        AdminCaller admin = new AdminCaller(directory).signedIn();
        admin.put("dtfc/tombstones/" + hash, new Document().with("Status", 403));
        for (Web web : List.of(near, far)) {
            assertThat(text(web.call("GET", "/" + hash, null))).isEqualTo("403 Forbidden.\n");
            assertThat(web.call("HEAD", "/" + hash, null).statusCode()).isEqualTo(403);
            assertThat(web.call("DELETE", "/" + hash, null).statusCode()).isEqualTo(403);
            assertThat(web.call("PUT", "/marked.txt", data).statusCode()).isEqualTo(403);
        }
        admin.put("dtfc/tombstones/" + hash, new Document().with("Status", 404));
        assertThat(text(far.call("GET", "/" + hash, null))).isEqualTo("404 Not Found.\n");
        assertThat(far.call("PUT", "/marked.txt", data).statusCode()).isEqualTo(410);

        admin.delete("dtfc/tombstones/" + hash);
        assertThat(far.call("PUT", "/marked.txt", data).statusCode()).isEqualTo(200);
        assertThat(near.call("GET", "/" + hash, null).body()).isEqualTo(data);
    }

    @Test
    void each_protocol_reports_a_directory_outage_in_its_own_format() {
        TestNode gone = TestNode.start(TestNetwork.closed(folder.resolve("key")));
        try (TestNode alone = joined(gone)) {
            gone.close();
            Web web = new Web(alone);
            assertRefused(web.call("POST", "/upload", new byte[9]), "{\"error\":\"upload failed\"}");
            assertRefused(web.call("POST", "/blob/a", new byte[9]), "failed to write to storage\n");
            assertRefused(web.call("GET", "/fetch/a", null), "the node that has the directory does not answer\n");
            assertRefused(web.call("GET", "/blobs", null), "the node that has the directory does not answer\n");
            String busy = "Service Unavailable. Try again in 2 minutes.\n";
            assertRefused(web.call("PUT", "/a.txt", new byte[9]), busy);
            assertRefused(web.call("GET", "/" + hash("SHA-512", DATA), null), busy);
        }
    }

    private static TestNode joined(TestNode first) {
        JoinToken token = new JoinToken(first.uri(""), first.uri(""), key);
        return TestNode.start(Map.of("join", token.text(), "gossip-period", "PT0.5S", "allow-private-peers", "true"));
    }

    /** Both nodes give the same answer. */
    private static void assertSame(String method, String path, String... headers) {
        HttpResponse<byte[]> expected = near.call(method, path, null, headers);
        HttpResponse<byte[]> answer = far.call(method, path, null, headers);
        assertThat(answer.statusCode()).as(path).isEqualTo(expected.statusCode());
        assertThat(answer.body()).as(path).isEqualTo(expected.body());
        assertThat(FIELDS).allSatisfy(field ->
                assertThat(header(answer, field)).as(path).isEqualTo(header(expected, field)));
    }

    private static void assertRefused(HttpResponse<byte[]> answer, String words) {
        assertThat(answer.statusCode()).as("%s", answer).isEqualTo(503);
        assertThat(text(answer)).isEqualTo(words);
        assertThat(header(answer, "Retry-After")).isNotNull();
    }

    private static String hash(String algorithm, byte[] data) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(data));
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
