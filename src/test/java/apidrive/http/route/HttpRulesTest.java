package apidrive.http.route;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.gzip;
import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.share;
import static apidrive.testing.TestFiles.storeObject;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;

import apidrive.app.TestNode;
import apidrive.client.Cli;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;
import apidrive.legacy.sos.Raw;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of HTTP that hold in all routes and protocols. */
class HttpRulesTest {
    private static final String PUBLIC = FILES + "public/";
    private static final String OBJECT = "/api/drive/object";
    private static final String LISTED = "https://app.example";
    private static final String OTHER = "https://other.example";
    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
    private static final String ENCODING = "Content-Encoding";
    private static final String LONG_AGO = "Mon, 01 Jan 2001 00:00:00 GMT";

    private static TestNode node;
    private static TestClient web;
    private static TestClient admin;
    private static TestClient ada;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("cors-origins", "https://App.example:443/"));
        web = TestClient.of(node);
        admin = administrator(node);
        ada = invite(admin, "ada");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void returns_the_content_encoding_of_the_upload() throws IOException {
        byte[] packed = gzip(random(1_000));

        for (String url : storeEverywhere(packed, ENCODING, "gzip")) {
            Reply answer = web.get(url, "Range", "bytes=0-1,900-901");
            assertThat(answer.header(ENCODING)).as(url).isEqualTo("gzip");
            assertThat(answer.bytes()).as(url).isEqualTo(packed);
            assertThat(web.head(url).header(ENCODING)).as(url).isEqualTo("gzip");
            assertThat(web.get(url, "Range", "bytes=5000-").header(ENCODING)).as(url).isNull();
        }
        assertThat(web.put("/api/drive/chunk", packed, ENCODING, "gzip").status()).isEqualTo(415);
    }

    @Test
    void copies_zip_files_and_the_client_keep_encoded_bytes(@TempDir Path folder) throws IOException {
        byte[] packed = gzip(random(10));
        String own = FILES + "ada/";
        ada.with(ENCODING, "gzip").put(own + "one/a.txt", packed);
        ada.status("POST", own + "one/?copy=two/");
        ada.status("POST", own + "two/?copy=packed/&space=public");
        ada.write(own + "one/a.txt", "plain");

        assertThat(ada.get(own + "one/a.txt").header(ENCODING)).isNull();
        assertThat(ada.get(own + "one/a.txt?version=1").header(ENCODING)).isEqualTo("gzip");
        assertThat(ada.status("GET", own + "two/a.txt?thumbnail=96")).isEqualTo(415);
        ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(web.get(PUBLIC + "packed/?zip").bytes()));
        assertThat(zip.getNextEntry().getName()).isEqualTo("a.txt.gz");
        assertThat(zip.readAllBytes()).isEqualTo(packed);
        assertThat(Cli.run("cp", "drive:/packed/a.txt", folder.toString(), "--server", node.uri("/").toString()).err())
                .contains("Content-Encoding: gzip");
        assertThat(folder.resolve("a.txt")).binaryContent().isEqualTo(packed);
    }

    @Test
    void a_later_upload_cannot_add_an_encoding_to_an_object() {
        String root = storeObject(web, random(11));
        storeObject(web, random(11), ENCODING, "br", "Content-Type", "text/plain");

        assertThat(web.get(OBJECT + "/" + root).header(ENCODING)).isNull();
    }

    @Test
    void ranges_may_have_numbers_of_any_length() {
        byte[] bytes = random(2_890);
        List<String> urls = new ArrayList<>(storeEverywhere(bytes));
        web.put("/api/drive/chunk", bytes);
        urls.add("/api/drive/chunk/" + Chunk.of(bytes).id());

        for (String url : urls) {
            for (String huge : List.of("9223372036854775807", "9".repeat(50))) {
                assertThat(web.get(url, "Range", "bytes=2800-" + huge).bytes().length).isEqualTo(90);
                assertThat(status("GET", url, "Range", "bytes=-" + huge)).as(url).isEqualTo(206);
                assertThat(status("GET", url, "Range", "bytes=" + huge + "-")).as(url).isEqualTo(416);
            }
        }
    }

    @Test
    void any_origin_reads_and_only_listed_origins_write() {
        for (String url : storeEverywhere(random(12), "Origin", LISTED)) {
            Reply read = web.get(url, "Origin", OTHER);
            assertThat(read.header(ALLOW_ORIGIN)).as(url).isEqualTo("*");
            assertThat(read.header("Access-Control-Allow-Credentials")).isNull();
            assertThat(preflight(OTHER, "GET", url).header("Access-Control-Allow-Headers")).isEqualTo("if-match");
            assertThat(preflight(OTHER, "DELETE", url).header(ALLOW_ORIGIN)).isNull();
            assertThat(preflight(LISTED, "DELETE", url).header("Access-Control-Allow-Methods")).contains("DELETE");
        }
        assertThat(status("POST", "/upload", "Origin", OTHER)).isEqualTo(403);
        assertThat(status("POST", OBJECT, "Origin", "null")).isEqualTo(403);
        assertThat(status("POST", OBJECT, "Origin", OTHER, "Sec-Fetch-Site", "same-origin")).isEqualTo(201);
    }

    @Test
    void other_origins_never_get_the_rights_of_their_visitors() {
        String file = FILES + "ada/secret";
        ada.write(file, "secret");
        assertThat(ada.with("Origin", LISTED).status("GET", file)).isEqualTo(401);

        share(ada, "ada/secret", "Kind", "address", "With", "127.0.0.1");
        Reply byAddress = web.get(file);
        assertThat(byAddress.status()).isEqualTo(200);
        assertThat(byAddress.header(ALLOW_ORIGIN)).isNull();
        assertThat(byAddress.header("Vary")).isEqualTo("Origin");
        assertThat(status("GET", file, "Origin", LISTED)).isEqualTo(401);
        assertThat(status("GET", "/metrics", "Origin", LISTED)).isEqualTo(403);
        assertThat(ada.basic("remembered").with("Origin", OTHER).get(PUBLIC).header(ALLOW_ORIGIN)).isNull();
    }

    @Test
    void the_longest_path_and_metadata_fit_into_the_headers() {
        String character = "%E4%B8%AD";
        String url = PUBLIC + String.join("/", Collections.nCopies(4, character.repeat(341)));

        assertThat(status("PUT", url, "Apidrive-Meta-A", character.repeat(1_365))).isEqualTo(201);
        assertThat(web.get(url).header("Apidrive-Meta-A")).isEqualTo(character.repeat(1_365));
        assertThat(status("PUT", PUBLIC + "more", "Apidrive-Meta-A", character.repeat(1_366))).isEqualTo(413);
    }

    @Test
    void a_semicolon_never_cuts_a_path() {
        for (String url : storeEverywhere(random(13))) {
            assertThat(admin.status("GET", url + ";old")).as(url).isGreaterThanOrEqualTo(400);
            assertThat(admin.status("DELETE", url + ";old")).as(url).isIn(400, 404);
            assertThat(status("GET", url)).as(url).isEqualTo(200);
        }
        assertThat(web.put("/dtfc/100%25;v2.txt", random(14)).text()).contains("\"100v2.txt\"");
        assertThat(status("PUT", "/dtfc/a;%00")).isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "video/webm;codecs=vp9,opus   | video/webm;codecs=\"vp9,opus\"",
        "image/jpg;                   | image/jpg",
        "''                           | application/octet-stream",
        "nonsense                     | application/octet-stream",
        "image/*                      | image/*",
        "multipart/form-data          | multipart/form-data",
        "text/plain;charset=unknown   | text/plain;charset=unknown",
        "text/plain;charset=a b;c=\"d | text/plain;charset=\"a b\""})
    void accepts_an_upload_of_any_content_type(String sent, String returned) {
        for (String url : storeEverywhere(("of type " + sent).getBytes(UTF_8), "Content-Type", sent,
                "X-Mime-Type", sent)) {
            assertThat(web.get(url).header("Content-Type")).as(url).isEqualTo(returned);
        }
    }

    @Test
    void reads_utf_8_file_names_in_content_disposition() throws IOException {
        for (String parameter : List.of("filename=\"Å 报告.txt\"", "filename*=UTF-8''Å%20报告.txt")) {
            String request = "PUT " + OBJECT + " HTTP/1.0\r\nContent-Disposition: inline; " + parameter + "\r\n\r\n";
            String answer = Raw.exchange(node.uri("/").getPort(),
                    new String(request.getBytes(UTF_8), StandardCharsets.ISO_8859_1));

            assertThat(new String(answer.getBytes(StandardCharsets.ISO_8859_1), UTF_8)).contains("\"Å 报告.txt\"");
        }
    }

    @Test
    void malformed_headers_and_durations_cause_no_server_error() {
        List<String> urls = new ArrayList<>(storeEverywhere(random(15)));
        urls.add("/api/drive/servers");
        for (String url : urls) {
            assertThat(status("GET", url, "If-Match", "unquoted")).as(url).isEqualTo(412);
            assertThat(status("GET", url, "If-None-Match", "unquoted", "Accept", "a;;=/")).as(url).isEqualTo(200);
        }
        for (String url : List.of("/api/drive/session", "/api/drive/upload", "/api/rest-auth/login/", "/api/chunk/")) {
            assertThat(ada.with("Content-Type", "application/json;charset=unknown").with("Tus-Resumable", "1.0.0")
                    .with("Upload-Length", "2").post(url, "{}").status()).as(url).isIn(200, 201, 400);
        }
        assertThat(admin.status("POST", "/api/admin/dtfc/purge?age=P99999999999999D")).isEqualTo(400);
    }

    @Test
    void date_conditions_work_wherever_last_modified_is_sent() {
        for (String url : storeFiles(random(16))) {
            String modified = web.head(url).header("Last-Modified");
            assertThat(status("GET", url, "If-Modified-Since", modified)).as(url).isEqualTo(304);
            assertThat(status("GET", url, "If-Modified-Since", LONG_AGO)).as(url).isEqualTo(200);
            assertThat(status("GET", url, "If-Unmodified-Since", LONG_AGO)).as(url).isEqualTo(412);

            String change = url.startsWith("/blob/") ? "POST" : "DELETE";
            assertThat(admin.with("If-Unmodified-Since", LONG_AGO).status(change, url)).as(url).isEqualTo(412);
            assertThat(admin.with("If-Unmodified-Since", modified).status(change, url)).as(url).isIn(200, 204);
        }
    }

    /** Stores the bytes as an object and as {@linkplain #storeFiles files}; returns their URLs. */
    private static List<String> storeEverywhere(byte[] bytes, String... headers) {
        return Stream.concat(storeFiles(bytes, headers).stream(),
                Stream.of(OBJECT + "/" + storeObject(web, bytes, headers))).toList();
    }

    /** Stores the bytes through the native API, SOS and dtfc; returns their URLs. */
    private static List<String> storeFiles(byte[] bytes, String... headers) {
        String name = Digest.of(bytes).toString();
        assertThat(web.put(PUBLIC + name, bytes, headers).status()).isEqualTo(201);
        assertThat(web.post("/blob/" + name, bytes, headers).status()).isEqualTo(200);
        assertThat(web.put("/dtfc/" + name, bytes, headers).status()).isEqualTo(200);
        String sha512 = web.get(PUBLIC + name + "?info").document().text("Sha512").orElseThrow();
        return List.of(PUBLIC + name, "/blob/" + name, "/dtfc/" + sha512);
    }

    private static int status(String method, String url, String... headers) {
        return web.call(method, url, null, headers).status();
    }

    private static Reply preflight(String origin, String method, String url) {
        return web.call("OPTIONS", url, null, "Origin", origin, "Access-Control-Request-Method", method,
                "Access-Control-Request-Headers", "if-match");
    }
}
