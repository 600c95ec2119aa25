package apidrive.api.objects;

import static apidrive.testing.TestFiles.storeObject;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

import apidrive.app.TestNode;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestReader;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.TreeBuilder;
import apidrive.common.tree.TreeShape;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import apidrive.testing.Thorough;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects as ordinary HTTP tools see them. */
class ObjectTest {
    private static final String TRANSFERS = "apidrive_gate_running{class=\"transfer\"}";
    private static final String PATH = "/api/drive/object";
    private static final byte[] DATA = TestFiles.random(300_000);
    private static final String TAG = '"' + sha("SHA-256", DATA) + '"';

    private static TestNode node;
    private static TestClient web;
    private static String root;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        web = TestClient.of(node);
        root = storeObject(web, DATA, "Content-Type", "image/png", "Content-Disposition",
                "attachment; filename*=UTF-8''na%C3%AFve.png");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537, 200_000})
    void stores_and_returns_objects_of_any_size_with_digests(int size) {
        byte[] data = TestFiles.random(size);
        Reply put = web.put(PATH, data);
        Document stored = put.document();
        String root = stored.text("Root").orElseThrow();

        assertThat(put.status()).isEqualTo(201);
        assertThat(put.header("Location")).isEqualTo("/api/drive/object/" + root);
        assertThat(put.header("ETag")).isEqualTo('"' + sha("SHA-256", data) + '"');
        assertThat(stored.number("Size")).hasValue(size);
        assertThat(stored.text("Sha1")).contains(sha("SHA-1", data));
        assertThat(stored.text("Sha256")).contains(sha("SHA-256", data));
        assertThat(stored.text("Sha512")).contains(sha("SHA-512", data));
        assertThat(stored.text("RootDigest").flatMap(Digest::parse).map(ChunkId::of).map(ChunkId::toString))
                .contains(root);
        Reply got = web.get(PATH + "/" + root);
        assertThat(got.status()).isEqualTo(200);
        assertThat(got.bytes()).isEqualTo(data);
        assertThat(got.header("Content-Length")).isEqualTo(Integer.toString(size));
        assertThat(web.stream("POST", PATH, new ByteArrayInputStream(data)).document().text("Root")).contains(root);
    }

    @Thorough
    @Test
    void reads_objects_at_the_capacity_of_one_tree_node() throws Exception {
        int capacity = (int) TreeShape.STANDARD.capacity(1);
        for (int size : new int[] {capacity, capacity + 1}) {
            GeneratedBytes data = new GeneratedBytes(size);
            Document stored = web.stream("PUT", PATH, data).document();
            String root = stored.text("Root").orElseThrow();
            assertThat(stored.text("Sha256")).contains(HexFormat.of().formatHex(data.digest.digest()));

            try (InputStream in = web.uri(PATH + "/" + root).toURL().openStream()) {
                MessageDigest digest = MessageDigest.getInstance("SHA-256");
                byte[] buffer = new byte[1 << 16];
                for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                    digest.update(buffer, 0, read);
                }
                assertThat(HexFormat.of().formatHex(digest.digest())).isEqualTo(stored.text("Sha256").orElseThrow());
            }
            assertThat(web.get(PATH + "/" + root, "Range", "bytes=" + (capacity - 10) + "-").bytes())
                    .isEqualTo(GeneratedBytes.bytes(capacity - 10, size));
        }
    }

    @Thorough
    @Test
    void serves_length_and_ranges_beyond_two_gib() throws Exception {
        byte[] leaf = TestFiles.random(65_536);
        web.put("/api/drive/chunk", leaf);
        List<ChunkId> nodes = new ArrayList<>();
        TreeBuilder tree = new TreeBuilder(TreeShape.STANDARD,
                inner -> nodes.add(web.put("/api/drive/chunk", inner).document().id("Id").orElseThrow()));
        while (tree.bytes() <= 3L << 30) {
            boolean isOther = tree.bytes() == 1 << 30;  // makes one tree node unique
            tree.leaf(isOther ? Digest.of(new byte[1]) : Digest.of(leaf), leaf.length);
        }
        String size = Long.toString(tree.bytes());
        byte[] top = tree.root(ObjectDigests.of(new byte[20], new byte[32], new byte[64]));
        String large = PATH + "/" + web.put("/api/drive/chunk", top).document().text("Id").orElseThrow();
        node.database().loseChunk(nodes.get(8));

        assertThat(web.head(large).header("Content-Length")).isEqualTo(size);
        Reply end = web.get(large, "Range", "bytes=3221225472-3221290999");
        assertThat(end.header("Content-Range")).isEqualTo("bytes 3221225472-3221290999/" + size);
        assertThat(end.bytes()).isEqualTo(Arrays.copyOf(leaf, 65_528));
        URLConnection whole = web.uri(large).toURL().openConnection();
        assertThat(whole.getHeaderField("Content-Length")).isEqualTo(size);
        try (InputStream in = whole.getInputStream()) {
            assertThat(in.readNBytes(65_536)).isEqualTo(leaf);
        }
        assertThatThrownBy(() -> web.get(large + ".apidrive")).as("a lost tree node aborts the manifest")
                .hasMessageContaining("chunked transfer encoding");
    }

    @Test
    void head_returns_the_same_headers_as_get() {
        Reply get = web.get(PATH + "/" + root);
        Reply head = web.head(PATH + "/" + root);

        assertThat(head.bytes()).isEmpty();
        for (String field : List.of("Content-Length", "Content-Type", "ETag", "Accept-Ranges", "Cache-Control",
                "Content-Disposition",
                "Repr-Digest", "X-Content-Type-Options", "Content-Security-Policy")) {
            assertThat(head.header(field)).as(field).isNotNull().isEqualTo(get.header(field));
        }
        assertThat(get.header("Content-Type")).isEqualTo("image/png");
        assertThat(get.header("Content-Disposition"))
                .isEqualTo("inline; filename=\"na_ve.png\"; filename*=UTF-8''na%C3%AFve.png");
        assertThat(get.header("Repr-Digest")).startsWith("sha-256=:"
                + Base64.getEncoder().encodeToString(HexFormat.of().parseHex(sha("SHA-256", DATA))) + ":, sha-512=:");
        assertThat(get.header("ETag")).isEqualTo(TAG);
    }

    @Test
    void random_ranges_return_the_right_bytes() {
        Random random = new Random(11);
        for (int i = 0; i < 200; i++) {
            int from = random.nextInt(DATA.length);
            int to = from + random.nextInt(DATA.length - from);
            Reply answer = web.get(PATH + "/" + root, "Range", "bytes=" + from + "-" + to);

            assertThat(answer.status()).isEqualTo(206);
            assertThat(answer.header("Content-Range")).isEqualTo("bytes " + from + "-" + to + "/" + DATA.length);
            assertThat(answer.bytes()).isEqualTo(Arrays.copyOfRange(DATA, from, to + 1));
        }
    }

    @Test
    void several_ranges_return_a_multipart_body() {
        Reply answer = web.get(PATH + "/" + root, "Range", "bytes=0-9,65530-65545,299990-");
        String type = answer.header("Content-Type");
        String boundary = type.substring(type.indexOf("boundary=") + 9);
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        int[][] spans = {{0, 9}, {65_530, 65_545}, {299_990, 299_999}};
        for (int[] span : spans) {
            expected.writeBytes(((span[0] == 0 ? "" : "\r\n") + "--" + boundary
                    + "\r\nContent-Type: image/png\r\nContent-Range: bytes "
                    + span[0] + "-" + span[1] + "/300000\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            expected.writeBytes(Arrays.copyOfRange(DATA, span[0], span[1] + 1));
        }
        expected.writeBytes(("\r\n--" + boundary + "--\r\n").getBytes(StandardCharsets.US_ASCII));

        assertThat(answer.status()).isEqualTo(206);
        assertThat(type).startsWith("multipart/byteranges; boundary=");
        assertThat(answer.headers().allValues("Content-Type")).hasSize(1);
        assertThat(answer.bytes()).isEqualTo(expected.toByteArray());
        assertThat(answer.header("Content-Length")).isEqualTo(Integer.toString(expected.size()));
    }

    @Test
    void refuses_unsatisfiable_ranges_and_honours_if_range() {
        Reply beyond = web.get(PATH + "/" + root, "Range", "bytes=300000-");

        assertThat(beyond.problem()).isEqualTo("range-not-satisfiable");
        assertThat(beyond.header("Content-Range")).isEqualTo("bytes */300000");
        assertThat(web.get(PATH + "/" + root, "Range", "bytes=0-1", "If-Range", TAG).status()).isEqualTo(206);
        assertThat(web.get(PATH + "/" + root, "Range", "bytes=0-1", "If-Range", "\"x\"").status()).isEqualTo(200);
        assertThat(web.get(PATH + "/" + root, "Range", "bytes=0-1", "If-Range", "W/" + TAG).status()).isEqualTo(200);
        assertThat(web.head(PATH + "/" + root, "Range", "bytes=0-1").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"If-None-Match,T,304", "If-None-Match,*,304", "If-None-Match,W/T,304", "If-None-Match,'\"x\", T',304",
        "If-None-Match,\"x\",200", "If-Match,T,200", "If-Match,*,200", "If-Match,\"x\",412"})
    void honours_conditional_reads(String field, String value, int status) {
        for (String method : List.of("GET", "HEAD")) {
            Reply answer = web.call(method, PATH + "/" + root, null, field, value.replace("T", TAG));
            assertThat(answer.status()).as(method).isEqualTo(status);
            if (status == 304) {
                assertThat(answer.header("ETag")).isEqualTo(TAG);
                assertThat(answer.bytes()).isEmpty();
            }
        }
    }

    @Test
    void a_conditional_write_refuses_an_existing_object() {
        byte[] data = TestFiles.random(70_001);
        String tag = '"' + sha("SHA-256", data) + '"';
        assertThat(web.put(PATH, data, "If-None-Match", tag).status()).isEqualTo(201);

        assertThat(web.put(PATH, data, "If-None-Match", tag).problem()).isEqualTo("precondition-failed");
        assertThat(web.put(PATH, new byte[0], "If-None-Match", tag).problem()).as("before the body is read")
                .isEqualTo("precondition-failed");
        assertThat(web.put(PATH, data, "If-None-Match", "*").problem()).isEqualTo("precondition-failed");
        assertThat(web.put(PATH, TestFiles.random(70_002), "If-None-Match", "*").status()).isEqualTo(201);
        assertThat(web.put(PATH, data, "If-None-Match", TAG.replace('a', 'b')).status()).isEqualTo(201);
    }

    @Test
    void refuses_bytes_that_do_not_match_the_digest() {
        String right = "sha-256=:" + Base64.getEncoder()
                .encodeToString(HexFormat.of().parseHex(sha("SHA-256", "right".getBytes()))) + ":";

        assertThat(web.put(PATH, "right".getBytes(), "Content-Digest", right).status()).isEqualTo(201);
        assertThat(web.put(PATH, "right".getBytes(), "Repr-Digest", "sha-512=:x:, " + right).status()).isEqualTo(201);
        assertThat(web.put(PATH, "wrong".getBytes(), "Content-Digest", right).problem()).isEqualTo("digest-mismatch");
        assertThat(web.put(PATH, "wrong".getBytes(), "Content-Digest", "sha-256=:AAAA:").problem())
                .isEqualTo("malformed");
        assertThat(node.database().number("SELECT count(*) FROM apidrive.object WHERE sha1 = '\\x"
                + sha("SHA-1", "wrong".getBytes()) + "'")).isZero();
    }

    @Test
    void scriptable_content_is_a_sandboxed_download() {
        String page = storeObject(web, "<script>alert(1)</script>".getBytes(), "Content-Type",
                "text/html; charset=utf-8");
        Reply got = web.get(PATH + "/" + page);

        assertThat(got.header("Content-Type")).isEqualToIgnoringWhitespace("text/html; charset=utf-8");
        assertThat(got.header("Content-Disposition")).isEqualTo("attachment");
        assertThat(got.header("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(got.header("Content-Security-Policy")).isEqualTo("sandbox");
        assertThat(web.get(PATH + "/" + root + "?download&name=other.png").header("Content-Disposition"))
                .isEqualTo("attachment; filename=\"other.png\"");
    }

    @Test
    void accepts_a_name_parameter_and_the_default_type_of_curl() {
        Reply answer = web.post(PATH + "?name=a%20b.txt", "a=1".getBytes(), "Content-Type",
                "application/x-www-form-urlencoded");

        assertThat(answer.document().text("FileName")).contains("a b.txt");
        assertThat(answer.document().text("MediaType")).contains("application/octet-stream");
        assertThat(answer.document().number("Size")).hasValue(3);
        assertThat(web.post(PATH + "?name=a%0Ab", new byte[1]).problem()).isEqualTo("malformed");
    }

    @Test
    void the_manifest_lists_every_chunk_and_its_server() throws Exception {
        Reply answer = web.get(PATH + "/" + root + ".apidrive");
        List<Manifest> files = ManifestReader.read(new ByteArrayInputStream(answer.bytes()));
        Manifest file = files.get(0);

        assertThat(files).hasSize(1);
        assertThat(file.name()).isEqualTo("naïve.png");
        assertThat(file.length()).isEqualTo(DATA.length);
        assertThat(file.endpoints()).containsExactly(node.uri("/api/drive/retrieve"));
        for (int order = 0; order < file.count(); order++) {
            assertThat(file.accepts(order,
                    Arrays.copyOfRange(DATA, order * 65_536, Math.min(DATA.length, (order + 1) * 65_536)))).isTrue();
        }
        assertThat(answer.header("Content-Disposition")).contains("naïve.png.apidrive".replace("ï", "%C3%AF"));
    }

    @Test
    void a_chunk_is_a_small_object_and_a_false_root_is_refused() {
        String chunk = web.put("/api/drive/chunk", TestFiles.random(500)).document().text("Id").orElseThrow();
        byte[] forged = web.get("/api/drive/chunk/" + root).bytes().clone();
        forged[20] = 1;
        String forgedId = web.put("/api/drive/chunk", forged).document().text("Id").orElseThrow();

        assertThat(web.get(PATH + "/" + chunk).bytes()).isEqualTo(TestFiles.random(500));
        assertThat(storeObject(web, TestFiles.random(500))).isEqualTo(chunk);
        assertThat(web.get(PATH + "/" + Chunk.of(new byte[] {7}).id()).problem()).isEqualTo("object-not-found");
        assertThat(web.head(PATH + "/" + Chunk.of(new byte[] {7}).id()).status()).isEqualTo(404);
        assertThat(web.get(PATH + "/no-guid").problem()).isEqualTo("malformed");
        assertThat(web.get(PATH + "/" + forgedId).problem()).isEqualTo("malformed");
    }

    @Test
    void a_forged_root_cannot_block_a_conditional_write() {
        byte[] wanted = TestFiles.random(4_321);
        byte[] forged = web.get("/api/drive/chunk/" + root).bytes().clone();
        System.arraycopy(HexFormat.of().parseHex(sha("SHA-256", wanted)), 0, forged, 52, 32);
        String forgedId = web.put("/api/drive/chunk", forged).document().text("Id").orElseThrow();
        assertThat(web.get(PATH + "/" + forgedId).header("ETag")).contains(sha("SHA-256", wanted));

        assertThat(web.put(PATH, wanted, "If-None-Match", '"' + sha("SHA-256", wanted) + '"').status()).isEqualTo(201);
    }

    @Test
    void a_forged_root_is_not_found_by_its_claimed_hashes() {
        byte[] wanted = TestFiles.random(4_322);
        String sha1 = sha("SHA-1", wanted);
        String sha512 = sha("SHA-512", wanted);
        byte[] forged = web.get("/api/drive/chunk/" + root).bytes().clone();
        System.arraycopy(HexFormat.of().parseHex(sha1 + sha("SHA-256", wanted) + sha512), 0, forged, 32, 20 + 32 + 64);
        String forgedId = web.put("/api/drive/chunk", forged).document().text("Id").orElseThrow();
        Reply file = web.call("PUT", "/api/drive/files/public/forged?root=" + forgedId, null);
        assertThat(file.status()).as(file.text()).isEqualTo(404);

        List<String> paths = List.of(PATH + "/" + sha1, PATH + "/" + sha("SHA-256", wanted), PATH + "/" + sha512,
                "/fetch/" + sha1, "/blob/" + sha1, "/" + sha512);
        assertThat(paths).allSatisfy(path -> assertThat(web.get(path).status()).isEqualTo(404));
        storeObject(web, wanted);
        assertThat(paths).allSatisfy(path -> assertThat(web.get(path).bytes()).isEqualTo(wanted));
    }

    @Test
    void a_lost_chunk_gives_an_error_or_aborts_the_download() throws Exception {
        byte[] data = TestFiles.random(3_000_000);
        String lost = storeObject(web, data);
        node.database().loseChunk(Chunk.of(Arrays.copyOfRange(data, 40 * 65_536, 41 * 65_536)).id());

        assertThat(web.get(PATH + "/" + lost, "Range", "bytes=" + 40 * 65_536 + "-").problem())
                .isEqualTo("chunk-not-found");
        assertThat(web.get(PATH + "/" + lost, "Range", "bytes=0-99999").bytes())
                .isEqualTo(Arrays.copyOf(data, 100_000));
        assertThatThrownBy(() -> web.get(PATH + "/" + lost)).hasMessageContaining("content-length: 3000000");
    }

    @Test
    void refuses_a_multipart_form() {
        assertThat(web.post(PATH, new byte[3], "Content-Type", "multipart/form-data; boundary=x").problem())
                .isEqualTo("unsupported-media-type");
    }

    @Test
    void an_aborted_upload_creates_no_object() throws Exception {
        List<String> before = node.database().texts("SELECT root FROM apidrive.object");
        try (Socket socket = new Socket("127.0.0.1", web.uri("/").getPort())) {
            OutputStream out = socket.getOutputStream();
            out.write(("PUT " + PATH + " HTTP/1.1\r\nHost: x\r\nContent-Length: 1000000\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            out.write(TestFiles.random(500_000));
            out.flush();
        }

        assertThat(web.get(PATH + "/" + root).bytes()).isEqualTo(DATA);
        assertThat(node.database().texts("SELECT root FROM apidrive.object")).isSubsetOf(before);
        Awaitility.await().untilAsserted(() -> assertThat(web.metric(TRANSFERS)).isZero());
    }

    @Test
    void stops_reading_when_the_client_disconnects() throws Exception {
        String large = web.stream("PUT", PATH, new GeneratedBytes(64 << 20)).document().text("Root").orElseThrow();
        try (Socket socket = new Socket("127.0.0.1", web.uri("/").getPort())) {
            socket.getOutputStream().write(("GET " + PATH + "/" + large + " HTTP/1.1\r\nHost: x\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readNBytes(100_000)).hasSize(100_000);
            assertThat(web.metric(TRANSFERS)).isPositive();
        }
        Awaitility.await().untilAsserted(() -> assertThat(web.metric(TRANSFERS)).isZero());
    }

    @Test
    void refuses_partial_and_malformed_uploads() {
        assertThat(web.put(PATH, new byte[3], "Content-Range", "bytes 3-5/6").problem()).isEqualTo("malformed");
        assertThat(web.put(PATH + "?copies=9", new byte[3]).problem()).isEqualTo("malformed");
    }

    private static String sha(String algorithm, byte[] data) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(data));
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
