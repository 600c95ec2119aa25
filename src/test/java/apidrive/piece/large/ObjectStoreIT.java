package apidrive.piece.large;

import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.piece.cloud.TestBucket;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A drive whose large files are in a bucket of another drive. */
class ObjectStoreIT {
    private static final int MIB = 1 << 20;
    private static final byte[] LARGE = random(2 * LargePieceWriter.PART_BYTES + MIB + 77);

    private static TestNode host;
    private static TestNode node;
    private static TestBucket bucket;

    private final String space = "p" + UUID.randomUUID().toString().substring(0, 8);
    private final TestS3 s3 = TestS3.on(node, space);
    private final TestClient files = s3.person().under("/api/drive/files/" + space + "/");

    @BeforeAll
    static void start() {
        host = TestNode.start();
        node = TestNode.start();
        bucket = new TestBucket(host);
        bucket.useAsObjectStore(node);
    }

    @AfterEach
    void checkSums() {
        node.directory().assertExactLedger();
        s3.close();
    }

    @AfterAll
    static void stop() {
        bucket.close();
        node.close();
        host.close();
    }

    @Test
    void a_large_file_is_one_object_and_no_chunk() {
        files.put("large", LARGE).is(201);

        assertThat(keys()).hasSize(1);
        assertThat(chunks()).isZero();
        assertThat(files.get("large").bytes()).isEqualTo(LARGE);
    }

    private List<String> keys() {
        return node.directory().texts("""
                SELECT 'apidrive-' || store || '/' || key FROM directory.piece JOIN directory.space USING (space)
                 WHERE name = '%s' ORDER BY stripe""".formatted(space));
    }

    private long chunks() {
        return node.database().number("""
                SELECT count(*) FROM apidrive.pin WHERE pin IN (
                       SELECT content FROM directory.content JOIN directory.space USING (space) WHERE name = '%1$s'
                        UNION ALL
                       SELECT pin FROM directory.part JOIN directory.space USING (space) WHERE name = '%1$s')"""
                .formatted(space));
    }
}
