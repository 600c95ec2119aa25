package apidrive.api.s3;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipInputStream;
import javax.imageio.ImageIO;

import apidrive.app.TestNetwork;
import apidrive.client.Computer;
import apidrive.common.wire.Digest;
import apidrive.testing.TestClient;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ChecksumAlgorithm;
import software.amazon.awssdk.services.s3.model.ChecksumMode;
import software.amazon.awssdk.services.s3.model.ChecksumType;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.GetObjectAttributesParts;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.Part;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.UploadPartCopyRequest;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

/** Multipart uploads with the AWS SDK, through two nodes that share a directory. */
class MultipartTest {
    private static final int SPLIT = (5 << 20) + 7;
    private static final byte[] DATA = random(SPLIT + 100_000);
    private static final byte[] SMALL = "a small part".getBytes(UTF_8);

    private static TestNetwork network;
    private static TestS3 s3;
    private static S3Client client;
    private static S3Client atPeer;
    private static TestClient alice;
    private static String large;  // a bucket whose object "file" has DATA in two parts

    private final String bucket = s3.newBucket();

    /** An upload of the key "file". */
    private record Sending(S3Client via, String bucket, String id) {
        CompletedPart part(int number, byte[] bytes) {
            UploadPartResponse sent = via.uploadPart(
                    part -> part.bucket(bucket).key("file").uploadId(id).partNumber(number),
                    RequestBody.fromBytes(bytes));
            return CompletedPart.builder().partNumber(number).eTag(sent.eTag()).checksumCRC32(sent.checksumCRC32())
                    .build();
        }

        CompleteMultipartUploadResponse complete(CompletedPart... parts) {
            return complete(_ -> { }, parts);
        }

        CompleteMultipartUploadResponse complete(Consumer<CompleteMultipartUploadRequest.Builder> options,
                CompletedPart... parts) {
            return via.completeMultipartUpload(options.andThen(request ->
                    request.bucket(bucket).key("file").uploadId(id).multipartUpload(list -> list.parts(parts))));
        }

        Sending through(S3Client other) {
            return new Sending(other, bucket, id);
        }
    }

    @BeforeAll
    static void uploadLargeFile(@TempDir Path folder) throws IOException {
        network = TestNetwork.start(2, TestNetwork.closed(Files.writeString(folder.resolve("key"), "k".repeat(40))));
        s3 = TestS3.on(network.node(0), "alice");
        client = s3.client();
        atPeer = s3.clientOf(network.node(1));
        alice = s3.person();
        large = s3.newBucket();
        Sending upload = start(large, request -> request.contentType("video/webm").metadata(Map.of("by", "alice"))
                .tagging("a=b").checksumAlgorithm(ChecksumAlgorithm.CRC32));
        alice.ok("PUT", "/api/drive/account/spaces/alice", "IsCompressed", true);
        CompletedPart last = upload.through(atPeer).part(7, Arrays.copyOfRange(DATA, SPLIT, DATA.length));
        alice.ok("PUT", "/api/drive/account/spaces/alice", "IsCompressed", false);
        upload.part(2, SMALL);
        upload.through(atPeer).complete(upload.part(2, Arrays.copyOf(DATA, SPLIT)), last);
    }

    @AfterAll
    static void stop() {
        atPeer.close();
        s3.close();
        network.close();
    }

    @Test
    void the_object_has_the_tag_and_checksum_that_clients_compute() {
        HeadObjectResponse head =
                client.headObject(request -> request.bucket(large).key("file").checksumMode(ChecksumMode.ENABLED));

        assertThat(head.eTag()).isEqualTo('"' + HexFormat.of().formatHex(composite(MultipartTest::md5)) + "-2\"");
        assertThat(head.checksumCRC32()).isEqualTo(base64(composite(MultipartTest::crc32)) + "-2");
        assertThat(head.contentType()).isEqualTo("video/webm");
        assertThat(head.metadata()).isEqualTo(Map.of("by", "alice"));
        assertThat(head.tagCount()).isEqualTo(1);
    }

    @Test
    void a_part_has_the_checksum_type_of_its_object() {
        assertThat(client.headObject(request -> request.bucket(large).key("file").partNumber(2)
                .checksumMode(ChecksumMode.ENABLED)).checksumType()).isEqualTo(ChecksumType.COMPOSITE);
    }

    @Test
    void the_completion_stores_only_one_chunk() {
        String pinOfLargeFile = network.directory()
                .texts("SELECT content FROM directory.content WHERE multipart_tag ~ '-2' ORDER BY stored_at").get(0);

        assertThat(s3.node().database()
                .number("SELECT count(*) FROM apidrive.pin WHERE pin = ?::uuid", pinOfLargeFile)).isOne();
    }

    @Test
    void other_protocols_read_the_file_in_any_range() throws IOException {
        String path = FILES + "alice/" + large + "/file";
        for (int from : new int[] {0, SPLIT - 10, SPLIT - 1, SPLIT, DATA.length - 10}) {
            assertThat(alice.with("Range", "bytes=" + from + "-" + (from + 9)).get(path).bytes())
                    .isEqualTo(Arrays.copyOfRange(DATA, from, from + 10));
        }
        assertThat(alice.head(path).header("ETag"))
                .contains(HexFormat.of().formatHex(composite(bytes -> Digest.of(bytes).bytes())) + "-2");
        assertThat(alice.read(path + "?info")).contains("\"Sha256\":null", "[" + SPLIT + ",");
        assertThat(alice.read("/api/filesystem/info?path=/" + large + "/file")).contains("\"md5\":null");
        ZipInputStream zip = new ZipInputStream(
                new ByteArrayInputStream(alice.get(FILES + "alice/" + large + "/?zip").bytes()));
        assertThat(zip.getNextEntry().getName()).endsWith("file");
        assertThat(Digest.of(zip.readAllBytes())).isEqualTo(Digest.of(DATA));
        assertThat(administrator(s3.node()).ok("POST", "/api/admin/fsck", "Part", "files").get("Findings"))
                .contains(List.of());
    }

    @Test
    void our_client_verifies_and_syncs_a_file_of_parts(@TempDir Path folder) throws IOException {
        Computer computer = Computer.login(folder, s3.node().uri(""), "alice");
        Path local = folder.resolve("synced");
        computer.ok("sync", "drive:/" + large, local);
        assertThat(Digest.of(Files.readAllBytes(local.resolve("file")))).isEqualTo(Digest.of(DATA));
        computer.ok("sync", local, "drive:/" + large);
        assertThat(alice.head(FILES + "alice/" + large + "/file").header("ETag")).endsWith("-2\"");

        Sending upload = start();
        upload.complete(upload.part(1, SMALL));
        computer.ok("sync", "drive:/" + bucket, folder.resolve("edited"));
        Files.writeString(folder.resolve("edited/file"), "new");
        computer.ok("sync", folder.resolve("edited"), "drive:/" + bucket);  // a conflict would fail
        assertThat(alice.read(file())).isEqualTo("new");
    }

    @Test
    void a_picture_has_a_thumbnail_and_moves_to_another_space() throws IOException {
        ByteArrayOutputStream picture = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(200, 200, BufferedImage.TYPE_INT_RGB), "png", picture);
        Sending upload = start();
        upload.complete(upload.part(1, picture.toByteArray()));

        assertThat(alice.status("GET", file() + "?thumbnail=96")).isEqualTo(200);
        alice.ok("POST", file() + "?move=picture&space=public");
        assertThat(alice.get(FILES + "public/picture").bytes()).isEqualTo(picture.toByteArray());
    }

    @Test
    void a_client_downloads_one_part_by_its_position() {
        ResponseBytes<GetObjectResponse> part =
                client.getObjectAsBytes(request -> request.bucket(large).key("file").partNumber(2));

        assertThat(part.asByteArray()).isEqualTo(Arrays.copyOfRange(DATA, SPLIT, DATA.length));
        assertThat(part.response().partsCount()).isEqualTo(2);
        assertThat(client.headObject(request -> request.bucket(large).key("file").partNumber(1)).contentLength())
                .isEqualTo(SPLIT);
    }

    @Test
    void the_attributes_list_the_parts_in_pages() {
        List<GetObjectAttributesParts> pages = Stream.of(0, 1, 9).map(marker -> client.getObjectAttributes(request ->
                request.bucket(large).key("file").objectAttributesWithStrings("ObjectParts").maxParts(1)
                        .partNumberMarker(marker)).objectParts()).toList();

        assertThat(pages).map(GetObjectAttributesParts::totalPartsCount).containsOnly(2);
        assertThat(pages).map(GetObjectAttributesParts::isTruncated).containsExactly(true, false, false);
        assertThat(pages).flatMap(GetObjectAttributesParts::parts).map(part -> part.partNumber() + ": " + part.size())
                .containsExactly("1: " + SPLIT, "2: " + (DATA.length - SPLIT));
    }

    @Test
    void a_part_is_copied_from_a_range_of_another_object() {
        Sending upload = start();
        Consumer<UploadPartCopyRequest.Builder> copy = request -> request.sourceBucket(large).sourceKey("file")
                .destinationBucket(bucket).destinationKey("file").uploadId(upload.id()).partNumber(1)
                .copySourceRange("bytes=" + (SPLIT - 5) + "-" + (SPLIT + 4));
        assertFails("InvalidRange",
                () -> client.uploadPartCopy(copy.andThen(part -> part.copySourceRange("bytes=9-" + DATA.length))));
        assertFails("PreconditionFailed",
                () -> client.uploadPartCopy(copy.andThen(part -> part.copySourceIfMatch("other"))));

        String tag = client.uploadPartCopy(copy).copyPartResult().eTag();
        upload.complete(CompletedPart.builder().partNumber(1).eTag(tag).build());

        assertThat(alice.get(file()).bytes()).isEqualTo(Arrays.copyOfRange(DATA, SPLIT - 5, SPLIT + 5));
    }

    @Test
    void a_repeated_completion_succeeds_and_writes_nothing() {
        client.putBucketVersioning(request -> request.bucket(bucket)
                .versioningConfiguration(versioning -> versioning.status("Enabled")));
        Sending upload = start();
        CompletedPart part = upload.part(1, SMALL);

        concurrently(4,
                _ -> upload.complete(request -> request.ifNoneMatch("*"), part).sdkHttpResponse().statusCode());
        alice.write(file(), "newer");

        assertThat(upload.complete(part).versionId()).isNotNull();
        assertThat(client.listObjectVersions(list -> list.bucket(bucket)).versions()).hasSize(2);
        assertThat(alice.read(file())).isEqualTo("newer");
        assertFails("NoSuchUpload", () -> upload.complete(part.copy(other -> other.eTag("0".repeat(32)))));
    }

    @Test
    void only_one_of_several_conditional_uploads_wins() {
        List<Sending> uploads = Stream.generate(this::start).limit(4).toList();
        List<CompletedPart> parts = uploads.stream().map(upload -> upload.part(1, SMALL)).toList();

        assertThat(concurrently(uploads.size(), index -> {
            try {
                uploads.get(index).complete(request -> request.ifNoneMatch("*"), parts.get(index));
                return 200;
            } catch (S3Exception e) {
                assertThat(e.awsErrorDetails().errorCode()).isEqualTo("PreconditionFailed");
                return 412;  // the status is 200 if the answer was slow
            }
        })).containsExactlyInAnyOrder(200, 412, 412, 412);
    }

    @Test
    void a_refused_completion_leaves_the_upload_usable() {
        Sending upload = start(bucket,
                request -> request.checksumAlgorithm(ChecksumAlgorithm.CRC32).checksumType(ChecksumType.FULL_OBJECT));
        CompletedPart first = upload.part(1, SMALL);
        CompletedPart second = upload.part(2, SMALL);

        assertFails("MalformedXML", upload::complete);
        assertFails("MalformedXML", () -> upload.complete(first.copy(part -> part.partNumber(null))));
        assertFails("EntityTooSmall", () -> upload.complete(first, second));
        assertFails("InvalidPartOrder", () -> upload.complete(second, first));
        assertFails("InvalidPart", () -> upload.complete(first.copy(part -> part.partNumber(3))));
        assertFails("InvalidPart", () -> upload.complete(first.copy(part -> part.eTag("other"))));
        assertFails("InvalidPart", () -> upload.complete(first.copy(part -> part.checksumCRC32("AAAAAA=="))));
        assertFails("BadDigest", () -> upload.complete(request -> request.checksumCRC32("AAAAAA=="), first));
        assertFails("InvalidRequest", () -> upload.complete(request -> request.mpuObjectSize(1L), first));

        assertThat(upload.complete(first).checksumCRC32()).isEqualTo(base64(crc32(SMALL)));
    }

    @Test
    void an_empty_part_makes_an_empty_file() {
        Sending upload = start();

        upload.complete(upload.part(1, new byte[0]));

        assertThat(alice.read(file())).isEmpty();
        assertThat(client.getObjectAsBytes(get -> get.bucket(bucket).key("file").partNumber(1)).asByteArray())
                .isEmpty();
    }

    @Test
    void only_the_owner_lists_and_cancels_an_upload() {
        Sending upload = start();
        concurrently(3, index -> upload.part(index + 1, SMALL).partNumber());
        String path = "/api/drive/account/uploads";
        try (TestS3 mallory = TestS3.on(s3.node(), "mallory")) {
            mallory.client().createBucket(request -> request.bucket(bucket));
            assertFails("NoSuchUpload", () -> upload.through(mallory.client()).part(1, SMALL));
            assertThat(mallory.person().read(path)).doesNotContain(upload.id());
            assertThat(mallory.person().status("DELETE", path + "/" + upload.id())).isEqualTo(404);
        }
        assertFails("NoSuchUpload", () -> new Sending(client, large, upload.id()).part(1, SMALL));

        assertThat(client.listPartsPaginator(list -> list.bucket(bucket).key("file").uploadId(upload.id()).maxParts(2))
                .stream().map(page -> page.parts().stream().map(Part::partNumber).toList()))
                .containsExactly(List.of(1, 2), List.of(3));
        assertThat(client.listMultipartUploads(list -> list.bucket(bucket)).uploads()).map(MultipartUpload::uploadId)
                .containsExactly(upload.id());
        assertThat(alice.at(network.node(1)).read(path)).contains(upload.id());
        client.abortMultipartUpload(request -> request.bucket(bucket).key("file").uploadId(upload.id()));
        assertThat(alice.read(path)).doesNotContain(upload.id());
    }

    @Test
    void a_completion_combines_the_crcs_of_the_parts() {
        Sending upload = start(bucket,
                request -> request.checksumAlgorithm(ChecksumAlgorithm.CRC32).checksumType(ChecksumType.FULL_OBJECT));

        assertThat(upload.complete(upload.part(1, Arrays.copyOf(DATA, SPLIT)),
                upload.part(2, Arrays.copyOfRange(DATA, SPLIT, DATA.length))).checksumCRC32())
                .isEqualTo(base64(crc32(DATA)));
    }

    private String file() {
        return FILES + "alice/" + bucket + "/file";
    }

    private Sending start() {
        return start(bucket, _ -> { });
    }

    private static Sending start(String bucket, Consumer<CreateMultipartUploadRequest.Builder> options) {
        return new Sending(client, bucket,
                client.createMultipartUpload(options.andThen(start -> start.bucket(bucket).key("file"))).uploadId());
    }

    private static <T> FutureTask<T> inThread(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        new Thread(task).start();
        return task;
    }

    private static void assertFails(String code, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(S3Exception.class,
                failure -> assertThat(failure.awsErrorDetails().errorCode()).isEqualTo(code));
    }

    /** Returns the hash of the hashes of the two parts of {@link #DATA}. */
    private static byte[] composite(UnaryOperator<byte[]> hash) {
        ByteArrayOutputStream hashes = new ByteArrayOutputStream();
        hashes.writeBytes(hash.apply(Arrays.copyOf(DATA, SPLIT)));
        hashes.writeBytes(hash.apply(Arrays.copyOfRange(DATA, SPLIT, DATA.length)));
        return hash.apply(hashes.toByteArray());
    }

    private static byte[] md5(byte[] bytes) {
        return Digest.begin("MD5").digest(bytes);
    }

    private static byte[] crc32(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return ByteBuffer.allocate(Integer.BYTES).putInt((int) crc.getValue()).array();
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
