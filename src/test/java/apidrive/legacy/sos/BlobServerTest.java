package apidrive.legacy.sos;

import static apidrive.api.objects.Web.header;
import static apidrive.api.objects.Web.random;
import static apidrive.api.objects.Web.text;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import apidrive.api.objects.Web;
import apidrive.app.TestNode;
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
    private static Web web;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        web = new Web(node);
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
            HttpResponse<byte[]> stored = web.call("POST", prefix + "/blob/size" + size, data, "Content-Type",
                    "application/x-www-form-urlencoded");
            assertThat(stored.statusCode()).isEqualTo(200);
            assertThat(text(stored))
                    .isEqualTo("{\"id\":\"size" + size + "\",\"status\":\"OK\",\"size\":" + size + "}");
            assertThat(header(stored, "Content-Type")).isEqualToIgnoringWhitespace(TEXT);

            HttpResponse<byte[]> got = web.call("GET", prefix + "/blob/size" + size, null);
            assertThat(got.statusCode()).isEqualTo(200);
            assertThat(got.body()).isEqualTo(data);
            assertThat(header(got, "Content-Length")).isEqualTo(Integer.toString(size));
            assertThat(header(got, "Content-Type")).as("nothing is guessed").isEqualTo("application/octet-stream");
        }
        assertThat(text(web.stream("POST", prefix + "/blob/streamed", new ByteArrayInputStream(random(200_000)))))
                .isEqualTo("{\"id\":\"streamed\",\"status\":\"OK\",\"size\":200000}");
        assertThat(web.call("GET", prefix + "/blob/streamed", null).body()).isEqualTo(random(200_000));
    }

    @Test
    void a_blob_that_is_missing_is_404() {
        HttpResponse<byte[]> missing = web.call("GET", "/blob/unknown", null);
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(text(missing)).isEqualTo("404 page not found\n");
        assertThat(header(missing, "Content-Type")).isEqualToIgnoringWhitespace(TEXT);
        assertThat(header(missing, "X-Content-Type-Options")).isEqualTo("nosniff");
    }

    @Test
    void honours_ranges_and_conditions() {
        byte[] data = random(100_000);
        web.call("POST", "/blob/ranged", data);
        HttpResponse<byte[]> part = web.call("GET", "/blob/ranged", null, "Range", "bytes=65530-65545");
        assertThat(part.statusCode()).isEqualTo(206);
        assertThat(part.body()).isEqualTo(Arrays.copyOfRange(data, 65_530, 65_546));
        assertThat(header(part, "Content-Range")).isEqualTo("bytes 65530-65545/100000");
        assertThat(header(part, "Accept-Ranges")).isEqualTo("bytes");
        HttpResponse<byte[]> beyond = web.call("GET", "/blob/ranged", null, "Range", "bytes=100000-");
        assertThat(beyond.statusCode()).isEqualTo(416);
        assertThat(header(beyond, "Content-Range")).isEqualTo("bytes */100000");

        String modified = header(part, "Last-Modified");
        assertThat(web.call("GET", "/blob/ranged", null, "If-Modified-Since", modified).statusCode()).isEqualTo(304);
        assertThat(web.call("GET", "/blob/ranged", null, "If-Modified-Since", "Thu, 01 Jan 1970 00:00:01 GMT")
                .statusCode()).isEqualTo(200);
        assertThat(web.call("GET", "/blob/ranged", null, "If-Modified-Since", "yesterday").statusCode())
                .isEqualTo(200);
        assertThat(web.call("GET", "/blob/ranged", null, "If-Unmodified-Since", "Thu, 01 Jan 1970 00:00:01 GMT")
                .statusCode()).isEqualTo(412);
        assertThat(web.call("GET", "/blob/ranged", null, "If-Unmodified-Since", modified).statusCode()).isEqualTo(200);
        assertThat(web.call("GET", "/blob/ranged", null, "If-None-Match", header(part, "ETag")).statusCode())
                .isEqualTo(304);
        assertThat(web.call("GET", "/blob/ranged", null, "Range", "bytes=0-0", "If-Range", modified).statusCode())
                .isEqualTo(206);
        assertThat(web.call("GET", "/blob/ranged", null, "Range", "bytes=0-0", "If-Range", "\"other\"").statusCode())
                .isEqualTo(200);
    }

    @Test
    void lists_sorted_ids_at_the_paths_of_both_versions() {
        try (TestNode other = TestNode.start()) {
            Web there = new Web(other);
            assertThat(text(there.call("GET", "/blobs", null))).isEqualTo("[]");
            there.call("POST", "/blob/bbb", random(3));
            there.call("POST", "/blob/aaa", random(3));
            for (String path : new String[] {"/blobs", "/blob", "/blob/", "/sos/blobs", "/sos/blob", "/sos/blob/"}) {
                HttpResponse<byte[]> list = there.call("GET", path, null);
                assertThat(list.statusCode()).as(path).isEqualTo(200);
                assertThat(text(list)).as(path).isEqualTo("[\"aaa\",\"bbb\"]");
                assertThat(header(list, "Content-Type")).isEqualToIgnoringWhitespace(TEXT);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/sos"})
    void answers_the_liveness_check(String prefix) {
        HttpResponse<byte[]> alive = web.call("GET", prefix + "/alive", null);
        assertThat(alive.statusCode()).isEqualTo(200);
        assertThat(text(alive)).isEqualTo("alive");
        assertThat(header(alive, "Content-Type")).isEqualToIgnoringWhitespace(TEXT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/sos"})
    void head_reports_whether_a_blob_exists(String prefix) {
        web.call("POST", prefix + "/blob/head", random(12_345));
        HttpResponse<byte[]> there = web.call("HEAD", prefix + "/blob/head", null);
        assertThat(there.statusCode()).isEqualTo(200);
        assertThat(header(there, "Content-Length")).isEqualTo("12345");
        assertThat(header(there, "Connection")).isEqualTo("close");
        HttpResponse<byte[]> missing = web.call("HEAD", prefix + "/blob/unknown", null);
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(header(missing, "Connection")).isEqualTo("close");
        assertThat(web.call("HEAD", prefix + "/blob/No", null).statusCode()).isEqualTo(500);
    }

    @ParameterizedTest
    @CsvSource({"GET,/alive/", "POST,/alive", "HEAD,/alive", "PUT,/blob/x", "DELETE,/blob/x", "OPTIONS,/blob/x",
            "GET,/blob/x/y",
            "POST,/blobs", "DELETE,/blob", "GET,/blobs/x"})
    void other_requests_get_the_sos_404(String method, String path) {
        for (String prefix : new String[] {"", "/sos"}) {
            HttpResponse<byte[]> answer = web.call(method, prefix + path, method.equals("GET") ? null : new byte[3]);
            assertThat(answer.statusCode()).as(prefix + path).isEqualTo(404);
            assertThat(text(answer)).as(prefix + path).isEqualTo(method.equals("HEAD") ? "" : CATCH_ALL);
        }
    }

    @ParameterizedTest
    @CsvSource({"GET,/", "GET,/anything", "PUT,/alive", "PUT,/blob", "PUT,/blobs", "DELETE,/a/b/c"})
    void unknown_paths_under_the_prefix_get_the_sos_404(String method, String path) {
        HttpResponse<byte[]> answer = web.call(method, "/sos" + path, null);
        assertThat(answer.statusCode()).isEqualTo(404);
        assertThat(text(answer)).isEqualTo(CATCH_ALL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ABC", "a-b", "a.b", "a_b", "%C3%A9"})
    void an_id_has_lower_case_letters_and_digits_only(String id) {
        for (String method : new String[] {"GET", "POST"}) {
            HttpResponse<byte[]> answer = web.call(method, "/blob/" + id, method.equals("POST") ? random(100_000)
                    : null);
            assertThat(answer.statusCode()).isEqualTo(500);
            assertThat(text(answer)).isEqualTo("alphanumeric IDs only\n");
            assertThat(header(answer, "X-Content-Type-Options")).isEqualTo("nosniff");
        }
    }

    @Test
    void returns_the_first_value_of_each_metadata_header() {
        web.call("POST", "/blob/meta", random(3), "x-lower-case", "one", "X-Twice", "first", "X-Twice", "second",
                "Y-Other", "no");
        HttpResponse<byte[]> got = web.call("GET", "/blob/meta", null);
        assertThat(got.headers().allValues("X-Twice")).containsExactly("first");
        assertThat(header(got, "X-Lower-Case")).isEqualTo("one");
        assertThat(header(got, "Y-Other")).isNull();
        assertThat(header(web.call("HEAD", "/blob/meta", null), "X-Lower-Case")).isEqualTo("one");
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
        web.call("POST", "/blob/page", "<script>alert(1)</script>".getBytes(UTF_8), "X-Mime-Type", "text/html",
                "Content-Type", "image/png");
        HttpResponse<byte[]> page = web.call("GET", "/blob/page", null);
        assertThat(header(page, "Content-Type")).isEqualTo("text/html");
        assertThat(header(page, "X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(header(page, "Content-Security-Policy")).as("no scripts run in this node's origin")
                .isEqualTo("sandbox");
        web.call("POST", "/blob/untyped", "<html>".getBytes(UTF_8), "Content-Type", "text/html", "X-Mime-Type",
                "nonsense");
        HttpResponse<byte[]> untyped = web.call("GET", "/blob/untyped", null);
        assertThat(header(untyped, "Content-Type")).isEqualTo("application/octet-stream");
        assertThat(header(untyped, "X-Mime-Type")).isEqualTo("nonsense");
    }

    @Test
    void overwriting_replaces_bytes_and_metadata() {
        web.call("POST", "/blob/again", random(10), "X-Old", "old", "X-Mime-Type", "image/png");
        web.call("POST", "/blob/again", random(20), "X-New", "new");
        HttpResponse<byte[]> got = web.call("GET", "/blob/again", null);
        assertThat(got.body()).isEqualTo(random(20));
        assertThat(header(got, "X-New")).isEqualTo("new");
        assertThat(header(got, "X-Old")).isNull();
        assertThat(header(got, "Content-Type")).isEqualTo("application/octet-stream");
    }

    @Test
    void the_same_bytes_without_metadata_keep_their_type_and_metadata() {
        byte[] data = random(2_525);
        String blob = "/blob/" + Sha1.of(data);
        web.call("POST", blob, data, "X-Colour", "blue", "X-Mime-Type", "image/png");

        for (String path : List.of(blob, "/upload")) {
            assertThat(web.call("POST", path, data, "X-Forwarded-For", "192.0.2.1").statusCode()).isEqualTo(200);
            HttpResponse<byte[]> got = web.call("GET", blob, null);
            assertThat(header(got, "X-Colour")).isEqualTo("blue");
            assertThat(header(got, "Content-Type")).isEqualTo("image/png");
        }
        assertThat(header(web.call("GET", "/api/drive/object/" + Sha1.of(data), null), "Content-Type"))
                .as("the type of the object").isEqualTo("image/png");
        web.call("POST", blob, data, "X-Shape", "round");
        assertThat(header(web.call("GET", blob, null), "X-Colour")).as("new metadata replaces the old").isNull();
    }

    @Test
    void other_bytes_do_not_inherit_metadata() {
        web.call("POST", "/blob/inherit", random(2_526), "X-Colour", "blue");
        web.call("POST", "/blob/inherit", random(2_527));

        assertThat(header(web.call("GET", "/blob/inherit", null), "X-Colour")).isNull();
    }

    @Test
    void sha_1_ids_must_match_the_bytes() {
        byte[] data = random(70_000);
        String sha1 = Sha1.of(data);
        HttpResponse<byte[]> poison = web.call("POST", "/blob/" + sha1, random(5));
        assertThat(poison.statusCode()).isEqualTo(422);
        assertThat(text(poison)).contains(Sha1.of(random(5)), sha1);
        assertThat(web.call("GET", "/blob/" + sha1, null).statusCode()).isEqualTo(404);
        assertThat(web.call("POST", "/blob/" + sha1, data).statusCode()).isEqualTo(200);
        assertThat(web.call("POST", "/blob/" + sha1, random(5)).statusCode()).isEqualTo(422);
        assertThat(web.call("GET", "/blob/" + sha1, null).body()).isEqualTo(data);
        assertThat(web.call("POST", "/blob/" + sha1.substring(1), random(5)).statusCode())
                .as("39 digits are an ordinary id").isEqualTo(200);
    }

    @Test
    void preserves_all_bytes_including_percent_signs() {
        byte[] data = new byte[65_536];
        IntStream.range(0, data.length).forEach(i -> data[i] = (byte) (i % 2 == 0 ? '%' : i / 2));
        web.call("POST", "/blob/percent", data);
        assertThat(web.call("GET", "/blob/percent", null).body()).isEqualTo(data);
        assertThat(web.call("GET", "/fetch/percent", null).body()).isEqualTo(data);
    }

    @Test
    void finds_objects_of_other_protocols_by_sha_1() {
        byte[] data = random(80_000);
        web.store(data, "Content-Type", "image/png");
        HttpResponse<byte[]> got = web.call("GET", "/blob/" + Sha1.of(data), null);
        assertThat(got.body()).isEqualTo(data);
        assertThat(header(got, "Content-Type")).isEqualTo("image/png");
        assertThat(web.call("HEAD", "/blob/" + Sha1.of(data), null).statusCode()).isEqualTo(200);
        assertThat(text(web.call("GET", "/blobs", null))).as("not listed as a blob").doesNotContain(Sha1.of(data));
    }

    @Test
    void ignores_proxy_browser_and_web_server_headers() {
        String[] ignored = {"X-Forwarded-For", "X-Forwarded-Proto", "X-Real-Ip", "X-Request-Id", "X-Amzn-Trace-Id",
                "X-Frame-Options",
            "X-Xss-Protection", "X-Accel-Redirect", "X-Accel-Buffering", "X-Sendfile", "X-Csrf-Token"};
        String[] headers = Arrays.stream(ignored).flatMap(name -> Arrays.stream(new String[] {name, "bad"}))
                .toArray(String[]::new);
        web.call("POST", "/blob/filtered", random(3), headers);
        HttpResponse<byte[]> got = web.call("GET", "/blob/filtered", null);
        assertThat(ignored).allSatisfy(name -> assertThat(header(got, name)).as(name).isNull());

        web.call("POST", "/blob/sniff", random(3), "X-Content-Type-Options", "sniff");
        assertThat(web.call("GET", "/blob/sniff", null).headers().allValues("X-Content-Type-Options"))
                .containsExactly("nosniff");
    }

    @Test
    void limits_the_size_of_metadata() {
        assertThat(web.call("POST", "/blob/toomuch", random(3), "X-A", "a".repeat(2_000), "X-B", "b".repeat(2_100))
                .statusCode()).isEqualTo(413);
        assertThat(web.call("GET", "/blob/toomuch", null).statusCode()).isEqualTo(404);
        assertThat(web.call("POST", "/blob/much", random(3), "X-A", "a".repeat(2_000), "X-B", "b".repeat(2_090))
                .statusCode()).isEqualTo(200);
        assertThat(header(web.call("GET", "/blob/much", null), "X-B")).isEqualTo("b".repeat(2_090));
    }
}
