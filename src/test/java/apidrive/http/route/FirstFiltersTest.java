package apidrive.http.route;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.storeObject;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.sql.Connection;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.common.sql.Sql;
import apidrive.legacy.sos.Raw;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestThreads;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules for paths, host names and scripts that apply before any route or protocol. */
class FirstFiltersTest {
    private static final String TYPE = "Content-Type";
    private static final String SCRIPT = "text/javascript";
    private static final String[] BROWSER = {"User-Agent", "Mozilla/5.0"};

    private static TestNode node;
    private static TestClient ada;
    private static int port;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("url", "https://drive.example.org", "s3-domain", "s3.example.org",
                "protocols", "dav,s3,dtfc,sos-blob,cloudstrype"));
        ada = invite(administrator(node), "ada");
        port = node.uri("").getPort();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/s/x;/../../sos/blobs", "/s/x;a/../../health/live", "/api/../health/live",
        "/./health/live", "/health/live/.", "/health/live/x/..", "/api/..;/health/live", "/api/%2e%2E/health/live",
        "/api/.%2e;a/health/live", "/api%2F..%2fhealth/live", "/dav/public/a/../", "/dtfc/x/../health.html",
        "/api/admin/session/../settings", "/admin/../WEB-INF/not-found.html"})
    void refuses_a_dot_segment_however_it_is_spelled(String path) throws IOException {
        assertThat(get(path, "localhost")).startsWith("HTTP/1.1 400 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"//a:b", "//a@b:c/d", "//[x"})
    void a_path_that_looks_like_a_bad_host_is_no_server_error(String path) throws IOException {
        assertThat(get(path, "localhost")).startsWith("HTTP/1.1 4");
    }

    @Test
    void only_square_brackets_need_no_percent_encoding() throws IOException {
        ada.write(FILES + "public/a%5B1%5D", "brackets");

        assertThat(get(FILES + "public/a[1]", "localhost")).startsWith("HTTP/1.1 200 ");
        assertThat(get("/dav/public/a[1]", "localhost")).startsWith("HTTP/1.1 200 ");
        for (char other : "{|^`<\"\\\u00e9".toCharArray()) {
            assertThat(get(FILES + "public/a" + other, "localhost")).startsWith("HTTP/1.1 400 ");
        }
    }

    @Test
    void an_s3_client_gets_that_refusal_in_its_own_form() throws IOException {
        assertThat(get("/s3/bucket/a/../b", "localhost")).startsWith("HTTP/1.1 400 ").contains("<Error>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"...", "..a", "a..", ".a", "..%3Ba", "a;..", "%252e%252e", ".%20", "b;c/.d",
        "b;/..e", "b;c/..."})
    void a_name_with_dots_is_no_dot_segment(String name) {
        assertThat(ada.write(FILES + "ada/" + name, name)).isEqualTo(201);
        assertThat(ada.read("/dav/ada/" + name)).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"evil.example", "localhost.evil.example", "127.0.0.1.evil.example", "evil.",
        "evil.drive.example.org", "evils3.example.org"})
    void refuses_an_unknown_host_name_and_says_what_to_set(String host) throws IOException {
        assertThat(get("/api/drive/slots", host)).startsWith("HTTP/1.1 403 ").contains("APIDRIVE_URL");
        assertThat(get("/api/drive/slots", host + ":" + port + "\r\nX-Forwarded-For: 192.0.2.1"))
                .as("a page can send this header").startsWith("HTTP/1.1 403 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "app.localhost", "127.0.0.1", "[::1]", "192.0.2.1", "node1",
        "Drive.Example.org"})
    void accepts_its_own_names_and_all_addresses(String host) throws IOException {
        assertThat(get("/api/drive/slots", host + ":" + port)).startsWith("HTTP/1.1 200 ");
    }

    @Test
    void accepts_the_s3_domain_and_any_name_from_a_proxy_or_peer() throws IOException {
        assertThat(get("/key", "bucket.s3.example.org:" + port)).contains("<Error>");
        assertThat(get("/api/drive/slots", "www.example.org\r\nX-Forwarded-For: 192.0.2.1"))
                .startsWith("HTTP/1.1 200 ");
        assertThat(get("/api/peer/ping", "seed.example.org:" + port)).doesNotContain("APIDRIVE_URL");
    }

    /** On a thread of the container, a download would not wait for its client, and so fill the heap. */
    @ParameterizedTest
    @ValueSource(strings = {"/api/peer/x", "/api/drive/chunk/x", "/health/live"})
    void an_s3_key_that_looks_like_a_route_runs_on_a_thread_for_clients(String key) throws Exception {
        try (Connection lock = node.directory().superuser().getConnection();
                Socket socket = new Socket("127.0.0.1", port)) {
            lock.setAutoCommit(false);
            Sql.run(lock, "LOCK TABLE directory.bucket_name");

            socket.getOutputStream().write(request(key, "bucket.s3.example.org").getBytes(US_ASCII));

            assertThat(await().until(() -> TestThreads.in("S3Protocol"), threads -> !threads.isEmpty()))
                    .extracting(Thread::getName).containsOnly("apidrive-request");
        }
    }

    @Test
    void a_node_that_listens_on_all_addresses_accepts_any_name() throws IOException {
        try (TestNode open = TestNode.start(node.database(), Map.of("host", "0.0.0.0"))) {
            assertThat(Raw.exchange(open.uri("").getPort(), request("/api/drive/slots", "www.example.org")))
                    .startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void no_route_gives_an_upload_to_our_pages_as_a_script() {
        ada.put(FILES + "ada/a.js", "alert(1)", TYPE, SCRIPT).ok();
        ada.post("/blob/script", "alert(2)", "X-Mime-Type", SCRIPT).is(200);
        String hash = ada.put("/dtfc/a.js", "alert(3)", TYPE, SCRIPT).text().replaceAll("(?s).*(\\w{128}).*", "$1");
        String root = storeObject(ada, "alert(4)".getBytes(UTF_8), TYPE, SCRIPT);

        for (String url : List.of(FILES + "ada/a.js", "/dav/ada/a.js", createLink(ada, "ada/a.js"), "/" + hash,
                "/blob/script", "/api/drive/object/" + root, "/api/v1/me/files/by-path:/a.js:/data/")) {
            assertThat(ada.get(url).header(TYPE)).as(url).contains("javascript");
            assertThat(ada.get(url).headers().allValues("Vary")).as(url).contains("Sec-Fetch-Site, User-Agent");
            assertIsNoScript(ada.get(url, BROWSER));
            assertIsNoScript(ada.get(url, "Sec-Fetch-Site", "same-origin", "Range", "bytes=0-7"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/x-javascript", "TEXT/ECMAScript; charset=utf-8", "text/jscript",
        "text/livescript", "text/javascript1.5"})
    void every_type_that_browsers_run_counts_as_a_script(String type) {
        ada.put(FILES + "ada/typed", "alert(1)", TYPE, type).ok();

        assertIsNoScript(ada.get(FILES + "ada/typed", BROWSER));
    }

    @Test
    void a_browser_may_not_guess_that_a_chunk_is_a_script() {
        String id = ada.put("/api/drive/chunk", "alert(5)").document().text("Id").orElseThrow();

        assertThat(ada.get("/api/drive/chunk/" + id).header("X-Content-Type-Options")).isEqualTo("nosniff");
    }

    @Test
    void our_own_scripts_and_the_pages_of_other_sites_keep_their_type() {
        ada.put(FILES + "public/library.js", "alert(6)", TYPE, SCRIPT).ok();

        assertThat(ada.get("/shared/dom.js", BROWSER).header(TYPE)).startsWith(SCRIPT);
        assertThat(ada.with(BROWSER).get(FILES + "public/library.js", "Sec-Fetch-Site", "cross-site").header(TYPE))
                .startsWith(SCRIPT);
    }

    private static void assertIsNoScript(Reply reply) {
        assertThat(reply.text()).as("%s", reply).startsWith("alert(");
        assertThat(reply.header(TYPE)).as("%s", reply).startsWith("text/plain");
        assertThat(reply.headers().allValues("X-Content-Type-Options")).as("%s", reply).containsExactly("nosniff");
    }

    private static String get(String path, String host) throws IOException {
        return Raw.exchange(port, request(path, host));
    }

    private static String request(String path, String host) {
        return "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
    }
}
