package apidrive.http.auth;

import static apidrive.testing.TestAccounts.credential;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.function.Consumer;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A node reuses identities for a second. Another node's revocation, here a deleted row, still holds at once. */
class ReusedIdentityTest {
    private static final String BUCKET = "reused";

    @Shared
    private static TestNode node;
    private static TestS3 s3;

    @BeforeAll
    static void start() {
        s3 = TestS3.on(node, "reuser");
        s3.client().createBucket(create -> create.bucket(BUCKET));
        s3.client().putObject(put -> put.bucket(BUCKET).key("a"), RequestBody.fromString("secret"));
    }

    @AfterAll
    static void stop() {
        s3.close();
    }

    @ParameterizedTest
    @CsvSource({"GET, /api/drive/files/reuser/reused/a", "GET, /api/drive/files/reuser/reused/",
            "GET, /api/drive/files/reuser/?trash", "GET, /dav/reuser/reused/a", "PROPFIND, /dav/reuser/reused/",
            "PROPFIND, /dav/"})
    void a_token_that_was_just_used_and_revoked_is_refused(String method, String path) {
        TestClient client = s3.person().signedOut().bearer(credential(s3.person(), "token"));
        client.get("/dav/reuser/reused/a").is(200);

        revokeNewest();

        client.call(method, path, null, "Depth", "1").is(401);
    }

    @ParameterizedTest
    @MethodSource("s3Requests")
    void an_access_key_that_was_just_used_and_revoked_is_refused(Consumer<S3Client> request) {
        try (S3Client key = s3.limitedClient()) {
            key.headObject(head -> head.bucket(BUCKET).key("a"));

            revokeNewest();

            assertThatThrownBy(() -> request.accept(key)).isInstanceOf(S3Exception.class)
                    .hasMessageContaining("The access key is unknown");
        }
    }

    static Stream<Consumer<S3Client>> s3Requests() {
        return Stream.of(S3Client::listBuckets, key -> key.listObjectsV2(list -> list.bucket(BUCKET)),
                key -> key.getObjectAsBytes(get -> get.bucket(BUCKET).key("a")),
                key -> key.getObjectAsBytes(get -> get.bucket(BUCKET).key("missing")),
                key -> key.putObject(put -> put.bucket(BUCKET).key("b"), RequestBody.fromString("planted")),
                key -> key.deleteObject(delete -> delete.bucket(BUCKET).key("missing")));
    }

    private static void revokeNewest() {
        node.directory().execute("""
                DELETE FROM directory.credential WHERE id = (
                    SELECT id FROM directory.credential JOIN directory.account USING (account)
                     WHERE account.name = 'reuser' ORDER BY credential.created_at DESC LIMIT 1)""");
    }
}
