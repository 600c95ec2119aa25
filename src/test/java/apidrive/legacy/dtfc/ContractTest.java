package apidrive.legacy.dtfc;

import static apidrive.api.objects.Web.header;
import static apidrive.api.objects.Web.random;
import static apidrive.api.objects.Web.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import apidrive.api.objects.Web;
import apidrive.app.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of dtfc, row by row, at the root and under its path prefix. */
@Timeout(120)
class ContractTest {
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String NOT_FOUND = "404 Not Found.\n";
    private static final String UNKNOWN = "0f".repeat(64);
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
    @ValueSource(strings = {"", "/dtfc"})
    void put_returns_the_exact_attachment_stub(String prefix) {
        byte[] data = bytes("1 in '" + prefix + "'");
        HttpResponse<byte[]> answer = web.call("PUT", prefix + "/My%20File_Name%20(1).TXT", data, "Content-Type",
                "image/png");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(header(answer, "Content-Type")).isEqualTo("text/plain");
        assertThat(text(answer)).isEqualTo("{\"sha512\":\"" + Sha512.of(data)
                + "\",\"filename\":\"my-file-name-1.txt\",\"length\":" + data.length
                + ",\"content_type\":\"text/plain; charset=utf-8\",\"stub\":true}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/dtfc"})
    void get_returns_an_attachment(String prefix) {
        byte[] data = random(100_000 + prefix.length());
        String hash = put(prefix + "/Two.JPG", data);
        HttpResponse<byte[]> got = web.call("GET", prefix + "/" + hash, null);

        assertThat(got.statusCode()).isEqualTo(200);
        assertThat(got.body()).isEqualTo(data);
        assertThat(header(got, "Content-Disposition")).isEqualTo("attachment; filename=\"two.jpg\"");
        assertThat(header(got, "Accept-Ranges")).isEqualTo("bytes");
        assertThat(header(got, "Content-Length")).isEqualTo(Integer.toString(data.length));
        assertThat(header(got, "Content-Type")).isEqualTo("image/jpeg");
        assertThat(header(got, "Last-Modified")).matches("\\w{3}, \\d\\d \\w{3} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT");
        assertThat(web.call("GET", prefix + "/" + hash + "/whatever", null).body()).as("an unknown option")
                .isEqualTo(data);
    }

    @Test
    void options_select_bytes_or_metadata() {
        byte[] data = bytes("three");
        String hash = put("/three.txt", data);

        assertThat(web.call("GET", "/" + hash + "/nopeerload", null).body()).isEqualTo(data);
        assertThat(web.call("GET", "/dtfc/" + hash + "/xnopeerloadx", null).body()).isEqualTo(data);
        assertThat(text(web.call("GET", "/" + hash + "/ffmetadata", null))).contains("\"sha512\":\"" + hash);
    }

    @Test
    void head_reports_existence_and_type() {
        byte[] data = random(70_000);
        String hash = put("/five.bin", data);
        HttpResponse<byte[]> head = web.call("HEAD", "/" + hash, null);

        assertThat(head.statusCode()).isEqualTo(200);
        assertThat(head.body()).isEmpty();
        assertThat(header(head, "Content-Length")).as("as in dtfc, for curl -X HEAD").isNull();
        assertThat(header(head, "Content-Type")).isEqualTo("application/octet-stream");
        assertThat(web.call("HEAD", "/" + hash + "/nopeerload", null).statusCode()).isEqualTo(200);
        HttpResponse<byte[]> none = web.call("HEAD", "/" + UNKNOWN, null);
        assertThat(none.statusCode()).isEqualTo(404);
        assertThat(none.body()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/allpeers"})
    void delete_describes_the_file_and_hides_it(String option) {
        byte[] data = bytes("six " + option);
        String hash = put("/six.txt", data);
        HttpResponse<byte[]> deleted = web.call("DELETE", "/" + hash + option, null);

        assertThat(deleted.statusCode()).isEqualTo(200);
        assertThat(type(deleted)).isEqualTo(TEXT);
        assertThat(text(deleted)).isEqualTo("{\"deleted\":true,\"sha512\":\"" + hash
                + "\",\"filename\":\"six.txt\",\"length\":" + data.length
                + ",\"content_type\":\"text/plain\",\"stub\":true}");
        assertNotFound(web.call("GET", "/" + hash, null));
        assertNotFound(web.call("GET", "/" + hash + "/nopeerload", null));
        assertNotFound(web.call("GET", "/" + hash + "/ffmetadata", null));
        assertNotFound(web.call("GET", "/dtfc/six.txt/sha512", null));
        assertThat(web.call("HEAD", "/" + hash, null).statusCode()).as("a deleted file").isEqualTo(404);
        assertNotFound(web.call("DELETE", "/" + hash, null));
        put("/six.txt", data);
        assertThat(web.call("GET", "/" + hash, null).body()).as("an acknowledged write is readable")
                .isEqualTo(data);
    }

    @Test
    void delete_reports_an_unknown_type_as_empty() {
        String hash = put("/nothing", bytes("nothing is known of it"));
        assertThat(text(web.call("DELETE", "/" + hash, null))).contains("\"content_type\":\"\"");
    }

    @Test
    void delete_does_not_affect_other_protocols() {
        byte[] data = bytes("also kept by another protocol");
        String root = web.store(data);
        String hash = put("/also.txt", data);
        web.call("DELETE", "/" + hash, null);

        assertNotFound(web.call("GET", "/" + hash, null));
        assertThat(web.call("GET", "/api/drive/object/" + root, null).body()).isEqualTo(data);
    }

    @Test
    void deleting_an_unknown_hash_leaves_no_tombstone() {
        byte[] data = bytes("not here yet");
        String hash = Sha512.of(data);
        assertNotFound(web.call("DELETE", "/" + hash, null));

        web.store(data);
        assertThat(web.call("GET", "/" + hash, null).body()).as("stored through another protocol").isEqualTo(data);
    }

    @Test
    void hashes_may_be_in_upper_case() {
        String hash = put("/capitals.txt", bytes("capitals"));
        assertThat(text(web.call("GET", "/" + hash.toUpperCase(), null))).isEqualTo("capitals");
        assertThat(web.call("HEAD", "/dtfc/" + hash.toUpperCase(), null).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/dtfc"})
    void answers_the_health_check(String prefix) {
        HttpResponse<byte[]> health = web.call("GET", prefix + "/health.html", null);
        assertThat(health.statusCode()).isEqualTo(200);
        assertThat(text(health)).isEqualTo("All systems go.");
        assertThat(web.call("HEAD", prefix + "/health.html", null).statusCode()).isEqualTo(200);
    }

    @Test
    void refreshpeers_needs_put_and_returns_no_body() {
        HttpResponse<byte[]> answer = web.call("PUT", "/refreshpeers.html", bytes("whatever"));
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEmpty();
        assertNotFound(web.call("GET", "/dtfc/refreshpeers.html", null));
    }

    @Test
    void the_last_name_counts_and_a_deletion_removes_all() {
        byte[] data = bytes("seventeen");
        for (int i = 0; i < 20; i++) {
            put("/name" + i + ".txt", data);
        }
        put("/name3.html", data);
        String hash = put("/Last%20One.md", data);

        HttpResponse<byte[]> got = web.call("GET", "/" + hash, null);
        assertThat(header(got, "Content-Disposition")).isEqualTo("attachment; filename=\"last-one.md\"");
        assertThat(type(got)).isEqualTo("text/x-markdown; charset=utf-8");
        assertThat(node.database()
                .number("SELECT count(*) FROM apidrive.version JOIN apidrive.entry USING (space, entry)"
                + " WHERE key = '" + hash + "'")).as("versions").isOne();
        web.call("DELETE", "/" + hash, null);
        assertThat(node.database().number("SELECT count(*) FROM apidrive.dtfc_name WHERE sha512 = '\\x" + hash + "'"))
                .as("file names").isZero();
    }

    @Test
    void a_name_resolves_to_its_latest_hash() {
        put("/mapped.txt", bytes("first"));
        String hash = put("/Mapped.TXT", bytes("second"));
        HttpResponse<byte[]> answer = web.call("GET", "/dtfc/mapped.txt/sha512", null);

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(text(answer)).isEqualTo("{\"sha512\":\"" + hash + "\",\"filename\":\"mapped.txt\",\"length\":6,"
                + "\"content_type\":\"text/plain; charset=utf-8\",\"stub\":true}");
        assertNotFound(web.call("GET", "/dtfc/unknown.txt/sha512", null));
    }

    @Test
    void honours_ranges_and_conditions() {
        byte[] data = bytes("0123456789");
        String path = "/" + put("/ten.txt", data);
        HttpResponse<byte[]> part = web.call("GET", path, null, "Range", "bytes=0-4");
        assertThat(part.statusCode()).isEqualTo(206);
        assertThat(header(part, "Content-Range")).isEqualTo("bytes 0-4/10");
        assertThat(text(part)).isEqualTo("01234");

        HttpResponse<byte[]> beyond = web.call("GET", path, null, "Range", "bytes=10-");
        assertThat(beyond.statusCode()).isEqualTo(416);
        assertThat(header(beyond, "Content-Range")).isEqualTo("bytes */10");
        assertThat(type(beyond)).isEqualTo(TEXT);
        assertThat(text(beyond)).isEqualTo("invalid range: failed to overlap\n");

        String modified = header(part, "Last-Modified");
        HttpResponse<byte[]> same = web.call("GET", path, null, "If-Modified-Since", modified);
        assertThat(same.statusCode()).isEqualTo(304);
        assertThat(same.body()).isEmpty();
        assertThat(web.call("GET", path, null, "If-None-Match", header(part, "ETag")).statusCode()).isEqualTo(304);
        assertThat(web.call("GET", path, null, "If-Modified-Since", "Sat, 01 Jan 2000 00:00:00 GMT").statusCode())
                .isEqualTo(200);
        assertThat(text(web.call("GET", path, null, "Range", "bytes=5-", "If-Range", modified))).isEqualTo("56789");
        assertThat(text(web.call("GET", path, null, "Range", "bytes=5-", "If-Range", "\"other\"")))
                .isEqualTo("0123456789");
    }

    @Test
    void stores_returns_and_deletes_an_empty_file() {
        String hash = put("/empty.txt", new byte[0]);
        assertThat(hash).startsWith("cf83e1357eefb8bd");
        HttpResponse<byte[]> got = web.call("GET", "/" + hash, null);
        assertThat(got.statusCode()).isEqualTo(200);
        assertThat(header(got, "Content-Length")).isEqualTo("0");
        assertThat(web.call("DELETE", "/" + hash, null).statusCode()).isEqualTo(200);
        assertNotFound(web.call("GET", "/" + hash, null));
    }

    @Test
    void other_requests_get_the_dtfc_404() {
        String hash = put("/else.txt", bytes("else"));
        for (List<String> call : List.of(List.of("GET", "/dtfc/"), List.of("GET", "/dtfc/else.txt"),
                List.of("GET", "/dtfc/" + hash + "/a/b"),
                List.of("POST", "/dtfc/" + hash), List.of("OPTIONS", "/dtfc/" + hash), List.of("PUT", "/dtfc/a/b"),
                List.of("PUT", "/dtfc/"),
                List.of("DELETE", "/dtfc/" + hash + "/other"), List.of("DELETE", "/dtfc/else.txt"),
                List.of("GET", "/" + UNKNOWN),
                List.of("GET", "/dtfc/" + hash.substring(1)), List.of("GET", "/dtfc/" + UNKNOWN + "/nopeerload"))) {
            assertNotFound(web.call(call.get(0), call.get(1), call.get(0).equals("PUT") ? bytes("x") : null));
        }
        assertThat(text(web.call("GET", "/" + hash, null))).isEqualTo("else");
    }

    @Test
    void finds_objects_of_other_protocols_by_hash() {
        byte[] data = random(200_000);
        web.call("PUT", "/api/drive/object?name=Film%20(2).mp4", data, "Content-Type", "video/mp4");
        HttpResponse<byte[]> got = web.call("GET", "/" + Sha512.of(data), null);

        assertThat(got.body()).isEqualTo(data);
        assertThat(header(got, "Content-Type")).isEqualTo("video/mp4");
        assertThat(header(got, "Content-Disposition")).isEqualTo("attachment; filename=\"film-2.mp4\"");
    }

    @Test
    void uploaded_html_is_a_sandboxed_download() {
        HttpResponse<byte[]> got = web.call("GET", "/" + put("/page.html", bytes("<script>alert(1)</script>")), null);
        assertThat(header(got, "Content-Disposition")).startsWith("attachment");
        assertThat(header(got, "X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(header(got, "Content-Security-Policy")).contains("sandbox");
    }

    @ParameterizedTest
    @CsvSource({"GET,/nothing", "GET,/nothing/at/all", "POST,/nothing", "OPTIONS,/nothing", "DELETE,/nothing",
            "PUT,/a/b",
        "GET,/robots.txt", "DELETE,/x.html", "GET,/refreshpeers.html", "GET,/apidrive", "GET,/healthy"})
    void unclaimed_root_paths_get_the_dtfc_404(String method, String path) {
        assertNotFound(web.call(method, path, method.equals("PUT") || method.equals("POST") ? bytes("x") : null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/drive/nothing", "/API/nothing", "/health/nothing", "/api"})
    void unknown_native_paths_get_a_problem_document(String path) {
        HttpResponse<byte[]> missing = web.call("GET", path, null);
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(Web.problem(missing)).isEqualTo("not-found");
    }

    @Test
    void native_routes_and_pages_stay_reachable() {
        for (String path : List.of("/health/live", "/", "/index.html", "/style.css", "/favicon.svg", "/page/page.js",
                "/admin/", "/lib/chart.js",
                "/metrics")) {
            assertThat(web.call("GET", path, null).statusCode()).as(path).isEqualTo(200);
        }
        assertThat(web.call("GET", "/page/nothing.js", null).statusCode()).isEqualTo(404);
    }

    @Test
    void without_dtfc_unknown_paths_get_a_problem_document() {
        try (TestNode withoutDtfc = TestNode.start(Map.of("protocols", "sos"))) {
            assertThat(Web.problem(new Web(withoutDtfc).call("GET", "/nothing", null))).isEqualTo("not-found");
        }
    }

    /** Stores a file and returns its hash. */
    private static String put(String path, byte[] data) {
        HttpResponse<byte[]> answer = web.call("PUT", path, data);
        assertThat(answer.statusCode()).as(text(answer)).isEqualTo(200);
        String hash = Sha512.of(data);
        assertThat(Web.document(answer).text("sha512")).contains(hash);
        assertThat(Arrays.asList(Web.document(answer).members().keySet().toArray())).startsWith("sha512", "filename");
        return hash;
    }

    private static void assertNotFound(HttpResponse<byte[]> answer) {
        assertThat(answer.statusCode()).as("%s", answer).isEqualTo(404);
        assertThat(text(answer)).as("%s", answer).isEqualTo(NOT_FOUND);
        assertThat(type(answer)).isEqualTo(TEXT);
        assertThat(header(answer, "X-Content-Type-Options")).isEqualTo("nosniff");
    }

    /** Returns the Content-Type, restoring the space that Jetty leaves out. */
    private static String type(HttpResponse<?> answer) {
        return header(answer, "Content-Type").replace(";charset", "; charset");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
