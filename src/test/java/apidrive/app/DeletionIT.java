package apidrive.app;

import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.IntStream;

import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chunks of deleted files and objects are deleted on all nodes, unless they are still in use. */
class DeletionIT {
    private static final int NODES = 3;
    private static final String FILES = "/api/drive/files/public/";
    private static final String OBJECT = "/api/drive/object";
    private static final String[] SECRET = {"Apidrive-Secret", "a-secret-that-is-long-enough-for-this-test-0"};

    @TempDir
    private static Path folder;
    private static TestNetwork network;

    private long before;  // chunks that an earlier test left

    @BeforeAll
    static void start() throws Exception {
        Path key = Files.writeString(folder.resolve("key"),
                "a key that the nodes of this test share, and long enough");
        network = TestNetwork.start(NODES, TestNetwork.closed(key));
    }

    @AfterAll
    static void stop() {
        network.close();
    }

    @BeforeEach
    void begin() {
        before = chunks(0);
        awaitChunks(0);
    }

    @Test
    void an_object_that_is_deleted_through_another_node_is_gone_on_all() {
        String root = store(0, random(300_000));
        awaitChunks(6);
        assertThat(sum("SELECT count(*) FROM apidrive.pin")).isEqualTo(6 * NODES);

        assertThat(web(1).delete(OBJECT + "/" + root, SECRET).status()).isEqualTo(204);
        awaitChunks(0);
        assertThat(sum(TestDatabase.SLOT_MISMATCH)).isZero();
        Awaitility.await().untilAsserted(() -> assertThat(
                sum("SELECT count(*) - (SELECT count(*) FROM apidrive.chunk) FROM apidrive.chunk_data")).isZero());
        assertThat(web(2).get(OBJECT + "/" + root).status()).isEqualTo(404);
    }

    @Test
    void keeps_chunks_that_another_file_or_client_needs() {
        byte[] one = random(200_000);
        byte[] other = Arrays.copyOf(one, 65_536 + 10);
        byte[] leaf = Arrays.copyOf(one, 65_536);
        write(0, "one", one);
        write(0, "other", other);
        assertThat(web(2).put("/api/drive/chunk", Arrays.copyOfRange(one, 65_536, 131_072)).status()).isIn(200, 201);
        awaitChunks(4 + 1 + 2);  // leaves and root of the first, last leaf and root of the second

        delete(0, "one");
        awaitChunks(3 + 1);
        assertThat(web(0).get(FILES + "other").bytes()).isEqualTo(other).startsWith(leaf);
        delete(0, "other");
        awaitChunks(1);
    }

    @Test
    void blocking_and_unblocking_an_object_applies_to_all_nodes() throws Exception {
        byte[] bytes = random(1_000);
        String root = store(0, bytes);
        assertThat(admin(0).call("PUT", "blocks/" + root, null).status()).isEqualTo(204);
        for (int node = 0; node < NODES; node++) {
            assertThat(web(node).get(OBJECT + "/" + root).status()).isEqualTo(403);
        }

        assertThat(admin(1).delete("blocks/" + root).status()).isEqualTo(204);
        for (int node = 0; node < NODES; node++) {
            assertThat(web(node).get(OBJECT + "/" + root).bytes()).isEqualTo(bytes);
        }
        web(1).delete(OBJECT + "/" + root, SECRET);
        awaitChunks(0);
    }

    @Test
    void an_object_expires_unless_another_client_also_stored_it() throws Exception {
        byte[] kept = random(2_000);
        String root = store(1, kept);
        assertThat(web(0).put(OBJECT + "?lifetime=1", kept).status()).isEqualTo(201);
        assertThat(web(0).put(OBJECT + "?lifetime=1", random(3_000)).status()).isEqualTo(201);
        awaitChunks(2);
        Awaitility.await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            for (int node = 0; node < NODES; node++) {
                admin(node).post("jobs/objects/run");  // only the node with the lock does the work
            }
            assertThat(chunks(0)).isEqualTo(before + 1);
        });

        assertThat(web(2).get(OBJECT + "/" + root).bytes()).isEqualTo(kept);
        web(2).delete(OBJECT + "/" + root, SECRET);
        awaitChunks(0);
    }

    @Test
    void a_returning_node_applies_missed_deletes_but_keeps_reuploaded_objects() {
        byte[] again = random(150_000);
        String deleted = store(0, random(100_000));
        String stored = store(0, again);
        awaitChunks(3 + 4);
        network.stop(2);
        for (String root : new String[] {deleted, stored}) {
            assertThat(web(0).delete(OBJECT + "/" + root, SECRET).status()).isEqualTo(204);
        }
        Awaitility.await().untilAsserted(() -> assertThat(chunks(0)).isEqualTo(before));
        assertThat(store(1, again)).isEqualTo(stored);
        network.restart(2);
        network.awaitAllActive();

        Awaitility.await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            admin(2).post("network/sync");
            assertThat(chunks(2)).isEqualTo(before + 4);
            assertThat(network.node(2).database().number("SELECT count(DISTINCT pin) FROM apidrive.pin")).isOne();
        });
        assertThat(web(2).get(OBJECT + "/" + stored).bytes()).isEqualTo(again);
        web(0).delete(OBJECT + "/" + stored, SECRET);
        awaitChunks(0);
    }

    @Test
    void another_node_releases_when_the_holder_of_the_lock_stops() {
        String root = store(0, random(1_000));
        awaitChunks(1);
        String holderId = network.directory().texts("SELECT node FROM directory.job_lock").get(0);
        int holder = IntStream.range(0, NODES).filter(node ->
                network.node(node).database().texts("SELECT id FROM apidrive.node").contains(holderId))
                .findFirst().orElseThrow();
        int other = (holder + 1) % NODES;
        network.stop(holder);
        try {
            assertThat(web(other).delete(OBJECT + "/" + root, SECRET).status()).isEqualTo(204);
            Awaitility.await().until(() -> chunks(other) == before && chunks((holder + 2) % NODES) == before);
        } finally {
            network.restart(holder);
            network.awaitAllActive();
        }
        awaitChunks(0);
    }

    @Test
    void an_aborted_or_refused_upload_leaves_no_chunks() throws Exception {
        try (Socket socket = beginUpload(random(700_000))) {
            Awaitility.await().untilAsserted(() -> assertThat(chunks(0)).isGreaterThan(before));
        }
        awaitChunks(0);
        assertThat(web(1).put(OBJECT, random(200_000), "Content-Digest",
                "sha-256=:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=:").status()).isEqualTo(422);
        write(0, "mine", random(10));
        assertThat(web(0).put(FILES + "mine", random(60_000)).status()).isEqualTo(403);
        delete(0, "mine");
        awaitChunks(0);
    }

    /** Begins to upload an object that is longer than these bytes; closing the socket aborts the upload. */
    private static Socket beginUpload(byte[] bytes) throws IOException {
        Socket socket = new Socket("127.0.0.1", network.node(0).uri("").getPort());
        OutputStream out = socket.getOutputStream();
        out.write("PUT /api/drive/object HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9000000\r\n\r\n"
                .getBytes(UTF_8));
        out.write(bytes);
        out.flush();
        return socket;
    }

    private static String store(int node, byte[] bytes) {
        Reply put = web(node).put(OBJECT, bytes, SECRET);
        assertThat(put.status()).as(put.text()).isEqualTo(201);
        return put.document().text("Root").orElseThrow();
    }

    private static void write(int node, String path, byte[] bytes) {
        Reply put = web(node).put(FILES + path, bytes, SECRET);
        assertThat(put.status()).as(put.text()).isEqualTo(201);
    }

    private static void delete(int node, String path) {
        assertThat(web(node).delete(FILES + path, SECRET).status()).isEqualTo(204);
    }

    private static TestClient web(int node) {
        return TestClient.of(network.node(node));
    }

    private static TestClient admin(int node) throws Exception {
        return adminSession(network.node(node));
    }

    /** Waits until the chunk count of every node exceeds its count at the start of the test by {@code more}. */
    private void awaitChunks(int more) {
        Awaitility.await().pollInterval(Duration.ofMillis(100)).untilAsserted(() -> {
            for (int node = 0; node < NODES; node++) {
                assertThat(chunks(node)).as("chunks on node %d", node).isEqualTo(before + more);
            }
        });
    }

    private static long chunks(int node) {
        return network.node(node).database().number("SELECT count(*) FROM apidrive.chunk");
    }

    private static long sum(String sql) {
        long sum = 0;
        for (int node = 0; node < NODES; node++) {
            sum += network.node(node).database().number(sql);
        }
        return sum;
    }
}
