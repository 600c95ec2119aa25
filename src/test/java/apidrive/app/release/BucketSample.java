package apidrive.app.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import apidrive.api.s3.TestS3;
import apidrive.common.wire.Document;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CORSRule;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.OwnershipControlsRule;

/** S3: a sealed access key, uploads in parts, a delete marker, a legal hold, and the settings of a bucket. */
final class BucketSample implements Sample {
    private static final String BUCKET = "bucket";
    private static final int MIN_PART_BYTES = 5 << 20;  // the space compresses them
    private static final String POLICY = """
            {"Statement": [{"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject",
                            "Resource": "arn:aws:s3:::bucket/held"}]}""";

    @Override
    public void store(SampleDrive drive) {
        Document key = drive.signIn("ada").ok("POST", "/api/drive/account/credentials", "Kind", "access-key",
                "Name", "s3");
        drive.remember("access-key", key.text("User").orElseThrow());
        drive.remember("secret-key", key.text("Secret").orElseThrow());
        try (S3Client s3 = client(drive)) {
            createBucket(s3);
            s3.putObject(put -> put.bucket(BUCKET).key("held").objectLockLegalHoldStatus("ON").tagging("colour=red"),
                    RequestBody.fromString("held"));
            s3.putObject(put -> put.bucket(BUCKET).key("open").acl("public-read"), RequestBody.fromString("open"));
            drive.remember("deleted-version",
                    s3.putObject(put -> put.bucket(BUCKET).key("deleted"), RequestBody.fromString("old")).versionId());
            s3.deleteObject(delete -> delete.bucket(BUCKET).key("deleted"));
            byte[] bytes = SampleDrive.bytes("parts", MIN_PART_BYTES + 100);
            complete(s3, "parts", upload(s3, "parts", Arrays.copyOf(bytes, MIN_PART_BYTES),
                    Arrays.copyOfRange(bytes, MIN_PART_BYTES, bytes.length)));
            drive.release().addFile("ada/bucket/parts", bytes);
            drive.remember("multipart", upload(s3, "unfinished", "a part".getBytes(UTF_8)));
        }
    }

    @Override
    public void check(SampleDrive drive) {
        assertThat(drive.stranger().read("/s3/bucket/held")).isEqualTo("held");
        assertThat(drive.stranger().read("/s3/bucket/open")).isEqualTo("open");
        drive.stranger().get("/s3/bucket/parts").is(403);
        try (S3Client s3 = client(drive)) {
            assertThat(s3.headObject(head -> head.bucket(BUCKET).key("parts")).eTag()).endsWith("-2\"");
            assertThat(s3.getObjectLegalHold(get -> get.bucket(BUCKET).key("held")).legalHold().statusAsString())
                    .isEqualTo("ON");
            assertThat(s3.getObjectTagging(get -> get.bucket(BUCKET).key("held")).tagSet()).hasSize(1);
            assertThat(s3.listObjectVersions(list -> list.bucket(BUCKET)).deleteMarkers()).hasSize(1);
            assertThat(s3.getObjectAsBytes(get -> get.bucket(BUCKET).key("deleted")
                    .versionId(drive.recall("deleted-version"))).asUtf8String()).isEqualTo("old");
            assertThat(s3.getBucketLifecycleConfiguration(get -> get.bucket(BUCKET)).rules()).hasSize(1);
            assertThat(s3.getBucketCors(get -> get.bucket(BUCKET)).corsRules()).hasSize(1);
            complete(s3, "unfinished", drive.recall("multipart"));
            assertThat(s3.getObjectAsBytes(get -> get.bucket(BUCKET).key("unfinished")).asUtf8String())
                    .isEqualTo("a part");
        }
    }

    private static void createBucket(S3Client s3) {
        s3.createBucket(create -> create.bucket(BUCKET).objectLockEnabledForBucket(true));
        s3.putBucketOwnershipControls(put -> put.bucket(BUCKET).ownershipControls(all ->
                all.rules(OwnershipControlsRule.builder().objectOwnership("BucketOwnerPreferred").build())));
        s3.putBucketPolicy(put -> put.bucket(BUCKET).policy(POLICY));
        s3.putBucketCors(put -> put.bucket(BUCKET).corsConfiguration(all ->
                all.corsRules(CORSRule.builder().allowedMethods("GET").allowedOrigins("*").build())));
        s3.putBucketLifecycleConfiguration(put -> put.bucket(BUCKET).lifecycleConfiguration(all ->
                all.rules(LifecycleRule.builder().status("Enabled").filter(filter -> filter.prefix("logs/"))
                        .expiration(after -> after.days(7)).build())));
    }

    /** Returns the id of an unfinished upload with these parts. */
    private static String upload(S3Client s3, String key, byte[]... parts) {
        String id = s3.createMultipartUpload(create -> create.bucket(BUCKET).key(key)).uploadId();
        IntStream.range(0, parts.length).forEach(index -> s3.uploadPart(part ->
                part.bucket(BUCKET).key(key).uploadId(id).partNumber(index + 1), RequestBody.fromBytes(parts[index])));
        return id;
    }

    private static void complete(S3Client s3, String key, String id) {
        List<CompletedPart> parts = s3.listParts(list -> list.bucket(BUCKET).key(key).uploadId(id)).parts().stream()
                .map(part -> CompletedPart.builder().partNumber(part.partNumber()).eTag(part.eTag()).build()).toList();
        s3.completeMultipartUpload(complete ->
                complete.bucket(BUCKET).key(key).uploadId(id).multipartUpload(list -> list.parts(parts)));
    }

    private static S3Client client(SampleDrive drive) {
        return TestS3.client(drive.node(),
                AwsBasicCredentials.create(drive.recall("access-key"), drive.recall("secret-key")));
    }
}
