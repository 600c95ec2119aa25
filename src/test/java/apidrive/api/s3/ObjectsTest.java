package apidrive.api.s3;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Phaser;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.common.gate.Admission;
import apidrive.http.FileUrl;
import apidrive.testing.OddNames;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CopyObjectRequest;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.DeletedObject;
import software.amazon.awssdk.services.s3.model.GetObjectAttributesResponse;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Error;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.Tag;

/** Buckets, objects, listings and versions, through the AWS SDK and the native API. */
class ObjectsTest {

    private static final String MD5_OF_ONE = "\"f97c5d29941bfb1b2fdab0874906ab82\"";
    private static final Comparator<String> BY_BYTES =
            Comparator.comparing(key -> HexFormat.of().formatHex(key.getBytes(UTF_8)));
    private static TestS3 fixture;
    private static S3Client s3;
    private static TestClient alice;

    private final String bucket = fixture.newBucket();
    private final String folder = FILES + "alice/" + bucket + "/";
    private final List<String> contentsBefore = contents();

    @BeforeAll
    static void start() {
        fixture = TestS3.start();
        s3 = fixture.client();
        alice = fixture.person();
    }

    @AfterAll
    static void stop() {
        fixture.close();
    }

    /** Half of them are transfers, and both classes of the gate have fewer places. */
    @Test
    void all_of_450_parallel_reads_succeed() {
        List<byte[]> objects = List.of(TestFiles.random(1_000), TestFiles.random(2 * Admission.LIGHT_BYTES));
        objects.forEach(bytes ->
                s3.putObject(r -> r.bucket(bucket).key("" + bytes.length), RequestBody.fromBytes(bytes)));
        Phaser start = new Phaser(450);

        TestClient.concurrently(450, reader -> {
            byte[] stored = objects.get(reader % objects.size());
            start.arriveAndAwaitAdvance();
            assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket).key("" + stored.length)).asByteBuffer())
                    .isEqualTo(ByteBuffer.wrap(stored));
            return 200;
        });
    }

    @Test
    void odd_names_are_exact_in_encoded_listings_and_break_no_other() {
        List<String> keys = OddNames.ALL.stream().map(name -> name + "/" + name).sorted(BY_BYTES).toList();
        keys.forEach(key -> s3.putObject(r -> r.bucket(bucket).key(key), RequestBody.fromString(key)));
        keys.forEach(key -> assertThat(alice.read(folder + FileUrl.encoded(key))).isEqualTo(key));
        String upload = s3.createMultipartUpload(r -> r.bucket(bucket).key("\1")).uploadId();
        List<String> replaced = keys.stream().map(key -> key.replaceAll("[\1\33\uffff]", "\ufffd")).toList();

        assertThat(s3.listObjectsV2Paginator(r -> r.bucket(bucket).encodingType("url").maxKeys(5)).contents())
                .map(object -> object.key()).isEqualTo(keys);
        assertThat(s3.listObjectsV2Paginator(r -> r.bucket(bucket).delimiter("/").maxKeys(1)).commonPrefixes())
                .hasSameSizeAs(keys);
        assertThat(s3.listObjectVersionsPaginator(r -> r.bucket(bucket).maxKeys(1)).versions())
                .map(version -> version.key()).isEqualTo(replaced);
        String marker = s3.listObjects(r -> r.bucket(bucket).maxKeys(1)).nextMarker();
        assertThat(s3.listObjects(r -> r.bucket(bucket).marker(marker)).contents()).map(object -> object.key())
                .isEqualTo(replaced.subList(1, keys.size()));
        assertThat(s3.listMultipartUploads(r -> r.bucket(bucket)).uploads()).hasSize(1);
        assertThat(alice.call("PROPFIND", "/dav/alice/" + bucket + "/", new byte[0], "Depth", "1").is(207).text())
                .contains(OddNames.ALL.stream().map(FileUrl::encoded).toList())
                .doesNotContain("\1", "&#1;", "\uffff");
        s3.abortMultipartUpload(r -> r.bucket(bucket).key("\1").uploadId(upload));
    }

    @Test
    void returns_headers_metadata_and_checksum_as_they_were_sent() {
        put("page", "one", r -> r.contentType("text/html").cacheControl("public").contentDisposition("inline")
                .metadata(Map.of("Colour", "red")));

        HeadObjectResponse head = s3.headObject(r -> r.bucket(bucket).key("page").checksumMode("ENABLED"));
        assertThat(List.of(head.eTag(), head.contentType(), head.cacheControl(), head.contentDisposition()))
                .containsExactly(MD5_OF_ONE, "text/html", "public", "inline");
        assertThat(head.checksumCRC32()).isEqualTo("emyG8Q==");
        assertThat(head.contentEncoding()).isNull();
        assertThat(head.metadata()).isEqualTo(Map.of("colour", "red"));
        Reply download = alice.get(folder + "page");
        assertThat(download.text()).isEqualTo("one");
        assertThat(download.header("Apidrive-Meta-Colour")).isEqualTo("red");
        assertThat(download.header("Content-Disposition")).startsWith("attachment");
    }

    @Test
    void reads_ranges_of_a_native_file_under_conditions() {
        alice.write(folder + "a", "one");

        assertThat(get("a", r -> r.range("bytes=1-").ifMatch(MD5_OF_ONE))).isEqualTo("ne");
        assertThat(error(() -> get("a", r -> r.range("bytes=3-")))).isEqualTo("416 InvalidRange");
        assertThat(error(() -> get("a", r -> r.ifMatch("other")))).isEqualTo("412 PreconditionFailed");
        assertThat(error(() -> get("a", r -> r.ifNoneMatch(MD5_OF_ONE)))).startsWith("304");
    }

    @Test
    void exactly_one_of_concurrent_conditional_writes_succeeds() {
        assertThat(concurrently(6, _ -> status(() -> put("d/lock", "one", r -> r.ifNoneMatch("*")))))
                .containsOnly(200, 412).containsOnlyOnce(200);
        assertThat(concurrently(6, n -> status(() -> put("d/lock", "" + n, r -> r.ifMatch(MD5_OF_ONE)))))
                .containsOnly(200, 412).containsOnlyOnce(200);
        assertThat(status(() -> s3.deleteObject(r -> r.bucket(bucket).key("d/lock").ifMatch(MD5_OF_ONE))))
                .isEqualTo(412);
    }

    @Test
    void without_versioning_overwritten_and_deleted_bytes_are_freed() {
        put("a", "one");
        put("a", "two");
        assertThat(newContents()).hasSize(1);

        delete("a", null);
        assertThat(newContents()).isEmpty();
    }

    @Test
    void overwriting_keeps_the_versions_of_other_protocols() {
        alice.write(folder + "a", "one");
        IntStream.range(0, 11).forEach(_ -> put("a", ""));

        assertThat(alice.read(folder + "a?version=1")).isEqualTo("one");
    }

    @Test
    void a_copy_shares_the_bytes_and_outlives_its_source() {
        put("a", "one", r -> r.tagging("k=v").metadata(Map.of("old", "1")));
        s3.copyObject(r -> copy(r, "a", "b"));
        s3.copyObject(r -> copy(r, "b", "b").metadataDirective("REPLACE").metadata(Map.of("new", "2")));
        assertThat(status(() -> s3.copyObject(r -> copy(r, "a", "b").ifNoneMatch("*")))).isEqualTo(412);
        assertThat(status(() -> s3.copyObject(r -> copy(r, "a", "c").copySourceIfMatch("other")))).isEqualTo(412);
        assertThat(newContents()).hasSize(1);
        delete("a", null);

        assertThat(get("b")).isEqualTo("one");
        assertThat(s3.headObject(r -> r.bucket(bucket).key("b")).metadata()).isEqualTo(Map.of("new", "2"));
        assertThat(tags("b", null)).containsExactly("k=v");
    }

    @Test
    void each_version_has_its_own_tags() {
        versioning("Enabled");
        String first = put("a", "one", r -> r.tagging("k=a%20b&empty"));
        put("a", "two");
        s3.putObjectTagging(r -> r.bucket(bucket).key("a")
                .tagging(all -> all.tagSet(Tag.builder().key("<é>").value("&").build())));

        assertThat(tags("a", null)).containsExactly("<é>=&");
        s3.deleteObjectTagging(r -> r.bucket(bucket).key("a"));
        assertThat(tags("a", null)).isEmpty();
        assertThat(tags("a", first)).containsExactly("empty=", "k=a b");
        assertThat(error(() -> put("a", "", r -> r.tagging("k=1&k=2")))).isEqualTo("400 InvalidTag");
    }

    @Test
    void a_range_has_no_checksum_of_the_whole_and_obeys_if_range() {
        put("a", "one");

        assertThat(s3.getObjectAsBytes(r -> r.bucket(bucket).key("a").checksumMode("ENABLED").range("bytes=1-"))
                .response().checksumCRC32()).isNull();
        assertThat(s3.headObject(r -> r.bucket(bucket).key("a").range("bytes=1-")).contentLength()).isEqualTo(2);
        assertThat(Stream.of(MD5_OF_ONE, "\"other\"", "Mon, 01 Jan 2001 00:00:00 GMT").map(ifRange -> get("a",
                r -> r.range("bytes=1-").overrideConfiguration(more -> more.putHeader("If-Range", ifRange)))))
                .containsExactly("ne", "one", "one");
    }

    @Test
    void bulk_deletion_checks_the_condition_of_each_key() {
        versioning("Enabled");
        List.of("a", "b", "c").forEach(key -> put(key, "one"));

        DeleteObjectsResponse result = s3.deleteObjects(r -> r.bucket(bucket).delete(all -> all.objects(
                ObjectIdentifier.builder().key("a").eTag(MD5_OF_ONE).size(3L).build(),
                ObjectIdentifier.builder().key("b").eTag("other").build(),
                ObjectIdentifier.builder().key("c").size(4L).build(),
                ObjectIdentifier.builder().key("missing").eTag("other").build())));

        assertThat(result.errors()).map(error -> error.key() + " " + error.code())
                .containsExactly("b PreconditionFailed", "c PreconditionFailed");
        assertThat(list("", "", "", 10)).containsExactly("b", "c");
        assertThat(versions()).as("three versions, and no marker for the missing key").hasSize(4);
    }

    @Test
    void describes_each_version_by_its_attributes() {
        versioning("Enabled");
        String first = put("a", "one");
        put("a", "longer");

        GetObjectAttributesResponse found = s3.getObjectAttributes(r -> r.bucket(bucket).key("a").versionId(first)
                .objectAttributesWithStrings("ObjectSize", "Checksum", "ObjectParts"));

        assertThat(List.of(found.versionId(), found.objectSize(), found.checksum().checksumCRC32()))
                .containsExactly(first, 3L, "emyG8Q==");
        assertThat(found.objectParts()).isNull();
        assertThat(found.eTag()).isNull();
    }

    @Test
    @Timeout(30)
    void refuses_attributes_with_thousands_of_blanks_quickly() {
        String name = "a" + " ".repeat(30_000) + "b";

        for (int i = 0; i < 40; i++) {
            assertThat(error(() -> s3.getObjectAttributes(r -> r.bucket(bucket).key("a")
                    .objectAttributesWithStrings(name)))).startsWith("400");
        }
    }

    @Test
    void confirms_its_own_encryption_and_refuses_any_other() {
        put("a", "one", r -> r.serverSideEncryption("AES256").storageClass("STANDARD"));

        assertThat(s3.headObject(r -> r.bucket(bucket).key("a")).serverSideEncryptionAsString()).isEqualTo("AES256");
        assertThat(s3.getBucketEncryption(r -> r.bucket(bucket)).serverSideEncryptionConfiguration().rules().get(0)
                .applyServerSideEncryptionByDefault().sseAlgorithmAsString()).isEqualTo("AES256");
        assertThat(error(() -> put("b", "", r -> r.serverSideEncryption("aws:kms")))).isEqualTo("501 NotImplemented");
        assertThat(error(() -> put("b", "", r -> r.sseCustomerAlgorithm("AES256")))).isEqualTo("501 NotImplemented");
        assertThat(error(() -> put("b", "", r -> r.storageClass("GLACIER")))).isEqualTo("400 InvalidStorageClass");
        assertThat(list("", "", "", 10)).containsExactly("a");
    }

    @Test
    void shows_the_storage_class_of_an_object_everywhere() {
        put("a", "one", r -> r.storageClass("STANDARD_IA").cacheControl("no-cache"));
        s3.copyObject(r -> r.sourceBucket(bucket).sourceKey("a").destinationBucket(bucket).destinationKey("b"));
        s3.copyObject(r -> r.sourceBucket(bucket).sourceKey("a").destinationBucket(bucket).destinationKey("a")
                .storageClass("ONEZONE_IA"));
        String id = s3.createMultipartUpload(r -> r.bucket(bucket).key("c").storageClass("GLACIER_IR")).uploadId();
        String tag = s3.uploadPart(r -> r.bucket(bucket).key("c").uploadId(id).partNumber(1),
                RequestBody.fromString("part")).eTag();
        assertThat(List.of(s3.listParts(r -> r.bucket(bucket).key("c").uploadId(id)).storageClassAsString(),
                s3.listMultipartUploads(r -> r.bucket(bucket)).uploads().getFirst().storageClassAsString()))
                .containsOnly("GLACIER_IR");
        s3.completeMultipartUpload(r -> r.bucket(bucket).key("c").uploadId(id)
                .multipartUpload(parts -> parts.parts(CompletedPart.builder().partNumber(1).eTag(tag).build())));

        assertThat(s3.listObjectsV2(r -> r.bucket(bucket)).contents()).map(one -> one.storageClassAsString())
                .containsExactly("ONEZONE_IA", "STANDARD", "GLACIER_IR");
        assertThat(s3.listObjectVersions(r -> r.bucket(bucket)).versions()).map(one -> one.storageClassAsString())
                .containsExactly("ONEZONE_IA", "STANDARD", "GLACIER_IR");
        assertThat(List.of("a", "b", "c")).map(key -> s3.headObject(r -> r.bucket(bucket).key(key)))
                .map(head -> head.storageClassAsString() + " " + head.cacheControl())
                .containsExactly("ONEZONE_IA no-cache", "null no-cache", "GLACIER_IR null");
        assertThat(s3.getObjectAttributes(r -> r.bucket(bucket).key("a").objectAttributesWithStrings("StorageClass"))
                .storageClassAsString()).isEqualTo("ONEZONE_IA");
    }

    @Test
    void listings_and_copies_show_the_same_time_as_head() {
        put("a", "one", r -> r.contentType("text/plain"));
        Instant copied = s3.copyObject(r -> r.sourceBucket(bucket).sourceKey("a").destinationBucket(bucket)
                .destinationKey("b")).copyObjectResult().lastModified();

        assertThat(List.of(copied, s3.listObjectsV2(r -> r.bucket(bucket)).contents().getLast().lastModified(),
                s3.listObjectVersions(r -> r.bucket(bucket)).versions().getLast().lastModified()))
                .containsOnly(s3.headObject(r -> r.bucket(bucket).key("b")).lastModified());
    }

    @Test
    void a_bucket_keeps_its_location_and_tags() {
        String name = bucket + "-far";
        s3.createBucket(r -> r.bucket(name).createBucketConfiguration(more -> more.locationConstraint("eu-west-1")
                .tags(Tag.builder().key("<team>").value("a & b").build())));
        s3.createBucket(r -> r.bucket(name).createBucketConfiguration(more -> more.locationConstraint("other")));

        assertThat(s3.getBucketLocation(r -> r.bucket(name)).locationConstraintAsString()).isEqualTo("eu-west-1");
        assertThat(s3.getBucketTagging(r -> r.bucket(name)).tagSet()).map(tag -> tag.key() + "=" + tag.value())
                .containsExactly("<team>=a & b");
        s3.deleteBucketTagging(r -> r.bucket(name));
        assertThat(error(() -> s3.getBucketTagging(r -> r.bucket(name)))).isEqualTo("404 NoSuchTagSet");
    }

    @Test
    void the_owner_is_the_account() {
        put("a", "one");

        assertThat(List.of(s3.listBuckets().owner(), s3.getBucketAcl(r -> r.bucket(bucket)).owner(),
                s3.listObjects(r -> r.bucket(bucket)).contents().get(0).owner()))
                .map(owner -> owner.id() + " " + owner.displayName()).containsOnly("alice alice");
    }

    @Test
    void folders_of_keys_disappear_with_their_last_key() {
        List.of("a/b/c", "shared/c", "native/c").forEach(key -> put(key, "one"));
        createLink(alice, "alice/" + bucket + "/shared/");
        assertThat(error(() -> get("a/"))).isEqualTo("404 NoSuchKey");
        assertThat(error(() -> s3.deleteBucket(r -> r.bucket(bucket)))).isEqualTo("409 BucketNotEmpty");

        delete("a/b/c", null);
        delete("shared/c", null);
        alice.status("DELETE", folder + "native/c");

        assertThat(alice.status("GET", folder + "a/")).isEqualTo(404);
        assertThat(alice.status("GET", folder + "shared/")).isEqualTo(200);
        assertThat(list("", "/", "", 10)).isEmpty();
        s3.deleteBucket(r -> r.bucket(bucket));
        assertThat(error(() -> put("a", "one"))).isEqualTo("404 NoSuchBucket");
    }

    @Test
    void writers_are_not_disturbed_when_their_folder_disappears() {
        assertThat(concurrently(4, n -> status(() -> IntStream.range(0, 5).forEach(_ -> {
            put("a/locks/" + n, "");
            delete("a/locks/" + n, null);
        })))).containsOnly(200);
        assertThat(alice.status("GET", folder + "a/")).isEqualTo(404);
    }

    @Test
    void a_folder_from_the_browser_is_an_empty_object() {
        alice.status("PUT", folder + "made/");
        put("made/a", "one");
        delete("made/a", null);
        assertThat(get("made/")).isEmpty();
        s3.copyObject(r -> copy(r, "made/", "copy/"));
        put("made/b", "one");
        assertThat(list("", "", "", 10)).containsExactly("copy/", "made/", "made/b");

        delete("made/", null);
        assertThat(list("", "", "", 10)).containsExactly("copy/", "made/b");
    }

    @Test
    void a_key_that_ends_in_a_slash_is_an_empty_folder_elsewhere() {
        put("dir/", "one", r -> r.metadata(Map.of("mode", "493")));

        assertThat(get("dir/")).isEqualTo("one");
        assertThat(s3.headObject(r -> r.bucket(bucket).key("dir/")).metadata()).containsEntry("mode", "493");
        assertThat(alice.read(folder + "dir/")).contains("\"Entries\":[]");
        assertThat(alice.status("DELETE", folder + "dir/")).isEqualTo(409);
        put("dir/", "");
        assertThat(alice.status("DELETE", folder + "dir/")).isEqualTo(204);
        assertThat(newContents()).isEmpty();
    }

    @Test
    void a_bucket_is_not_deleted_with_the_bytes_of_its_own_folder() {
        put("dir/", "one");
        String dav = "/dav/alice/" + bucket;
        alice.call("MOVE", dav + "/dir/", new byte[0], "Destination", dav + "-top/").is(201);

        assertThat(error(() -> s3.deleteBucket(r -> r.bucket(bucket + "-top")))).isEqualTo("409 BucketNotEmpty");

        alice.call("MOVE", dav + "-top/", new byte[0], "Destination", dav + "/dir/").is(201);
        assertThat(get("dir/")).isEqualTo("one");
    }

    @Test
    void pages_equal_the_sorted_keys_with_any_prefix_and_delimiter() {
        List<String> keys = List.of("a", "a-b", "a-b/c", "a/", "a//b", "a/b", "a/b-c", "a/b/", "a/b/c", "a0", "b/a/b",
                "b/c d+%", "\uFF21", "😀/a");
        keys.forEach(key -> put(key, ""));
        alice.status("PUT", folder + "a/b/c/");
        List<String> all = Stream.concat(keys.stream(), Stream.of("a/b/c/")).toList();

        for (String prefix : List.of("", "a", "a/", "a/b/c/", "none/")) {
            for (String delimiter : List.of("", "/", "-", "/b", "b/")) {
                for (String after : List.of("", "a/a/../x")) {
                    List<String> expected = all.stream().filter(key -> key.startsWith(prefix)).map(key -> {
                        int at = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
                        return at < 0 ? key : key.substring(0, at + delimiter.length());
                    }).filter(name -> BY_BYTES.compare(name, after) > 0).distinct().sorted(BY_BYTES).toList();
                    assertThat(list(prefix, delimiter, after, 3)).as("%s|%s|%s", prefix, delimiter, after)
                            .isEqualTo(expected);
                }
            }
        }
        assertThat(s3.listObjects(r -> r.bucket(bucket).delimiter("/").marker("a-b/").maxKeys(1)).nextMarker())
                .isEqualTo("a/");
    }

    @Test
    void deleting_the_delete_markers_brings_the_object_back() {
        versioning("Enabled");
        String one = put("d/a", "one");
        String firstMarker = delete("d/a", null);
        String two = put("d/a", "two");
        String secondMarker = delete("d/a", null);

        assertThat(error(() -> get("d/a"))).isEqualTo("404 NoSuchKey");
        assertThat(list("", "/", "", 10)).isEmpty();
        assertThat(versions()).containsExactly(secondMarker, two, firstMarker, one);
        assertThat(get("d/a", r -> r.versionId(one))).isEqualTo("one");
        assertThat(status(() -> s3.deleteBucket(r -> r.bucket(bucket)))).isEqualTo(409);

        delete("d/a", secondMarker);
        assertThat(alice.read(folder + "d/a")).isEqualTo("two");
        delete("d/a", firstMarker);
        delete("d/a", two);
        assertThat(get("d/a")).isEqualTo("one");
        put("d/a", "three");
        assertThat(error(() -> get("d/a", r -> r.versionId(two)))).isEqualTo("404 NoSuchVersion");
    }

    @Test
    void a_deleted_object_stays_in_the_trash_until_it_is_restored() {
        versioning("Enabled");
        put("d/", "one");
        delete("d/", null);
        long number = fixture.node().database().number("""
                SELECT entry FROM directory.trash WHERE path = '%s/d/' AND ends_at > now() + interval '100 years'"""
                .formatted(bucket));

        assertThat(alice.status("POST", FILES + "alice/?restore=" + number)).isEqualTo(200);
        assertThat(get("d/")).isEqualTo("one");
    }

    @Test
    void suspended_versioning_replaces_only_the_null_version() {
        put("a", "one");
        versioning("Enabled");
        String kept = put("a", "two");
        assertThat(versions()).containsExactly(kept, "null");
        versioning("Suspended");
        delete("a", null);
        put("a", "three");

        assertThat(versions()).containsExactly("null", kept);
        assertThat(newContents()).as("with one in the history").hasSize(3);
    }

    @Test
    void reads_the_longest_path_and_refuses_a_longer_key() {
        String key = ("x".repeat(999) + "/").repeat(4) + "y".repeat(4_096 - 4_001 - bucket.length());
        alice.put(folder + key, "long").is(201);

        assertThat(get(key)).isEqualTo("long");
        assertThat(List.<Runnable>of(() -> get(key + "y"), () -> put(key + "y", ""), () -> s3.copyObject(r -> r
                .sourceBucket(bucket).sourceKey(key).destinationBucket(bucket).destinationKey(key + "y"))))
                .allSatisfy(call -> assertThatThrownBy(call::run).hasMessageContaining("Status Code: 400"));
    }

    @Test
    void bulk_deletion_reports_each_key() {
        List.of("a", "b", "kept").forEach(key -> put(key, ""));

        DeleteObjectsResponse result = s3.deleteObjects(r -> r.bucket(bucket).delete(all -> all.objects(Stream
                .of("a", "../x", "missing", "b").map(key -> ObjectIdentifier.builder().key(key).build()).toList())));

        assertThat(result.deleted()).extracting(DeletedObject::key).containsExactly("a", "missing", "b");
        assertThat(result.errors()).extracting(S3Error::key).containsExactly("../x");
        assertThat(list("", "", "", 10)).containsExactly("kept");
    }

    @Test
    void another_account_has_its_own_buckets_and_quota() {
        put("a", "one");
        try (TestS3 other = TestS3.on(fixture.node(), "bob")) {
            S3Client bob = other.client();
            String own = other.newBucket();
            administrator(fixture.node()).ok("PUT", "/api/admin/spaces/bob", "Quota", 2);

            assertThat(bob.listBuckets().buckets()).extracting("name").containsExactly(own);
            assertThat(error(() -> bob.copyObject(r -> copy(r, "a", "a").destinationBucket(own))))
                    .isEqualTo("404 NoSuchBucket");
            assertThat(status(() -> bob.putObject(r -> r.bucket(own).key("a"), RequestBody.fromString("one"))))
                    .isEqualTo(507);
            for (String text : List.of("12", "34")) {  // the second write frees the first
                bob.putObject(r -> r.bucket(own).key("a"), RequestBody.fromString(text));
            }
        }
    }

    private String put(String key, String text) {
        return put(key, text, _ -> { });
    }

    /** Returns the version id. */
    private String put(String key, String text, Consumer<PutObjectRequest.Builder> options) {
        return s3.putObject(options.andThen(r -> r.bucket(bucket).key(key)), RequestBody.fromString(text)).versionId();
    }

    private String get(String key) {
        return get(key, _ -> { });
    }

    private String get(String key, Consumer<GetObjectRequest.Builder> options) {
        return s3.getObjectAsBytes(options.andThen(r -> r.bucket(bucket).key(key))).asUtf8String();
    }

    private String delete(String key, String versionId) {
        return s3.deleteObject(r -> r.bucket(bucket).key(key).versionId(versionId)).versionId();
    }

    private CopyObjectRequest.Builder copy(CopyObjectRequest.Builder request, String from, String to) {
        return request.sourceBucket(bucket).sourceKey(from).destinationBucket(bucket).destinationKey(to);
    }

    private void versioning(String status) {
        s3.putBucketVersioning(r -> r.bucket(bucket).versioningConfiguration(settings -> settings.status(status)));
    }

    private List<String> tags(String key, String versionId) {
        return s3.getObjectTagging(r -> r.bucket(bucket).key(key).versionId(versionId)).tagSet().stream()
                .map(tag -> tag.key() + "=" + tag.value()).toList();
    }

    /** Returns the keys and common prefixes of all pages. */
    private List<String> list(String prefix, String delimiter, String after, int pageSize) {
        return s3.listObjectsV2Paginator(r -> r.bucket(bucket).prefix(prefix).delimiter(delimiter).startAfter(after)
                        .maxKeys(pageSize)).stream().limit(20)
                .flatMap(page -> Stream.concat(page.contents().stream().map(S3Object::key),
                        page.commonPrefixes().stream().map(CommonPrefix::prefix)).sorted(BY_BYTES)).toList();
    }

    /** Returns the ids of all versions and delete markers, which it reads in pages of one. */
    private List<String> versions() {
        return s3.listObjectVersionsPaginator(r -> r.bucket(bucket).maxKeys(1)).stream().limit(20)
                .flatMap(page -> Stream.concat(page.versions().stream().map(ObjectVersion::versionId),
                        page.deleteMarkers().stream().map(DeleteMarkerEntry::versionId))).toList();
    }

    /** Returns the contents that this test has added. Those of earlier tests may be freed at any time. */
    private List<String> newContents() {
        return contents().stream().filter(content -> !contentsBefore.contains(content)).toList();
    }

    private static List<String> contents() {
        return fixture.node().database().texts("SELECT content FROM directory.content");
    }

    private static int status(Runnable request) {
        return Integer.parseInt(error(request).split(" ")[0]);
    }

    private static String error(Runnable request) {
        try {
            request.run();
            return "200";
        } catch (S3Exception e) {
            return e.statusCode() + " " + e.awsErrorDetails().errorCode();
        }
    }
}
