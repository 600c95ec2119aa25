package apidrive.legacy.sos;

import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.storeObject;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.Arrays;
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

/** The API server's half of the SOS contract, row by row, at the root and under its path prefix. */
class ApiServerTest {
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String CATCH_ALL = "Invalid method or location.";
    @Shared
    private static TestNode node;
    private static TestClient web;

    @BeforeAll
    static void start() {
        web = TestClient.of(node);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/sos"})
    void fetches_an_upload_by_its_sha_1(String prefix) {
        for (int size : new int[] {0, 1, 210_000}) {
            byte[] data = random(size);
            Reply stored = web.post(prefix + "/upload", data);
            assertThat(stored.status()).isEqualTo(200);
            assertThat(stored.text())
                    .isEqualTo("{\"id\":\"" + Sha1.of(data) + "\",\"status\":\"OK\",\"size\":" + size + "}");
            assertThat(stored.header("Content-Type")).isEqualToIgnoringWhitespace(TEXT);
            Reply got = web.get(prefix + "/fetch/" + Sha1.of(data));
            assertThat(got.status()).isEqualTo(200);
            assertThat(got.bytes()).isEqualTo(data);
        }
        byte[] streamed = random(150_000);
        assertThat(web.stream("POST", prefix + "/upload", new ByteArrayInputStream(streamed)).text())
                .contains(Sha1.of(streamed));
        assertThat(web.get("/blobs").text()).contains(Sha1.of(streamed));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/sos"})
    void head_reports_whether_a_blob_exists(String prefix) {
        web.post(prefix + "/blob/head", random(321));
        Reply there = web.head(prefix + "/fetch/head.jpg");
        assertThat(there.status()).isEqualTo(200);
        assertThat(there.header("Content-Length")).isEqualTo("321");
        assertThat(there.header("Connection")).isEqualTo("close");
        Reply missing = web.head(prefix + "/fetch/unknown");
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.header("Connection")).isEqualTo("close");
    }

    @Test
    void drops_only_the_last_extension() {
        web.post("/blob/abc", random(10));
        for (String file : new String[] {"abc", "abc.jpg", "abc.", "abc.tar%3F"}) {
            assertThat(web.get("/fetch/" + file).bytes()).as(file).isEqualTo(random(10));
        }
        assertThat(web.get("/fetch/abc.tar.gz").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"unknown", "unknown.txt", "ABC", "a-b", ".jpg",
            "da39a3ee5e6b4b0d3255bfef95601890afd80700"})
    void a_missing_blob_is_404_without_a_body(String file) {
        Reply missing = web.get("/fetch/" + file);
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.bytes()).isEmpty();
        assertThat(missing.header("Connection")).isEqualTo("close");
    }

    @Test
    void keeps_metadata_and_media_type() {
        byte[] data = random(77);
        web.post("/upload", data, "X-Colour", "blue", "X-Mime-Type", "image/png", "X-Forwarded-For", "192.0.2.1");
        Reply got = web.get("/fetch/" + Sha1.of(data) + ".txt");
        assertThat(got.header("X-Colour")).isEqualTo("blue");
        assertThat(got.header("Content-Type")).isEqualTo("image/png");
        assertThat(got.header("X-Forwarded-For")).isNull();
    }

    @Test
    void a_range_of_a_fetch_is_honoured() {
        byte[] data = random(71_000);
        web.post("/upload", data);
        Reply part = web.get("/fetch/" + Sha1.of(data), "Range", "bytes=-5");
        assertThat(part.status()).isEqualTo(206);
        assertThat(part.bytes()).isEqualTo(Arrays.copyOfRange(data, 70_995, 71_000));
    }

    @ParameterizedTest
    @CsvSource({"GET,/upload", "DELETE,/upload", "POST,/upload/x", "POST,/fetch/x", "DELETE,/fetch/x", "PUT,/fetch/x",
            "GET,/fetch",
            "GET,/fetch/", "GET,/fetch/a/b"})
    void other_requests_get_the_sos_404(String method, String path) {
        for (String prefix : new String[] {"", "/sos"}) {
            Reply answer = web.call(method, prefix + path, method.equals("GET") ? null : new byte[3]);
            assertThat(answer.status()).as(prefix + path).isEqualTo(404);
            assertThat(answer.text()).as(prefix + path).isEqualTo(CATCH_ALL);
        }
    }

    @Test
    void put_of_a_single_name_goes_to_dtfc() {
        assertThat(web.put("/upload", random(3)).text()).contains("\"sha512\"");
        assertThat(web.put("/alive", random(3)).text()).contains("\"sha512\"");
        assertThat(web.get("/health/ready").status()).isEqualTo(200);
        assertThat(web.get("/").text()).contains("API Drive");
    }

    @Test
    void a_full_node_refuses_with_507_and_keeps_no_name() {
        try (TestNode full = TestNode.start(Map.of("slots", "2"))) {
            TestClient there = TestClient.of(full);
            byte[] data = random(400_000);
            Reply upload = there.post("/upload", data);
            assertThat(upload.status()).isEqualTo(507);
            assertThat(upload.text()).isEqualTo("{\"error\":\"upload failed\"}");
            assertThat(upload.header("Content-Type")).isEqualToIgnoringWhitespace(TEXT);
            Reply blob = there.post("/blob/big", data);
            assertThat(blob.status()).isEqualTo(507);
            assertThat(blob.text()).isEqualTo("failed to write to storage\n");
            assertThat(there.get("/fetch/" + Sha1.of(data)).status()).isEqualTo(404);
            assertThat(there.get("/blobs").text()).isEqualTo("[]");
        }
    }

    @Test
    void enforces_rate_and_size_limits() {
        try (TestNode limited = TestNode.start(Map.of("rate-chunks", "4", "object-bytes", "1MiB"))) {
            TestClient there = TestClient.of(limited);
            Reply upload = there.post("/upload", random(300_000));
            assertThat(upload.status()).isEqualTo(429);
            assertThat(upload.text()).isEqualTo("{\"error\":\"upload failed\"}");
            assertThat(upload.header("Retry-After")).isNotNull();
            assertThat(upload.header("RateLimit")).isNotNull();
            Reply blob = there.stream("POST", "/blob/x", new ByteArrayInputStream(random(300_000)));
            assertThat(blob.status()).isEqualTo(429);
            assertThat(blob.text()).isEqualTo("failed to write to storage\n");
            assertThat(there.post("/blob/x", random(1_048_577)).status()).isEqualTo(413);
        }
    }

    @Test
    void only_strict_mode_verifies_sha_1_ids() {
        try (TestNode tolerant = TestNode.start(Map.of("sos-strict", "false"))) {
            String sha1 = Sha1.of(random(9));
            TestClient there = TestClient.of(tolerant);
            assertThat(there.post("/blob/" + sha1, random(5)).status()).isEqualTo(200);
            assertThat(there.get("/blob/" + sha1).bytes()).isEqualTo(random(5));
            try (TestNode strict = TestNode.start(tolerant.database(), Map.of())) {
                TestClient here = TestClient.of(strict);
                assertThat(here.get("/fetch/" + sha1).status()).isEqualTo(404);
                storeObject(here, random(9));
                assertThat(here.get("/fetch/" + sha1).bytes()).isEqualTo(random(9));
            }
        }
    }

    @Test
    void a_database_failure_gives_server_errors() {
        try (TestNode node = TestNode.start()) {
            TestClient there = TestClient.of(node);
            there.post("/blob/kept", random(5));
            node.database().execute("ALTER TABLE directory.entry RENAME TO elsewhere");
            assertThat(there.get("/blob/kept").status()).isGreaterThanOrEqualTo(500);
            assertThat(there.head("/fetch/kept").status()).isGreaterThanOrEqualTo(500);
            assertThat(there.get("/blobs").status()).isGreaterThanOrEqualTo(500);
            Reply upload = there.post("/upload", random(7));
            assertThat(upload.status()).isGreaterThanOrEqualTo(500);
            assertThat(upload.text()).isEqualTo("{\"error\":\"upload failed\"}");
        }
    }
}
