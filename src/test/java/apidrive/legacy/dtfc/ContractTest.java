package apidrive.legacy.dtfc;

import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.storeObject;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of dtfc, row by row, at the root and under its path prefix. */
class ContractTest {
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String NOT_FOUND = "404 Not Found.\n";
    private static final String UNKNOWN = "0f".repeat(64);
    @Shared
    private static TestNode node;
    private static TestClient web;

    @BeforeAll
    static void start() {
        web = TestClient.of(node);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/dtfc"})
    void put_returns_the_exact_attachment_stub(String prefix) {
        byte[] data = bytes("1 in '" + prefix + "'");
        Reply answer = web.put(prefix + "/My%20File_Name%20(1).TXT", data, "Content-Type", "image/png");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.header("Content-Type")).isEqualTo("text/plain");
        assertThat(answer.text()).isEqualTo("{\"sha512\":\"" + Sha512.of(data)
                + "\",\"filename\":\"my-file-name-1.txt\",\"length\":" + data.length
                + ",\"content_type\":\"text/plain; charset=utf-8\",\"stub\":true}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/dtfc"})
    void get_returns_an_attachment(String prefix) {
        byte[] data = random(100_000 + prefix.length());
        String hash = put(prefix + "/Two.JPG", data);
        Reply got = web.get(prefix + "/" + hash);

        assertThat(got.status()).isEqualTo(200);
        assertThat(got.bytes()).isEqualTo(data);
        assertThat(got.header("Content-Disposition")).isEqualTo("attachment; filename=\"two.jpg\"");
        assertThat(got.header("Accept-Ranges")).isEqualTo("bytes");
        assertThat(got.header("Content-Length")).isEqualTo(Integer.toString(data.length));
        assertThat(got.header("Content-Type")).isEqualTo("image/jpeg");
        assertThat(got.header("Last-Modified")).matches("\\w{3}, \\d\\d \\w{3} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT");
        assertThat(web.get(prefix + "/" + hash + "/whatever").bytes()).as("an unknown option").isEqualTo(data);
    }

    @Test
    void stores_a_file_whose_name_is_blank() {
        assertThat(web.get("/" + put("/%20", bytes("blank"))).text()).isEqualTo("blank");
    }

    @Test
    void options_select_bytes_or_metadata() {
        byte[] data = bytes("three");
        String hash = put("/three.txt", data);

        assertThat(web.get("/" + hash + "/nopeerload").bytes()).isEqualTo(data);
        assertThat(web.get("/dtfc/" + hash + "/xnopeerloadx").bytes()).isEqualTo(data);
        assertThat(web.get("/" + hash + "/ffmetadata").text()).contains("\"sha512\":\"" + hash);
    }

    @Test
    void head_reports_existence_and_type() {
        byte[] data = random(70_000);
        String hash = put("/five.bin", data);
        Reply head = web.head("/" + hash);

        assertThat(head.status()).isEqualTo(200);
        assertThat(head.bytes()).isEmpty();
        assertThat(head.header("Content-Length")).as("as in dtfc, for curl -X HEAD").isNull();
        assertThat(head.header("Content-Type")).isEqualTo("application/octet-stream");
        assertThat(web.head("/" + hash + "/nopeerload").status()).isEqualTo(200);
        Reply none = web.head("/" + UNKNOWN);
        assertThat(none.status()).isEqualTo(404);
        assertThat(none.bytes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/allpeers"})
    void delete_describes_the_file_and_hides_it(String option) {
        byte[] data = bytes("six " + option);
        String hash = put("/six.txt", data);
        Reply deleted = web.delete("/" + hash + option);

        assertThat(deleted.status()).isEqualTo(200);
        assertThat(type(deleted)).isEqualTo(TEXT);
        assertThat(deleted.text()).isEqualTo("{\"deleted\":true,\"sha512\":\"" + hash
                + "\",\"filename\":\"six.txt\",\"length\":" + data.length
                + ",\"content_type\":\"text/plain\",\"stub\":true}");
        assertNotFound(web.get("/" + hash));
        assertNotFound(web.get("/" + hash + "/nopeerload"));
        assertNotFound(web.get("/" + hash + "/ffmetadata"));
        assertNotFound(web.get("/dtfc/six.txt/sha512"));
        assertThat(web.head("/" + hash).status()).as("a deleted file").isEqualTo(404);
        assertNotFound(web.delete("/" + hash));
        put("/six.txt", data);
        assertThat(web.get("/" + hash).bytes()).as("an acknowledged write is readable").isEqualTo(data);
    }

    @Test
    void delete_reports_an_unknown_type_as_empty() {
        String hash = put("/nothing", bytes("nothing is known of it"));
        assertThat(web.delete("/" + hash).text()).contains("\"content_type\":\"\"");
    }

    @Test
    void delete_does_not_affect_other_protocols() {
        byte[] data = bytes("also kept by another protocol");
        String root = storeObject(web, data);
        String hash = put("/also.txt", data);
        web.delete("/" + hash);

        assertNotFound(web.get("/" + hash));
        assertThat(web.get("/api/drive/object/" + root).bytes()).isEqualTo(data);
    }

    @Test
    void deleting_an_unknown_hash_leaves_no_tombstone() {
        byte[] data = bytes("not here yet");
        String hash = Sha512.of(data);
        assertNotFound(web.delete("/" + hash));

        storeObject(web, data);
        assertThat(web.get("/" + hash).bytes()).as("stored through another protocol").isEqualTo(data);
    }

    @Test
    void hashes_may_be_in_upper_case() {
        String hash = put("/capitals.txt", bytes("capitals"));
        assertThat(web.get("/" + hash.toUpperCase()).text()).isEqualTo("capitals");
        assertThat(web.head("/dtfc/" + hash.toUpperCase()).status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/dtfc"})
    void answers_the_health_check(String prefix) {
        Reply health = web.get(prefix + "/health.html");
        assertThat(health.status()).isEqualTo(200);
        assertThat(health.text()).isEqualTo("All systems go.");
        assertThat(web.head(prefix + "/health.html").status()).isEqualTo(200);
    }

    @Test
    void refreshpeers_needs_put_and_returns_no_body() {
        Reply answer = web.put("/refreshpeers.html", bytes("whatever"));
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.bytes()).isEmpty();
        assertNotFound(web.get("/dtfc/refreshpeers.html"));
    }

    @Test
    void the_last_name_counts_and_a_deletion_removes_all() {
        byte[] data = bytes("seventeen");
        for (int i = 0; i < 20; i++) {
            put("/name" + i + ".txt", data);
        }
        put("/name3.html", data);
        String hash = put("/Last%20One.md", data);

        Reply got = web.get("/" + hash);
        assertThat(got.header("Content-Disposition")).isEqualTo("attachment; filename=\"last-one.md\"");
        assertThat(type(got)).isEqualTo("text/x-markdown; charset=utf-8");
        assertThat(node.database()
                .number("SELECT count(*) FROM directory.version JOIN directory.entry USING (space, entry)"
                + " WHERE key = '" + hash + "'")).as("versions").isOne();
        web.delete("/" + hash);
        assertThat(node.database().number("SELECT count(*) FROM directory.dtfc_name WHERE sha512 = '\\x" + hash + "'"))
                .as("file names").isZero();
    }

    @Test
    void a_name_resolves_to_its_latest_hash() {
        put("/mapped.txt", bytes("first"));
        String hash = put("/Mapped.TXT", bytes("second"));
        Reply answer = web.get("/dtfc/mapped.txt/sha512");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.text()).isEqualTo("{\"sha512\":\"" + hash + "\",\"filename\":\"mapped.txt\",\"length\":6,"
                + "\"content_type\":\"text/plain; charset=utf-8\",\"stub\":true}");
        assertNotFound(web.get("/dtfc/unknown.txt/sha512"));
    }

    @Test
    void honours_ranges_and_conditions() {
        byte[] data = bytes("0123456789");
        String path = "/" + put("/ten.txt", data);
        Reply part = web.get(path, "Range", "bytes=0-4");
        assertThat(part.status()).isEqualTo(206);
        assertThat(part.header("Content-Range")).isEqualTo("bytes 0-4/10");
        assertThat(part.text()).isEqualTo("01234");

        Reply beyond = web.get(path, "Range", "bytes=10-");
        assertThat(beyond.status()).isEqualTo(416);
        assertThat(beyond.header("Content-Range")).isEqualTo("bytes */10");
        assertThat(type(beyond)).isEqualTo(TEXT);
        assertThat(beyond.text()).isEqualTo("invalid range: failed to overlap\n");

        String modified = part.header("Last-Modified");
        Reply same = web.get(path, "If-Modified-Since", modified);
        assertThat(same.status()).isEqualTo(304);
        assertThat(same.bytes()).isEmpty();
        assertThat(web.get(path, "If-None-Match", part.header("ETag")).status()).isEqualTo(304);
        assertThat(web.get(path, "If-Modified-Since", "Sat, 01 Jan 2000 00:00:00 GMT").status()).isEqualTo(200);
        assertThat(web.get(path, "Range", "bytes=5-", "If-Range", modified).text()).isEqualTo("56789");
        assertThat(web.get(path, "Range", "bytes=5-", "If-Range", "\"other\"").text()).isEqualTo("0123456789");
    }

    @Test
    void stores_returns_and_deletes_an_empty_file() {
        String hash = put("/empty.txt", new byte[0]);
        assertThat(hash).startsWith("cf83e1357eefb8bd");
        Reply got = web.get("/" + hash);
        assertThat(got.status()).isEqualTo(200);
        assertThat(got.header("Content-Length")).isEqualTo("0");
        assertThat(web.delete("/" + hash).status()).isEqualTo(200);
        assertNotFound(web.get("/" + hash));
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
        assertThat(web.get("/" + hash).text()).isEqualTo("else");
    }

    @Test
    void finds_objects_of_other_protocols_by_hash() {
        byte[] data = random(200_000);
        web.put("/api/drive/object?name=Film%20(2).mp4", data, "Content-Type", "video/mp4");
        Reply got = web.get("/" + Sha512.of(data));

        assertThat(got.bytes()).isEqualTo(data);
        assertThat(got.header("Content-Type")).isEqualTo("video/mp4");
        assertThat(got.header("Content-Disposition")).isEqualTo("attachment; filename=\"film-2.mp4\"");
    }

    @Test
    void uploaded_html_is_a_sandboxed_download() {
        Reply got = web.get("/" + put("/page.html", bytes("<script>alert(1)</script>")));
        assertThat(got.header("Content-Disposition")).startsWith("attachment");
        assertThat(got.header("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(got.header("Content-Security-Policy")).contains("sandbox");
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
        Reply missing = web.get(path);
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.problem()).isEqualTo("not-found");
    }

    @Test
    void native_routes_and_pages_stay_reachable() {
        for (String path : List.of("/health/live", "/", "/index.html", "/style.css", "/lib/logo", "/start/main.js",
                "/admin/", "/lib/chart.js",
                "/metrics")) {
            assertThat(web.get(path).status()).as(path).isEqualTo(200);
        }
        assertThat(web.get("/shared/nothing.js").status()).isEqualTo(404);
    }

    @Test
    void without_dtfc_unknown_paths_get_a_problem_document() {
        try (TestNode withoutDtfc = TestNode.start(Map.of("protocols", "sos"))) {
            assertThat(TestClient.of(withoutDtfc).get("/nothing").problem()).isEqualTo("not-found");
        }
    }

    /** Stores a file and returns its hash. */
    private static String put(String path, byte[] data) {
        Reply answer = web.put(path, data);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        String hash = Sha512.of(data);
        assertThat(answer.document().text("sha512")).contains(hash);
        assertThat(Arrays.asList(answer.document().members().keySet().toArray())).startsWith("sha512", "filename");
        return hash;
    }

    private static void assertNotFound(Reply answer) {
        assertThat(answer.status()).as("%s", answer).isEqualTo(404);
        assertThat(answer.text()).as("%s", answer).isEqualTo(NOT_FOUND);
        assertThat(type(answer)).isEqualTo(TEXT);
        assertThat(answer.header("X-Content-Type-Options")).isEqualTo("nosniff");
    }

    /** Returns the Content-Type, restoring the space that Jetty leaves out. */
    private static String type(Reply answer) {
        return answer.header("Content-Type").replace(";charset", "; charset");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
