package apidrive.piece;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.allowStores;
import static apidrive.testing.TestFiles.chunked;
import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.piece.cloud.TestBucket;
import apidrive.testing.TestClient;
import apidrive.testing.TestDesktop;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** A space whose files are only on two desktop members and in one bucket. */
class DesktopsAndBucketIT {
    private static final int MIB = 1 << 20;
    private static final String SECRET = "a secret line of the diary\n";

    @TempDir
    static Path folder;
    private static TestNode node;
    private static TestS3 s3;
    private static TestBucket bucket;
    private static StoredFiles files;
    private static final List<TestDesktop> MEMBERS = new ArrayList<>();

    @BeforeAll
    static void start() {
        node = TestNode.start(TestDesktop.nodeSettings(TestBucket.SETTINGS));
        allowStores(node, true);
        s3 = TestS3.on(node, "ada");
        TestClient ada = s3.person();
        bucket = new TestBucket(node);
        bucket.addTo(ada, "ada", "bucket");
        MEMBERS.add(TestDesktop.register(node, ada, memberFolder(0)));
        MEMBERS.add(TestDesktop.register(node, ada, memberFolder(1)));
        files = new StoredFiles(ada, "ada");
        files.put("before-the-policy", random(2 * MIB + 77));
        files.setPolicy("Location", "external", "DataPieces", 2, "ParityPieces", 1);
        files.put("diary", chunked(SECRET).getBytes(UTF_8));
        uploadInParts(random(5 * MIB + 1_000));
        ada.ok("PUT", "/api/drive/account/spaces/ada", "IsCompressed", true);
        files.put("compressed", SECRET.repeat(100_000).getBytes(UTF_8));
        files.awaitNoChunks(node);
    }

    @AfterAll
    static void stop() {
        MEMBERS.forEach(TestDesktop::close);
        bucket.close();
        s3.close();
        node.close();
    }

    @Test
    void survives_the_loss_of_either_member() {
        for (int number = 0; number < MEMBERS.size(); number++) {
            MEMBERS.get(number).close();
            try {
                files.assertAllReadable();
            } finally {
                MEMBERS.set(number, TestDesktop.restart(memberFolder(number)));
            }
        }
    }

    @Test
    void survives_the_loss_of_the_bucket() {
        bucket.setDisabled(true);
        try {
            files.assertAllReadable();
        } finally {
            bucket.setDisabled(false);
        }
    }

    @Test
    void the_loss_of_two_stores_is_an_error_and_not_a_short_file() {
        MEMBERS.forEach(TestDesktop::close);
        try {
            String url = files.url("before-the-policy");
            assertThat(Stream.of(0, MIB).map(from -> s3.person().get(url, "Range", "bytes=" + from + "-" + from)))
                    .as("the bucket has at most one of the first two pieces").anyMatch(reply -> reply.status() == 503);
            assertThatThrownBy(() -> s3.person().get(url).is(200)).as("503, or a download that breaks off")
                    .hasMessageMatching("(?s).*(503|bytes received).*");
        } finally {
            for (int number = 0; number < MEMBERS.size(); number++) {
                MEMBERS.set(number, TestDesktop.restart(memberFolder(number)));
            }
        }
    }

    @Test
    void members_have_no_plain_text() throws IOException {
        assertThat(TestDesktop.pieces(memberFolder(0))).isNotEmpty();
        for (Path piece : TestDesktop.pieces(memberFolder(0))) {
            assertThat(Files.readString(piece, ISO_8859_1)).doesNotContain("secret line");
        }
    }

    @Test
    void fsck_misses_no_chunks_of_moved_files() {
        assertThat(administrator(node).ok("POST", "/api/admin/fsck", "Part", "files").get("Findings"))
                .contains(List.of());
    }

    @Test
    void a_blocked_file_is_not_served_from_its_pieces() {
        String root = node.database().texts("SELECT encode(root, 'hex') FROM directory.content JOIN directory.version "
                + "USING (space, content) JOIN directory.entry USING (space, entry) WHERE key = 'diary'").get(0);
        String block = "/api/admin/blocks/" + ChunkId.of(Digest.parse(root).orElseThrow());
        TestClient admin = administrator(node);

        admin.status("PUT", block);
        assertThat(s3.person().status("GET", files.url("diary"))).isEqualTo(403);
        admin.status("DELETE", block);

        assertThat(s3.person().read(files.url("diary"))).isEqualTo(chunked(SECRET));
    }

    @Test
    void a_copy_keeps_the_pieces_until_it_is_deleted_too() {
        TestClient ada = s3.person();
        byte[] data = random(MIB + 4_321);
        ada.put(files.url("original"), data);
        files.awaitNoChunks(node);
        ada.status("POST", files.url("original?copy=copy"));
        String key = node.database().texts("""
                SELECT key FROM directory.content JOIN directory.piece_set USING (space, content)
                  JOIN directory.piece USING (space, piece_set) JOIN directory.store USING (store)
                 WHERE content.size = %d AND kind = 's3' AND state = 'active'""".formatted(data.length)).get(0);
        assertThat(bucket.objects()).anyMatch(object -> object.endsWith(key));

        assertThat(ada.status("DELETE", files.url("original"))).isEqualTo(204);
        assertThat(ada.get(files.url("copy")).bytes()).isEqualTo(data);
        ada.status("DELETE", files.url("copy"));

        await().until(() -> bucket.objects().stream().noneMatch(object -> object.endsWith(key)));
    }

    private static void uploadInParts(byte[] data) {
        S3Client client = s3.client();
        String name = s3.newBucket();
        String upload = client.createMultipartUpload(request -> request.bucket(name).key("parts")).uploadId();
        List<CompletedPart> parts = new ArrayList<>();
        for (byte[] part : List.of(Arrays.copyOf(data, 5 * MIB), Arrays.copyOfRange(data, 5 * MIB, data.length))) {
            int number = parts.size() + 1;
            String tag = client.uploadPart(request -> request.bucket(name).key("parts").uploadId(upload)
                    .partNumber(number), RequestBody.fromBytes(part)).eTag();
            parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        }
        client.completeMultipartUpload(request -> request.bucket(name).key("parts").uploadId(upload)
                .multipartUpload(all -> all.parts(parts)));
        files.expect(name + "/parts", data);
    }

    private static Path memberFolder(int number) {
        return folder.resolve("member" + number);
    }
}
