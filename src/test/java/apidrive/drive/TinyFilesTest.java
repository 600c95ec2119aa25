package apidrive.drive;

import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.object.write.ObjectWriter;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;

/** Each way to store a few bytes takes only a small part of a slot, so an account cannot fill a node with them. */
class TinyFilesTest {
    private static final int COUNT = 16;  // more than the node has slots
    private static final String ROOM = "SELECT sum(room) FROM apidrive.slot_shard";

    private static TestNode node;
    private static TestS3 s3;
    private static TestClient ada;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("slots", "15"));
        s3 = TestS3.on(node, "ada");
        ada = s3.person();
    }

    @AfterAll
    static void stop() {
        s3.close();
        node.close();
    }

    @Test
    void files_and_their_versions_share_slots() {
        assertOneSlotHolds(i -> ada.put(FILES + "ada/file" + i + "?copies=1", "tiny").is(201));
        assertOneSlotHolds(i -> ada.put(FILES + "ada/versions?copies=1", "version " + i).ok());
        assertOneSlotHolds(i -> ada.put(FILES + "public/file" + i, "public " + i).is(201));
    }

    @Test
    void files_of_other_protocols_share_slots() {
        TestClient app = TestClient.of(node).basic(TestAccounts.appPassword(ada));

        assertOneSlotHolds(i -> app.post("/upload", "sos " + i).is(200));
        assertOneSlotHolds(i -> app.put("/dtfc/file" + i, "dtfc " + i).is(200));
    }

    @Test
    void objects_and_resumable_uploads_share_slots() {
        assertOneSlotHolds(i -> ada.put("/api/drive/object", "object " + i).is(201));
        assertOneSlotHolds(_ -> ada.post("/api/drive/upload", "tiny", "Tus-Resumable", "1.0.0", "Upload-Length", "4",
                "Upload-Metadata", "private", "Content-Type", "application/offset+octet-stream").is(201));
    }

    @Test
    void the_parts_of_a_multipart_upload_share_slots() {
        String bucket = s3.newBucket();
        String id = s3.client().createMultipartUpload(upload -> upload.bucket(bucket).key("file")).uploadId();

        assertOneSlotHolds(i -> s3.client().uploadPart(
                part -> part.bucket(bucket).key("file").uploadId(id).partNumber(i + 1),
                RequestBody.fromString("tiny")));
    }

    @Test
    void a_restore_asks_for_little_more_room_than_files_take() {
        for (int size : List.of(4_097, 5_000, 65_535, 65_536, 70_000)) {
            long before = node.database().number(ROOM);

            ada.put(FILES + "ada/size" + size, new byte[size]).is(201);

            assertThat(ObjectWriter.room(size) - (node.database().number(ROOM) - before)).isBetween(0L, 300L);
        }
    }

    private static void assertOneSlotHolds(IntConsumer store) {
        long before = usedSlots();

        IntStream.range(0, COUNT).forEach(store);

        assertThat(usedSlots()).isPositive().isLessThanOrEqualTo(before + 1);
    }

    private static long usedSlots() {
        return ada.get("/api/drive/slots").ok().number("Used").orElseThrow();
    }
}
