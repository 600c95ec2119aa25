package apidrive.app.launch;

import static apidrive.testing.TestClient.concurrently;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import apidrive.common.job.Background;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** Completes an upload of 10,000 parts many times at once, on a node with a small heap. */
@Thorough
class ManyPartsIT {
    private static final int REQUESTS = 40;
    private static final Duration BLOCKED = Duration.ofSeconds(5);
    private static final String MD5 = "00".repeat(16);
    private static final String ADD_PARTS = """
            INSERT INTO directory.part (space, pin, upload, number, root, size, aes_key, deflated, md5, sha256,
                                        checksum, stored_at, part_name)
            SELECT space, gen_random_uuid(), upload, number, hash, 0, hash, false, decode(?, 'hex'), hash, '{}', now(),
                   number
              FROM directory.multipart_upload, generate_series(1, 10000) AS number, sha256('') AS hash
             WHERE bucket = ?""";

    private static TestDatabase database;
    private static WarProcess node;
    private static URI url;
    private static TestClient ada;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        database = TestDatabase.withPartitions();
        node = WarProcess.startWithHeap("128m", folder.resolve("log"), "--port", "0", "--data", folder.toString(),
                "--jdbc-url", database.jdbcUrl(), "--jdbc-user", TestDatabase.RUNNER, "--jdbc-owner",
                TestDatabase.OWNER, "--cache-bytes", "0");
        url = node.awaitUrl();
        ada = TestAccounts.invite(TestClient.of(url).bearer(new Database(database.runner()).inTransaction(connection ->
                Credentials.create(connection, Credential.Draft.nodeToken("test", true)).text())), "ada");
    }

    @AfterAll
    static void stop() throws InterruptedException {
        node.close();
        database.close();
    }

    @Test
    void waiting_completions_of_s3_do_not_fill_the_heap() throws Exception {
        Document key = ada.ok("POST", "/api/drive/account/credentials", "Kind", "access-key", "Name", "test");
        StaticCredentialsProvider keys = StaticCredentialsProvider.create(
                AwsBasicCredentials.create(key.text("User").orElseThrow(), key.text("Secret").orElseThrow()));
        try (S3Client s3 = S3Client.builder().endpointOverride(url.resolve("/s3")).region(Region.US_EAST_1)
                .credentialsProvider(keys).build();
                S3Presigner signer = S3Presigner.builder().endpointOverride(url.resolve("/s3"))
                        .region(Region.US_EAST_1).credentialsProvider(keys).build()) {
            s3.createBucket(bucket -> bucket.bucket("bkt"));
            String id = s3.createMultipartUpload(upload -> upload.bucket("bkt").key("a")).uploadId();
            String complete = signer.presignCompleteMultipartUpload(sign -> sign.signatureDuration(Duration.ofHours(1))
                    .completeMultipartUploadRequest(upload -> upload.bucket("bkt").key("a").uploadId(id))).url()
                    .toString();
            String lastPart = "<CompleteMultipartUpload><Part><PartNumber>10000</PartNumber><ETag>" + MD5
                    + "</ETag></Part></CompleteMultipartUpload>";

            assertThat(completeWhileLocked("bkt", () -> TestClient.of(url).post(complete, lastPart))).contains(200);
        }
    }

    @Test
    void waiting_completions_of_a_sync_app_do_not_fill_the_heap() throws Exception {
        TestClient app = TestClient.of(url).bearer(TestAccounts.appPassword(ada))
                .with("Destination", url.resolve("/remote.php/dav/files/ada/a").toString());
        String upload = "/remote.php/dav/uploads/ada/many";
        app.call("MKCOL", upload, new byte[0]).is(201);

        assertThat(completeWhileLocked("", () -> app.call("MOVE", upload + "/.file", new byte[0]))).contains(201);
    }

    /** Adds the parts to the upload in a bucket, and returns the statuses of the requests. */
    private static List<Integer> completeWhileLocked(String bucket, Supplier<Reply> request) throws Exception {
        database.update(ADD_PARTS, MD5, bucket);
        CompletableFuture<List<Integer>> sent;
        try (Connection blocker = database.runner().getConnection()) {
            blocker.setAutoCommit(false);
            Sql.rows(blocker, "SELECT FROM directory.multipart_upload FOR UPDATE", _ -> true);
            sent = Background.supply(() -> concurrently(REQUESTS, _ -> request.get().status()));
            Thread.sleep(BLOCKED.toMillis());  // lets the requests pile up
            blocker.rollback();
        }
        List<Integer> statuses = sent.get(3, TimeUnit.MINUTES);
        assertThat(node.output()).doesNotContain("OutOfMemoryError");
        return statuses;
    }
}
