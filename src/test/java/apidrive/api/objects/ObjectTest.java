package apidrive.api.objects;

import static apidrive.api.objects.Web.document;
import static apidrive.api.objects.Web.header;
import static apidrive.api.objects.Web.problem;
import static apidrive.api.objects.Web.random;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URLConnection;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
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
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects as ordinary HTTP tools see them. */
class ObjectTest {
    private static final String PATH = "/api/drive/object";
    private static final byte[] DATA = random(300_000);
    private static final String TAG = '"' + sha("SHA-256", DATA) + '"';

    private static TestNode node;
    private static Web web;
    private static String root;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        web = new Web(node);
        root = web.store(DATA, "Content-Type", "image/png", "Content-Disposition",
                "attachment; filename*=UTF-8''na%C3%AFve.png");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537, 200_000})
    void stores_and_returns_objects_of_any_size_with_digests(int size) {
        byte[] data = random(size);
        HttpResponse<byte[]> put = web.call("PUT", PATH, data);
        Document stored = document(put);
        String root = stored.text("Root").orElseThrow();

        assertThat(put.statusCode()).isEqualTo(201);
        assertThat(header(put, "Location")).isEqualTo("/api/drive/object/" + root);
        assertThat(header(put, "ETag")).isEqualTo('"' + sha("SHA-256", data) + '"');
        assertThat(stored.number("Size")).hasValue(size);
        assertThat(stored.text("Sha1")).contains(sha("SHA-1", data));
        assertThat(stored.text("Sha256")).contains(sha("SHA-256", data));
        assertThat(stored.text("Sha512")).contains(sha("SHA-512", data));
        assertThat(stored.text("RootDigest").flatMap(Digest::parse).map(ChunkId::of).map(ChunkId::toString))
                .contains(root);
        HttpResponse<byte[]> got = web.call("GET", PATH + "/" + root, null);
        assertThat(got.statusCode()).isEqualTo(200);
        assertThat(got.body()).isEqualTo(data);
        assertThat(header(got, "Content-Length")).isEqualTo(Integer.toString(size));
        assertThat(document(web.stream("POST", PATH, new ByteArrayInputStream(data))).text("Root")).contains(root);
    }

    @Test
    void reads_objects_at_the_capacity_of_one_tree_node() throws Exception {
        int capacity = (int) TreeShape.STANDARD.capacity(1);
        for (int size : new int[] {capacity, capacity + 1}) {
            GeneratedBytes data = new GeneratedBytes(size);
            Document stored = document(web.stream("PUT", PATH, data));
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
            assertThat(web.call("GET", PATH + "/" + root, null, "Range", "bytes=" + (capacity - 10) + "-").body())
                    .isEqualTo(GeneratedBytes.bytes(capacity - 10, size));
        }
    }

    @Test
    void serves_length_and_ranges_beyond_two_gib() throws Exception {
        byte[] leaf = random(65_536);
        web.call("PUT", "/api/drive/chunk", leaf);
        List<ChunkId> nodes = new ArrayList<>();
        TreeBuilder tree = new TreeBuilder(TreeShape.STANDARD,
                inner -> nodes.add(document(web.call("PUT", "/api/drive/chunk", inner)).id("Id").orElseThrow()));
        while (tree.bytes() <= 3L << 30) {
            boolean isOther = tree.bytes() == 1 << 30;  // makes one tree node unique
            tree.leaf(isOther ? Digest.of(new byte[1]) : Digest.of(leaf), leaf.length);
        }
        String size = Long.toString(tree.bytes());
        byte[] top = tree.root(ObjectDigests.of(new byte[20], new byte[32], new byte[64]));
        String large = PATH + "/" + document(web.call("PUT", "/api/drive/chunk", top)).text("Id").orElseThrow();
        node.database().loseChunk(nodes.get(8));

        assertThat(header(web.call("HEAD", large, null), "Content-Length")).isEqualTo(size);
        HttpResponse<byte[]> end = web.call("GET", large, null, "Range", "bytes=3221225472-3221290999");
        assertThat(header(end, "Content-Range")).isEqualTo("bytes 3221225472-3221290999/" + size);
        assertThat(end.body()).isEqualTo(Arrays.copyOf(leaf, 65_528));
        URLConnection whole = web.uri(large).toURL().openConnection();
        assertThat(whole.getHeaderField("Content-Length")).isEqualTo(size);
        try (InputStream in = whole.getInputStream()) {
            assertThat(in.readNBytes(65_536)).isEqualTo(leaf);
        }
        assertThatThrownBy(() -> web.call("GET", large + ".apidrive", null)).as("a lost tree node aborts the manifest")
                .hasMessageContaining("chunked transfer encoding");
    }

    @Test
    void head_returns_the_same_headers_as_get() {
        HttpResponse<byte[]> get = web.call("GET", PATH + "/" + root, null);
        HttpResponse<byte[]> head = web.call("HEAD", PATH + "/" + root, null);

        assertThat(head.body()).isEmpty();
        for (String field : List.of("Content-Length", "Content-Type", "ETag", "Accept-Ranges", "Cache-Control",
                "Content-Disposition",
                "Repr-Digest", "X-Content-Type-Options", "Content-Security-Policy")) {
            assertThat(header(head, field)).as(field).isNotNull().isEqualTo(header(get, field));
        }
        assertThat(header(get, "Content-Type")).isEqualTo("image/png");
        assertThat(header(get, "Content-Disposition"))
                .isEqualTo("inline; filename=\"na_ve.png\"; filename*=UTF-8''na%C3%AFve.png");
        assertThat(header(get, "Repr-Digest")).startsWith("sha-256=:"
                + Base64.getEncoder().encodeToString(HexFormat.of().parseHex(sha("SHA-256", DATA))) + ":, sha-512=:");
        assertThat(header(get, "ETag")).isEqualTo(TAG);
    }

    @Test
    void random_ranges_return_the_right_bytes() {
        Random random = new Random(11);
        for (int i = 0; i < 200; i++) {
            int from = random.nextInt(DATA.length);
            int to = from + random.nextInt(DATA.length - from);
            HttpResponse<byte[]> answer = web.call("GET", PATH + "/" + root, null, "Range",
                    "bytes=" + from + "-" + to);

            assertThat(answer.statusCode()).isEqualTo(206);
            assertThat(header(answer, "Content-Range")).isEqualTo("bytes " + from + "-" + to + "/" + DATA.length);
            assertThat(answer.body()).isEqualTo(Arrays.copyOfRange(DATA, from, to + 1));
        }
    }

    @Test
    void several_ranges_return_a_multipart_body() {
        HttpResponse<byte[]> answer = web.call("GET", PATH + "/" + root, null, "Range",
                "bytes=0-9,65530-65545,299990-");
        String type = header(answer, "Content-Type");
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

        assertThat(answer.statusCode()).isEqualTo(206);
        assertThat(type).startsWith("multipart/byteranges; boundary=");
        assertThat(answer.headers().allValues("Content-Type")).hasSize(1);
        assertThat(answer.body()).isEqualTo(expected.toByteArray());
        assertThat(header(answer, "Content-Length")).isEqualTo(Integer.toString(expected.size()));
    }

    @Test
    void refuses_unsatisfiable_ranges_and_honours_if_range() {
        HttpResponse<byte[]> beyond = web.call("GET", PATH + "/" + root, null, "Range", "bytes=300000-");

        assertThat(problem(beyond)).isEqualTo("range-not-satisfiable");
        assertThat(header(beyond, "Content-Range")).isEqualTo("bytes */300000");
        assertThat(web.call("GET", PATH + "/" + root, null, "Range", "bytes=0-1", "If-Range", TAG).statusCode())
                .isEqualTo(206);
        assertThat(web.call("GET", PATH + "/" + root, null, "Range", "bytes=0-1", "If-Range", "\"x\"").statusCode())
                .isEqualTo(200);
        assertThat(web.call("GET", PATH + "/" + root, null, "Range", "bytes=0-1", "If-Range", "W/" + TAG).statusCode())
                .isEqualTo(200);
        assertThat(web.call("HEAD", PATH + "/" + root, null, "Range", "bytes=0-1").statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"If-None-Match,T,304", "If-None-Match,*,304", "If-None-Match,W/T,304", "If-None-Match,'\"x\", T',304",
        "If-None-Match,\"x\",200", "If-Match,T,200", "If-Match,*,200", "If-Match,\"x\",412"})
    void honours_conditional_reads(String field, String value, int status) {
        for (String method : List.of("GET", "HEAD")) {
            HttpResponse<byte[]> answer = web.call(method, PATH + "/" + root, null, field, value.replace("T", TAG));
            assertThat(answer.statusCode()).as(method).isEqualTo(status);
            if (status == 304) {
                assertThat(header(answer, "ETag")).isEqualTo(TAG);
                assertThat(answer.body()).isEmpty();
            }
        }
    }

    @Test
    void a_conditional_write_refuses_an_existing_object() {
        byte[] data = random(70_001);
        String tag = '"' + sha("SHA-256", data) + '"';
        assertThat(web.call("PUT", PATH, data, "If-None-Match", tag).statusCode()).isEqualTo(201);

        assertThat(problem(web.call("PUT", PATH, data, "If-None-Match", tag))).isEqualTo("precondition-failed");
        assertThat(problem(web.call("PUT", PATH, new byte[0], "If-None-Match", tag))).as("before the body is read")
                .isEqualTo("precondition-failed");
        assertThat(problem(web.call("PUT", PATH, data, "If-None-Match", "*"))).isEqualTo("precondition-failed");
        assertThat(web.call("PUT", PATH, random(70_002), "If-None-Match", "*").statusCode()).isEqualTo(201);
        assertThat(web.call("PUT", PATH, data, "If-None-Match", TAG.replace('a', 'b')).statusCode()).isEqualTo(201);
    }

    @Test
    void refuses_bytes_that_do_not_match_the_digest() {
        String right = "sha-256=:" + Base64.getEncoder()
                .encodeToString(HexFormat.of().parseHex(sha("SHA-256", "right".getBytes()))) + ":";

        assertThat(web.call("PUT", PATH, "right".getBytes(), "Content-Digest", right).statusCode()).isEqualTo(201);
        assertThat(web.call("PUT", PATH, "right".getBytes(), "Repr-Digest", "sha-512=:x:, " + right).statusCode())
                .isEqualTo(201);
        assertThat(problem(web.call("PUT", PATH, "wrong".getBytes(), "Content-Digest", right)))
                .isEqualTo("digest-mismatch");
        assertThat(problem(web.call("PUT", PATH, "wrong".getBytes(), "Content-Digest", "sha-256=:AAAA:")))
                .isEqualTo("malformed");
        assertThat(node.database().number("SELECT count(*) FROM apidrive.object WHERE sha1 = '\\x"
                + sha("SHA-1", "wrong".getBytes()) + "'")).isZero();
    }

    @Test
    void scriptable_content_is_a_sandboxed_download() {
        String page = web.store("<script>alert(1)</script>".getBytes(), "Content-Type", "text/html; charset=utf-8");
        HttpResponse<byte[]> got = web.call("GET", PATH + "/" + page, null);

        assertThat(header(got, "Content-Type")).isEqualToIgnoringWhitespace("text/html; charset=utf-8");
        assertThat(header(got, "Content-Disposition")).isEqualTo("attachment");
        assertThat(header(got, "X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(header(got, "Content-Security-Policy")).isEqualTo("sandbox");
        assertThat(header(web.call("GET", PATH + "/" + root + "?download&name=other.png", null),
                "Content-Disposition"))
                .isEqualTo("attachment; filename=\"other.png\"");
    }

    @Test
    void accepts_a_name_parameter_and_the_default_type_of_curl() {
        HttpResponse<byte[]> answer = web.call("POST", PATH + "?name=a%20b.txt", "a=1".getBytes(), "Content-Type",
                "application/x-www-form-urlencoded");

        assertThat(document(answer).text("FileName")).contains("a b.txt");
        assertThat(document(answer).text("MediaType")).contains("application/octet-stream");
        assertThat(document(answer).number("Size")).hasValue(3);
        assertThat(problem(web.call("POST", PATH + "?name=a%0Ab", new byte[1]))).isEqualTo("malformed");
    }

    @Test
    void the_manifest_lists_every_chunk_and_its_server() throws Exception {
        HttpResponse<byte[]> answer = web.call("GET", PATH + "/" + root + ".apidrive", null);
        List<Manifest> files = ManifestReader.read(new ByteArrayInputStream(answer.body()));
        Manifest file = files.get(0);

        assertThat(files).hasSize(1);
        assertThat(file.name()).isEqualTo("naïve.png");
        assertThat(file.length()).isEqualTo(DATA.length);
        assertThat(file.endpoints()).containsExactly(node.uri("/api/drive/retrieve"));
        for (int order = 0; order < file.count(); order++) {
            assertThat(file.accepts(order,
                    Arrays.copyOfRange(DATA, order * 65_536, Math.min(DATA.length, (order + 1) * 65_536)))).isTrue();
        }
        assertThat(header(answer, "Content-Disposition")).contains("naïve.png.apidrive".replace("ï", "%C3%AF"));
    }

    @Test
    void a_chunk_is_a_small_object_and_a_false_root_is_refused() {
        String chunk = document(web.call("PUT", "/api/drive/chunk", random(500))).text("Id").orElseThrow();
        byte[] forged = web.call("GET", "/api/drive/chunk/" + root, null).body().clone();
        forged[20] = 1;
        String forgedId = document(web.call("PUT", "/api/drive/chunk", forged)).text("Id").orElseThrow();

        assertThat(web.call("GET", PATH + "/" + chunk, null).body()).isEqualTo(random(500));
        assertThat(web.store(random(500))).isEqualTo(chunk);
        assertThat(problem(web.call("GET", PATH + "/" + Chunk.of(new byte[] {7}).id(), null)))
                .isEqualTo("object-not-found");
        assertThat(web.call("HEAD", PATH + "/" + Chunk.of(new byte[] {7}).id(), null).statusCode()).isEqualTo(404);
        assertThat(problem(web.call("GET", PATH + "/no-guid", null))).isEqualTo("malformed");
        assertThat(problem(web.call("GET", PATH + "/" + forgedId, null))).isEqualTo("malformed");
    }

    @Test
    void a_forged_root_cannot_block_a_conditional_write() {
        byte[] wanted = random(4_321);
        byte[] forged = web.call("GET", "/api/drive/chunk/" + root, null).body().clone();
        System.arraycopy(HexFormat.of().parseHex(sha("SHA-256", wanted)), 0, forged, 52, 32);
        String forgedId = document(web.call("PUT", "/api/drive/chunk", forged)).text("Id").orElseThrow();
        assertThat(header(web.call("GET", PATH + "/" + forgedId, null), "ETag")).contains(sha("SHA-256", wanted));

        assertThat(web.call("PUT", PATH, wanted, "If-None-Match", '"' + sha("SHA-256", wanted) + '"').statusCode())
                .isEqualTo(201);
    }

    @Test
    void a_forged_root_is_not_found_by_its_claimed_hashes() {
        byte[] wanted = random(4_322);
        String sha1 = sha("SHA-1", wanted);
        String sha512 = sha("SHA-512", wanted);
        byte[] forged = web.call("GET", "/api/drive/chunk/" + root, null).body().clone();
        System.arraycopy(HexFormat.of().parseHex(sha1 + sha("SHA-256", wanted) + sha512), 0, forged, 32, 20 + 32 + 64);
        String forgedId = document(web.call("PUT", "/api/drive/chunk", forged)).text("Id").orElseThrow();
        HttpResponse<byte[]> file = web.call("PUT", "/api/drive/files/public/forged?root=" + forgedId, null);
        assertThat(file.statusCode()).as(Web.text(file)).isEqualTo(404);

        List<String> paths = List.of(PATH + "/" + sha1, PATH + "/" + sha("SHA-256", wanted), PATH + "/" + sha512,
                "/fetch/" + sha1, "/blob/" + sha1, "/" + sha512);
        assertThat(paths).allSatisfy(path -> assertThat(web.call("GET", path, null).statusCode()).isEqualTo(404));
        web.store(wanted);
        assertThat(paths).allSatisfy(path -> assertThat(web.call("GET", path, null).body()).isEqualTo(wanted));
    }

    @Test
    void a_lost_chunk_gives_an_error_or_aborts_the_download() throws Exception {
        byte[] data = random(3_000_000);
        String lost = web.store(data);
        node.database().loseChunk(Chunk.of(Arrays.copyOfRange(data, 40 * 65_536, 41 * 65_536)).id());

        assertThat(problem(web.call("GET", PATH + "/" + lost, null, "Range", "bytes=" + 40 * 65_536 + "-")))
                .isEqualTo("chunk-not-found");
        assertThat(web.call("GET", PATH + "/" + lost, null, "Range", "bytes=0-99999").body())
                .isEqualTo(Arrays.copyOf(data, 100_000));
        assertThatThrownBy(() -> web.call("GET", PATH + "/" + lost, null))
                .hasMessageContaining("content-length: 3000000");
    }

    @Test
    void an_aborted_upload_creates_no_object() throws Exception {
        long before = node.database().number("SELECT count(*) FROM apidrive.object");
        try (Socket socket = new Socket("127.0.0.1", web.uri("/").getPort())) {
            OutputStream out = socket.getOutputStream();
            out.write(("PUT " + PATH + " HTTP/1.1\r\nHost: x\r\nContent-Length: 1000000\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            out.write(random(500_000));
            out.flush();
        }

        assertThat(web.call("GET", PATH + "/" + root, null).body()).isEqualTo(DATA);
        assertThat(node.database().number("SELECT count(*) FROM apidrive.object")).isEqualTo(before);
        Awaitility.await().untilAsserted(() -> assertThat(metric("apidrive_object_uploads")).isZero());
    }

    @Test
    void stops_reading_when_the_client_disconnects() throws Exception {
        String large = document(web.stream("PUT", PATH, new GeneratedBytes(64 << 20))).text("Root").orElseThrow();
        try (Socket socket = new Socket("127.0.0.1", web.uri("/").getPort())) {
            socket.getOutputStream().write(("GET " + PATH + "/" + large + " HTTP/1.1\r\nHost: x\r\n\r\n")
                    .getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readNBytes(100_000)).hasSize(100_000);
            assertThat(metric("apidrive_object_downloads")).isPositive();
        }
        Awaitility.await().atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(metric("apidrive_object_downloads")).isZero());
    }

    @Test
    void refuses_partial_and_malformed_uploads() {
        assertThat(problem(web.call("PUT", PATH, new byte[3], "Content-Range", "bytes 3-5/6"))).isEqualTo("malformed");
        assertThat(problem(web.call("PUT", PATH + "?copies=9", new byte[3]))).isEqualTo("malformed");
    }

    private static double metric(String name) {
        return Web.text(web.call("GET", "/metrics", null)).lines().filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.split(" ")[1])).findFirst().orElseThrow();
    }

    private static String sha(String algorithm, byte[] data) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(data));
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
