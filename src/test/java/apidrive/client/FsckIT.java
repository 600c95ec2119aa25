package apidrive.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import apidrive.app.TestNetwork;
import apidrive.client.cli.ExitCode;
import apidrive.common.sql.Database;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.TreeBuilder;
import apidrive.common.tree.TreeShape;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damages the databases of a real network and repairs them with {@code apidrive fsck}. Jobs run only when a test asks
 * for them, because sync and heal would otherwise repair the damage before fsck finds it.
 */
class FsckIT {
    private static final int NODES = 3;
    private static final String FILES = "/api/drive/files/public/";
    private static final String WITHOUT_PINS =
            "UPDATE apidrive.chunk SET is_pinned = false, pins = 0, leased_until = now() + interval '1 day'";

    @TempDir
    private static Path folder;
    private static TestNetwork network;
    private static Path token;

    private final Set<String> stored = ConcurrentHashMap.newKeySet();

    @BeforeAll
    static void start() throws Exception {
        Path key = Files.writeString(folder.resolve("key"),
                "a key that the nodes of this test share, and long enough");
        Map<String, String> settings = new HashMap<>(TestNetwork.closed(key));
        settings.put("min-job-wait", "P1D");
        network = TestNetwork.start(NODES, settings);
        Database database = new Database(network.directory().runner());
        token = Files.writeString(folder.resolve("token"), database.inTransaction(connection ->
                Credentials.create(connection, Credential.Draft.nodeToken("test", true)).text()));
    }

    @AfterAll
    static void stop() {
        network.close();
    }

    @AfterEach
    void deleteStored() {
        for (String path : stored) {
            call("DELETE", path, null);
        }
    }

    @Test
    void makes_a_missing_copy_on_this_server_and_on_another() {
        ChunkId root = put("lost/a b", Cli.bytes(200_000, 1));
        Awaitility.await().until(() -> {  // so that only the hints of fsck can make the copy
            requestJobs("hint-acks");
            return database(0).number("SELECT count(*) FROM apidrive.heal WHERE chunk = '" + root + "'") == 0;
        });
        lose(0, root);
        assertThat(fsck()).satisfies(run -> {
            assertThat(run.code()).isEqualTo(ExitCode.INCOMPLETE);
            assertThat(run.out()).startsWith("copies-missing " + root
                    + ": public/lost/a b: the root is missing on 1 of its servers\n")
                    .contains("found: 1, repaired: 0\n");
        });
        for (int node : new int[] {0, 2}) {
            lose(node, root);
            assertRepairs("copies-missing " + root);
            Awaitility.await().untilAsserted(() -> {
                requestJobs("heal");
                assertNoFaults();
            });
            assertThat(database(node).number("SELECT count(*) FROM apidrive.chunk WHERE id = '" + root + "'")).isOne();
        }
    }

    @Test
    void a_chunk_is_missing_only_if_every_server_answers() {
        byte[] bytes = Cli.bytes(200_000, 2);
        put("gone/a", bytes);
        ChunkId leaf = Chunk.of(Arrays.copyOf(bytes, Chunk.MAX_BYTES)).id();
        lose(0, leaf);
        lose(1, leaf);
        network.stop(2);
        Awaitility.await().untilAsserted(() -> assertThat(fsck()).satisfies(run -> {
            assertThat(run.code()).isEqualTo(ExitCode.INCOMPLETE);
            assertThat(run.out()).contains("found: 0, repaired: 0, unknown: 1; no answer from: ")
                    .doesNotContain("missing");
        }));
        lose(2, leaf);
        network.restart(2);
        network.awaitAllActive();
        assertThat(fsck("--repair")).satisfies(run -> {
            assertThat(run.code()).isEqualTo(ExitCode.INCOMPLETE);
            assertThat(run.out()).startsWith("chunk-missing " + leaf
                    + ": public/gone/a: leaf 0 is missing on all servers\n").contains("found: 1, repaired: 0\n");
        });
    }

    @Test
    void keeps_checking_a_file_after_a_missing_tree_node() {
        byte[] tail = Cli.bytes(1_000, 3);
        put("large/a", tail);
        List<Chunk> nodes = new ArrayList<>();
        TreeBuilder tree = new TreeBuilder(TreeShape.STANDARD, node -> nodes.add(Chunk.of(node)));
        Chunk zeros = Chunk.of(new byte[Chunk.MAX_BYTES]);
        for (int i = 0; i < TreeShape.STANDARD.fanOut(); i++) {
            tree.leaf(zeros.digest(), Chunk.MAX_BYTES);
        }
        tree.leaf(Chunk.of(tail).digest(), tail.length);
        Chunk root = Chunk.of(tree.root(ObjectDigests.of(new byte[20], new byte[32], new byte[64])));
        for (Chunk chunk : List.of(zeros, nodes.get(0), nodes.get(1), root)) {
            call("PUT", "/api/drive/chunk?ack=all", chunk.data());
        }
        network.directory().execute(
                "UPDATE directory.content SET root = '\\x" + root.digest() + "' WHERE size = 1000");
        assertThat(fsck("--repair").out()).as("pins").contains("found: 4, repaired: 4\n");
        assertNoFaults();

        ChunkId leaf = Chunk.of(tail).id();
        for (int server = 0; server < NODES; server++) {
            lose(server, leaf);
            lose(server, nodes.get(0).id());
        }
        assertThat(fsck().out()).startsWith("chunk-missing " + nodes.get(0).id()
                + ": public/large/a: a node is missing on all servers\nchunk-missing " + leaf
                + ": public/large/a: leaf " + TreeShape.STANDARD.fanOut() + " is missing on all servers\n")
                .contains("found: 2, repaired: 0\n");
    }

    @Test
    void reports_a_trashed_file_with_an_invalid_root() {
        put("broken/a", Cli.bytes(200_000, 11));
        byte[] likeNode = ByteBuffer.wrap(Cli.bytes(100, 12)).putLong(0x8941_4454_5245_450AL).array();
        Chunk other = Chunk.of(likeNode);
        call("PUT", "/api/drive/chunk?ack=all", likeNode);
        network.directory().execute(
                "UPDATE directory.content SET root = '\\x" + other.digest() + "' WHERE size = 200000");
        call("POST", FILES + "broken/?trash", null);
        Cli.Run run = fsck("--repair");
        assertThat(run.code()).isEqualTo(ExitCode.INCOMPLETE);
        assertThat(run.out()).as(run.err()).startsWith(
                "tree-broken " + other.id() + ": public/broken/a (in the trash): the root is not part of a tree\n")
                .contains("; repaired\n", "found: 2, repaired: 1\n");
        network.directory().execute("DELETE FROM directory.version; DELETE FROM directory.content");
    }

    @Test
    void restores_the_missing_pin_of_an_object() {
        ChunkId root = store("/api/drive/object", Cli.bytes(100, 4));
        stored.add("/api/drive/object/" + root);
        database(0).execute("DELETE FROM apidrive.pin WHERE chunk = '" + root + "'");
        database(0).execute(WITHOUT_PINS + " WHERE id = '" + root + "'");
        assertRepairs("pin-missing " + root + ": object " + root);
        assertThat(database(0).number("SELECT count(*) FROM apidrive.pin WHERE chunk = '" + root + "'")).isOne();
        assertNoFaults();
        assertThat(network.directory().number(
                "SELECT count(*) FROM directory.audit WHERE action = 'repair-pin-missing'"
                + " AND subject = '" + root + "' AND outcome = 'done'")).isOne();
    }

    @Test
    void corrects_a_wrong_pinned_flag_of_a_chunk() {
        ChunkId pinned = put("marked/a", Cli.bytes(100, 5));
        database(0).execute(WITHOUT_PINS + " WHERE id = '" + pinned + "'");
        assertRepairs("pin-mark-wrong " + pinned);

        ChunkId leased = Chunk.of(Cli.bytes(100, 6)).id();
        call("PUT", "/api/drive/chunk?ack=all", Cli.bytes(100, 6));
        database(0).execute("UPDATE apidrive.chunk SET is_pinned = true, leased_until = 'epoch' WHERE id = '" + leased
                + "'");
        assertRepairs("pin-mark-wrong " + leased);
        assertThat(database(0).number("SELECT count(*) FROM apidrive.chunk"
                + " WHERE leased_until > now() + interval '29 days' AND id = '" + leased + "'")).isOne();
        assertNoFaults();
    }

    @Test
    void checks_older_versions_of_a_file() {
        ChunkId old = put("versions/a", Cli.bytes(200_000, 7));
        put("versions/a", Cli.bytes(100, 8));
        lose(0, old);
        assertRepairs("copies-missing " + old + ": public/versions/a");
    }

    @Test
    void tolerates_concurrent_writes_deletes_and_repairs() throws Exception {
        ExecutorService executor = Executors.newFixedThreadPool(3);
        Future<?> writing = executor.submit(() -> {
            for (int i = 0; i < 40; i++) {
                put("new/" + i, Cli.bytes(70_000 + i % 7, 2_000 + i % 7));
                if (i % 2 == 1) {
                    call("DELETE", FILES + "new/" + (i - 1), null);
                }
                requestJobs("directory-lock", "releases", "pin-deletion");
            }
            return null;
        });
        do {
            assertThat(fsck("--repair").out()).contains("found: 0,").doesNotContain("unknown");
        } while (!writing.isDone());
        writing.get();

        database(0).execute("UPDATE apidrive.slot_shard SET room = room + 3, bytes = bytes - 7 WHERE shard = 5");
        database(0).execute("DELETE FROM apidrive.pin");
        database(0).execute(WITHOUT_PINS);
        Callable<Cli.Run> repair = () -> fsck("--repair");
        for (Future<Cli.Run> run : executor.invokeAll(List.of(repair, repair, repair))) {
            assertThat(run.get().code()).as(run.get().out() + run.get().err()).isZero();
        }
        executor.shutdown();
        assertNoFaults();
    }

    /** Lets every node begin a step of these jobs. */
    private static void requestJobs(String... names) {
        for (int node = 0; node < NODES; node++) {
            for (String name : names) {
                assertThat(network.node(node).jobs().runNow(name)).as(name).isTrue();
            }
        }
    }

    private static void assertRepairs(String finding) {
        Cli.Run run = fsck("--repair");
        assertThat(run.out()).as(run.err()).startsWith(finding + ": ")
                .contains("; repaired\n", "found: 1, repaired: 1\n");
        assertThat(run.code()).isZero();
    }

    private static void assertNoFaults() {
        Cli.Run run = fsck();
        assertThat(run.out()).as(run.err()).startsWith("checked: chunks of files ").contains("found: 0, repaired: 0");
        assertThat(run.code()).isZero();
    }

    private static Cli.Run fsck(String... more) {
        List<Object> arguments = new ArrayList<>(List.of("fsck", "--server", network.node(0).uri("")));
        arguments.addAll(List.of("--token-file", token));
        arguments.addAll(List.of(more));
        return Cli.run(arguments.toArray());
    }

    /** Writes a file; returns its root. */
    private ChunkId put(String path, byte[] bytes) {
        String url = FILES + path.replace(" ", "%20");
        stored.add(url);
        return store(url, bytes);
    }

    /** Stores bytes on all nodes and backdates them by an hour, because fsck gives new copies a minute. */
    private static ChunkId store(String path, byte[] body) {
        ChunkId root = call("PUT", path + "?ack=all", body).document().id("Root").orElseThrow();
        for (String table : List.of("content", "object_pin")) {
            network.directory().execute("UPDATE directory." + table + " SET stored_at = now() - interval '1 hour'");
        }
        return root;
    }

    /** Deletes a chunk with its pins. The counts of slots stay right. */
    private static void lose(int node, ChunkId id) {
        database(node).execute("""
                WITH gone AS (DELETE FROM apidrive.chunk WHERE id = '%1$s' RETURNING size, expiry_partition),
                     bytes AS (DELETE FROM apidrive.chunk_data WHERE id = '%1$s'),
                     pins AS (DELETE FROM apidrive.pin WHERE chunk = '%1$s')
                UPDATE apidrive.slot_shard
                   SET room = room - apidrive.chunk_room(expiry_partition, size), bytes = bytes - size
                  FROM gone WHERE shard = 3""".formatted(id));
    }

    private static Reply call(String method, String path, byte[] body) {
        Reply answer = TestClient.of(network.node(0))
                .call(method, path, body, "Accept", "application/json", "Apidrive-Secret", "s".repeat(43));
        assertThat(answer.status()).as(path + " " + answer.text()).isIn(200, 201, 204, 404);
        return answer;
    }

    private static TestDatabase database(int node) {
        return network.node(node).database();
    }
}
