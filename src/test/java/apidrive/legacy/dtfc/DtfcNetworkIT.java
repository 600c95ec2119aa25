package apidrive.legacy.dtfc;

import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import apidrive.app.TestNetwork;
import apidrive.common.wire.Chunk;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The dtfc protocol in an open network, where each node has a directory of its own. */
class DtfcNetworkIT {
    private static final int SIZE = 4;
    private static final int MAX_READS = 400;  // about a quarter of these need a fetch from one of three peers
    private static TestNetwork network;

    @BeforeAll
    static void start() {
        network = TestNetwork.start(SIZE, Map.of("allow-private-peers", "true"));
    }

    @AfterAll
    static void stop() {
        network.close();
    }

    @Test
    void uploads_are_replicated_and_readable_everywhere() {
        byte[] data = random(300_000);
        String hash = put(0, "/Holiday%20Film.mp4", data);
        assertThat(copies(Arrays.copyOf(data, Chunk.MAX_BYTES))).as("of the first leaf").isGreaterThanOrEqualTo(2);

        for (int i = 0; i < SIZE; i++) {
            Reply got = web(i).get("/" + hash).is(200);
            assertThat(got.bytes()).as("node %d", i).isEqualTo(data);
            assertThat(got.header("Content-Disposition")).isEqualTo("attachment; filename=\"holiday-film.mp4\"");
            assertThat(web(i).head("/dtfc/" + hash).status()).isEqualTo(200);
        }
    }

    @Test
    void an_original_peer_loads_a_file_that_no_node_has_whole() throws Exception {
        byte[] data = random(2_000_000);
        String hash = put(1, "/spread.mp4", data);

        for (int i = 0; i < SIZE; i++) {
            OriginalPeer original = new OriginalPeer(100_000, network.node(i).uri("/").toString());
            assertThat(original.load(hash).map(OriginalPeer.Loaded::data)).as("from node %d", i).contains(data);
        }
    }

    @Test
    void reads_use_all_replicas_and_skip_a_hanging_one() throws Exception {
        byte[] data = random(40_000);
        String hash = put(0, "/spread.bin", data);
        Awaitility.await().until(() -> copies(data) == 3);
        int reader = IntStream.range(0, SIZE).filter(i -> copies(i, data) == 0).findFirst().orElseThrow();
        int[] replicas = IntStream.range(0, SIZE).filter(i -> i != reader).toArray();
        long[] before = Arrays.stream(replicas).mapToLong(i -> network.node(i).requests("/api/peer/fetch")).toArray();
        List<String> hashes = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            hashes.add(put(replicas[i % 3], "/other" + i, random(1_000 + i)));
        }
        long[] fetches = new long[replicas.length];
        for (int i = 0; i < MAX_READS && Arrays.stream(fetches).anyMatch(times -> times == 0); i++) {
            String another = put(replicas[i % 3], "/another" + i, random(2_000 + i));
            assertThat(web(reader).get("/" + another).is(200).bytes()).isEqualTo(random(2_000 + i));
            fetches = IntStream.range(0, 3).mapToLong(replica ->
                    network.node(replicas[replica]).requests("/api/peer/fetch") - before[replica])
                    .toArray();
        }
        assertThat(fetches).as("fetches from each replica").doesNotContain(0);

        try (Connection hanging = network.node(replicas[0]).database().owner().getConnection();
                Statement lock = hanging.createStatement()) {
            hanging.setAutoCommit(false);
            lock.execute("LOCK TABLE apidrive.chunk IN ACCESS EXCLUSIVE MODE");
            for (int i = 0; i < 10; i++) {
                assertThat(web(reader).get("/" + hashes.get(i)).is(200).bytes()).isEqualTo(random(1_000 + i));
            }
            hanging.rollback();
        }
        assertThat(web(reader).get("/" + hash).is(200).bytes()).isEqualTo(data);
    }

    @Test
    void an_original_peer_resumes_downloads_from_our_nodes() throws Exception {
        byte[] data = random(50_000);
        String hash = put(0, "/To%20Load.bin", data);
        Awaitility.await().until(() -> copies(data) == 3);
        String[] peers = new String[SIZE + 1];
        peers[0] = "http://127.0.0.1:1/";
        for (int i = 0; i < SIZE; i++) {
            peers[i + 1] = network.node(i).uri(i % 2 == 0 ? "/" : "/dtfc/").toString();
        }
        OriginalPeer.Loaded loaded = new OriginalPeer(20_000, peers).load(hash).orElseThrow();
        assertThat(loaded.data()).isEqualTo(data);
        assertThat(loaded.fileName()).isEqualTo("to-load.bin");
        assertThat(new OriginalPeer(1, peers).load("0f".repeat(64))).isEmpty();
    }

    private static TestClient web(int node) {
        return TestClient.of(network.node(node));
    }

    private static String put(int node, String path, byte[] data) {
        Reply answer = web(node).put(path, data);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return Sha512.of(data);
    }

    /** Counts the copies of a chunk on all nodes. */
    private static long copies(byte[] data) {
        return IntStream.range(0, SIZE).mapToLong(node -> copies(node, data)).sum();
    }

    private static long copies(int node, byte[] data) {
        return network.node(node).database()
                .number("SELECT count(*) FROM apidrive.chunk WHERE id = '" + Chunk.of(data).id() + "'");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
