package apidrive.api.s3;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.legacy.sos.Raw;
import apidrive.testing.TestClient;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.DeletedObject;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** Denials and conditions of bucket policies, behind a proxy. In policies, an apostrophe is a quotation mark. */
class DenialsTest {
    /** What attach_deny_insecure_transport_policy of terraform-aws-modules/terraform-aws-s3-bucket writes. */
    private static final String TLS_ONLY = """
            {'Sid':'denyInsecureTransport','Effect':'Deny','Principal':'*','Action':'s3:*','Resource':['ARN/*','ARN'],
             'Condition':{'Bool':{'aws:SecureTransport':'false'}}}""";
    private static final String PUBLIC = "{'Effect':'Allow','Principal':'*','Action':'s3:*','Resource':'ARN/*'}";

    private static TestNode node;
    private static TestS3 s3;
    private static S3Client owner;

    private String bucket;
    private TestClient anonymous;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("trusted-proxies", "127.0.0.1"));
        s3 = TestS3.on(node, "owner");
        owner = s3.client();
    }

    @AfterAll
    static void stop() {
        s3.close();
        node.close();
    }

    @BeforeEach
    void createObjects() {
        bucket = s3.newBucket();
        anonymous = TestClient.of(node).under("/s3/" + bucket + "/");
        Stream.of("open", "kept/a").forEach(key -> put(owner, key));
    }

    @Test
    void a_demand_for_tls_binds_every_key_but_the_owner_can_lift_it() {
        String policy = setPolicy(TLS_ONLY);

        try (S3Client limited = s3.limitedClient("Path", bucket + "/kept/")) {
            assertDenied(() -> put(owner, "b"), () -> put(limited, "kept/b"),
                    () -> limited.getBucketPolicy(r -> r.bucket(bucket)),
                    () -> owner.listObjectsV2(r -> r.bucket(bucket).expectedBucketOwner("owner")),
                    () -> owner.headBucket(r -> r.bucket(bucket)), () -> owner.createBucket(r -> r.bucket(bucket)),
                    () -> owner.getBucketVersioning(r -> r.bucket(bucket)));
        }
        anonymous.get(presigned("open")).is(403);
        anonymous.get(presigned("open"), "X-Forwarded-Proto", "https").is(200);
        s3.person().get("/api/drive/files/owner/" + bucket + "/open").is(200);
        assertThat(s3.person().read("/api/drive/shares")).doesNotContain(bucket);

        assertThat(owner.getBucketPolicy(r -> r.bucket(bucket)).policy()).isEqualTo(policy);
        owner.deleteBucketPolicy(r -> r.bucket(bucket));
        put(owner, "b");
    }

    @Test
    void an_https_url_on_a_plain_connection_is_not_tls() throws IOException {
        setPolicy(PUBLIC, TLS_ONLY);

        assertThat(Raw.exchange(node.uri("/").getPort(), "GET https://localhost/s3/" + bucket + "/open HTTP/1.1\r\n"
                + "Host: localhost\r\nConnection: close\r\n\r\n")).startsWith("HTTP/1.1 403").contains("without TLS");
    }

    @Test
    void a_denial_covers_every_way_to_its_keys() {
        String other = s3.newBucket();
        String upload = owner.createMultipartUpload(r -> r.bucket(bucket).key("kept/big")).uploadId();
        String elsewhere = owner.createMultipartUpload(r -> r.bucket(other).key("big")).uploadId();
        setPolicy(PUBLIC, """
                {'Effect':'Deny','Principal':{'AWS':['*']},'Action':['s3:GetObject','s3:put*','s3:DeleteObject'],
                 'Resource':'ARN/k?pt/*'}""");

        assertDenied(() -> owner.headObject(r -> r.bucket(bucket).key("kept/a").versionId("null")),
                () -> owner.deleteObject(r -> r.bucket(bucket).key("kept/a").versionId("null")),
                () -> owner.copyObject(r -> r.sourceBucket(bucket).sourceKey("kept/a").destinationBucket(other)
                        .destinationKey("a")),
                () -> owner.copyObject(r -> r.sourceBucket(bucket).sourceKey("open").destinationBucket(bucket)
                        .destinationKey("kept/a")),
                () -> owner.uploadPartCopy(r -> r.sourceBucket(bucket).sourceKey("kept/a").destinationBucket(other)
                        .destinationKey("big").uploadId(elsewhere).partNumber(1)),
                () -> owner.uploadPart(r -> r.bucket(bucket).key("kept/big").uploadId(upload).partNumber(1),
                        RequestBody.fromString("a")));
        anonymous.get("%6Bept%2Fa").is(403);
        Stream.of("KEPT/a", "/kept/a", "kept//../a").forEach(key ->
                assertThat(anonymous.get("/s3/" + bucket + "/" + key).status()).isGreaterThanOrEqualTo(400));
        anonymous.post("", "--b\r\nContent-Disposition: form-data; name=\"key\"\r\n\r\nkept/a\r\n--b\r\n"
                + "Content-Disposition: form-data; name=\"file\"\r\n\r\nform\r\n--b--\r\n",
                "Content-Type", "multipart/form-data; boundary=b").is(403);

        DeleteObjectsResponse result = owner.deleteObjects(r -> r.bucket(bucket).delete(all -> all.objects(
                Stream.of("kept/a", "open").map(key -> ObjectIdentifier.builder().key(key).build()).toList())));
        assertThat(result.deleted()).map(DeletedObject::key).containsExactly("open");
        assertThat(result.errors()).map(one -> one.key() + " " + one.code()).containsExactly("kept/a AccessDenied");
    }

    @Test
    void versions_and_headers_have_their_own_actions() {
        setPolicy("""
                {'Effect':'Deny','Principal':'*','Resource':'ARN/*',
                 'Action':['s3:DeleteObjectVersion','s3:PutObjectAcl','s3:PutObjectTagging']}""");

        assertDenied(() -> owner.deleteObject(r -> r.bucket(bucket).key("open").versionId("null")),
                () -> owner.putObject(r -> r.bucket(bucket).key("b").acl("public-read"), RequestBody.empty()),
                () -> owner.putObject(r -> r.bucket(bucket).key("b").tagging("private"), RequestBody.empty()));
        owner.putObject(r -> r.bucket(bucket).key("b").acl("private"), RequestBody.empty());
        owner.deleteObject(r -> r.bucket(bucket).key("open"));
    }

    @ParameterizedTest
    @CsvSource({"s3:GetObjectTagging, open", "s3:PutObjectTagging, b"})
    void a_copy_that_brings_tags_reads_and_sets_them(String action, String key) {
        owner.putObject(r -> r.bucket(bucket).key("open").tagging("colour=red"), RequestBody.fromString("text"));
        setPolicy("{'Effect':'Deny','Principal':'*','Action':'" + action + "','Resource':'ARN/" + key + "'}");
        CopyObjectRequest copy = CopyObjectRequest.builder().sourceBucket(bucket).sourceKey("open")
                .destinationBucket(bucket).destinationKey("b").build();

        assertDenied(() -> owner.copyObject(copy));
        owner.copyObject(copy.copy(r -> r.taggingDirective("REPLACE")));
        owner.copyObject(copy.copy(r -> r.sourceKey("kept/a")));
    }

    @Test
    void a_denial_limits_listings_to_a_prefix() {
        setPolicy("""
                {'Effect':'Deny','Principal':'*','Action':'s3:ListBucket*','Resource':'ARN',
                 'Condition':{'StringNotLike':{'s3:prefix':'kept/*'}}}""");

        assertThat(owner.listObjectsV2(r -> r.bucket(bucket).prefix("kept/")).contents()).hasSize(1);
        assertDenied(() -> owner.listObjects(r -> r.bucket(bucket)),
                () -> owner.listObjectVersions(r -> r.bucket(bucket).prefix("kept")));
    }

    @Test
    void a_bucket_is_public_only_from_the_office_and_only_through_s3() {
        TestClient colleague = invite(administrator(node), "colleague")
                .under("/api/drive/files/owner/" + bucket + "/");
        setPolicy(PUBLIC);
        colleague.get("open").is(200);

        String addresses = "{'aws:SourceIp':['192.0.2.0/24','2001:db8::1']}}}";
        for (String statements : List.of(PUBLIC.replace("}", ",'Condition':{'IpAddress':" + addresses),
                PUBLIC + "," + PUBLIC.replace("Allow", "Deny").replace("}", ",'Condition':{'NotIpAddress':")
                        + addresses)) {
            setPolicy(statements);

            assertThat(Stream.of("192.0.2.7", "2001:db8::1", "2001:db8::2", "192.0.2.7, 198.51.100.1")
                    .map(address -> anonymous.get("open", "X-Forwarded-For", address).status()))
                    .containsExactly(200, 200, 403, 403);
            anonymous.put("new", "a", "X-Forwarded-For", "192.0.2.7").is(200);
            assertThat(anonymous.post("?delete", "<Delete><Object><Key>new</Key></Object></Delete>",
                    "X-Forwarded-For", "192.0.2.7").text()).contains("<Deleted>");
            colleague.get("open", "X-Forwarded-For", "192.0.2.7").is(404);
        }
    }

    @Test
    void a_guest_copies_between_two_buckets_with_denials() {
        String source = bucket;
        setPolicy(PUBLIC, TLS_ONLY);
        createObjects();
        setPolicy(PUBLIC, TLS_ONLY);

        anonymous.put("copy", "", "x-amz-copy-source", source + "/open", "X-Forwarded-Proto", "https").is(200);

        assertThat(anonymous.get("copy", "X-Forwarded-Proto", "https").is(200).text()).isEqualTo("text");
    }

    @Test
    void denials_outlast_the_closing_and_renaming_of_their_bucket() {
        setPolicy(PUBLIC, TLS_ONLY);

        s3.person().ok("POST", "/api/drive/files/owner/" + bucket + "/?move=/renamed/");

        assertDenied(() -> owner.listObjects(r -> r.bucket("renamed")));
        String policy = owner.getBucketPolicy(r -> r.bucket("renamed")).policy();
        assertThat(policy).contains("Deny", ":::renamed/*").doesNotContain("Allow", bucket);
        owner.putBucketPolicy(r -> r.bucket("renamed").policy(policy));
    }

    @Test
    void a_new_bucket_does_not_get_the_denials_of_a_deleted_one() {
        Stream.of("open", "kept/a").forEach(key -> owner.deleteObject(r -> r.bucket(bucket).key(key)));
        setPolicy(TLS_ONLY.replace("s3:*", "s3:PutObject"));

        owner.deleteBucket(r -> r.bucket(bucket));
        owner.createBucket(r -> r.bucket(bucket));

        put(owner, "a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            's3:*'                        | ['s3:*','s3:GetObjekt']           | getobjekt
            's3:*','Resource':['ARN/*',   | 's3:GetObject','Resource':[       | no Action
            'Action'                      | 'NotAction'                       | NotAction
            'Principal':'*'               | 'Principal':{'AWS':'owner'}       | must be *
            ARN/*                         | arn:aws:s3:::other/*              | other
            ARN/*                         | ARN/${aws:username}               | variables
            'false'                       | 'no'                              | true or false
            'false'                       | 'false','aws:ViaAWSService':false | no other
            'Bool'                        | 'BoolIfExists'                    | BoolIfExists
            'Bool':{'aws:SecureTransport' | 'NumericLessThan':{'s3:TlsVersion' | NumericLessThan
            """)
    void refuses_a_denial_that_it_cannot_enforce(String valid, String invalid, String reason) {
        assertThatThrownBy(() -> setPolicy(TLS_ONLY.replace(valid, invalid))).hasMessageContaining(reason)
                .isInstanceOfSatisfying(S3Exception.class,
                        failure -> assertThat(failure.awsErrorDetails().errorCode()).isEqualTo("MalformedPolicy"));
    }

    private String setPolicy(String... statements) {
        String policy = ("{'Version':'2012-10-17','Statement':[" + String.join(",", statements) + "]}")
                .replace('\'', '"').replace("ARN", "arn:aws:s3:::" + bucket);
        owner.putBucketPolicy(r -> r.bucket(bucket).policy(policy));
        return policy;
    }

    private void put(S3Client client, String key) {
        client.putObject(r -> r.bucket(bucket).key(key), RequestBody.fromString("text"));
    }

    /** Returns the path and query of a download. */
    private String presigned(String key) {
        try (S3Presigner presigner = S3Presigner.builder().endpointOverride(node.uri("/s3")).region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(s3.key()))
                .serviceConfiguration(S3Configuration.builder().pathStyleAccessEnabled(true).build()).build()) {
            return presigner.presignGetObject(r -> r.signatureDuration(Duration.ofHours(1))
                    .getObjectRequest(get -> get.bucket(bucket).key(key))).url().getFile();
        }
    }

    private static void assertDenied(ThrowingCallable... calls) {
        for (ThrowingCallable call : calls) {
            assertThatThrownBy(call).isInstanceOfSatisfying(S3Exception.class,
                    failure -> assertThat(failure.statusCode()).isEqualTo(403));
        }
    }
}
