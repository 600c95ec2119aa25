package apidrive.api.s3;

import static apidrive.directory.features.access.AccessControls.ENFORCED;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.lock;
import static apidrive.testing.TestAccounts.removeInReview;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.common.xml.XmlElement;
import apidrive.testing.TestClient;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.CORSRule;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.OwnershipControlsRule;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Policies and ACLs, as anonymous clients and other accounts meet them in S3. */
class PublicBucketsTest {
    private static final String ACCEPTED = "/api/drive/account/accepted-buckets";
    private static final String POLICY = "/api/admin/policy";

    @Shared
    private static TestNode node;
    private static TestS3 s3;
    private static TestS3 other;
    private static S3Client owner;
    private static TestClient admin;

    private String bucket;
    private TestClient anonymous;

    @BeforeAll
    static void start() {
        s3 = TestS3.on(node, "publisher");
        other = TestS3.on(node, "neighbour");
        owner = s3.client();
        admin = administrator(node);
    }

    @AfterAll
    static void stop() {
        s3.close();
        other.close();
    }

    @BeforeEach
    void createObjects() {
        bucket = s3.newBucket();
        anonymous = TestClient.of(node).under("/s3/" + bucket + "/");
        Stream.of("public/a", "secret").forEach(key -> put(owner, key, "old"));
    }

    @Test
    void a_policy_serves_a_prefix_in_a_sandbox_and_nothing_else() {
        anonymous.get("public/a").is(403);
        allow("*", "s3:GetObject", "/public/*");

        assertThat(anonymous.get("public/a").is(200).header("Content-Security-Policy")).contains("sandbox");
        anonymous.head("public/missing").is(404);
        assertThat(Stream.of("secret", "missing", "", "?prefix=public/", "?policy", "?acl", "?versioning",
                "public/a?acl", "public/a?tagging", "public/a?response-content-type=text/html")
                .map(path -> anonymous.get(path).status())).containsOnly(403);
        assertThat(List.of(anonymous.write("public/a", "evil"), anonymous.status("DELETE", "public/a"),
                anonymous.post("?delete", "<Delete><Object><Key>secret</Key></Object></Delete>").status()))
                .containsOnly(403);
        assertThat(isPublic()).isTrue();
    }

    @Test
    void earlier_versions_need_their_own_actions() {
        owner.putBucketVersioning(put -> put.bucket(bucket).versioningConfiguration(set -> set.status("Enabled")));
        put(owner, "secret", "new");
        allow("*", "s3:GetObject s3:ListBucket s3:PutObject s3:DeleteObject", " /*");

        assertThat(List.of(anonymous.get("secret?versionId=null").status(), anonymous.get("?versions").status(),
                anonymous.status("DELETE", "secret?versionId=null"), anonymous.put("copy", "", "x-amz-copy-source",
                        bucket + "/secret?versionId=null").status())).containsOnly(403);

        allow("*", "s3:*", " /*");
        assertThat(anonymous.read("secret?versionId=null")).isEqualTo("old");
        assertThat(anonymous.read("?versions")).contains("<VersionId>null");
        assertThat(List.of(anonymous.status("DELETE", "secret?versionId=null"), anonymous.status("DELETE", "?policy"),
                anonymous.status("DELETE", ""))).containsOnly(403);
    }

    @Test
    void a_listing_stays_within_its_prefix() {
        owner.putBucketPolicy(put -> put.bucket(bucket).policy("""
                {"Statement":{"Effect":"Allow","Principal":"*","Action":"s3:ListBucket","Resource":"arn:aws:s3:::%s",
                 "Condition":{"StringEquals":{"s3:prefix":"pub"}}}}""".formatted(bucket)));

        assertThat(anonymous.read("?list-type=2&prefix=public/")).contains("public/a").doesNotContain("secret");
        assertThat(Stream.of("", "?prefix=p", "public/a").map(path -> anonymous.get(path).status())).containsOnly(403);
    }

    @Test
    void anonymous_writers_leave_history_and_see_only_their_own_uploads() {
        String ofOwner = owner.createMultipartUpload(start -> start.bucket(bucket).key("public/big")).uploadId();
        allow("*", "s3:PutObject s3:DeleteObject s3:AbortMultipartUpload s3:ListBucketMultipartUploads", " /public*");
        String own = anonymous.post("public/big?uploads").is(200).text().split("</?UploadId>")[1];

        assertThat(anonymous.read("?uploads")).contains(own).doesNotContain(ofOwner);
        anonymous.delete("public/big?uploadId=" + ofOwner).is(404);
        String tag = anonymous.put("public/big?partNumber=1&uploadId=" + own, "part").is(200).header("ETag");
        anonymous.post("public/big?uploadId=" + own, "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>"
                + tag + "</ETag></Part></CompleteMultipartUpload>").is(200);
        anonymous.put("public/a", "new").is(200);
        anonymous.put("public-b", "new", "x-amz-acl", "public-read").is(403);
        anonymous.post("", "--b\r\nContent-Disposition: form-data; name=\"key\"\r\n\r\npublic-c/d\r\n--b\r\n"
                + "Content-Disposition: form-data; name=\"file\"\r\n\r\nform\r\n--b--\r\n",
                "Content-Type", "multipart/form-data; boundary=b").is(204);
        assertThat(anonymous.post("?delete", "<Delete><Object><Key>secret</Key></Object><Object><Key>public-c/d</Key>"
                + "</Object></Delete>").text()).contains("<Error><Key>secret", "<Deleted><Key>public-c/d");

        assertThat(List.of(read(owner, "public/big"), read(owner, "public/a"), read(owner, "secret")))
                .containsExactly("part", "new", "old");
        assertThat(s3.person().read("/api/drive/files/publisher/" + bucket + "/public/a?version=1")).isEqualTo("old");
        assertThat(s3.person().read("/api/drive/files/publisher/?trash")).contains(bucket + "/public-c/d");
    }

    @Test
    void anonymous_writes_count_against_the_quota_of_the_owner() {
        try (TestS3 poor = TestS3.on(node, "small-publisher")) {
            admin.ok("PUT", "/api/admin/spaces/small-publisher", "Quota", 5);
            poor.client().createBucket(create -> create.bucket("small-publisher").acl("public-read-write"));

            anonymous.put("/s3/small-publisher/five", "12345", "x-amz-acl", "public-read").is(200);
            anonymous.get("/s3/small-publisher/five").is(200);
            anonymous.put("/s3/small-publisher/one", "6").is(507);
        }
    }

    @Test
    void the_acl_of_an_object_ends_with_its_version_and_its_key() {
        Stream.of("same", "replaced", "moved").forEach(key -> owner.putObject(
                put -> put.bucket(bucket).key(key).acl("public-read"), RequestBody.fromString("a")));
        String id = owner.createMultipartUpload(start -> start.bucket(bucket).key("big").acl("public-read"))
                .uploadId();
        String tag = owner.uploadPart(part -> part.bucket(bucket).key("big").uploadId(id).partNumber(1),
                RequestBody.fromString("a")).eTag();
        owner.completeMultipartUpload(end -> end.bucket(bucket).key("big").uploadId(id)
                .multipartUpload(all -> all.parts(CompletedPart.builder().partNumber(1).eTag(tag).build())));
        assertThat(Stream.of("same", "replaced", "moved", "big").map(anonymous::read)).containsOnly("a");
        String dav = "/dav/publisher/" + bucket + "/";

        put(owner, "same", "a");
        s3.person().put(dav + "replaced", "b").is(204);
        s3.person().call("MOVE", dav + "moved", null, "Destination", dav + "elsewhere").is(201);
        owner.putObjectAcl(put -> put.bucket(bucket).key("big").acl("authenticated-read"));

        assertThat(Stream.of("same", "replaced", "elsewhere", "big", "secret").map(key -> anonymous.get(key).status()))
                .containsOnly(403);
        assertThat(read(other.client(), "big")).isEqualTo("a");
        assertThat(owner.getObjectAcl(get -> get.bucket(bucket).key("elsewhere")).grants()).hasSize(1);
    }

    @Test
    void a_named_account_reads_and_copies_but_a_share_gives_nothing() {
        s3.person().ok("POST", "/api/drive/shares", "Space", "publisher", "Path", bucket + "/", "With", "neighbour");
        allow("arn:aws:iam::neighbour:root", "s3:GetObject", "/public/a");
        String own = other.newBucket();

        other.client().copyObject(copy -> copy.sourceBucket(bucket).sourceKey("public/a").destinationBucket(own)
                .destinationKey("copy"));

        assertThat(other.person().read("/dav/neighbour/" + own + "/copy")).isEqualTo("old");
        assertRefused("AccessDenied", () -> read(other.client(), "secret"));
        anonymous.get("public/a").is(403);
        assertThat(isPublic()).isFalse();
    }

    @Test
    void a_signed_write_to_another_space_must_name_the_owner() {
        allow("neighbour", "s3:*", " /*");
        assertThat(share().text("WithDisplayName")).hasValue("neighbour");
        S3Client sender = other.client();

        assertRefused("NoSuchBucket", () -> put(sender, "payroll", "mine"),
                () -> sender.createMultipartUpload(start -> start.bucket(bucket).key("payroll")),
                () -> sender.copyObject(copy -> copy.sourceBucket(bucket).sourceKey("secret")
                        .destinationBucket(bucket).destinationKey("copy")),
                () -> sender.deleteObject(delete -> delete.bucket(bucket).key("secret")),
                () -> sender.deleteObjects(delete -> delete.bucket(bucket)
                        .delete(all -> all.objects(ObjectIdentifier.builder().key("secret").build()))));
        sender.putObject(put -> put.bucket(bucket).key("meant").expectedBucketOwner("publisher"),
                RequestBody.fromString("yours"));

        assertThat(read(owner, "meant")).isEqualTo("yours");
    }

    @Test
    void an_accepted_bucket_takes_the_writes_that_it_allows_until_it_is_removed() {
        allow("neighbour", "s3:PutObject", "/public/*");
        assertThatThrownBy(() -> put(other.client(), "public/a", "new")).hasMessageContaining("Apps and keys");
        other.person().json("POST", ACCEPTED, "Owner", "neighbour", "Name", bucket).is(404);

        other.person().json("POST", ACCEPTED, "Owner", "publisher", "Name", bucket).is(204);
        put(other.client(), "public/a", "new");

        assertThat(read(owner, "public/a")).isEqualTo("new");
        assertThat(other.person().read(ACCEPTED)).contains(bucket);
        assertRefused("AccessDenied", () -> put(other.client(), "secret", "new"));
        other.person().delete(ACCEPTED + "/" + bucket).is(204);
        assertRefused("NoSuchBucket", () -> put(other.client(), "public/a", "newer"));
    }

    @Test
    void an_acceptance_does_not_pass_to_the_next_bucket_of_that_name() {
        allow("neighbour", "s3:PutObject", "/*");
        other.person().json("POST", ACCEPTED, "Owner", "publisher", "Name", bucket).is(204);

        s3.person().ok("POST", "/api/drive/files/publisher/" + bucket + "/?move=/was-accepted/");
        owner.createBucket(create -> create.bucket(bucket).acl("public-read-write"));

        assertRefused("NoSuchBucket", () -> put(other.client(), "payroll", "mine"));
    }

    @Test
    void a_claimed_name_does_not_take_the_bucket_of_another_account() {
        allow("*", "s3:*", " /*");
        S3Client victim = other.client();

        assertRefused("NoSuchBucket", () -> victim.headBucket(head -> head.bucket(bucket)));
        victim.createBucket(create -> create.bucket(bucket));
        put(victim, "backup", "mine");

        anonymous.get("backup").is(404);
        assertRefused("BucketAlreadyExists", () -> victim.putBucketAcl(put -> put.bucket(bucket).acl("public-read")));
        assertThat(victim.getObjectAsBytes(get -> get.bucket(bucket).key("secret").expectedBucketOwner("publisher"))
                .asString(UTF_8)).isEqualTo("old");
    }

    @Test
    void a_claimed_name_does_not_take_the_uploads_to_a_renamed_or_deleted_bucket() {
        S3Client victim = other.client();
        Stream.of("was-renamed", "was-deleted").forEach(name -> victim.createBucket(create -> create.bucket(name)));
        other.person().ok("POST", "/api/drive/files/neighbour/was-renamed/?move=/new-name/");
        victim.deleteBucket(delete -> delete.bucket("was-deleted"));

        for (String name : List.of("was-renamed", "was-deleted")) {
            bucket = name;
            owner.createBucket(create -> create.bucket(name).acl("public-read-write"));

            assertRefused("NoSuchBucket", () -> put(victim, "backup", "mine"));
        }
    }

    @Test
    void a_claimed_name_does_not_bring_its_cors_rules_to_the_owner_of_a_deleted_bucket() {
        other.client().createBucket(create -> create.bucket("had-no-rules"));
        other.client().deleteBucket(delete -> delete.bucket("had-no-rules"));
        owner.createBucket(create -> create.bucket("had-no-rules").acl("public-read"));
        owner.putBucketCors(put -> put.bucket("had-no-rules").corsConfiguration(cors ->
                cors.corsRules(CORSRule.builder().allowedOrigins("https://owner.example").allowedMethods("GET")
                        .build())));
        TestClient page = anonymous.with("Origin", "https://other.example", "Access-Control-Request-Method", "GET");

        assertThat(page.status("OPTIONS", "/s3/had-no-rules/a")).isEqualTo(403);
        assertThat(page.status("OPTIONS", "/s3/had-no-rules/a?AWSAccessKeyId=" + other.key().accessKeyId()))
                .isEqualTo(200);
    }

    @Test
    void a_form_ignores_a_redirect_that_is_too_long_for_a_header() {
        allow("*", "s3:PutObject", "/*");
        TestClient browser = anonymous.with("Content-Type", "multipart/form-data; boundary=b");
        String form = "--b\r\nContent-Disposition: form-data; name=%s\r\n\r\n%s\r\n".repeat(3).formatted("key", "a",
                "success_action_redirect", "https://example.org/" + "a".repeat(60_000), "file; filename=a", "text");

        browser.post("/s3/" + bucket, form + "--b--").is(204);
    }

    @Test
    void a_limited_key_opens_nothing() {
        try (S3Client key = s3.limitedClient("Path", bucket)) {
            assertRefused("AccessDenied", () -> key.putBucketAcl(put -> put.bucket(bucket).acl("public-read")),
                    () -> key.putBucketPolicy(put -> put.bucket(bucket).policy(policy("*", "s3:GetObject", "/*"))),
                    () -> key.deletePublicAccessBlock(delete -> delete.bucket(bucket)),
                    () -> key.putObjectAcl(put -> put.bucket(bucket).key("secret").acl("public-read")),
                    () -> key.createMultipartUpload(start -> start.bucket(bucket).key("a").acl("public-read")),
                    () -> key.copyObject(copy -> copy.sourceBucket(bucket).sourceKey("secret")
                            .destinationBucket(bucket).destinationKey("leak").acl("public-read")));
        }
    }

    @Test
    void administrators_and_the_block_close_a_bucket_that_is_public() {
        allow("*", "s3:GetObject", "/*");
        admin.ok("PUT", POLICY, "PublicBuckets", false);
        try {
            anonymous.get("secret").is(403);
            assertThat(isPublic()).isFalse();
            assertThat(share().get("With")).isEmpty();
            assertRefused("AccessDenied", () -> allow("*", "s3:GetObject", "/*"),
                    () -> owner.putObjectAcl(put -> put.bucket(bucket).key("secret").acl("public-read")));
        } finally {
            admin.ok("PUT", POLICY, "PublicBuckets", true);
        }
        anonymous.get("secret").is(200);

        owner.putPublicAccessBlock(put -> put.bucket(bucket)
                .publicAccessBlockConfiguration(block -> block.restrictPublicBuckets(true)));

        anonymous.get("secret").is(403);
    }

    @Test
    void s3_tells_the_truth_after_the_share_is_deleted() {
        allow("*", "s3:GetObject", "/public/*");
        owner.putBucketAcl(put -> put.bucket(bucket).acl("public-read"));
        owner.putObjectAcl(put -> put.bucket(bucket).key("secret").acl("public-read"));

        s3.person().ok("DELETE", "/api/drive/shares/" + share().text("Id").orElseThrow());

        assertThat(Stream.of("", "secret", "public/a").map(key -> anonymous.get(key).status())).containsOnly(403);
        assertRefused("NoSuchBucketPolicy", () -> owner.getBucketPolicy(get -> get.bucket(bucket)));
        assertThat(owner.getBucketAcl(get -> get.bucket(bucket)).grants()).hasSize(1);
        assertThat(owner.getObjectAcl(get -> get.bucket(bucket).key("secret")).grants()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"PUT, &partNumber=1", "GET, ''", "DELETE, ''"})
    void a_guest_that_holds_back_a_body_loses_its_upload_with_the_policy(String method, String query)
            throws IOException {
        allow("*", "s3:PutObject s3:ListMultipartUploadParts s3:AbortMultipartUpload", "/*");
        String id = XmlElement.parse(anonymous.post("big?uploads").is(200).bytes(), "InitiateMultipartUploadResult")
                .text("UploadId").orElseThrow();
        try (Socket socket = new Socket("127.0.0.1", node.uri("").getPort())) {
            BufferedReader answer = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            socket.getOutputStream().write((method + " /s3/" + bucket + "/big?uploadId=" + id + query + " HTTP/1.1\r\n"
                    + "Host: localhost\r\nContent-Length: 1\r\nExpect: 100-continue\r\n\r\n").getBytes(US_ASCII));
            assertThat(answer.readLine()).startsWith("HTTP/1.1 100");

            owner.deleteBucketPolicy(delete -> delete.bucket(bucket));
            socket.getOutputStream().write('x');

            assertThat(answer.lines().filter(line -> line.startsWith("HTTP/")).findFirst().orElseThrow())
                    .matches("HTTP/1.1 40[34].*");
        }
    }

    @Test
    void an_upload_that_another_key_completes_is_private() {
        try (S3Client stolen = s3.limitedClient()) {
            String id = stolen.createMultipartUpload(start -> start.bucket(bucket).key("resumed").acl("public-read"))
                    .uploadId();
            String tag = owner.uploadPart(part -> part.bucket(bucket).key("resumed").uploadId(id).partNumber(1),
                    RequestBody.fromString("secret")).eTag();
            owner.completeMultipartUpload(end -> end.bucket(bucket).key("resumed").uploadId(id)
                    .multipartUpload(all -> all.parts(CompletedPart.builder().partNumber(1).eTag(tag).build())));

            anonymous.get("/s3/" + bucket + "/resumed").is(403);
        }
    }

    @Test
    void the_review_closes_what_the_key_of_a_group_opened_although_a_colleague_added_to_it() {
        try (TestS3 robbed = TestS3.on(node, "robbed-publisher")) {
            createGroup("publishers", "publisher", "robbed-publisher");
            bucket = "of-publishers";
            S3Client stolen = robbed.limitedClient("Space", "publishers");
            S3Client colleague = s3.limitedClient("Space", "publishers");
            colleague.createBucket(create -> create.bucket(bucket).acl("public-read"));
            put(colleague, "secret", "old");
            stolen.putObjectAcl(put -> put.bucket(bucket).key("secret").acl("public-read"));
            colleague.putBucketAcl(put -> put.bucket(bucket).acl("public-read"));
            lock(admin, "robbed-publisher");
            anonymous.get("/s3/of-publishers/secret").is(200);

            removeInReview(admin, "account=robbed-publisher&kind=share");

            anonymous.get("/s3/of-publishers/secret").is(403);
            Stream.of(stolen, colleague).forEach(S3Client::close);
        }
    }

    @Test
    void the_review_closes_the_buckets_whose_policy_or_acl_a_stolen_key_has_unblocked() {
        try (TestS3 robbed = TestS3.on(node, "robbed-blocker")) {
            createGroup("blockers", "publisher", "robbed-blocker");
            S3Client stolen = robbed.limitedClient("Space", "blockers");
            S3Client colleague = s3.limitedClient("Space", "blockers");
            List<String> buckets = List.of("was-restricted", "was-ignored", "was-enforced", "is-tightened");
            for (String name : buckets) {
                bucket = name;
                colleague.createBucket(create -> create.bucket(name));
                colleague.putObject(put -> put.bucket(name).key("a").acl("public-read"), RequestBody.empty());
            }
            colleague.putBucketPolicy(put -> put.bucket("was-restricted").policy("""
                    {"Statement": [{"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject",
                                    "Resource": "arn:aws:s3:::was-restricted/*"}]}"""));
            colleague.putPublicAccessBlock(put -> put.bucket("was-restricted")
                    .publicAccessBlockConfiguration(block -> block.restrictPublicBuckets(true)));
            colleague.putPublicAccessBlock(put -> put.bucket("was-ignored")
                    .publicAccessBlockConfiguration(block -> block.ignorePublicAcls(true)));
            colleague.putBucketOwnershipControls(put -> put.bucket("was-enforced").ownershipControls(controls ->
                    controls.rules(OwnershipControlsRule.builder().objectOwnership(ENFORCED).build())));

            stolen.deletePublicAccessBlock(delete -> delete.bucket("was-restricted"));
            stolen.deletePublicAccessBlock(delete -> delete.bucket("was-ignored"));
            stolen.deleteBucketOwnershipControls(delete -> delete.bucket("was-enforced"));
            stolen.putPublicAccessBlock(put -> put.bucket("is-tightened")
                    .publicAccessBlockConfiguration(block -> block.blockPublicPolicy(true)));
            removeInReview(admin, "account=robbed-blocker&kind=share");

            assertThat(buckets.stream().map(name -> anonymous.get("/s3/" + name + "/a").status()))
                    .containsExactly(403, 403, 403, 200);
            Stream.of(stolen, colleague).forEach(S3Client::close);
        }
    }

    @Test
    void the_key_of_a_group_has_only_its_buckets_and_ends_with_the_membership() {
        createGroup("builders", "publisher");
        owner.putBucketAcl(put -> put.bucket(bucket).acl("public-read"));
        try (S3Client key = s3.limitedClient("Space", "builders")) {
            key.createBucket(create -> create.bucket("builds"));

            assertThat(key.listBuckets().buckets()).extracting(Bucket::name).containsExactly("builds");
            assertRefused("AccessDenied", () -> read(key, "secret"));
            admin.ok("DELETE", "/api/admin/accounts/builders/members/publisher");
            assertRefused("InvalidAccessKeyId", key::listBuckets);
        }
    }

    @Test
    void concurrent_public_uploads_open_the_bucket_once() {
        assertThat(TestClient.concurrently(8, number -> owner.putObject(put -> put.bucket(bucket).key("k" + number)
                .acl("public-read"), RequestBody.fromString("a")).sdkHttpResponse().statusCode())).containsOnly(200);

        assertThat(TestClient.concurrently(8, number -> anonymous.get("k" + number).status())).containsOnly(200);
    }

    private static void createGroup(String name, String... members) {
        admin.ok("POST", "/api/admin/accounts", "Name", name, "IsGroup", true);
        Stream.of(members).forEach(member -> admin.ok("PUT", "/api/admin/accounts/" + name + "/members/" + member));
    }

    private Document share() {
        List<?> shares = s3.person().ok("GET", "/api/drive/shares").get("Entries", List.class).orElseThrow();
        return shares.stream().map(Document.class::cast)
                .filter(share -> share.text("Path").equals(Optional.of(bucket + "/"))).findFirst().orElseThrow();
    }

    private boolean isPublic() {
        return owner.getBucketPolicyStatus(get -> get.bucket(bucket)).policyStatus().isPublic();
    }

    private void allow(String principal, String actions, String resources) {
        owner.putBucketPolicy(put -> put.bucket(bucket).policy(policy(principal, actions, resources)));
    }

    /** Spaces separate the actions, and the parts of the resources after the name of the bucket. */
    private String policy(String principal, String actions, String resources) {
        String arn = "arn:aws:s3:::" + bucket;
        return """
                {"Statement":[{"Effect":"Allow","Principal":{"AWS":"%s"},"Action":["%s"],"Resource":["%s"]}]}"""
                .formatted(principal, actions.replace(" ", "\",\""), arn + resources.replace(" ", "\",\"" + arn));
    }

    private void put(S3Client client, String key, String text) {
        client.putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString(text));
    }

    private String read(S3Client client, String key) {
        return client.getObjectAsBytes(get -> get.bucket(bucket).key(key)).asString(UTF_8);
    }

    private static void assertRefused(String code, ThrowingCallable... calls) {
        for (ThrowingCallable call : calls) {
            assertThatThrownBy(call).isInstanceOfSatisfying(S3Exception.class,
                    failure -> assertThat(failure.awsErrorDetails().errorCode()).isEqualTo(code));
        }
    }
}
