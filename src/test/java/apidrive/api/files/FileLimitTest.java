package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import apidrive.api.s3.TestS3;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;

/** What clients see when their space has as many files as the drive allows. */
class FileLimitTest {
    @Test
    void every_protocol_is_refused_until_an_administrator_raises_the_limit() {
        try (TestS3 s3 = TestS3.start()) {
            TestClient alice = s3.person();
            TestClient dav = alice.signedOut().basic(appPassword(alice));
            TestClient root = administrator(s3.node());
            String bucket = s3.newBucket();
            alice.write(FILES + "alice/first", "");
            root.ok("PUT", "/api/admin/policy", "MaxFiles", 2);

            await().until(() -> s3.node().directory().number("SELECT count(*) FROM directory.ledger_difference") == 0);

            assertThat(alice.put(FILES + "alice/a", "").is(507).text()).contains("raise the limit");
            assertThat(dav.status("MKCOL", "/dav/alice/folder")).isEqualTo(507);
            assertThatThrownBy(() -> s3.client().putObject(put -> put.bucket(bucket).key("a"), RequestBody.empty()))
                    .hasMessageContaining("Status Code: 507");
            assertThat(dav.status("DELETE", "/dav/alice/first")).isEqualTo(204);

            root.ok("PUT", "/api/admin/policy", "MaxFiles", 3);
            assertThat(alice.write(FILES + "alice/a", "")).isEqualTo(201);
        }
    }
}
