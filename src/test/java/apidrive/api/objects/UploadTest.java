package apidrive.api.objects;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.OutputStream;
import java.net.Socket;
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
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.TestFiles;
import apidrive.testing.Thorough;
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
    private static TestClient web;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("object-bytes", "8MiB"));
        web = TestClient.of(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void options_lists_version_extensions_and_limits() {
        Reply answer = web.call("OPTIONS", PATH, null);

        assertThat(answer.status()).isEqualTo(204);
        assertThat(answer.header("Tus-Resumable")).isEqualTo("1.0.0");
        assertThat(answer.header("Tus-Version")).isEqualTo("1.0.0");
        assertThat(answer.header("Tus-Max-Size")).isEqualTo(Integer.toString(8 << 20));
        assertThat(answer.header("Tus-Extension").split(","))
                .containsExactlyInAnyOrder("creation", "creation-with-upload",
                "creation-defer-length", "expiration", "checksum", "termination");
        assertThat(answer.header("Tus-Checksum-Algorithm").split(",")).contains("sha1", "sha256");
    }

    @Test
    void assembles_parts_of_any_size_and_reports_the_offset() {
        byte[] data = TestFiles.random(400_001);
        Reply created = create(data.length, "Upload-Metadata", "filename d29ybGQucG5n,filetype aW1hZ2UvcG5n");
        String upload = created.header("Location");
        assertThat(created.status()).isEqualTo(201);
        assertThat(created.text()).isEmpty();

        Random random = new Random(1);
        int offset = 0;
        while (offset < data.length) {
            int to = Math.min(data.length, offset + 1 + random.nextInt(90_000));
            Reply answer = patch(upload, offset, Arrays.copyOfRange(data, offset, to));
            assertThat(answer.status()).as(answer.text()).isEqualTo(204);
            assertThat(answer.header("Upload-Offset")).isEqualTo(Integer.toString(to));
            assertThat(answer.header("Tus-Resumable")).isEqualTo("1.0.0");
            Reply head = head(upload);
            assertThat(head.header("Upload-Offset")).isEqualTo(Integer.toString(to));
            assertThat(head.header("Upload-Length")).isEqualTo("400001");
            assertThat(head.header("Upload-Metadata")).isEqualTo("filename d29ybGQucG5n,filetype aW1hZ2UvcG5n");
            assertThat(head.header("Cache-Control")).isEqualTo("no-store");
            assertThat(head.header("Object-Location") != null).isEqualTo(to == data.length);
            offset = to;
        }
        Reply object = web.get(head(upload).header("Object-Location"));
        assertThat(object.bytes()).isEqualTo(data);
        assertThat(object.header("Content-Type")).isEqualTo("image/png");
        assertThat(object.header("Content-Disposition")).contains("world.png");
        assertThat(object.header("ETag")).isEqualTo(web.put("/api/drive/object", data).header("ETag"));
        assertThat(patch(upload, data.length, new byte[0]).status()).as("again, harmlessly").isEqualTo(204);
    }

    @Test
    void upload_metadata_sets_the_lifetime_of_the_object() {
        byte[] data = TestFiles.random(70_003);
        String upload = create(data.length, "Upload-Metadata", "lifetime UDJE").header("Location");  // P2D
        patch(upload, 0, data);
        String root = head(upload).header("Object-Location").replaceFirst(".*/", "");

        assertThat(node.database().number("SELECT count(*) FROM directory.object_pin WHERE root = '" + root
                + "' AND ends_at BETWEEN now() + interval '47 hours' AND now() + interval '49 hours'")).isOne();
        assertThat(create(1, "Upload-Metadata", "lifetime " + Base64.getEncoder()
                .encodeToString("for ever".getBytes(StandardCharsets.UTF_8))).status()).isEqualTo(400);
        assertThat(create(1, "Upload-Metadata", "lifetime").status()).isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537})
    void the_creation_request_may_carry_all_bytes(int size) {
        byte[] data = TestFiles.random(size);
        Reply created = web.post(PATH, data, "Tus-Resumable", "1.0.0", "Upload-Length", Integer.toString(size),
                "Content-Type", "application/offset+octet-stream");

        assertThat(created.status()).isEqualTo(201);
        assertThat(created.header("Upload-Offset")).isEqualTo(Integer.toString(size));
        assertThat(web.get(created.header("Object-Location")).bytes()).isEqualTo(data);
    }

    @Test
    void an_empty_upload_is_complete_at_creation() {
        assertThat(web.get(create(0).header("Object-Location")).bytes()).isEmpty();
    }

    @Test
    void a_deferred_length_can_be_set_only_once() {
        byte[] data = TestFiles.random(100_000);
        String upload = web.post(PATH, new byte[0], "Tus-Resumable", "1.0.0", "Upload-Defer-Length",
                "1").header("Location");
        patch(upload, 0, Arrays.copyOf(data, 70_000));
        assertThat(head(upload).header("Upload-Defer-Length")).isEqualTo("1");
        assertThat(head(upload).header("Upload-Length")).isNull();

        assertThat(patch(upload, 70_000, Arrays.copyOfRange(data, 70_000, 80_000), "Upload-Length", "100000")
                .status()).isEqualTo(204);
        assertThat(head(upload).header("Upload-Length")).isEqualTo("100000");
        assertThat(patch(upload, 80_000, new byte[1], "Upload-Length", "100001").problem()).isEqualTo("malformed");
        assertThat(patch(upload, 80_000, Arrays.copyOfRange(data, 80_000, 100_000)).status()).isEqualTo(204);
        assertThat(web.get(head(upload).header("Object-Location")).bytes()).isEqualTo(data);
    }

    @Test
    void a_length_equal_to_the_offset_completes_the_upload() {
        String upload = web.post(PATH, new byte[0], "Tus-Resumable", "1.0.0", "Upload-Defer-Length",
                "1").header("Location");
        patch(upload, 0, TestFiles.random(70_000));

        assertThat(patch(upload, 70_000, new byte[0], "Upload-Length", "69999").problem()).isEqualTo("too-large");
        Reply last = patch(upload, 70_000, new byte[0], "Upload-Length", "70000");
        assertThat(web.get(last.header("Object-Location")).bytes()).isEqualTo(TestFiles.random(70_000));
    }

    @Test
    void discards_parts_with_a_wrong_checksum() throws Exception {
        byte[] data = TestFiles.random(150_000);
        String upload = create(data.length).header("Location");
        for (String[] algorithm : new String[][] {{"sha1", "SHA-1"}, {"sha256", "SHA-256"}, {"sha512", "SHA-512"}}) {
            int offset = Integer.parseInt(head(upload).header("Upload-Offset"));
            byte[] part = Arrays.copyOfRange(data, offset, offset + 50_000);
            String right = algorithm[0] + " "
                    + Base64.getEncoder().encodeToString(MessageDigest.getInstance(algorithm[1]).digest(part));
            part[49_999] ^= 1;
            Reply refused = patch(upload, offset, part, "Upload-Checksum", right);
            assertThat(refused.status()).isEqualTo(460);
            assertThat(refused.problem()).isEqualTo("checksum-mismatch");
            assertThat(head(upload).header("Upload-Offset")).isEqualTo(Integer.toString(offset));
            part[49_999] ^= 1;
            assertThat(patch(upload, offset, part, "Upload-Checksum", right).status()).isEqualTo(204);
        }
        assertThat(web.get(head(upload).header("Object-Location")).bytes()).isEqualTo(data);
        assertThat(patch(create(1).header("Location"), 0, new byte[1], "Upload-Checksum", "md5 AAAA").problem())
                .isEqualTo("malformed");
    }

    @Test
    void keeps_an_interrupted_part_unless_it_has_a_checksum() throws Exception {
        byte[] data = TestFiles.random(300_000);
        Random random = new Random(9);
        String upload = create(data.length).header("Location");
        int offset = 0;
        for (int i = 0; i < 6; i++) {
            int cut = random.nextInt(60_000);
            cutOff(upload, offset, data, cut, "");
            int expected = offset + cut;
            Awaitility.await().untilAsserted(() ->
                    assertThat(head(upload).header("Upload-Offset")).isEqualTo(Integer.toString(expected)));
            offset += cut;
            cutOff(upload, offset, data, 10_000, "Upload-Checksum: sha1 AAAA\r\n");
        }
        int at = offset;
        Awaitility.await().untilAsserted(() ->
                assertThat(patch(upload, at, Arrays.copyOfRange(data, at, data.length)).status()).isEqualTo(204));
        assertThat(web.get(head(upload).header("Object-Location")).bytes()).isEqualTo(data);
        assertThat(head(upload).header("Object-Location")).as("the same root and digests")
                .isEqualTo(web.put("/api/drive/object", data).header("Location"));
    }

    @Test
    void resumes_after_a_restart_with_correct_digests() {
        byte[] data = TestFiles.random(700_000);
        TestDatabase database = TestDatabase.migrated();
        try {
            String upload;
            try (TestNode first = TestNode.start(database, Map.of())) {
                TestClient before = TestClient.of(first);
                upload = before.post(PATH, Arrays.copyOf(data, 500_000), "Tus-Resumable", "1.0.0", "Upload-Length",
                        "700000", "Content-Type", "application/offset+octet-stream").header("Location");
            }
            try (TestNode second = TestNode.start(database, Map.of())) {
                TestClient after = TestClient.of(second);
                Reply answer = after.call("PATCH", upload, Arrays.copyOfRange(data, 500_000, 700_000),
                        headers(500_000));
                Reply object = after.get(answer.header("Object-Location"));
                assertThat(object.bytes()).isEqualTo(data);
                assertThat(object.header("ETag")).isEqualTo(after.put("/api/drive/object", data).header("ETag"));
            }
        } finally {
            database.close();
        }
    }

    @Thorough
    @Test
    void a_large_upload_has_the_same_root_after_a_restart() {
        long cut = TreeShape.STANDARD.capacity(1) + 1_000_077;
        long size = cut + 2_000_000;
        TestDatabase database = TestDatabase.migrated();
        try {
            String upload;
            try (TestNode first = TestNode.start(database, Map.of())) {
                Reply created = TestClient.of(first)
                        .stream("POST", PATH, new GeneratedBytes(cut), "Tus-Resumable", "1.0.0",
                        "Upload-Length", Long.toString(size), "Content-Type", "application/offset+octet-stream");
                assertThat(created.header("Upload-Offset")).isEqualTo(Long.toString(cut));
                upload = created.header("Location");
            }
            try (TestNode second = TestNode.start(database, Map.of())) {
                TestClient after = TestClient.of(second);
                Reply last = after.call("PATCH", upload, GeneratedBytes.bytes(cut, size), headers(cut));
                Reply atOnce = after.stream("PUT", "/api/drive/object", new GeneratedBytes(size));
                assertThat(last.header("Object-Location")).as("the same root and digests")
                        .isEqualTo(atOnce.header("Location"));
                assertThat(after.get(last.header("Object-Location"), "Range",
                        "bytes=" + (cut - 100) + "-" + (cut + 99))
                        .bytes()).isEqualTo(GeneratedBytes.bytes(cut - 100, cut + 100));
            }
        } finally {
            database.close();
        }
    }

    @Test
    void resumes_from_an_older_offset_after_a_failover() {
        byte[] data = TestFiles.random(400_000);
        String upload = create(data.length).header("Location");
        patch(upload, 0, Arrays.copyOf(data, 100_000));
        node.database().execute("CREATE TABLE before AS SELECT * FROM directory.upload WHERE received = 100000");
        patch(upload, 100_000, Arrays.copyOfRange(data, 100_000, 300_000));
        node.database().execute("UPDATE directory.upload u SET received = b.received, tree = b.tree, tail = b.tail "
                + "FROM before b WHERE u.id = b.id");

        assertThat(head(upload).header("Upload-Offset")).isEqualTo("100000");
        Reply last = patch(upload, 100_000, Arrays.copyOfRange(data, 100_000, 400_000));
        assertThat(last.header("Object-Location")).isEqualTo(web.put("/api/drive/object", data).header("Location"));
    }

    @Test
    void two_wars_on_one_database_take_turns_at_one_upload() {
        byte[] data = TestFiles.random(500_000);
        TestDatabase database = TestDatabase.migrated();
        try (TestNode one = TestNode.start(database, Map.of()); TestNode other = TestNode.start(database, Map.of())) {
            TestClient[] wars = {TestClient.of(one), TestClient.of(other)};
            String upload = wars[0].post(PATH, new byte[0], "Tus-Resumable", "1.0.0", "Upload-Length",
                    "500000").header("Location");
            Reply last = null;
            for (int i = 0; i < 5; i++) {
                last = wars[i % 2].call("PATCH", upload, Arrays.copyOfRange(data, i * 100_000, (i + 1) * 100_000),
                        headers(i * 100_000));
                assertThat(last.status()).isEqualTo(204);
            }
            assertThat(wars[1].get(last.header("Object-Location")).header("ETag"))
                    .isEqualTo(wars[1].put("/api/drive/object", data).header("ETag"));
        } finally {
            database.close();
        }
    }

    @Test
    void a_request_with_a_wrong_offset_leaves_the_writer_alone() throws Exception {
        byte[] data = TestFiles.random(100_000);
        String upload = create(data.length).header("Location");
        try (Socket socket = startPatch(upload, 0, 100_000, "")) {
            socket.getOutputStream().write(data, 0, 50_000);
            socket.getOutputStream().flush();
            awaitWriter();
            assertThat(patch(upload, 7, new byte[1]).status()).isEqualTo(409);
        }
        Awaitility.await().untilAsserted(() -> assertThat(head(upload).header("Upload-Offset")).isEqualTo("50000"));
        Reply conflict = patch(upload, 0, data);
        assertThat(conflict.status()).isEqualTo(409);
        assertThat(conflict.problem()).isEqualTo("offset-mismatch");
        assertThat(conflict.header("Upload-Offset")).isEqualTo("50000");
    }

    @Test
    void a_newer_request_ends_the_silent_older_one() throws Exception {
        byte[] data = TestFiles.random(200_000);
        String upload = create(data.length).header("Location");
        try (Socket socket = startPatch(upload, 0, 200_000, "")) {
            socket.getOutputStream().write(data, 0, 100_000);
            socket.getOutputStream().flush();
            Awaitility.await().until(() -> head(upload).header("Upload-Offset"), "100000"::equals);
            assertThat(patch(upload, 100_000, Arrays.copyOfRange(data, 100_000, 150_000)).status()).isEqualTo(204);
            assertThat(new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII))
                    .isEqualTo("HTTP/1.1 423");
        }
        assertThat(head(upload).header("Upload-Offset")).isEqualTo("150000");
        patch(upload, 150_000, Arrays.copyOfRange(data, 150_000, 200_000));
        assertThat(web.get(head(upload).header("Object-Location")).bytes()).isEqualTo(data);
    }

    @Test
    void head_reports_the_bytes_of_a_silent_request() throws Exception {
        byte[] data = TestFiles.random(200_001);
        String upload = create(data.length).header("Location");
        try (Socket socket = startPatch(upload, 0, data.length, "")) {
            socket.getOutputStream().write(data, 0, 70_000);
            Awaitility.await().until(() -> head(upload).header("Upload-Offset"), "70000"::equals);
            socket.getOutputStream().write(data, 70_000, 80_000);
            Awaitility.await().until(() -> head(upload).header("Upload-Offset"), "150000"::equals);

            patch(upload, 150_000, Arrays.copyOfRange(data, 150_000, data.length));
        }
        assertThat(web.get(head(upload).header("Object-Location")).bytes()).isEqualTo(data);
    }

    @Test
    void deleting_an_upload_keeps_its_object() {
        String upload = create(10).header("Location");
        assertThat(web.delete(upload, "Tus-Resumable", "1.0.0").status()).isEqualTo(204);
        assertThat(head(upload).status()).isEqualTo(404);
        assertThat(patch(upload, 0, new byte[1]).problem()).isEqualTo("upload-not-found");
        assertThat(web.delete(upload, "Tus-Resumable", "1.0.0").status()).isEqualTo(404);

        String whole = create(10).header("Location");
        String object = patch(whole, 0, TestFiles.random(10)).header("Object-Location");
        assertThat(web.delete(whole, "Tus-Resumable", "1.0.0").status()).isEqualTo(204);
        assertThat(web.get(object).bytes()).isEqualTo(TestFiles.random(10));
    }

    @Test
    void an_upload_expires_unless_it_makes_progress() {
        try (TestNode brief = TestNode.startWithMovableClock(Map.of())) {
            TestClient web = TestClient.of(brief);
            Reply created = web.post(PATH, new byte[0], "Tus-Resumable", "1.0.0", "Upload-Length", "10");
            Instant first = expires(created);
            assertThat(first).isCloseTo(brief.now().plus(Duration.ofDays(1)), within(MAX_WAIT));
            brief.advanceClock(Duration.ofHours(4));
            assertThat(expires(web.call("PATCH", created.header("Location"), new byte[2], headers(0)))).isAfter(first);
            brief.advanceClock(Duration.ofDays(1).plusSeconds(1));
            assertThat(web.head(created.header("Location"), "Tus-Resumable", "1.0.0").status()).isEqualTo(404);
            assertThat(web.call("PATCH", created.header("Location"), new byte[2], headers(2)).status()).isEqualTo(404);
        }
    }

    @Test
    void post_can_override_its_http_method() {
        String upload = create(10).header("Location");
        Reply patched = web.post(upload, TestFiles.random(10), "X-HTTP-Method-Override", "PATCH",
                "Tus-Resumable", "1.0.0", "Upload-Offset", "0", "Content-Type", "application/offset+octet-stream");

        assertThat(patched.status()).isEqualTo(204);
        assertThat(web.get(patched.header("Object-Location")).bytes()).isEqualTo(TestFiles.random(10));
    }

    @Test
    void refuses_other_tus_versions_and_names_the_supported_one() {
        for (String[] headers : new String[][] {{"Tus-Resumable", "0.2.2", "Upload-Length", "1"}, {"Upload-Length",
                "1"}}) {
            Reply answer = web.post(PATH, new byte[0], headers);
            assertThat(answer.status()).isEqualTo(412);
            assertThat(answer.header("Tus-Version")).isEqualTo("1.0.0");
            assertThat(answer.header("Tus-Resumable")).isEqualTo("1.0.0");
        }
    }

    @ParameterizedTest
    @CsvSource({"Upload-Length,-1,400", "Upload-Length,x,400", "Upload-Length,8388609,413",
            "Upload-Defer-Length,2,400",
        "Upload-Offset,0,400"})
    void refuses_an_invalid_creation_request(String field, String value, int status) {
        assertThat(web.post(PATH, new byte[0], "Tus-Resumable", "1.0.0", field, value).status()).isEqualTo(status);
    }

    @Test
    void refuses_oversized_and_malformed_parts() {
        String upload = create(10).header("Location");

        assertThat(patch(upload, 0, new byte[11]).problem()).isEqualTo("too-large");
        assertThat(web.stream("PATCH", upload, new java.io.ByteArrayInputStream(new byte[11]), headers(0))
                .status()).isEqualTo(413);
        assertThat(head(upload).header("Upload-Offset")).isEqualTo("0");
        assertThat(web.call("PATCH", upload, new byte[1], "Tus-Resumable", "1.0.0", "Upload-Offset", "0").status())
                .isEqualTo(415);
        assertThat(web.call("PATCH", upload, new byte[1], "Tus-Resumable", "1.0.0", "Content-Type",
                "application/offset+octet-stream").status()).isEqualTo(400);
        assertThat(head(PATH + "/0123456789abcdef0123456789abcdef").status()).isEqualTo(404);
        assertThat(head(PATH + "/x").status()).isEqualTo(404);
    }

    @Test
    void the_secret_of_an_upload_is_not_in_the_database() {
        String id = create(10).header("Location").substring(PATH.length() + 1);

        for (String trace : List.of(id, HexFormat.of().formatHex(id.getBytes(StandardCharsets.US_ASCII)))) {
            assertThat(node.database().number(
                    "SELECT count(*) FROM directory.upload WHERE upload::text LIKE '%" + trace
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
        return node.database().number("SELECT count(*) FROM directory.upload WHERE writer IS NOT NULL");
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

    private static Reply create(int length, String... more) {
        return web.post(PATH, new byte[0],
                with(Map.of("Tus-Resumable", "1.0.0", "Upload-Length", Integer.toString(length)), more));
    }

    private static Reply patch(String upload, int offset, byte[] part, String... more) {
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

    private static Reply head(String upload) {
        return web.head(upload, "Tus-Resumable", "1.0.0");
    }

    private static Instant expires(Reply answer) {
        return ZonedDateTime.parse(answer.header("Upload-Expires"), DateTimeFormatter.RFC_1123_DATE_TIME).toInstant();
    }
}
