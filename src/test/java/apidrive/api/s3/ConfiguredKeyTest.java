package apidrive.api.s3;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.lock;
import static apidrive.testing.TestAccounts.reset;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** The access key and the buckets that the settings of a node name. */
class ConfiguredKeyTest {
    @Test
    void works_on_a_new_drive_until_the_settings_change() {
        try (TestDatabase database = TestDatabase.migrated()) {
            try (TestNode node = TestNode.start(database, settings("first-secret"));
                    S3Client s3 = client(node, "first-secret")) {
                assertThat(node.directory().number("SELECT count(*) FROM directory.account")).isZero();
                s3.putObject(r -> r.bucket("logs").key("a"), RequestBody.fromString("one"));

                assertThat(s3.listBuckets().buckets()).map(bucket -> bucket.name()).containsExactly("data", "logs");
                assertThat(TestClient.of(node).status("PUT", "/api/drive/files/public/a")).isEqualTo(401);
                assertThat(node.directory().number("SELECT count(encrypted_secret) FROM directory.credential"))
                        .isZero();
            }
            try (TestNode node = TestNode.start(database, settings("second-secret"));
                    S3Client old = client(node, "first-secret"); S3Client s3 = client(node, "second-secret")) {
                assertThatThrownBy(old::listBuckets).hasMessageContaining("Status Code: 403");
                assertThat(s3.getObjectAsBytes(r -> r.bucket("logs").key("a")).asUtf8String()).isEqualTo("one");

                administrator(node).ok("PUT", "/api/admin/accounts/s3", "IsDisabled", true);
                assertThatThrownBy(s3::listBuckets).hasMessageContaining("Status Code: 403");
            }
        }
    }

    @Test
    void survives_new_passwords_of_its_account_but_no_lock() {
        try (TestNode node = TestNode.start(settings("first-secret")); S3Client s3 = client(node, "first-secret")) {
            s3.putObject(r -> r.bucket("logs").key("a").acl("public-read"), RequestBody.fromString("one"));
            TestClient operator = administrator(node);

            reset(operator, "s3");
            reset(operator, "s3");
            assertThat(s3.listBuckets().buckets()).hasSize(2);
            assertThat(TestClient.of(node).status("GET", "/s3/logs/a")).isEqualTo(200);

            lock(operator, "s3");
            assertThatThrownBy(s3::listBuckets).hasMessageContaining("Status Code: 403");
        }
    }

    @Test
    void respects_explicit_settings_and_shares_its_account_with_no_other() {
        Map<String, String> settings = new HashMap<>(settings("first-secret"));
        settings.put("public-access", "write");
        try (TestNode node = TestNode.start(settings); S3Client s3 = client(node, "first-secret")) {
            assertThatThrownBy(() -> administrator(node).ok("POST", "/api/admin/accounts", "Name", "s3"))
                    .hasMessageContaining("in use");

            assertThat(s3.listBuckets().owner().id()).isEqualTo("s3");
            assertThat(TestClient.of(node).status("PUT", "/api/drive/files/public/a")).isEqualTo(201);
        }
    }

    private static Map<String, String> settings(String secret) {
        return Map.of("s3-access-key", "tester", "s3-secret-key", secret, "s3-buckets", "logs, data",
                "open-network", "false");
    }

    private static S3Client client(TestNode node, String secret) {
        return TestS3.client(node, AwsBasicCredentials.create("tester", secret));
    }
}
