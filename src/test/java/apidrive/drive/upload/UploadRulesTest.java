package apidrive.drive.upload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.common.wire.Chunk;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;

/** The rules of {@link apidrive.drive.Drive} hold in every protocol. */
class UploadRulesTest {
    @Test
    void the_rate_limit_of_an_address_holds_only_clients_without_an_account() {
        byte[] large = new byte[5 * Chunk.MAX_BYTES];
        try (TestNode node = TestNode.start(Map.of("rate-chunks", "3")); TestS3 s3 = TestS3.on(node, "ada")) {
            TestClient stranger = s3.person().signedOut();
            String bucket = s3.newBucket();

            s3.person().put("/api/drive/files/ada/a", large).is(201);
            s3.person().put("/dav/ada/b", large).is(201);
            s3.person().put("/api/drive/object", large).is(201);
            s3.person().post("/api/drive/upload", large, "Tus-Resumable", "1.0.0", "Upload-Length",
                    Integer.toString(large.length), "Content-Type", "application/offset+octet-stream").is(201);
            s3.client().putObject(put -> put.bucket(bucket).key("c"), RequestBody.fromBytes(large));

            assertThat(stranger.put("/api/drive/files/public/a", large).problem()).isEqualTo("rate-limited");
            assertThat(stranger.put("/api/drive/object", large).problem()).isEqualTo("rate-limited");
            assertThat(stranger.write("/api/drive/files/public/small", "the limit is untouched")).isEqualTo(201);
        }
    }

    @Test
    void bytes_that_are_stored_already_need_no_second_allowance() {
        try (TestNode node = TestNode.start(Map.of("rate-chunks", "8"))) {
            TestClient client = TestClient.of(node);
            byte[] bytes = new byte[5 * Chunk.MAX_BYTES];
            new Random(1).nextBytes(bytes);
            String root = client.put("/api/drive/object", bytes).document().text("Root").orElseThrow();

            assertThat(client.status("PUT", "/api/drive/files/public/a?check&size=" + bytes.length)).isEqualTo(204);
            assertThat(client.status("PUT", "/api/drive/files/public/a?root=" + root)).isEqualTo(201);
        }
    }

    @Test
    void empty_uploads_and_files_from_objects_count_because_they_leave_rows() {
        try (TestNode node = TestNode.start(Map.of("rate-chunks", "40"))) {
            TestClient client = TestClient.of(node);
            String root = client.put("/api/drive/object", new byte[2 << 20]).document().text("Root").orElseThrow();

            assertThat(client.put("/api/drive/files/public/a?root=" + root, "").is(201).header("RateLimit"))
                    .contains("r=4;");
            assertThat(Stream.generate(() -> client.post("/api/drive/upload", "", "Tus-Resumable", "1.0.0",
                    "Upload-Length", "1").status()).limit(4)).containsExactly(201, 201, 201, 429);
        }
    }
}
