package apidrive.api.s3;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;

/** Access keys whose id and secret an administrator has chosen. */
class GivenKeysTest extends BucketFixture {
    private static final String SECRET = "old/secret+1";

    private final String id = "minio-" + UUID.randomUUID();

    @Test
    void a_given_key_works_until_its_holder_deletes_it() {
        TestClient mover = appoint(administrator(node), "mover");
        String credential = create(mover, "owner", id, SECRET).is(200).one("Id");

        try (S3Client program = client()) {
            assertThat(program.listBuckets().buckets()).map(Bucket::name).contains(bucket);
            assertThat(s3.person().read("/api/drive/account/credentials")).contains(id).doesNotContain(SECRET);
            assertThat(mover.read("/api/admin/audit")).contains("owner " + id).doesNotContain(SECRET);
            assertThat(mover.read("/api/drive/review?account=mover&since=2020-01-01T00:00:00Z")).contains("moved in");
            assertThat(new Database(node.database().runner()).rows("SELECT credential::text FROM directory.credential",
                    row -> row.getString(1))).noneMatch(row -> row.contains(SECRET));

            s3.person().ok("DELETE", "/api/drive/account/credentials/" + credential);
            assertThatThrownBy(program::listBuckets).hasMessageContaining("The access key is unknown");
        }
    }

    @Test
    void the_key_of_a_group_belongs_to_a_member() {
        TestClient admin = administrator(node);
        admin.ok("POST", "/api/admin/accounts", "Name", "movers", "IsGroup", true);
        Object[] key = {"Name", "moved in", "KeyId", id, "Secret", SECRET, "Space", "movers"};
        admin.json("POST", "/api/admin/accounts/movers/access-keys", key).is(400);
        admin.json("POST", "/api/admin/accounts/owner/access-keys", key).is(400);
        admin.ok("PUT", "/api/admin/accounts/movers/members/owner");

        admin.ok("POST", "/api/admin/accounts/owner/access-keys", key);

        try (S3Client program = client()) {
            assertThat(program.listBuckets().owner().id()).isEqualTo("movers");
        }
    }

    @Test
    void refuses_an_id_in_use_and_what_is_too_short() {
        TestClient admin = administrator(node);
        create(admin, "owner", id, SECRET).is(200);

        assertThat(create(admin, "owner", id, "another-secret").is(409).text()).contains("owner");
        create(admin, "owner", s3.key().accessKeyId(), SECRET).is(400);
        create(admin, "owner", "ab", SECRET).is(400);
        create(admin, "owner", "abc", "1234567").is(400);
        create(s3.person(), "owner", "abc", SECRET).is(403);
    }

    private static Reply create(TestClient client, String account, String keyId, String secret) {
        return client.json("POST", "/api/admin/accounts/" + account + "/access-keys", "Name", "moved in",
                "KeyId", keyId, "Secret", secret);
    }

    private S3Client client() {
        return TestS3.client(node, AwsBasicCredentials.create(id, SECRET));
    }
}
