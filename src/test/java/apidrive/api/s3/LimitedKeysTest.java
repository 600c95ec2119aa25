package apidrive.api.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Access keys that are limited to a bucket or a folder in it, or to reading or adding. */
class LimitedKeysTest extends BucketFixture {
    @BeforeEach
    void createObjects() {
        Stream.of("a/in/old", "a/in2/secret", "secret").forEach(key -> put(owner, key));
    }

    @Test
    void a_key_for_a_bucket_reaches_no_other() {
        String other = s3.newBucket();
        owner.putObject(put -> put.bucket(other).key("secret"), RequestBody.fromString("secret"));
        try (S3Client key = s3.limitedClient("Path", bucket)) {
            key.headBucket(head -> head.bucket(bucket));
            key.createBucket(create -> create.bucket(bucket));
            put(key, "secret");
            key.deleteObject(delete -> delete.bucket(bucket).key("secret"));

            assertThat(key.listBuckets().buckets()).extracting(Bucket::name).containsExactly(bucket);
            assertRefused(404, () -> key.headBucket(head -> head.bucket(other)),
                    () -> key.getObject(get -> get.bucket(other).key("secret")),
                    () -> key.listObjectsV2(list -> list.bucket(other)),
                    () -> key.createMultipartUpload(start -> start.bucket(other).key("a")),
                    () -> key.copyObject(copy -> copy.sourceBucket(other).sourceKey("secret")
                            .destinationBucket(bucket).destinationKey("stolen")),
                    () -> key.copyObject(copy -> copy.sourceBucket(bucket).sourceKey("a/in/old")
                            .destinationBucket(other).destinationKey("planted")));
            assertRefused(403, () -> key.createBucket(create -> create.bucket("new-" + bucket)),
                    () -> key.deleteBucket(delete -> delete.bucket(bucket)), () -> setVersioning(key, "Suspended"));
        }
    }

    @Test
    void a_key_for_a_folder_lists_only_the_way_to_it() {
        try (S3Client key = s3.limitedClient("Path", bucket + "/a/in/")) {
            key.headBucket(head -> head.bucket(bucket));
            key.createBucket(create -> create.bucket(bucket));

            assertThat(list(key, "", "/")).containsExactly("a/");
            assertThat(list(key, "a/", "/")).containsExactly("a/in/");
            assertThat(list(key, "a/in/", "/")).containsExactly("a/in/old");
            assertThat(list(key, "a/in", null)).containsExactly("a/in/old");
            assertThat(key.listObjectVersions(list -> list.bucket(bucket)).versions()).extracting(ObjectVersion::key)
                    .containsExactly("a/in/old");
            assertRefused(403, () -> list(key, "a/in2/", "/"));
            assertRefused(404, () -> put(key, "a/new"), () -> key.getObject(get -> get.bucket(bucket).key("secret")));
        }
    }

    @Test
    void the_folder_of_a_key_outlasts_its_last_object() {
        try (S3Client key = s3.limitedClient("Path", bucket + "/a/in/")) {
            key.deleteObject(delete -> delete.bucket(bucket).key("a/in/old"));
            put(key, "a/in/new");

            assertThat(list(key, "", null)).containsExactly("a/in/new");
        }
    }

    @Test
    void a_key_that_adds_uploads_in_parts_but_destroys_nothing() {
        String foreign = owner.createMultipartUpload(start -> start.bucket(bucket).key("big")).uploadId();
        try (S3Client key = s3.limitedClient("Path", bucket, "Access", "add")) {
            String id = key.createMultipartUpload(start -> start.bucket(bucket).key("big")).uploadId();
            assertThat(key.listMultipartUploads(list -> list.bucket(bucket)).uploads())
                    .extracting(MultipartUpload::uploadId).containsExactly(id);
            String tag = key.uploadPart(part -> part.bucket(bucket).key("big").uploadId(id).partNumber(1),
                    RequestBody.fromString("part")).eTag();
            key.completeMultipartUpload(done -> done.bucket(bucket).key("big").uploadId(id)
                    .multipartUpload(all -> all.parts(CompletedPart.builder().partNumber(1).eTag(tag).build())));

            assertThat(key.getObjectAsBytes(get -> get.bucket(bucket).key("big")).asUtf8String()).isEqualTo("part");
            assertRefused(403, () -> put(key, "big"), () -> key.deleteObject(one -> one.bucket(bucket).key("big")),
                    () -> key.createMultipartUpload(start -> start.bucket(bucket).key("big")),
                    () -> key.copyObject(copy -> copy.sourceBucket(bucket).sourceKey("secret")
                            .destinationBucket(bucket).destinationKey("big")));
            assertRefused(404, () -> key.abortMultipartUpload(one -> one.bucket(bucket).key("big").uploadId(foreign)));
        }
    }

    @Test
    void a_key_that_adds_cannot_replace_the_null_version_of_a_deleted_object() {
        setVersioning(owner, "Enabled");
        owner.deleteObject(delete -> delete.bucket(bucket).key("secret"));
        setVersioning(owner, "Suspended");
        try (S3Client key = s3.limitedClient("Access", "add")) {
            put(key, "secret");

            assertThat(owner.listObjectVersions(list -> list.bucket(bucket).prefix("secret")).versions())
                    .hasSize(2).anyMatch(version -> version.versionId().equals("null") && !version.isLatest());
        }
    }

    private void put(S3Client client, String key) {
        client.putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString(key));
    }

    private void setVersioning(S3Client client, String status) {
        client.putBucketVersioning(put -> put.bucket(bucket).versioningConfiguration(state -> state.status(status)));
    }

    private List<String> list(S3Client client, String prefix, String delimiter) {
        ListObjectsV2Response page =
                client.listObjectsV2(all -> all.bucket(bucket).prefix(prefix).delimiter(delimiter));
        return Stream.concat(page.contents().stream().map(S3Object::key),
                page.commonPrefixes().stream().map(CommonPrefix::prefix)).toList();
    }

    private static void assertRefused(int status, ThrowingCallable... requests) {
        assertThat(requests).allSatisfy(request -> assertThatThrownBy(request).isInstanceOfSatisfying(
                S3Exception.class, refusal -> assertThat(refusal.statusCode()).isEqualTo(status)));
    }
}
