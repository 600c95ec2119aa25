package apidrive.api.s3;

import static apidrive.testing.TestAccounts.removeInReview;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

import apidrive.api.s3.format.S3Failure;
import apidrive.common.problem.ProblemException;
import apidrive.common.xml.MalformedXml;
import apidrive.common.xml.XmlElement;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.Tag;

/** Lifecycle rules through S3. {@code LifecycleTest} checks what they delete. */
class LifecycleRulesTest extends BucketFixture {
    private static final String ENABLED = "<Status>Enabled</Status>";
    private static final String A_DAY = "<Expiration><Days>1</Days></Expiration>";
    private static final String TAG = "<Tag><Key>a</Key><Value>b</Value></Tag>";

    @Test
    void returns_the_rules_as_they_were_set() {
        List<LifecycleRule> rules = List.of(
                rule("all").expiration(when -> when.days(7)).build(),
                rule("and").status("Disabled").filter(filter -> filter.and(and -> and.prefix(" ä&")
                                .tags(Tag.builder().key("a").value("").build()).objectSizeGreaterThan(0L)
                                .objectSizeLessThan(9L)))
                        .expiration(when -> when.date(Instant.parse("2099-01-01T00:00:00Z")))
                        .noncurrentVersionExpiration(old -> old.noncurrentDays(1).newerNoncurrentVersions(2)).build(),
                rule("leftovers").filter(filter -> filter.prefix(""))
                        .expiration(when -> when.expiredObjectDeleteMarker(true))
                        .abortIncompleteMultipartUpload(abort -> abort.daysAfterInitiation(3)).build());

        set(owner, rules.toArray(LifecycleRule[]::new));
        assertThat(rules(owner)).isEqualTo(rules);
        owner.deleteBucketLifecycle(delete -> delete.bucket(bucket));

        assertFails("NoSuchLifecycleConfiguration", () -> rules(owner));
    }

    @ParameterizedTest
    @ValueSource(strings = {"<Filter/>", A_DAY, "<Filter/><Prefix>a</Prefix>" + A_DAY, "<Filter>a</Filter>" + A_DAY,
        "<Filter><prefix>a</prefix></Filter>" + A_DAY, "<Filter><Prefix><a/></Prefix></Filter>" + A_DAY,
        "<Filter><Prefix>a</Prefix><And/></Filter>" + A_DAY, "<Filter><And>" + TAG + TAG + "</And></Filter>" + A_DAY,
        "<Filter><ObjectSizeLessThan>1k</ObjectSizeLessThan></Filter>" + A_DAY,
        "<Filter/>" + A_DAY + "<Transition><Days>1</Days><StorageClass>GLACIER</StorageClass></Transition>",
        "<Filter/><Expiration/>", "<Filter/><Expiration><Days>0</Days></Expiration>",
        "<Filter/><Expiration><Days>1</Days><Date>2030-01-01T00:00:00Z</Date></Expiration>",
        "<Filter/><Expiration><Date>2030-01-01T00:00:00+01:00</Date></Expiration>",
        "<Filter/><Expiration><Days>1</Days><ExpiredObjectAllVersions>true</ExpiredObjectAllVersions></Expiration>",
        "<Filter/><NoncurrentVersionExpiration/>",
        "<Filter>" + TAG + "</Filter><AbortIncompleteMultipartUpload><DaysAfterInitiation>1</DaysAfterInitiation>"
                + "</AbortIncompleteMultipartUpload>"})
    void refuses_a_rule_that_it_cannot_follow_exactly(String rule) {
        assertThat(read("<Filter/>" + A_DAY)).hasSize(1);

        assertThatThrownBy(() -> read(rule))
                .isInstanceOfAny(MalformedXml.class, S3Failure.class, ProblemException.class);
    }

    @Test
    void refuses_rules_that_are_too_large_together() {
        LifecycleRule[] large = IntStream.range(0, 500).mapToObj(number -> rule("rule " + number)
                .filter(filter -> filter.prefix("a".repeat(1_000))).expiration(after -> after.days(1)).build())
                .toArray(LifecycleRule[]::new);

        assertFails("InvalidRequest", () -> set(owner, large));
    }

    @Test
    void tells_when_the_earliest_rule_expires_an_object_or_upload() {
        set(owner, rule("late").expiration(when -> when.days(100_000))
                        .abortIncompleteMultipartUpload(abort -> abort.daysAfterInitiation(2)).build(),
                rule("a \"log\"").filter(filter -> filter.prefix("logs/"))
                        .expiration(when -> when.date(Instant.parse("2099-01-01T00:00:00Z"))).build());
        String expected = "expiry-date=\"Thu, 01 Jan 2099 00:00:00 GMT\", rule-id=\"a%20%22log%22\"";

        assertThat(owner.putObject(put -> put.bucket(bucket).key("logs/a"), RequestBody.empty()).expiration())
                .isEqualTo(expected);
        assertThat(owner.headObject(head -> head.bucket(bucket).key("logs/a")).expiration()).isEqualTo(expected);
        assertThat(owner.copyObject(copy -> copy.sourceBucket(bucket).sourceKey("logs/a").destinationBucket(bucket)
                .destinationKey("b")).expiration()).endsWith("rule-id=\"late\"");
        CreateMultipartUploadResponse upload = owner.createMultipartUpload(start -> start.bucket(bucket).key("c"));
        assertThat(upload.abortRuleId()).isEqualTo("late");
        assertThat(owner.listParts(list -> list.bucket(bucket).key("c").uploadId(upload.uploadId())).abortDate())
                .isEqualTo(upload.abortDate()).isInTheFuture();
    }

    @Test
    void limited_keys_and_other_accounts_neither_read_nor_change_rules() {
        LifecycleRule rule = rule("a").expiration(when -> when.days(1)).build();
        set(owner, rule);

        try (S3Client limited = s3.limitedClient("Path", bucket); TestS3 guest = TestS3.on(node, "lifecycle-guest")) {
            owner.putBucketPolicy(put -> put.bucket(bucket).policy("""
                    {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:*",
                     "Principal": {"AWS": "lifecycle-guest"}, "Resource": ["arn:aws:s3:::%1$s", "arn:aws:s3:::%1$s/*"]
                    }]}""".formatted(bucket)));
            for (S3Client key : List.of(limited, guest.client())) {
                assertFails("AccessDenied", () -> set(key, rule));
                assertFails("AccessDenied", () -> rules(key));
                assertFails("AccessDenied", () -> key.deleteBucketLifecycle(delete -> delete.bucket(bucket)));
            }
        }
    }

    @Test
    void the_rules_of_a_revoked_key_stay_until_the_review_removes_them() {
        try (TestS3 thief = TestS3.on(node, "lifecycle-victim")) {
            TestClient victim = thief.person();
            thief.client().createBucket(create -> create.bucket(bucket));
            thief.client().putObject(put -> put.bucket(bucket).key("a"), RequestBody.empty());
            set(thief.client(), rule("wipe").expiration(when -> when.days(1)).build());

            victim.ok("DELETE", "/api/drive/account/credentials/" + thief.key().accessKeyId());

            try (S3Client key = thief.limitedClient()) {
                assertThat(rules(key)).hasSize(1);
                removeInReview(victim, "kind=lifecycle&credential=" + thief.key().accessKeyId());
                assertFails("NoSuchLifecycleConfiguration", () -> rules(key));
            }
        }
    }

    private static LifecycleRule.Builder rule(String id) {
        return LifecycleRule.builder().id(id).status("Enabled").filter(_ -> { });
    }

    private void set(S3Client client, LifecycleRule... rules) {
        client.putBucketLifecycleConfiguration(put -> put.bucket(bucket)
                .lifecycleConfiguration(configuration -> configuration.rules(rules)));
    }

    private List<LifecycleRule> rules(S3Client client) {
        return client.getBucketLifecycleConfiguration(get -> get.bucket(bucket)).rules();
    }

    private static List<?> read(String rule) {
        return LifecycleReader.read(
                XmlElement.parse(("<a><Rule>" + ENABLED + rule + "</Rule></a>").getBytes(UTF_8), "a"));
    }

    private static void assertFails(String code, Runnable call) {
        assertThatThrownBy(call::run).isInstanceOfSatisfying(S3Exception.class,
                e -> assertThat(e.awsErrorDetails().errorCode()).isEqualTo(code));
    }
}
