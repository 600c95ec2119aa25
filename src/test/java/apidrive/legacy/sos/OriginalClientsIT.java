package apidrive.legacy.sos;

import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes replace the original blob servers and API servers, alone and as a network. */
class OriginalClientsIT {
    private static final String UNREACHABLE = "http://127.0.0.1:1";
    private static final Map<String, String> FAST = Map.of("gossip-period", "PT0.2S", "allow-private-peers", "true");

    @Test
    void an_original_api_server_uses_our_nodes() throws Exception {
        try (TestNode one = TestNode.start(); TestNode other = TestNode.start()) {
            OriginalApi api = new OriginalApi(UNREACHABLE, one.uri("/sos").toString(), other.uri("").toString());
            byte[] data = random(300_000);
            assertThat(api.upload(data, "X-Mime-Type", "image/png", "X-Colour", "blue"))
                    .isEqualTo("{\"id\":\"" + Sha1.of(data) + "\",\"status\":\"OK\",\"size\":300000}");
            Reply got = api.fetch(Sha1.of(data));
            assertThat(got.bytes()).isEqualTo(data);
            assertThat(got.header("X-Colour")).isEqualTo("blue");
            assertThat(got.header("Content-Type")).isEqualTo("image/png");

            TestClient.of(other).post("/blob/" + Sha1.of(random(7)), random(7));
            assertThat(api.fetch(Sha1.of(random(7))).bytes()).as("only on the last server").isEqualTo(random(7));
            assertThat(api.fetch("unknown")).isNull();
        }
    }

    @Test
    void original_replication_copies_each_blob_once() throws Exception {
        try (TestNode one = TestNode.start(); TestNode other = TestNode.start()) {
            TestClient here = TestClient.of(one);
            TestClient there = TestClient.of(other);
            for (int size = 0; size < 20; size++) {
                here.post("/blob/name" + size, random(size * 5_000), "X-Size", Integer.toString(size),
                        "X-Mime-Type", "image/png");
            }
            there.post("/upload", random(100), "X-Other", "way");
            OriginalApi job = new OriginalApi(one.uri("").toString(), other.uri("/sos").toString());

            assertThat(job.replicate()).isEqualTo(new OriginalApi.Mirrored(21, List.of()));
            for (int size = 0; size < 20; size++) {
                Reply copy = there.get("/blob/name" + size);
                assertThat(copy.bytes()).isEqualTo(random(size * 5_000));
                assertThat(copy.header("X-Size")).isEqualTo(Integer.toString(size));
                assertThat(copy.header("Content-Type")).isEqualTo("image/png");
            }
            assertThat(here.get("/fetch/" + Sha1.of(random(100))).header("X-Other")).isEqualTo("way");
            assertThat(there.get("/blobs").text()).isEqualTo(here.get("/blobs").text());
            assertThat(job.replicate()).isEqualTo(new OriginalApi.Mirrored(0, List.of()));
        }
    }

    @Test
    void serves_blobs_everywhere_with_two_nodes_down(@TempDir Path folder)
            throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "a key that the nodes of this test share");
        try (TestNetwork network = TestNetwork.start(5, TestNetwork.closed(key))) {
            byte[] data = random(400_000);
            assertThat(TestClient.of(network.node(0)).post("/upload", data, "X-Colour", "blue").status())
                    .isEqualTo(200);
            TestClient.of(network.node(1)).post("/blob/other", random(10));
            TestClient.of(network.node(1)).post("/blob/other", random(20));
            for (int i = 0; i < 5; i++) {
                TestClient web = TestClient.of(network.node(i));
                Reply got = web.get("/fetch/" + Sha1.of(data));
                assertThat(got.bytes()).as("node %d", i).isEqualTo(data);
                assertThat(got.header("X-Colour")).isEqualTo("blue");
                assertThat(web.get("/blob/other").bytes()).isEqualTo(random(20));
                assertThat(web.get("/blobs").text()).isEqualTo("[\"" + Sha1.of(data) + "\",\"other\"]");
            }
            Awaitility.await().untilAsserted(() -> {
                long copies = 0;
                for (int i = 0; i < 5; i++) {
                    copies += network.node(i).database().number("SELECT count(*) FROM apidrive.chunk");
                }
                assertThat(copies).as("7 leaves and a root, and two small objects, three times").isEqualTo(3 * 10);
            });
            String[] all = IntStream.range(0, 5).mapToObj(i -> network.node(i).uri("").toString())
                    .toArray(String[]::new);
            assertThat(new OriginalApi(all).replicate()).isEqualTo(new OriginalApi.Mirrored(0, List.of()));
            network.stop(3);
            network.stop(4);
            for (int i = 0; i < 3; i++) {
                TestClient web = TestClient.of(network.node(i));
                assertThat(web.get("/fetch/" + Sha1.of(data)).bytes()).as("node %d", i).isEqualTo(data);
                assertThat(web.get("/blobs").text()).isEqualTo("[\"" + Sha1.of(data) + "\",\"other\"]");
            }
        }
    }

    /** No location cache is needed, because an id determines its replicas. */
    @Test
    void fetches_directly_from_replicas_and_caches_the_result() throws Exception {
        try (TestNetwork network = TestNetwork.start(6, FAST)) {
            byte[] data = random(60_000);
            String path = "/fetch/" + Sha1.of(data);
            TestClient.of(network.node(0)).post("/upload", data);
            String leaf = "SELECT count(*) FROM apidrive.chunk WHERE size = 60000";
            network.awaitReplicas();
            int[] others = IntStream.range(0, 6).filter(i -> network.node(i).database().number(leaf) == 0).toArray();
            assertThat(others).hasSize(3);
            for (int reader : others) {
                long before = fetches(network);
                assertThat(TestClient.of(network.node(reader)).get(path).bytes()).isEqualTo(data);
                // A node counts a request after it has sent the answer.
                long first = Awaitility.await().until(() -> fetches(network) - before, count -> count > 0);
                assertThat(first).as("for its root and its leaf").isLessThanOrEqualTo(4);

                for (int again = 0; again < 5; again++) {
                    assertThat(TestClient.of(network.node(reader)).get(path).bytes()).isEqualTo(data);
                }
                assertThat(fetches(network) - before).as("fetched chunks are cached").isLessThanOrEqualTo(first + 4);
            }
        }
    }

    /** Millions of ids are too slow to insert here; ops/bench/run checks that they do not slow requests down. */
    @Thorough
    @Test
    void works_with_a_hundred_thousand_ids() throws Exception {
        try (TestNode node = TestNode.start()) {
            TestClient web = TestClient.of(node);
            web.post("/blob/id000000", random(100));
            // Without the setting, a trigger plans a scan of the empty table, and repeats it for each new row.
            node.database().execute("""
                    SET enable_seqscan = off;
                    WITH first AS (SELECT * FROM directory.entry
                                     JOIN directory.version USING (space, entry, version, stored_at)
                                    WHERE key = 'id000000'),
                         added AS (INSERT INTO directory.entry (space, parent, key, version, stored_at)
                                   SELECT space, parent, 'id' || lpad(i::text, 6, '0'), version, stored_at
                                     FROM first, generate_series(1, 99999) AS i
                                   RETURNING entry)
                    INSERT INTO directory.version (space, entry, version, content, media_type, metadata, stored_at)
                    SELECT space, added.entry, version, content, media_type, metadata, stored_at
                      FROM first, added;
                    ANALYZE directory.entry, directory.version""");
            String list = web.get("/blobs").text();
            String[] ids = list.substring(2, list.length() - 2).split("\",\"");
            assertThat(ids).hasSize(100_000).isSorted().startsWith("id000000", "id000001").endsWith("id099999");

            assertThat(web.post("/blob/id050000x", random(200)).status()).isEqualTo(200);
            assertThat(web.get("/fetch/id050000x.bin").bytes()).isEqualTo(random(200));
        }
    }

    @Test
    void a_full_node_stores_on_its_peers() throws Exception {
        try (TestNetwork network = TestNetwork.start(3, FAST);
             TestNode full = TestNode.start(Map.of("slots", "1", "gossip-period", "PT0.2S", "allow-private-peers",
                     "true", "join",
                     network.node(0).uri("").toString()))) {
            TestClient web = TestClient.of(full);
            Awaitility.await().untilAsserted(() ->
                    assertThat(web.get("/api/drive/servers?state=active").text().split("\"Id\"")).hasSize(5));
            byte[] data = random(600_000);
            Reply upload = web.post("/upload", data);
            assertThat(upload.status()).as(upload.text()).isEqualTo(200);
            assertThat(web.get("/fetch/" + Sha1.of(data)).bytes()).isEqualTo(data);
            assertThat(TestClient.of(network.node(2)).get("/fetch/" + Sha1.of(data)).bytes()).isEqualTo(data);
        }
    }

    private static long fetches(TestNetwork network) {
        return IntStream.range(0, 6).mapToLong(i -> network.node(i).requests("/api/peer/fetch")).sum();
    }
}
