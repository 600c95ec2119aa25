package apidrive.legacy.sos;

import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uploads, downloads and blobs each have a dedicated port that serves nothing else. */
class PortsTest {
    private static final String INVALID = "Invalid method or location.";
    private static final String NOT_HOSTED = "404 - content is not hosted here.";
    private static final byte[] DATA = random(1_000);
    private static final String ID = Sha1.of(DATA);

    private static final int UPLOAD = Ports.next();
    private static final int DOWNLOAD = Ports.next();
    private static final int BLOB = Ports.next();
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("protocols", "none", "port-protocols",
                UPLOAD + "=sos-upload," + DOWNLOAD + "=sos-download," + BLOB + "=sos-blob"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void all_three_ports_share_the_same_blobs() {
        assertThat(call(UPLOAD, "POST", "/upload").text()).contains("\"id\":\"" + ID + "\"");
        assertThat(TestClient.of(uri(DOWNLOAD, "/fetch/" + ID + ".bin")).get("").bytes()).isEqualTo(DATA);
        assertThat(TestClient.of(uri(BLOB, "/sos/blob/" + ID)).get("").bytes())
                .as("the path prefix works on this port too").isEqualTo(DATA);
        assertThat(call(BLOB, "GET", "/blobs").text()).isEqualTo("[\"" + ID + "\"]");
    }

    @Test
    void a_signature_reaches_neither_s3_that_is_off_nor_another_route() {
        TestClient signed = TestClient.of(node).with("Authorization", "AWS key:signature");

        assertThat(List.of("/", "/metrics", "/admin/", "/s3/a")).allMatch(path -> signed.status("GET", path) == 404);
    }

    @ParameterizedTest
    @CsvSource({"GET,/fetch/x", "GET,/upload", "PUT,/upload", "GET,/blob/x", "POST,/blob/x", "GET,/blobs",
            "GET,/alive", "GET,/", "GET,/admin/",
            "GET,/health/ready", "GET,/metrics", "GET,/api/drive/slots", "PUT,/api/drive/chunk", "POST,/api/peer/ping",
            "GET,/sos/fetch/x", "GET,/sos/alive", "GET,/sos/"})
    void the_upload_port_serves_nothing_else(String method, String path) {
        assertRefused(call(UPLOAD, method, path), INVALID);
    }

    @ParameterizedTest
    @CsvSource({"POST,/upload", "POST,/fetch/x", "GET,/blob/x", "POST,/blob/x", "GET,/alive", "GET,/",
            "GET,/health/ready", "GET,/api/drive/slots", "POST,/sos/upload"})
    void the_download_port_serves_nothing_else(String method, String path) {
        assertRefused(call(DOWNLOAD, method, path), INVALID);
    }

    @ParameterizedTest
    @CsvSource({"POST,/upload", "GET,/fetch/x", "GET,/", "GET,/health/ready", "GET,/api/drive/slots", "PUT,/blob",
            "POST,/sos/upload"}) void the_blob_port_serves_nothing_else(String method, String path) {
        assertRefused(call(BLOB, method, path), NOT_HOSTED);
    }

    @ParameterizedTest
    @CsvSource({"POST,/upload", "GET,/fetch/x", "GET,/blobs", "GET,/sos/blobs"})
    void the_main_port_does_not_serve_disabled_protocols(String method, String path) {
        TestClient web = TestClient.of(node);
        assertThat(web.call(method, path, method.equals("POST") ? DATA : null).problem()).isEqualTo("not-found");
        assertThat(web.get("/health/ready").status()).isEqualTo(200);
        assertThat(web.get("/").text()).contains("API Drive");
    }

    private static void assertRefused(Reply answer, String expectedText) {
        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.text()).isEqualTo(expectedText);
        assertThat(answer.headers().firstValue("Content-Type").orElseThrow())
                .isEqualToIgnoringWhitespace("text/plain; charset=utf-8");
    }

    private static Reply call(int port, String method, String path) {
        return TestClient.of(uri(port, path)).call(method, "", method.equals("GET") ? null : DATA);
    }

    private static URI uri(int port, String path) {
        return URI.create("http://127.0.0.1:" + port + path);
    }
}
