package apidrive.api.s3;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.jwt;
import static apidrive.testing.TestAccounts.removeInReview;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus.OFF;
import static software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus.ON;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;

import apidrive.common.text.Formats;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import com.google.common.hash.Hashing;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Object lock through all protocols. Each test has a bucket of its own, which has object lock. */
class ObjectLockTest {
    private static final String FILES = "/api/drive/files/alice/";
    private static final String KEY = "db/base.tar";
    private static final String BACKUP = "the only backup ".repeat(10_000);  // several chunks
    private static final String DENIED = "AccessDenied";
    private static final Instant UNTIL = Instant.now().plus(Duration.ofDays(30)).truncatedTo(ChronoUnit.SECONDS);
    private static TestS3 account;
    private static S3Client s3;
    private static TestClient admin;
    private static TestClient dav;
    private static TestClient cloudstrype;

    private final String bucket = "vault-" + UUID.randomUUID();

    @BeforeAll
    static void start() {
        account = TestS3.start();
        s3 = account.client();
        admin = administrator(account.node());
        dav = account.person().signedOut().with("Authorization", "Basic "
                + Base64.getEncoder().encodeToString(("alice:" + appPassword(account.person())).getBytes(UTF_8)));
        cloudstrype = account.person().signedOut().bearer(jwt(account.person()));
    }

    @AfterAll
    static void stop() {
        account.close();
    }

    @BeforeEach
    void createBucket() {
        s3.createBucket(r -> r.bucket(bucket).objectLockEnabledForBucket(true));
    }

    /** The thief has an access key without a limit, and also the password and an administrator's token. */
    @Test
    void a_leaked_key_cannot_destroy_a_backup_in_compliance_mode_through_any_protocol() {
        Instant before = account.node().now();
        String id = put(s3, "COMPLIANCE");

        attackThroughS3(id);
        attackThroughProtocolsWithoutFolders();
        s3.putObject(r -> r.bucket(bucket).key(KEY), RequestBody.fromString("encrypted by the thief"));
        attackByPath();
        account.person().ok("POST", FILES + bucket + "/?rewind=" + before);
        s3.deleteObject(r -> r.bucket(bucket).key(KEY));
        attackThroughS3(id);
        attackTheTrash();

        assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket).key(KEY).versionId(id)).asUtf8String()).isEqualTo(BACKUP);
        assertThat(head(id).objectLockRetainUntilDate()).isEqualTo(UNTIL);
    }

    @Test
    void the_review_shows_a_default_retention_and_removes_it() {
        try (TestS3 robbed = TestS3.on(account.node(), "robbed")) {
            robbed.client().createBucket(r -> r.bucket(bucket).objectLockEnabledForBucket(true));
            setDefault(robbed.client(), 300);
            assertThat(robbed.person().read("/api/drive/review")).contains("\"object-lock\"", bucket, "\"Days\":300");

            removeInReview(robbed.person(), "kind=object-lock");

            assertThat(robbed.client().getObjectLockConfiguration(r -> r.bucket(bucket)).objectLockConfiguration()
                    .rule()).isNull();
        }
    }

    @Test
    void a_limited_key_only_makes_locks_stronger() {
        try (S3Client limited = account.limitedClient("Path", bucket)) {
            String id = put(limited, "GOVERNANCE");
            retain(limited, id, "GOVERNANCE", UNTIL.plusSeconds(1));
            hold(limited, ON);

            assertThat(error(() -> hold(limited, OFF))).isEqualTo(DENIED);
            assertThat(error(() -> delete(s3, id))).as("a bypass leaves the legal hold").isEqualTo(DENIED);
            hold(s3, OFF);
            assertThat(List.of(error(() -> delete(limited, id)), error(() -> retain(limited, id, "GOVERNANCE", UNTIL)),
                    error(() -> setDefault(limited, 1)),
                    error(() -> limited.createBucket(r -> r.bucket(bucket).objectLockEnabledForBucket(true)))))
                    .containsOnly(DENIED);
            retain(s3, id, "GOVERNANCE", UNTIL);
            delete(s3, id);

            assertThat(s3.listObjectVersions(r -> r.bucket(bucket)).versions()).isEmpty();
            assertThat(admin.get("/api/admin/audit").text()).contains("remove-legal-hold", "bypass-governance", id);
        }
    }

    @Test
    void a_bucket_policy_lets_strangers_write_but_not_lock() {
        s3.putBucketPolicy(r -> r.bucket(bucket).policy("""
                {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*",
                 "Action": "s3:PutObject", "Resource": "arn:aws:s3:::%s/*"}]}""".formatted(bucket)));
        TestClient stranger = TestClient.of(account.node());
        String url = "/s3/" + bucket + "/" + KEY;

        stranger.put(url, "text").is(200);
        stranger.put(url, "text", "x-amz-object-lock-legal-hold", "ON").is(403);
        stranger.put(url + "?legal-hold", "<LegalHold><Status>ON</Status></LegalHold>").is(403);

        assertThat(lockOf(KEY)).isEqualTo("null null");
    }

    @Test
    void a_retention_ends_in_the_future_and_within_what_administrators_allow() {
        String id = put(s3, "GOVERNANCE");
        Instant inTwoYears = UNTIL.plus(Duration.ofDays(700));

        assertThat(List.of(error(() -> setDefault(s3, 366)), error(() -> retain(s3, id, "GOVERNANCE", inTwoYears)),
                error(() -> retain(s3, id, "GOVERNANCE", Instant.EPOCH)),
                error(() -> s3.putObject(r -> r.bucket(bucket).key("long").objectLockMode("COMPLIANCE")
                        .objectLockRetainUntilDate(inTwoYears), RequestBody.empty()))))
                .containsOnly("InvalidRetentionPeriod");

        admin.ok("PUT", "/api/admin/policy", "MaxRetentionDays", 1_000);
        retain(s3, id, "GOVERNANCE", inTwoYears);
        admin.ok("PUT", "/api/admin/policy", "MaxRetentionDays", 365);
        assertThat(head(id).objectLockRetainUntilDate()).isEqualTo(inTwoYears);
    }

    @Test
    void copies_forms_and_multipart_uploads_get_the_lock_that_they_ask_for() {
        put(s3, "COMPLIANCE");
        s3.copyObject(r -> r.sourceBucket(bucket).sourceKey(KEY).destinationBucket(bucket).destinationKey("free"));
        s3.copyObject(r -> r.sourceBucket(bucket).sourceKey(KEY).destinationBucket(bucket).destinationKey("copy")
                .objectLockLegalHoldStatus(ON));
        String upload = s3.createMultipartUpload(r -> r.bucket(bucket).key("parts").objectLockMode("GOVERNANCE")
                .objectLockRetainUntilDate(UNTIL)).uploadId();
        String tag = s3.uploadPart(r -> r.bucket(bucket).key("parts").uploadId(upload).partNumber(1),
                RequestBody.fromString("part")).eTag();
        s3.completeMultipartUpload(r -> r.bucket(bucket).key("parts").uploadId(upload)
                .multipartUpload(parts -> parts.parts(CompletedPart.builder().partNumber(1).eTag(tag).build())));
        postFormWithLegalHold("form").is(204);

        assertThat(List.of(lockOf("free"), lockOf("copy"), lockOf("parts"), lockOf("form")))
                .containsExactly("null null", "null ON", "GOVERNANCE null", "null ON");
        assertThat(error(() -> s3.copyObject(r -> r.sourceBucket(bucket).sourceKey(KEY)
                .destinationBucket(account.newBucket()).destinationKey("copy").objectLockLegalHoldStatus(ON))))
                .isEqualTo("InvalidRequest");
    }

    @Test
    void each_protocol_gets_the_default_retention_and_shows_it() {
        setDefault(s3, 365);

        s3.putObject(r -> r.bucket(bucket).key("s3"), RequestBody.empty());
        account.person().put(FILES + bucket + "/native", "text").is(201);
        dav.put("/dav/alice/" + bucket + "/dav", "text").is(201);
        cloudstrype.with("Content-Type", "multipart/form-data; boundary=b").post(
                "/api/v1/me/files/by-path:/" + bucket + "/old:/data/", form("file; filename=a", "text")).is(200);
        String own = put(s3, "GOVERNANCE");

        assertThat(List.of(lockOf("s3"), lockOf("native"), lockOf("dav"), lockOf("old")))
                .containsOnly("COMPLIANCE null");
        assertThat(head(own).objectLockRetainUntilDate()).as("the client's own retention").isEqualTo(UNTIL);
        assertThat(account.person().documented().get(FILES + bucket + "/db/").one("Entries.RetentionMode"))
                .isEqualTo("governance");
        assertThat(dav.with("Depth", "0").call("PROPFIND", "/dav/alice/" + bucket + "/" + KEY,
                "<propfind xmlns='DAV:'><prop><retain-until xmlns='urn:apidrive'/></prop></propfind>".getBytes(UTF_8))
                .text()).contains(UNTIL.toString());
    }

    @Test
    void an_administrator_can_block_a_locked_version_and_the_audit_log_says_so() {
        String id = put(s3, "COMPLIANCE");
        String root = admin.ok("GET", FILES + bucket + "/" + KEY + "?info").text("Root").orElseThrow();

        admin.ok("PUT", "/api/admin/blocks/" + root);

        assertThat(error(() -> s3.getObjectAsBytes(r -> r.bucket(bucket).key(KEY).versionId(id)))).isEqualTo(DENIED);
        assertThat(admin.get("/api/admin/audit").text()).contains("block-chunk", root);
    }

    private void attackThroughS3(String id) {
        assertThat(List.of(error(() -> delete(s3, id)),
                error(() -> retain(s3, id, "COMPLIANCE", UNTIL.minusSeconds(1))),
                error(() -> retain(s3, id, "GOVERNANCE", UNTIL)), error(() -> retain(s3, id, null, null)),
                s3.deleteObjects(r -> r.bucket(bucket).bypassGovernanceRetention(true).delete(all ->
                        all.objects(ObjectIdentifier.builder().key(KEY).versionId(id).build())))
                        .errors().get(0).code())).containsOnly(DENIED);
        assertThat(error(() -> s3.deleteBucket(r -> r.bucket(bucket)))).isEqualTo("BucketNotEmpty");
        assertThat(error(() -> s3.putBucketVersioning(r -> r.bucket(bucket)
                .versioningConfiguration(state -> state.status("Suspended"))))).isEqualTo("InvalidBucketState");
        assertThat(error(() -> s3.putObjectLockConfiguration(r -> r.bucket(bucket)
                .objectLockConfiguration(lock -> lock.objectLockEnabled("Disabled"))))).isEqualTo("MalformedXML");
    }

    /** These protocols have spaces of their own, or only chunks. So they can merely name the same bytes. */
    private void attackThroughProtocolsWithoutFolders() {
        String root = admin.ok("GET", FILES + bucket + "/" + KEY + "?info").text("Root").orElseThrow();
        TestClient thief = account.person();
        thief.delete("/api/drive/object/" + root);
        admin.delete("/api/admin/objects/" + root);
        thief.put("/api/drive/chunk/" + root, "other bytes").is(422);
        String sha512 = thief.signedOut().put("/base.tar", BACKUP).is(200).document().text("sha512").orElseThrow();
        String sha1 = admin.ok("GET", "/api/admin/objects/" + sha512).text("Sha1").orElseThrow();
        thief.signedOut().delete("/" + sha512 + "/allpeers");
        thief.signedOut().post("/blob/" + sha1, "other bytes").is(422);
        thief.with("Content-Type", "application/x-www-form-urlencoded")
                .post("/api/v1/delete", "query_string=../alice/" + bucket + "/" + KEY);
    }

    private void attackByPath() {
        TestClient thief = account.person();
        admin.ok("POST", "/api/admin/accounts", "Name", "thieves", "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/thieves/members/alice");
        thief.put(FILES + "decoy", "text").is(201);
        List<Reply> replies = new ArrayList<>(List.of(thief.delete(FILES + bucket + "/" + KEY + "?version=1")));
        for (String path : List.of(bucket + "/" + KEY, bucket + "/db/", bucket + "/")) {
            String loot = path.endsWith("/") ? "loot/" : "loot";
            String old = "/api/v1/me/" + (path.endsWith("/") ? "dirs" : "files") + "/by-path:/" + path + ":/";
            replies.addAll(List.of(thief.delete(FILES + path + "?recursive"), thief.post(FILES + path + "?trash"),
                    admin.delete("/api/admin/files/alice?path=" + path), dav.delete("/dav/alice/" + path),
                    cloudstrype.delete(old), cloudstrype.post(old + "trash/"),
                    cloudstrype.postJson(old + "move/", "{\"path\": \"/loot\"}")));
            for (String space : List.of("alice", "thieves", "public")) {
                replies.add(thief.post(FILES + path + "?move=" + loot + "&space=" + space));
                replies.add(dav.with("Destination", "/dav/" + space + "/" + loot)
                        .call("MOVE", "/dav/alice/" + path, null));
            }
        }
        replies.add(dav.with("Destination", "/dav/alice/" + bucket).call("COPY", "/dav/alice/decoy", null));
        replies.add(thief.post(FILES + bucket + "/" + KEY + "?move=decoy&overwrite"));

        assertThat(replies).allSatisfy(this::assertLocked);
        assertThat(admin.delete("/api/admin/accounts/alice").problem()).isEqualTo("object-locked");
        thief.get("/api/drive/files/public/loot").is(404);
    }

    private void attackTheTrash() {
        TestClient thief = account.person();
        List<String> paths = thief.get(FILES + "?trash").all("Entries.Path");
        String item = thief.get(FILES + "?trash").all("Entries.Number").get(paths.indexOf(bucket + "/" + KEY));

        assertThat(List.of(thief.delete(FILES + "?trash=" + item), admin.delete(FILES + "?trash=" + item),
                cloudstrype.delete("/api/v1/me/trash/" + item + "/"), thief.delete(FILES + bucket + "/?recursive"),
                thief.post(FILES + "?restore=" + item + "&to=loot"))).allSatisfy(this::assertLocked);
    }

    private void assertLocked(Reply reply) {
        assertThat(reply.is(403).text()).contains("locked until " + Formats.utc(UNTIL));
    }

    private String put(S3Client client, String mode) {
        return client.putObject(r -> r.bucket(bucket).key(KEY).objectLockMode(mode).objectLockRetainUntilDate(UNTIL),
                RequestBody.fromString(BACKUP)).versionId();
    }

    private void delete(S3Client client, String id) {
        client.deleteObject(r -> r.bucket(bucket).key(KEY).versionId(id).bypassGovernanceRetention(true));
    }

    private void retain(S3Client client, String id, String mode, Instant until) {
        client.putObjectRetention(r -> r.bucket(bucket).key(KEY).versionId(id).bypassGovernanceRetention(true)
                .retention(retention -> retention.mode(mode).retainUntilDate(until)));
    }

    private void hold(S3Client client, ObjectLockLegalHoldStatus status) {
        client.putObjectLegalHold(r -> r.bucket(bucket).key(KEY).legalHold(hold -> hold.status(status)));
    }

    private void setDefault(S3Client client, int days) {
        client.putObjectLockConfiguration(r -> r.bucket(bucket).objectLockConfiguration(lock -> lock
                .objectLockEnabled("Enabled")
                .rule(rule -> rule.defaultRetention(d -> d.mode("COMPLIANCE").days(days)))));
    }

    private HeadObjectResponse head(String id) {
        return s3.headObject(r -> r.bucket(bucket).key(KEY).versionId(id));
    }

    /** Returns the mode and the status of the legal hold. */
    private String lockOf(String key) {
        HeadObjectResponse head = s3.headObject(r -> r.bucket(bucket).key(key));
        return head.objectLockModeAsString() + " " + head.objectLockLegalHoldStatusAsString();
    }

    private Reply postFormWithLegalHold(String key) {
        String policy = Base64.getEncoder().encodeToString("""
                {"expiration": "%s", "conditions":
                  [{"bucket": "%s"}, {"key": "%s"}, {"x-amz-object-lock-legal-hold": "ON"}]}"""
                .formatted(UNTIL, bucket, key).getBytes(UTF_8));
        String signature = Base64.getEncoder().encodeToString(
                Hashing.hmacSha1(account.key().secretAccessKey().getBytes(UTF_8)).hashString(policy, UTF_8).asBytes());
        return TestClient.of(account.node()).with("Content-Type", "multipart/form-data; boundary=b")
                .post("/s3/" + bucket, form("key", key, "AWSAccessKeyId", account.key().accessKeyId(),
                        "policy", policy, "signature", signature, "x-amz-object-lock-legal-hold", "ON",
                        "file; filename=a", "text"));
    }

    private static String form(Object... namesAndValues) {
        return "--b\r\nContent-Disposition: form-data; name=%s\r\n\r\n%s\r\n".repeat(namesAndValues.length / 2)
                .formatted(namesAndValues) + "--b--";
    }

    private static String error(Runnable call) {
        return catchThrowableOfType(S3Exception.class, call::run).awsErrorDetails().errorCode();
    }
}
