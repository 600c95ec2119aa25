package apidrive.api.s3;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.credential;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URLEncoder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

import apidrive.common.xml.XmlElement;
import apidrive.directory.base.secret.TokenText;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Error;

/** Temporary keys. The AWS SDK signs the requests for STS; {@code ClientsIT} runs boto3. */
class AssumeRoleTest extends BucketFixture {
    private static final String ASSUME = "Action=AssumeRole&Version=2011-06-15&RoleArn=any";
    /** What the catalogue Lakekeeper sends for a table, and a denial. */
    private static final String OF_TABLE = """
            {"Version": "2012-10-17", "Statement": [
              {"Effect": "Allow", "Action": ["s3:GetObject", "s3:PutObject", "s3:DeleteObject"],
               "Resource": "arn:aws:s3:::%1$s/table/*"},
              {"Effect": "Allow", "Action": "s3:ListBucket", "Resource": "arn:aws:s3:::%1$s",
               "Condition": {"StringLike": {"s3:prefix": "table/*"}}},
              {"Effect": "Deny", "Action": "s3:Delete*", "Resource": "arn:aws:s3:::%1$s/table/kept"}]}""";

    @Test
    void a_session_policy_limits_a_key_to_a_table_that_does_not_exist_yet() {
        put(owner, "other");
        try (S3Client job = TestS3.client(node, assume(s3.key(), policy(OF_TABLE.formatted(bucket))))) {
            put(job, "table/a");
            job.copyObject(copy -> copy.sourceBucket(bucket).sourceKey("table/a").destinationBucket(bucket)
                    .destinationKey("table/kept"));
            assertThat(job.listObjectsV2(list -> list.bucket(bucket).prefix("table/")).contents()).hasSize(2);

            assertDenied(() -> put(job, "tables"), () -> job.getObject(get -> get.bucket(bucket).key("other")),
                    () -> job.listObjectsV2(list -> list.bucket(bucket)), job::listBuckets,
                    () -> job.deleteBucketPolicy(policy -> policy.bucket(bucket)),
                    () -> job.putObject(put -> put.bucket(bucket).key("table/b").acl("public-read"),
                            RequestBody.empty()),
                    () -> job.copyObject(copy -> copy.sourceBucket(bucket).sourceKey("other")
                            .destinationBucket(bucket).destinationKey("table/b")));
            List<ObjectIdentifier> keys = Stream.of("other", "table/a", "table/kept")
                    .map(key -> ObjectIdentifier.builder().key(key).build()).toList();
            assertThat(job.deleteObjects(request -> request.bucket(bucket).delete(all -> all.objects(keys))).errors())
                    .map(S3Error::key).containsExactly("other", "table/kept");
        }
    }

    @Test
    void a_key_that_may_create_buckets_cannot_open_or_lock_them() {
        String name = bucket + "-new";
        try (S3Client job = TestS3.client(node, assume(s3.key(), policy("""
                {"Statement": {"Effect": "Allow", "Action": "s3:CreateBucket", "Resource": "*"}}""")))) {
            assertDenied(() -> job.createBucket(request -> request.bucket(name).acl("public-read")),
                    () -> job.createBucket(request -> request.bucket(name).objectLockEnabledForBucket(true)));

            job.createBucket(request -> request.bucket(name).acl("private").objectLockEnabledForBucket(false));
        }
    }

    @Test
    void a_key_has_no_more_than_its_maker_and_ends_with_it() {
        String secret = credential(s3.person(), "access-key", "Access", "read");
        String id = TokenText.parse(secret).orElseThrow().id().toString();
        int before = s3.person().get("/api/drive/account/credentials").documents().size();
        AwsCredentials key = assume(AwsBasicCredentials.create(id, secret), policy("""
                {"Statement": {"Effect": "Allow", "Action": ["s3:ListAllMyBuckets", "s3:Put*"], "Resource": "*"}}"""));

        try (S3Client job = TestS3.client(node, key)) {
            assertThat(job.listBuckets().buckets()).isNotEmpty();
            assertThatThrownBy(() -> put(job, "a")).hasMessageContaining("limited to reading");
            assertThat(call(key, ASSUME, ASSUME).is(403).text()).contains("<ErrorResponse", "AccessDenied");
            assertThat(s3.person().get("/api/drive/account/credentials").documents()).hasSize(before);

            s3.person().ok("DELETE", "/api/drive/account/credentials/" + id);
            assertThatThrownBy(job::listBuckets).hasMessageContaining("The access key is unknown");
        }
    }

    @Test
    void the_expiration_is_that_of_the_maker_if_it_comes_first() {
        String end = Instant.now().plusSeconds(1_800).truncatedTo(ChronoUnit.SECONDS).toString();
        String secret = credential(s3.person(), "access-key", "EndsAt", end);
        String id = TokenText.parse(secret).orElseThrow().id().toString();
        AwsCredentials maker = AwsBasicCredentials.create(id, secret);
        String briefly = ASSUME + "&DurationSeconds=900";

        assertThat(call(maker, ASSUME, ASSUME).is(200).text()).contains("<Expiration>" + end);
        assertThat(call(maker, briefly, briefly).is(200).text()).doesNotContain(end);
    }

    @Test
    void the_log_names_the_maker_and_locking_its_account_ends_the_key() {
        try (TestS3 maker = TestS3.on(node, "catalogue");
                S3Client job = TestS3.client(node, assume(maker.key(), ""))) {
            job.createBucket(request -> request.bucket(bucket));
            put(job, "by-job");
            assertThat(maker.person().read("/api/drive/actors")).contains(maker.key().accessKeyId());

            administrator(node).ok("POST", "/api/admin/accounts/catalogue/lock");
            assertThatThrownBy(() -> put(job, "later")).hasMessageContaining("The access key is unknown");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DurationSeconds=899         | ValidationError
            DurationSeconds=43201       | ValidationError
            PolicyArns.member.1.arn=a   | ValidationError
            Action=GetSessionToken      | InvalidAction
            Policy=                     | MalformedPolicyDocument""")
    void refuses_a_parameter_that_it_cannot_follow(String parameter, String code) {
        String body = ASSUME + "&" + parameter;

        assertThat(call(s3.key(), body, body).is(400).text()).contains("<Error><Code>" + code);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "Effect": "Allow", "NotAction": "s3:PutObject", "Resource": "*"
            "Effect": "Allow", "Action": "s3:*", "Resource": "arn:aws:s3:::${aws:username}/*"
            "Effect": "Allow", "Action": "s3:*", "Resource": "*", "Condition": {"Null": {"aws:TagKeys": "true"}}
            "Effect": "Deny", "Action": "s3:DeleteObjekt", "Resource": "*"
            "Effect": "Deny", "Action": "s3:DeleteObject", "Resource": "bucket/*\"""", quoteCharacter = '`')
    void refuses_a_policy_that_it_cannot_enforce(String statement) {
        String body = ASSUME + policy("{\"Statement\": {" + statement + "}}");

        assertThat(call(s3.key(), body, body).is(400).text()).contains("MalformedPolicyDocument");
    }

    @Test
    void the_signature_covers_the_policy() {
        String signed = ASSUME + policy(OF_TABLE.formatted(bucket));

        assertThat(call(s3.key(), signed, ASSUME).is(403).text()).contains("SignatureDoesNotMatch");
    }

    private static void assertDenied(ThrowingCallable... calls) {
        Stream.of(calls).forEach(call -> assertThatThrownBy(call).hasMessageContaining("session policy"));
    }

    private void put(S3Client client, String key) {
        client.putObject(request -> request.bucket(bucket).key(key), RequestBody.fromString("text"));
    }

    private static String policy(String json) {
        return "&Policy=" + URLEncoder.encode(json, UTF_8);
    }

    private static AwsCredentials assume(AwsCredentials maker, String parameters) {
        XmlElement key = XmlElement.parse(call(maker, ASSUME + parameters, ASSUME + parameters).is(200).bytes(),
                "AssumeRoleResponse").requireChild("AssumeRoleResult").requireChild("Credentials");
        return AwsSessionCredentials.create(key.requireChild("AccessKeyId").text(),
                key.requireChild("SecretAccessKey").text(), key.requireChild("SessionToken").text());
    }

    private static Reply call(AwsCredentials key, String signedBody, String sentBody) {
        SdkHttpRequest signed = AwsV4HttpSigner.create().sign(signing -> signing.identity(key)
                .request(SdkHttpRequest.builder().method(SdkHttpMethod.POST).uri(node.uri("/"))
                        .putHeader("Content-Type", "application/x-www-form-urlencoded; charset=utf-8").build())
                .payload(ContentStreamProvider.fromUtf8String(signedBody))
                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "sts")
                .putProperty(AwsV4HttpSigner.REGION_NAME, "anywhere")).request();
        TestClient client = TestClient.of(node);
        for (String name : signed.headers().keySet()) {
            client = name.equals("Host") ? client : client.with(name, signed.firstMatchingHeader(name).orElseThrow());
        }
        return client.call("POST", "/", sentBody.getBytes(UTF_8));
    }
}
