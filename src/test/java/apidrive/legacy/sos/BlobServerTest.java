package apidrive.legacy.sos;

import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.storeObject;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The blob server's half of the SOS contract, row by row, at the root and under its path prefix. */
class BlobServerTest {
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String CATCH_ALL = "404 - content is not hosted here.";
    private static TestNode node;
    private static TestClient web;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        web = TestClient.of(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/sos"})
    void stores_and_returns_blobs_of_any_size(String prefix) {
        for (int size : new int[] {0, 1, 65_536, 200_000}) {
            byte[] data = random(size);
            Reply stored = web.post(prefix + "/blob/size" + size, data, "Content-Type",
                    "application/x-www-form-urlencoded");
            assertThat(stored.status()).isEqualTo(200);
            assertThat(stored.text())
                    .isEqualTo("{\"id\":\"size" + size + "\",\"status\":\"OK\",\"size\":" + size + "}");
            assertThat(stored.header("Content-Type")).isEqualToIgnoringWhitespace(TEXT);

            Reply got = web.get(prefix + "/blob/size" + size);
            assertThat(got.status()).isEqualTo(200);
            assertThat(got.bytes()).isEqualTo(data);
            assertThat(got.header("Content-Length")).isEqualTo(Integer.toString(size));
            assertThat(got.header("Content-Type")).as("nothing is guessed").isEqualTo("application/octet-stream");
        }
        assertThat(web.stream("POST", prefix + "/blob/streamed", new ByteArrayInputStream(random(200_000))).text())
                .isEqualTo("{\"id\":\"streamed\",\"status\":\"OK\",\"size\":200000}");
        assertThat(web.get(prefix + "/blob/streamed").bytes()).isEqualTo(random(200_000));
    }

    @Test
    void a_blob_that_is_missing_is_404() {
        Reply missing = web.get("/blob/unknown");
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.text()).isEqualTo("404 page not found\n");
        assertThat(missing.header("Content-Type")).isEqualToIgnoringWhitespace(TEXT);
        assertThat(missing.header("X-Content-Type-Options")).isEqualTo("nosniff");
    }

    @Test
    void honours_ranges_and_conditions() {
        byte[] data = random(100_000);
        web.post("/blob/ranged", data);
        Reply part = web.get("/blob/ranged", "Range", "bytes=65530-65545");
        assertThat(part.status()).isEqualTo(206);
        assertThat(part.bytes()).isEqualTo(Arrays.copyOfRange(data, 65_530, 65_546));
        assertThat(part.header("Content-Range")).isEqualTo("bytes 65530-65545/100000");
        assertThat(part.header("Accept-Ranges")).isEqualTo("bytes");
        Reply beyond = web.get("/blob/ranged", "Range", "bytes=100000-");
        assertThat(beyond.status()).isEqualTo(416);
        assertThat(beyond.header("Content-Range")).isEqualTo("bytes */100000");

        String modified = part.header("Last-Modified");
        assertThat(web.get("/blob/ranged", "If-Modified-Since", modified).status()).isEqualTo(304);
        assertThat(web.get("/blob/ranged", "If-Modified-Since", "Thu, 01 Jan 1970 00:00:01 GMT")
                .status()).isEqualTo(200);
        assertThat(web.get("/blob/ranged", "If-Modified-Since", "yesterday").status()).isEqualTo(200);
        assertThat(web.get("/blob/ranged", "If-Unmodified-Since", "Thu, 01 Jan 1970 00:00:01 GMT")
                .status()).isEqualTo(412);
        assertThat(web.get("/blob/ranged", "If-Unmodified-Since", modified).status()).isEqualTo(200);
        assertThat(web.get("/blob/ranged", "If-None-Match", part.header("ETag")).status()).isEqualTo(304);
        assertThat(web.get("/blob/ranged", "Range", "bytes=0-0", "If-Range", modified).status()).isEqualTo(206);
        assertThat(web.get("/blob/ranged", "Range", "bytes=0-0", "If-Range", "\"other\"").status()).isEqualTo(200);
    }

    @Test
    void lists_sorted_ids_at_the_paths_of_both_versions() {
        try (TestNode other = TestNode.start()) {
            TestClient there = TestClient.of(other);
            assertThat(there.get("/blobs").text()).isEqualTo("[]");
            there.post("/blob/bbb", random(3));
            there.post("/blob/aaa", random(3));
            for (String path : new String[] {"/blobs", "/blob", "/blob/", "/sos/blobs", "/sos/blob", "/sos/blob/"}) {
                Reply list = there.get(path);
                assertThat(list.status()).as(path).isEqualTo(200);
                assertThat(list.text()).as(path).isEqualTo("[\"aaa\",\"bbb\"]");
                assertThat(list.header("Content-Type")).isEqualToIgnoringWhitespace(TEXT);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/sos"})
    void answers_the_liveness_check(String prefix) {
        Reply alive = web.get(prefix + "/alive");
        assertThat(alive.status()).isEqualTo(200);
        assertThat(alive.text()).isEqualTo("alive");
        assertThat(alive.header("Content-Type")).isEqualToIgnoringWhitespace(TEXT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/sos"})
    void head_reports_whether_a_blob_exists(String prefix) {
        web.post(prefix + "/blob/head", random(12_345));
        Reply there = web.head(prefix + "/blob/head");
        assertThat(there.status()).isEqualTo(200);
        assertThat(there.header("Content-Length")).isEqualTo("12345");
        assertThat(there.header("Connection")).isEqualTo("close");
        Reply missing = web.head(prefix + "/blob/unknown");
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.header("Connection")).isEqualTo("close");
        assertThat(web.head(prefix + "/blob/No").status()).isEqualTo(500);
    }

    @ParameterizedTest
    @CsvSource({"GET,/alive/", "POST,/alive", "HEAD,/alive", "PUT,/blob/x", "DELETE,/blob/x", "OPTIONS,/blob/x",
            "GET,/blob/x/y",
            "POST,/blobs", "DELETE,/blob", "GET,/blobs/x"})
    void other_requests_get_the_sos_404(String method, String path) {
        for (String prefix : new String[] {"", "/sos"}) {
            Reply answer = web.call(method, prefix + path, method.equals("GET") ? null : new byte[3]);
            assertThat(answer.status()).as(prefix + path).isEqualTo(404);
            assertThat(answer.text()).as(prefix + path).isEqualTo(method.equals("HEAD") ? "" : CATCH_ALL);
        }
    }

    @ParameterizedTest
    @CsvSource({"GET,/", "GET,/anything", "PUT,/alive", "PUT,/blob", "PUT,/blobs", "DELETE,/a/b/c"})
    void unknown_paths_under_the_prefix_get_the_sos_404(String method, String path) {
        Reply answer = web.call(method, "/sos" + path, null);
        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.text()).isEqualTo(CATCH_ALL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ABC", "a-b", "a.b", "a_b", "%C3%A9"})
    void an_id_has_lower_case_letters_and_digits_only(String id) {
        for (String method : new String[] {"GET", "POST"}) {
            Reply answer = web.call(method, "/blob/" + id, method.equals("POST") ? random(100_000) : null);
            assertThat(answer.status()).isEqualTo(500);
            assertThat(answer.text()).isEqualTo("alphanumeric IDs only\n");
            assertThat(answer.header("X-Content-Type-Options")).isEqualTo("nosniff");
        }
    }

    @Test
    void returns_the_first_value_of_each_metadata_header() {
        web.post("/blob/meta", random(3), "x-lower-case", "one", "X-Twice", "first", "X-Twice", "second",
                "Y-Other", "no");
        Reply got = web.get("/blob/meta");
        assertThat(got.headers().allValues("X-Twice")).containsExactly("first");
        assertThat(got.header("X-Lower-Case")).isEqualTo("one");
        assertThat(got.header("Y-Other")).isNull();
        assertThat(web.head("/blob/meta").header("X-Lower-Case")).isEqualTo("one");
    }

    @Test
    void metadata_has_canonical_names_and_utf_8_values() throws Exception {
        String value = new String("größe 漢".getBytes(UTF_8), ISO_8859_1);
        Raw.exchange(web.uri("/").getPort(),
                "POST /blob/letters HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: 1\r\n"
                + "x-LETTERS-of-it: " + value + "\r\nX-MIME-TYPE: image/png\r\nX-Latin: na\u00EFve\r\n\r\nx");
        assertThat(Raw.exchange(web.uri("/").getPort(),
                "GET /blob/letters HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
                .contains("\r\nX-Letters-Of-It: " + value + "\r\n", "\r\nX-Mime-Type: image/png\r\n",
                        "\r\nX-Latin: " + new String("na\u00EFve".getBytes(UTF_8), ISO_8859_1) + "\r\n");
    }

    @Test
    void only_x_mime_type_sets_the_media_type() {
        web.post("/blob/page", "<script>alert(1)</script>", "X-Mime-Type", "text/html", "Content-Type", "image/png");
        Reply page = web.get("/blob/page");
        assertThat(page.header("Content-Type")).isEqualTo("text/html");
        assertThat(page.header("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(page.header("Content-Security-Policy")).as("no scripts run in this node's origin")
                .isEqualTo("sandbox");
        web.post("/blob/untyped", "<html>", "Content-Type", "text/html", "X-Mime-Type", "nonsense");
        Reply untyped = web.get("/blob/untyped");
        assertThat(untyped.header("Content-Type")).isEqualTo("application/octet-stream");
        assertThat(untyped.header("X-Mime-Type")).isEqualTo("nonsense");
    }

    @Test
    void overwriting_replaces_bytes_and_metadata() {
        web.post("/blob/again", random(10), "X-Old", "old", "X-Mime-Type", "image/png");
        web.post("/blob/again", random(20), "X-New", "new");
        Reply got = web.get("/blob/again");
        assertThat(got.bytes()).isEqualTo(random(20));
        assertThat(got.header("X-New")).isEqualTo("new");
        assertThat(got.header("X-Old")).isNull();
        assertThat(got.header("Content-Type")).isEqualTo("application/octet-stream");
    }

    @Test
    void the_same_bytes_without_metadata_keep_their_type_and_metadata() {
        byte[] data = random(2_525);
        String blob = "/blob/" + Sha1.of(data);
        web.post(blob, data, "X-Colour", "blue", "X-Mime-Type", "image/png");

        for (String path : List.of(blob, "/upload")) {
            assertThat(web.post(path, data, "X-Forwarded-For", "192.0.2.1").status()).isEqualTo(200);
            Reply got = web.get(blob);
            assertThat(got.header("X-Colour")).isEqualTo("blue");
            assertThat(got.header("Content-Type")).isEqualTo("image/png");
        }
        assertThat(web.get("/api/drive/object/" + Sha1.of(data)).header("Content-Type"))
                .as("the type of the object").isEqualTo("image/png");
        web.post(blob, data, "X-Shape", "round");
        assertThat(web.get(blob).header("X-Colour")).as("new metadata replaces the old").isNull();
    }

    @Test
    void other_bytes_do_not_inherit_metadata() {
        web.post("/blob/inherit", random(2_526), "X-Colour", "blue");
        web.post("/blob/inherit", random(2_527));

        assertThat(web.get("/blob/inherit").header("X-Colour")).isNull();
    }

    @Test
    void sha_1_ids_must_match_the_bytes() {
        byte[] data = random(70_000);
        String sha1 = Sha1.of(data);
        Reply poison = web.post("/blob/" + sha1, random(5));
        assertThat(poison.status()).isEqualTo(422);
        assertThat(poison.text()).contains(Sha1.of(random(5)), sha1);
        assertThat(web.get("/blob/" + sha1).status()).isEqualTo(404);
        assertThat(web.post("/blob/" + sha1, data).status()).isEqualTo(200);
        assertThat(web.post("/blob/" + sha1, random(5)).status()).isEqualTo(422);
        assertThat(web.get("/blob/" + sha1).bytes()).isEqualTo(data);
        assertThat(web.post("/blob/" + sha1.substring(1), random(5)).status())
                .as("39 digits are an ordinary id").isEqualTo(200);
    }

    @Test
    void preserves_all_bytes_including_percent_signs() {
        byte[] data = new byte[65_536];
        IntStream.range(0, data.length).forEach(i -> data[i] = (byte) (i % 2 == 0 ? '%' : i / 2));
        web.post("/blob/percent", data);
        assertThat(web.get("/blob/percent").bytes()).isEqualTo(data);
        assertThat(web.get("/fetch/percent").bytes()).isEqualTo(data);
    }

    @Test
    void finds_objects_of_other_protocols_by_sha_1() {
        byte[] data = random(80_000);
        storeObject(web, data, "Content-Type", "image/png");
        Reply got = web.get("/blob/" + Sha1.of(data));
        assertThat(got.bytes()).isEqualTo(data);
        assertThat(got.header("Content-Type")).isEqualTo("image/png");
        assertThat(web.head("/blob/" + Sha1.of(data)).status()).isEqualTo(200);
        assertThat(web.get("/blobs").text()).as("not listed as a blob").doesNotContain(Sha1.of(data));
    }

    @Test
    void ignores_proxy_browser_and_web_server_headers() {
        String[] ignored = {"X-Forwarded-For", "X-Forwarded-Proto", "X-Real-Ip", "X-Request-Id", "X-Amzn-Trace-Id",
                "X-Frame-Options",
            "X-Xss-Protection", "X-Accel-Redirect", "X-Accel-Buffering", "X-Sendfile", "X-Csrf-Token"};
        String[] headers = Arrays.stream(ignored).flatMap(name -> Arrays.stream(new String[] {name, "bad"}))
                .toArray(String[]::new);
        web.post("/blob/filtered", random(3), headers);
        Reply got = web.get("/blob/filtered");
        assertThat(ignored).allSatisfy(name -> assertThat(got.header(name)).as(name).isNull());

        web.post("/blob/sniff", random(3), "X-Content-Type-Options", "sniff");
        assertThat(web.get("/blob/sniff").headers().allValues("X-Content-Type-Options")).containsExactly("nosniff");
    }

    @Test
    void limits_the_size_of_metadata() {
        assertThat(web.post("/blob/toomuch", random(3), "X-A", "a".repeat(2_000), "X-B", "b".repeat(2_100))
                .status()).isEqualTo(413);
        assertThat(web.get("/blob/toomuch").status()).isEqualTo(404);
        assertThat(web.post("/blob/much", random(3), "X-A", "a".repeat(2_000), "X-B", "b".repeat(2_090))
                .status()).isEqualTo(200);
        assertThat(web.get("/blob/much").header("X-B")).isEqualTo("b".repeat(2_090));
    }
}
