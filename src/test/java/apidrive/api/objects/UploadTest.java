package apidrive.api.objects;

import static apidrive.api.objects.Web.header;
import static apidrive.api.objects.Web.problem;
import static apidrive.api.objects.Web.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;

import apidrive.app.TestNode;
import apidrive.common.tree.TreeShape;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uploads with the tus protocol 1.0. */
class UploadTest {
    private static final String PATH = "/api/drive/upload";
    private static TestNode node;
    private static Web web;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("object-bytes", "8MiB"));
        web = new Web(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void options_lists_version_extensions_and_limits() {
        HttpResponse<byte[]> answer = web.call("OPTIONS", PATH, null);

        assertThat(answer.statusCode()).isEqualTo(204);
        assertThat(header(answer, "Tus-Resumable")).isEqualTo("1.0.0");
        assertThat(header(answer, "Tus-Version")).isEqualTo("1.0.0");
        assertThat(header(answer, "Tus-Max-Size")).isEqualTo(Integer.toString(8 << 20));
        assertThat(header(answer, "Tus-Extension").split(","))
                .containsExactlyInAnyOrder("creation", "creation-with-upload",
                "creation-defer-length", "expiration", "checksum", "termination");
        assertThat(header(answer, "Tus-Checksum-Algorithm").split(",")).contains("sha1", "sha256");
    }

    @Test
    void assembles_parts_of_any_size_and_reports_the_offset() {
        byte[] data = random(400_001);
        HttpResponse<byte[]> created = create(data.length, "Upload-Metadata",
                "filename d29ybGQucG5n,filetype aW1hZ2UvcG5n");
        String upload = header(created, "Location");
        assertThat(created.statusCode()).isEqualTo(201);
        assertThat(Web.text(created)).isEmpty();

        Random random = new Random(1);
        int offset = 0;
        while (offset < data.length) {
            int to = Math.min(data.length, offset + 1 + random.nextInt(90_000));
            HttpResponse<byte[]> answer = patch(upload, offset, Arrays.copyOfRange(data, offset, to));
            assertThat(answer.statusCode()).as(Web.text(answer)).isEqualTo(204);
            assertThat(header(answer, "Upload-Offset")).isEqualTo(Integer.toString(to));
            assertThat(header(answer, "Tus-Resumable")).isEqualTo("1.0.0");
            HttpResponse<byte[]> head = head(upload);
            assertThat(header(head, "Upload-Offset")).isEqualTo(Integer.toString(to));
            assertThat(header(head, "Upload-Length")).isEqualTo("400001");
            assertThat(header(head, "Upload-Metadata")).isEqualTo("filename d29ybGQucG5n,filetype aW1hZ2UvcG5n");
            assertThat(header(head, "Cache-Control")).isEqualTo("no-store");
            assertThat(header(head, "Object-Location") != null).isEqualTo(to == data.length);
            offset = to;
        }
        HttpResponse<byte[]> object = web.call("GET", header(head(upload), "Object-Location"), null);
        assertThat(object.body()).isEqualTo(data);
        assertThat(header(object, "Content-Type")).isEqualTo("image/png");
        assertThat(header(object, "Content-Disposition")).contains("world.png");
        assertThat(header(object, "ETag")).isEqualTo(header(web.call("PUT", "/api/drive/object", data), "ETag"));
        assertThat(patch(upload, data.length, new byte[0]).statusCode()).as("again, harmlessly").isEqualTo(204);
    }

    @Test
    void upload_metadata_sets_the_lifetime_of_the_object() {
        byte[] data = random(70_003);
        String upload = header(create(data.length, "Upload-Metadata", "lifetime UDJE"), "Location");  // P2D
        patch(upload, 0, data);
        String root = header(head(upload), "Object-Location").replaceFirst(".*/", "");

        assertThat(node.database().number("SELECT count(*) FROM apidrive.object_pin WHERE root = '" + root
                + "' AND ends_at BETWEEN now() + interval '47 hours' AND now() + interval '49 hours'")).isOne();
        assertThat(create(1, "Upload-Metadata", "lifetime " + Base64.getEncoder()
                .encodeToString("for ever".getBytes(StandardCharsets.UTF_8))).statusCode()).isEqualTo(400);
        assertThat(create(1, "Upload-Metadata", "lifetime").statusCode()).isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537})
    void the_creation_request_may_carry_all_bytes(int size) {
        byte[] data = random(size);
        HttpResponse<byte[]> created = web.call("POST", PATH, data, "Tus-Resumable", "1.0.0", "Upload-Length",
                Integer.toString(size),
                "Content-Type", "application/offset+octet-stream");

        assertThat(created.statusCode()).isEqualTo(201);
        assertThat(header(created, "Upload-Offset")).isEqualTo(Integer.toString(size));
        assertThat(web.call("GET", header(created, "Object-Location"), null).body()).isEqualTo(data);
    }

    @Test
    void an_empty_upload_is_complete_at_creation() {
        assertThat(web.call("GET", header(create(0), "Object-Location"), null).body()).isEmpty();
    }

    @Test
    void a_deferred_length_can_be_set_only_once() {
        byte[] data = random(100_000);
        String upload = header(web.call("POST", PATH, new byte[0], "Tus-Resumable", "1.0.0", "Upload-Defer-Length",
                "1"), "Location");
        patch(upload, 0, Arrays.copyOf(data, 70_000));
        assertThat(header(head(upload), "Upload-Defer-Length")).isEqualTo("1");
        assertThat(header(head(upload), "Upload-Length")).isNull();

        assertThat(patch(upload, 70_000, Arrays.copyOfRange(data, 70_000, 80_000), "Upload-Length", "100000")
                .statusCode()).isEqualTo(204);
        assertThat(header(head(upload), "Upload-Length")).isEqualTo("100000");
        assertThat(problem(patch(upload, 80_000, new byte[1], "Upload-Length", "100001"))).isEqualTo("malformed");
        assertThat(patch(upload, 80_000, Arrays.copyOfRange(data, 80_000, 100_000)).statusCode()).isEqualTo(204);
        assertThat(web.call("GET", header(head(upload), "Object-Location"), null).body()).isEqualTo(data);
    }

    @Test
    void a_length_equal_to_the_offset_completes_the_upload() {
        String upload = header(web.call("POST", PATH, new byte[0], "Tus-Resumable", "1.0.0", "Upload-Defer-Length",
                "1"), "Location");
        patch(upload, 0, random(70_000));

        assertThat(problem(patch(upload, 70_000, new byte[0], "Upload-Length", "69999"))).isEqualTo("too-large");
        HttpResponse<byte[]> last = patch(upload, 70_000, new byte[0], "Upload-Length", "70000");
        assertThat(web.call("GET", header(last, "Object-Location"), null).body()).isEqualTo(random(70_000));
    }

    @Test
    void discards_parts_with_a_wrong_checksum() throws Exception {
        byte[] data = random(150_000);
        String upload = header(create(data.length), "Location");
        for (String[] algorithm : new String[][] {{"sha1", "SHA-1"}, {"sha256", "SHA-256"}, {"sha512", "SHA-512"}}) {
            int offset = Integer.parseInt(header(head(upload), "Upload-Offset"));
            byte[] part = Arrays.copyOfRange(data, offset, offset + 50_000);
            String right = algorithm[0] + " "
                    + Base64.getEncoder().encodeToString(MessageDigest.getInstance(algorithm[1]).digest(part));
            part[49_999] ^= 1;
            HttpResponse<byte[]> refused = patch(upload, offset, part, "Upload-Checksum", right);
            assertThat(refused.statusCode()).isEqualTo(460);
            assertThat(problem(refused)).isEqualTo("checksum-mismatch");
            assertThat(header(head(upload), "Upload-Offset")).isEqualTo(Integer.toString(offset));
            part[49_999] ^= 1;
            assertThat(patch(upload, offset, part, "Upload-Checksum", right).statusCode()).isEqualTo(204);
        }
        assertThat(web.call("GET", header(head(upload), "Object-Location"), null).body()).isEqualTo(data);
        assertThat(problem(patch(header(create(1), "Location"), 0, new byte[1], "Upload-Checksum", "md5 AAAA")))
                .isEqualTo("malformed");
    }

    @Test
    void keeps_an_interrupted_part_unless_it_has_a_checksum() throws Exception {
        byte[] data = random(300_000);
        Random random = new Random(9);
        String upload = header(create(data.length), "Location");
        int offset = 0;
        for (int i = 0; i < 6; i++) {
            int cut = random.nextInt(60_000);
            cutOff(upload, offset, data, cut, "");
            int expected = offset + cut;
            Awaitility.await().untilAsserted(() ->
                    assertThat(header(head(upload), "Upload-Offset")).isEqualTo(Integer.toString(expected)));
            offset += cut;
            cutOff(upload, offset, data, 10_000, "Upload-Checksum: sha1 AAAA\r\n");
        }
        int at = offset;
        Awaitility.await().untilAsserted(() ->
                assertThat(patch(upload, at, Arrays.copyOfRange(data, at, data.length)).statusCode())
                .isEqualTo(204));
        assertThat(web.call("GET", header(head(upload), "Object-Location"), null).body()).isEqualTo(data);
        assertThat(header(head(upload), "Object-Location")).as("the same root and digests")
                .isEqualTo(header(web.call("PUT", "/api/drive/object", data), "Location"));
    }

    @Test
    void resumes_after_a_restart_with_correct_digests() {
        byte[] data = random(700_000);
        TestDatabase database = TestDatabase.migrated();
        try {
            String upload;
            try (TestNode first = TestNode.start(database, Map.of())) {
                Web before = new Web(first);
                upload = header(before.call("POST", PATH, Arrays.copyOf(data, 500_000), "Tus-Resumable", "1.0.0",
                        "Upload-Length",
                        "700000", "Content-Type", "application/offset+octet-stream"), "Location");
            }
            try (TestNode second = TestNode.start(database, Map.of())) {
                Web after = new Web(second);
                HttpResponse<byte[]> answer = after.call("PATCH", upload, Arrays.copyOfRange(data, 500_000, 700_000),
                        headers(500_000));
                HttpResponse<byte[]> object = after.call("GET", header(answer, "Object-Location"), null);
                assertThat(object.body()).isEqualTo(data);
                assertThat(header(object, "ETag"))
                        .isEqualTo(header(after.call("PUT", "/api/drive/object", data), "ETag"));
            }
        } finally {
            database.close();
        }
    }

    @Test
    void a_large_upload_has_the_same_root_after_a_restart() {
        long cut = TreeShape.STANDARD.capacity(1) + 1_000_077;
        long size = cut + 2_000_000;
        TestDatabase database = TestDatabase.migrated();
        try {
            String upload;
            try (TestNode first = TestNode.start(database, Map.of())) {
                HttpResponse<byte[]> created = new Web(first)
                        .stream("POST", PATH, new GeneratedBytes(cut), "Tus-Resumable", "1.0.0",
                        "Upload-Length", Long.toString(size), "Content-Type", "application/offset+octet-stream");
                assertThat(header(created, "Upload-Offset")).isEqualTo(Long.toString(cut));
                upload = header(created, "Location");
            }
            try (TestNode second = TestNode.start(database, Map.of())) {
                Web after = new Web(second);
                HttpResponse<byte[]> last = after.call("PATCH", upload, GeneratedBytes.bytes(cut, size), headers(cut));
                HttpResponse<byte[]> atOnce = after.stream("PUT", "/api/drive/object", new GeneratedBytes(size));
                assertThat(header(last, "Object-Location")).as("the same root and digests")
                        .isEqualTo(header(atOnce, "Location"));
                assertThat(after.call("GET", header(last, "Object-Location"), null, "Range",
                        "bytes=" + (cut - 100) + "-" + (cut + 99))
                        .body()).isEqualTo(GeneratedBytes.bytes(cut - 100, cut + 100));
            }
        } finally {
            database.close();
        }
    }

    @Test
    void resumes_from_an_older_offset_after_a_failover() {
        byte[] data = random(400_000);
        String upload = header(create(data.length), "Location");
        patch(upload, 0, Arrays.copyOf(data, 100_000));
        node.database().execute("CREATE TABLE before AS SELECT * FROM apidrive.upload WHERE received = 100000");
        patch(upload, 100_000, Arrays.copyOfRange(data, 100_000, 300_000));
        node.database().execute("UPDATE apidrive.upload u SET received = b.received, tree = b.tree, tail = b.tail "
                + "FROM before b WHERE u.id = b.id");

        assertThat(header(head(upload), "Upload-Offset")).isEqualTo("100000");
        HttpResponse<byte[]> last = patch(upload, 100_000, Arrays.copyOfRange(data, 100_000, 400_000));
        assertThat(header(last, "Object-Location"))
                .isEqualTo(header(web.call("PUT", "/api/drive/object", data), "Location"));
    }

    @Test
    void two_wars_on_one_database_take_turns_at_one_upload() {
        byte[] data = random(500_000);
        TestDatabase database = TestDatabase.migrated();
        try (TestNode one = TestNode.start(database, Map.of()); TestNode other = TestNode.start(database, Map.of())) {
            Web[] wars = {new Web(one), new Web(other)};
            String upload = header(wars[0].call("POST", PATH, new byte[0], "Tus-Resumable", "1.0.0", "Upload-Length",
                    "500000"), "Location");
            HttpResponse<byte[]> last = null;
            for (int i = 0; i < 5; i++) {
                last = wars[i % 2].call("PATCH", upload, Arrays.copyOfRange(data, i * 100_000, (i + 1) * 100_000),
                        headers(i * 100_000));
                assertThat(last.statusCode()).isEqualTo(204);
            }
            assertThat(header(wars[1].call("GET", header(last, "Object-Location"), null), "ETag"))
                    .isEqualTo(header(wars[1].call("PUT", "/api/drive/object", data), "ETag"));
        } finally {
            database.close();
        }
    }

    @Test
    void a_request_with_a_wrong_offset_leaves_the_writer_alone() throws Exception {
        byte[] data = random(100_000);
        String upload = header(create(data.length), "Location");
        try (Socket socket = startPatch(upload, 0, 100_000, "")) {
            socket.getOutputStream().write(data, 0, 50_000);
            socket.getOutputStream().flush();
            awaitWriter();
            assertThat(patch(upload, 7, new byte[1]).statusCode()).isEqualTo(409);
        }
        Awaitility.await().untilAsserted(() -> assertThat(header(head(upload), "Upload-Offset")).isEqualTo("50000"));
        HttpResponse<byte[]> conflict = patch(upload, 0, data);
        assertThat(conflict.statusCode()).isEqualTo(409);
        assertThat(problem(conflict)).isEqualTo("offset-mismatch");
        assertThat(header(conflict, "Upload-Offset")).isEqualTo("50000");
    }

    @Test
    void a_newer_request_ends_the_silent_older_one() throws Exception {
        byte[] data = random(200_000);
        String upload = header(create(data.length), "Location");
        try (Socket socket = startPatch(upload, 0, 200_000, "")) {
            socket.getOutputStream().write(data, 0, 100_000);
            socket.getOutputStream().flush();
            Awaitility.await().until(() -> header(head(upload), "Upload-Offset"), "100000"::equals);
            assertThat(patch(upload, 100_000, Arrays.copyOfRange(data, 100_000, 150_000)).statusCode()).isEqualTo(204);
            socket.setSoTimeout(20_000);
            assertThat(new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII))
                    .isEqualTo("HTTP/1.1 423");
        }
        assertThat(header(head(upload), "Upload-Offset")).isEqualTo("150000");
        patch(upload, 150_000, Arrays.copyOfRange(data, 150_000, 200_000));
        assertThat(web.call("GET", header(head(upload), "Object-Location"), null).body()).isEqualTo(data);
    }

    @Test
    void head_reports_the_bytes_of_a_silent_request() throws Exception {
        byte[] data = random(200_001);
        String upload = header(create(data.length), "Location");
        try (Socket socket = startPatch(upload, 0, data.length, "")) {
            socket.getOutputStream().write(data, 0, 70_000);
            Awaitility.await().until(() -> header(head(upload), "Upload-Offset"), "70000"::equals);
            socket.getOutputStream().write(data, 70_000, 80_000);
            Awaitility.await().until(() -> header(head(upload), "Upload-Offset"), "150000"::equals);

            patch(upload, 150_000, Arrays.copyOfRange(data, 150_000, data.length));
        }
        assertThat(web.call("GET", header(head(upload), "Object-Location"), null).body()).isEqualTo(data);
    }

    @Test
    void deleting_an_upload_keeps_its_object() {
        String upload = header(create(10), "Location");
        assertThat(web.call("DELETE", upload, null, "Tus-Resumable", "1.0.0").statusCode()).isEqualTo(204);
        assertThat(head(upload).statusCode()).isEqualTo(404);
        assertThat(problem(patch(upload, 0, new byte[1]))).isEqualTo("upload-not-found");
        assertThat(web.call("DELETE", upload, null, "Tus-Resumable", "1.0.0").statusCode()).isEqualTo(404);

        String whole = header(create(10), "Location");
        String object = header(patch(whole, 0, random(10)), "Object-Location");
        assertThat(web.call("DELETE", whole, null, "Tus-Resumable", "1.0.0").statusCode()).isEqualTo(204);
        assertThat(web.call("GET", object, null).body()).isEqualTo(random(10));
    }

    @Test
    void an_upload_expires_unless_it_makes_progress() {
        try (TestNode brief = TestNode.start(Map.of("upload-lifetime", "PT5S"))) {
            Web web = new Web(brief);
            HttpResponse<byte[]> created = web.call("POST", PATH, new byte[0], "Tus-Resumable", "1.0.0",
                    "Upload-Length", "10");
            Instant first = expires(created);
            assertThat(Duration.between(Instant.now(), first)).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(6));
            Awaitility.await().pollDelay(Duration.ofSeconds(1)).until(() -> true);
            assertThat(expires(web.call("PATCH", header(created, "Location"), new byte[2], headers(0))))
                    .isAfter(first);
            brief.database().execute("UPDATE apidrive.upload SET expires_at = now() - interval '1 second'");
            assertThat(web.call("HEAD", header(created, "Location"), null, "Tus-Resumable", "1.0.0").statusCode())
                    .isEqualTo(404);
            assertThat(web.call("PATCH", header(created, "Location"), new byte[2], headers(2)).statusCode())
                    .isEqualTo(404);
        }
    }

    @Test
    void post_can_override_its_http_method() {
        String upload = header(create(10), "Location");
        HttpResponse<byte[]> patched = web.call("POST", upload, random(10), "X-HTTP-Method-Override", "PATCH",
                "Tus-Resumable", "1.0.0",
                "Upload-Offset", "0", "Content-Type", "application/offset+octet-stream");

        assertThat(patched.statusCode()).isEqualTo(204);
        assertThat(web.call("GET", header(patched, "Object-Location"), null).body()).isEqualTo(random(10));
    }

    @Test
    void refuses_other_tus_versions_and_names_the_supported_one() {
        for (String[] headers : new String[][] {{"Tus-Resumable", "0.2.2", "Upload-Length", "1"}, {"Upload-Length",
                "1"}}) {
            HttpResponse<byte[]> answer = web.call("POST", PATH, new byte[0], headers);
            assertThat(answer.statusCode()).isEqualTo(412);
            assertThat(header(answer, "Tus-Version")).isEqualTo("1.0.0");
            assertThat(header(answer, "Tus-Resumable")).isEqualTo("1.0.0");
        }
    }

    @ParameterizedTest
    @CsvSource({"Upload-Length,-1,400", "Upload-Length,x,400", "Upload-Length,8388609,413",
            "Upload-Defer-Length,2,400",
        "Upload-Offset,0,400"})
    void refuses_an_invalid_creation_request(String field, String value, int status) {
        assertThat(web.call("POST", PATH, new byte[0], "Tus-Resumable", "1.0.0", field, value).statusCode())
                .isEqualTo(status);
    }

    @Test
    void refuses_oversized_and_malformed_parts() {
        String upload = header(create(10), "Location");

        assertThat(problem(patch(upload, 0, new byte[11]))).isEqualTo("too-large");
        assertThat(web.stream("PATCH", upload, new java.io.ByteArrayInputStream(new byte[11]), headers(0))
                .statusCode()).isEqualTo(413);
        assertThat(header(head(upload), "Upload-Offset")).isEqualTo("0");
        assertThat(web.call("PATCH", upload, new byte[1], "Tus-Resumable", "1.0.0", "Upload-Offset", "0").statusCode())
                .isEqualTo(415);
        assertThat(web.call("PATCH", upload, new byte[1], "Tus-Resumable", "1.0.0", "Content-Type",
                "application/offset+octet-stream")
                .statusCode()).isEqualTo(400);
        assertThat(head(PATH + "/0123456789abcdef0123456789abcdef").statusCode()).isEqualTo(404);
        assertThat(head(PATH + "/x").statusCode()).isEqualTo(404);
    }

    @Test
    void the_secret_of_an_upload_is_not_in_the_database() {
        String id = header(create(10), "Location").substring(PATH.length() + 1);

        for (String trace : List.of(id, HexFormat.of().formatHex(id.getBytes(StandardCharsets.US_ASCII)))) {
            assertThat(node.database().number("SELECT count(*) FROM apidrive.upload WHERE upload::text LIKE '%" + trace
                    + "%'")).isZero();
        }
    }

    private static void cutOff(String upload, int offset, byte[] data, int length, String more) throws Exception {
        Awaitility.await().until(() -> writers() == 0);
        try (Socket socket = startPatch(upload, offset, data.length - offset, more)) {
            socket.getOutputStream().write(data, offset, length);
            socket.getOutputStream().flush();
        }
    }

    /** Waits until the first request has locked its upload, so that the next one cannot overtake it. */
    private static void awaitWriter() {
        Awaitility.await().until(() -> writers() > 0);
    }

    private static long writers() {
        return node.database().number("SELECT count(*) FROM apidrive.upload WHERE writer IS NOT NULL");
    }

    private static Socket startPatch(String upload, int offset, int length, String more) throws Exception {
        Socket socket = new Socket("127.0.0.1", web.uri("/").getPort());
        OutputStream out = socket.getOutputStream();
        out.write(("PATCH " + upload
                + " HTTP/1.1\r\nHost: x\r\nTus-Resumable: 1.0.0\r\nContent-Type: application/offset+octet-stream\r\n"
                + "Upload-Offset: " + offset + "\r\nContent-Length: " + length + "\r\n" + more + "\r\n")
                .getBytes(StandardCharsets.US_ASCII));
        out.flush();
        return socket;
    }

    private static HttpResponse<byte[]> create(int length, String... more) {
        return web.call("POST", PATH, new byte[0],
                with(Map.of("Tus-Resumable", "1.0.0", "Upload-Length", Integer.toString(length)), more));
    }

    private static HttpResponse<byte[]> patch(String upload, int offset, byte[] part, String... more) {
        return web.call("PATCH", upload, part,
                with(Map.of("Tus-Resumable", "1.0.0", "Upload-Offset", Integer.toString(offset),
                "Content-Type", "application/offset+octet-stream"), more));
    }

    private static String[] headers(long offset) {
        return with(Map.of("Tus-Resumable", "1.0.0", "Upload-Offset", Long.toString(offset),
                "Content-Type", "application/offset+octet-stream"));
    }

    private static String[] with(Map<String, String> headers, String... more) {
        Map<String, String> all = new HashMap<>(headers);
        for (int i = 0; i < more.length; i += 2) {
            all.put(more[i], more[i + 1]);
        }
        return all.entrySet().stream().flatMap(one -> java.util.stream.Stream.of(one.getKey(), one.getValue()))
                .toArray(String[]::new);
    }

    private static HttpResponse<byte[]> head(String upload) {
        return web.call("HEAD", upload, null, "Tus-Resumable", "1.0.0");
    }

    private static Instant expires(HttpResponse<byte[]> answer) {
        return ZonedDateTime.parse(header(answer, "Upload-Expires"), DateTimeFormatter.RFC_1123_DATE_TIME).toInstant();
    }
}
