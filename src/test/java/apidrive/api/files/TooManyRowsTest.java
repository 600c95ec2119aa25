package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** What clients see when the rows of their space reach the limit. */
@TestMethodOrder(MethodOrderer.MethodName.class)
@Thorough
class TooManyRowsTest {
    private static final String RELEASES =
            "SELECT (SELECT count(*) FROM directory.pending_release) + (SELECT count(*) FROM directory.released_pin)";

    private static TestS3 s3;

    @BeforeAll
    static void start() {
        s3 = TestS3.start();
    }

    @AfterAll
    static void stop() {
        s3.close();
    }

    @Test
    void every_protocol_is_refused_until_the_owner_empties_the_trash() {
        TestClient alice = s3.person();
        TestClient dav = alice.signedOut().basic(appPassword(alice));
        String bucket = s3.newBucket();
        administrator(s3.node()).ok("PUT", "/api/admin/spaces/alice", "Quota", 1_000);
        alice.write(FILES + "alice/many/first", "");
        addFiles(3_000);

        assertThat(alice.post(FILES + "alice/many/?copy=more").is(507).text()).contains("empty the trash");

        addFiles(1_200);  // 93 % of the limit
        try (S3Client limited = s3.limitedClient("Access", "add")) {
            assertThatThrownBy(() -> IntStream.range(0, 50).forEach(i ->
                    limited.putObject(put -> put.bucket(bucket).key(noise()), RequestBody.empty())))
                    .hasMessageContaining("limited credentials");
        }
        assertThat(alice.write(FILES + "alice/own", "")).isEqualTo(201);

        addFiles(800);
        assertThat(alice.write(FILES + "alice/a", "")).isEqualTo(507);
        Awaitility.await().until(() -> dav.status("MKCOL", "/dav/alice/" + noise()) == 507);
        assertThatThrownBy(() -> s3.client().putObject(put -> put.bucket(bucket).key("a"), RequestBody.empty()))
                .hasMessageContaining("Status Code: 507");

        assertThat(dav.status("DELETE", "/dav/alice/many/")).isEqualTo(204);
        alice.delete(FILES + "alice/?trash=" + s3.node().directory().number("SELECT entry FROM directory.trash"))
                .is(204);
        Awaitility.await().until(() -> alice.write(FILES + "alice/fits", "") == 201);
    }

    @Test
    void an_upload_that_fails_before_its_first_chunk_leaves_no_row() {
        s3.person().put(FILES + "alice/a", "bytes", "Repr-Digest", "sha-256=:" + "A".repeat(43) + "=:").is(422);

        assertThat(s3.node().directory().number(RELEASES)).isZero();
    }

    /** Adds copies of the first file, with names of 1,000 bytes, and reports them as a node would. */
    private static void addFiles(int count) {
        s3.node().directory().execute("""
                WITH first AS (SELECT * FROM directory.entry JOIN directory.version USING (space, entry, version)
                                WHERE key = 'first'),
                added AS (
                    INSERT INTO directory.entry (space, parent, key, version, stored_at)
                    SELECT space, parent, rpad(gen_random_uuid()::text, 1000, 'x'), 1, now()
                      FROM first, generate_series(1, %1$d) RETURNING entry)
                INSERT INTO directory.version (space, entry, version, content, media_type, metadata, stored_at)
                SELECT space, added.entry, 1, content, media_type, metadata, now() FROM first, added;
                UPDATE directory.row_usage SET added = added + 3500 * %1$d""".formatted(count));
    }

    private static String noise() {
        return Stream.generate(UUID::randomUUID).limit(27).map(UUID::toString).collect(Collectors.joining());
    }
}
