package apidrive.api.chunks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.Random;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Chunks as raw bytes, as ordinary HTTP tools see them. */
class RawChunkTest {
    private static final Chunk CHUNK = Chunk.of(random(65_536));
    private static final String PATH = "/api/drive/chunk/" + CHUNK.id();
    private static final String TAG = "\"" + CHUNK.digest() + "\"";

    @Shared
    private static TestNode node;
    private static TestClient caller;

    @BeforeAll
    static void start() {
        caller = TestClient.of(node);
        assertThat(caller.put("/api/drive/chunk", CHUNK.data()).status()).isEqualTo(200);
    }

    @Test
    void get_returns_the_bytes_with_etag_and_length() {
        Reply answer = caller.get(PATH);

        assertThat(answer.bytes()).isEqualTo(CHUNK.data());
        assertThat(answer.header("Content-Type")).isEqualTo("application/octet-stream");
        assertThat(answer.header("Content-Length")).isEqualTo("65536");
        assertThat(answer.header("ETag")).isEqualTo(TAG);
        assertThat(answer.header("Accept-Ranges")).isEqualTo("bytes");
    }

    @Test
    void repeated_reads_return_the_same_bytes_in_every_format() {
        Document request = new Document().with("Id", CHUNK.id());
        byte[] bson = Format.BSON.write(new Document().with("Id", null).with("Data", CHUNK.data()));
        for (int i = 0; i < 200; i++) {
            assertThat(caller.get(PATH).bytes()).isEqualTo(CHUNK.data());
            Reply answer = caller.postBson("/api/drive/retrieve", request);
            assertThat(answer.bytes()).isEqualTo(bson);
            assertThat(answer.header("Content-Type")).isEqualTo("application/bson; charset=utf-8");
        }
        assertThat(caller.get(PATH, "Range", "bytes=7-9").bytes()).isEqualTo(Arrays.copyOfRange(CHUNK.data(), 7, 10));
        assertThat(caller.postJson("/api/drive/retrieve", "{\"Id\":\"" + CHUNK.id() + "\"}").document()
                .bytes("Data")).contains(CHUNK.data());
    }

    @Test
    void head_returns_length_etag_and_lease_expiry() {
        Reply answer = caller.head(PATH);

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.header("Content-Length")).isEqualTo("65536");
        assertThat(answer.header("ETag")).isEqualTo(TAG);
        assertThat(answer.header("Lease-Expires")).startsWith("20");
        assertThat(caller.head("/api/drive/chunk/" + Chunk.of(new byte[] {9}).id()).status()).isEqualTo(404);
    }

    @Test
    void put_with_an_id_accepts_only_matching_bytes() {
        assertThat(caller.post("/api/drive/chunk", CHUNK.data()).status()).isEqualTo(200);
        assertThat(caller.put(PATH, CHUNK.data(), "Content-Type", "image/png").status()).isEqualTo(200);
        assertThat(caller.put(PATH, random(5)).problem()).isEqualTo("digest-mismatch");
        assertThat(caller.put("/api/drive/chunk/no-guid", random(5)).problem()).isEqualTo("malformed");
        assertThat(caller.put(PATH, CHUNK.data(), "If-None-Match", "*").problem()).isEqualTo("precondition-failed");
    }

    @Test
    void refuses_over_64_kib_with_or_without_content_length() {
        assertThat(caller.put("/api/drive/chunk", random(65_537)).problem()).isEqualTo("too-large");
        Reply streamed = TestClient.of(node)
                .stream("PUT", "/api/drive/chunk", new ByteArrayInputStream(random(65_537)));
        assertThat(streamed.status()).isEqualTo(413);
    }

    @Test
    void honours_conditional_requests() {
        assertThat(caller.get(PATH, "If-None-Match", TAG).status()).isEqualTo(304);
        assertThat(caller.get(PATH, "If-None-Match", "\"other\"").status()).isEqualTo(200);
        assertThat(caller.get(PATH, "If-Match", "\"other\"").status()).isEqualTo(412);
        assertThat(caller.head(PATH, "If-None-Match", TAG).status()).isEqualTo(304);
    }

    @Test
    void weak_etags_in_a_list_count_only_for_the_if_none_match_header() {
        String list = "\"a,b\", W/" + TAG + ", \"c\"";

        assertThat(caller.get(PATH, "If-None-Match", list).status()).isEqualTo(304);
        assertThat(caller.get(PATH, "If-Match", list).status()).isEqualTo(412);
        assertThat(caller.get(PATH, "If-Match", "\"a\", " + TAG).status()).isEqualTo(200);
        assertThat(caller.get(PATH, "If-None-Match", "no tag at all").status()).isEqualTo(200);
    }

    @Test
    void the_path_ignores_case_and_has_no_sub_paths() {
        String upperCase = PATH.toUpperCase(Locale.ROOT) + "/";

        assertThat(caller.get(upperCase).bytes()).isEqualTo(CHUNK.data());
        assertThat(caller.get(PATH + "/more").status()).isEqualTo(404);
    }

    @Test
    void a_wrong_method_gets_the_allowed_methods() {
        Reply refused = caller.delete(PATH);

        assertThat(refused.status()).isEqualTo(405);
        assertThat(refused.header("Allow")).isEqualTo("GET, HEAD, PUT");
        assertThat(caller.call("OPTIONS", "/api/drive/chunk", null).header("Allow")).isEqualTo("POST, PUT, OPTIONS");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "bytes=0-9       | 0     | 10",
        "bytes=65530-    | 65530 | 65536",
        "bytes=-5        | 65531 | 65536",
        "bytes=-99999    | 0     | 65536",
        "bytes=100-99999 | 100   | 65536",
        "Bytes=7-7       | 7     | 8"})
    void a_range_returns_the_requested_bytes(String range, int from, int to) {
        Reply answer = caller.get(PATH, "Range", range);

        assertThat(answer.status()).isEqualTo(206);
        assertThat(answer.bytes()).isEqualTo(Arrays.copyOfRange(CHUNK.data(), from, to));
        assertThat(answer.header("Content-Range")).isEqualTo("bytes " + from + "-" + (to - 1) + "/65536");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"bytes=0-1,4-5", "bytes=9-1", "items=0-1", "bytes=", "bytes=a-b"})
    void multiple_or_invalid_ranges_return_the_whole_chunk(String range) {
        assertThat(caller.get(PATH, "Range", range).status()).isEqualTo(200);
    }

    @Test
    void refuses_unsatisfiable_ranges_and_honours_if_range() {
        Reply beyond = caller.get(PATH, "Range", "bytes=65536-");

        assertThat(beyond.problem()).isEqualTo("range-not-satisfiable");
        assertThat(beyond.header("Content-Range")).isEqualTo("bytes */65536");
        assertThat(caller.get(PATH, "Range", "bytes=-0").status()).isEqualTo(416);
        assertThat(caller.get(PATH, "Range", "bytes=0-1", "If-Range", TAG).status()).isEqualTo(206);
        assertThat(caller.get(PATH, "Range", "bytes=0-1", "If-Range", "\"x\"").status()).isEqualTo(200);
    }

    private static byte[] random(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }
}
