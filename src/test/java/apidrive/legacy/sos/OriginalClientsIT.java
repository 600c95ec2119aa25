package apidrive.legacy.sos;

import static apidrive.api.objects.Web.header;
import static apidrive.api.objects.Web.random;
import static apidrive.api.objects.Web.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import apidrive.api.objects.Web;
import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes replace the original blob servers and API servers, alone and as a network. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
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
            HttpResponse<byte[]> got = api.fetch(Sha1.of(data));
            assertThat(got.body()).isEqualTo(data);
            assertThat(header(got, "X-Colour")).isEqualTo("blue");
            assertThat(header(got, "Content-Type")).isEqualTo("image/png");

            new Web(other).call("POST", "/blob/" + Sha1.of(random(7)), random(7));
            assertThat(api.fetch(Sha1.of(random(7))).body()).as("only on the last server").isEqualTo(random(7));
            assertThat(api.fetch("unknown")).isNull();
        }
    }

    @Test
    void original_replication_copies_each_blob_once() throws Exception {
        try (TestNode one = TestNode.start(); TestNode other = TestNode.start()) {
            Web here = new Web(one);
            Web there = new Web(other);
            for (int size = 0; size < 20; size++) {
                here.call("POST", "/blob/name" + size, random(size * 5_000), "X-Size", Integer.toString(size),
                        "X-Mime-Type", "image/png");
            }
            there.call("POST", "/upload", random(100), "X-Other", "way");
            OriginalApi job = new OriginalApi(one.uri("").toString(), other.uri("/sos").toString());

            assertThat(job.replicate()).isEqualTo(new OriginalApi.Mirrored(21, List.of()));
            for (int size = 0; size < 20; size++) {
                HttpResponse<byte[]> copy = there.call("GET", "/blob/name" + size, null);
                assertThat(copy.body()).isEqualTo(random(size * 5_000));
                assertThat(header(copy, "X-Size")).isEqualTo(Integer.toString(size));
                assertThat(header(copy, "Content-Type")).isEqualTo("image/png");
            }
            assertThat(header(here.call("GET", "/fetch/" + Sha1.of(random(100)), null), "X-Other")).isEqualTo("way");
            assertThat(text(there.call("GET", "/blobs", null))).isEqualTo(text(here.call("GET", "/blobs", null)));
            assertThat(job.replicate()).isEqualTo(new OriginalApi.Mirrored(0, List.of()));
        }
    }

    @Test
    void serves_blobs_everywhere_with_two_nodes_down(@TempDir Path folder)
            throws Exception {
        Path key = Files.writeString(folder.resolve("key"), "a key that the nodes of this test share");
        try (TestNetwork network = TestNetwork.startWithDirectory(5, key)) {
            byte[] data = random(400_000);
            assertThat(new Web(network.node(0)).call("POST", "/upload", data, "X-Colour", "blue").statusCode())
                    .isEqualTo(200);
            new Web(network.node(1)).call("POST", "/blob/other", random(10));
            new Web(network.node(1)).call("POST", "/blob/other", random(20));
            for (int i = 0; i < 5; i++) {
                Web web = new Web(network.node(i));
                HttpResponse<byte[]> got = web.call("GET", "/fetch/" + Sha1.of(data), null);
                assertThat(got.body()).as("node %d", i).isEqualTo(data);
                assertThat(header(got, "X-Colour")).isEqualTo("blue");
                assertThat(web.call("GET", "/blob/other", null).body()).isEqualTo(random(20));
                assertThat(text(web.call("GET", "/blobs", null))).isEqualTo("[\"" + Sha1.of(data) + "\",\"other\"]");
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
                Web web = new Web(network.node(i));
                assertThat(web.call("GET", "/fetch/" + Sha1.of(data), null).body()).as("node %d", i).isEqualTo(data);
                assertThat(text(web.call("GET", "/blobs", null))).isEqualTo("[\"" + Sha1.of(data) + "\",\"other\"]");
            }
        }
    }

    /** No location cache is needed, because an id determines its replicas. */
    @Test
    void fetches_directly_from_replicas_and_caches_the_result() throws Exception {
        try (TestNetwork network = TestNetwork.start(6, FAST)) {
            byte[] data = random(60_000);
            String path = "/fetch/" + Sha1.of(data);
            new Web(network.node(0)).call("POST", "/upload", data);
            String leaf = "SELECT count(*) FROM apidrive.chunk WHERE size = 60000";
            Awaitility.await().untilAsserted(() -> assertThat(IntStream.range(0, 6).filter(i ->
                    network.node(i).database().number(leaf) == 1)).hasSize(3));
            int[] others = IntStream.range(0, 6).filter(i -> network.node(i).database().number(leaf) == 0).toArray();
            for (int reader : others) {
                long[] before = IntStream.range(0, 6)
                        .mapToLong(i -> network.node(i).requests("/api/peer/fetch")).toArray();
                assertThat(new Web(network.node(reader)).call("GET", path, null).body()).isEqualTo(data);
                long[] fetches = IntStream.range(0, 6)
                        .mapToLong(i -> network.node(i).requests("/api/peer/fetch") - before[i]).toArray();
                assertThat(LongStream.of(fetches).sum()).as("for its root and its leaf").isBetween(1L, 4L);

                for (int again = 0; again < 5; again++) {
                    assertThat(new Web(network.node(reader)).call("GET", path, null).body()).isEqualTo(data);
                }
                assertThat(IntStream.range(0, 6)
                        .mapToLong(i -> network.node(i).requests("/api/peer/fetch") - before[i]).sum())
                        .as("fetched chunks are cached").isLessThanOrEqualTo(LongStream.of(fetches).sum() + 4);
            }
        }
    }

    /** Millions of ids are too slow to insert here; ops/bench/run checks that they do not slow requests down. */
    @Test
    void works_with_a_hundred_thousand_ids() throws Exception {
        try (TestNode node = TestNode.start()) {
            Web web = new Web(node);
            web.call("POST", "/blob/id000000", random(100));
            node.database().execute("""
                    WITH first AS (SELECT * FROM apidrive.entry
                                     JOIN apidrive.version USING (space, entry, version, modified_at)
                                    WHERE key = 'id000000'),
                         added AS (INSERT INTO apidrive.entry (space, parent, key, version, modified_at)
                                   SELECT space, parent, 'id' || lpad(i::text, 6, '0'), version, modified_at
                                     FROM first, generate_series(1, 99999) AS i
                                   RETURNING entry)
                    INSERT INTO apidrive.version (space, entry, version, content, media_type, metadata, modified_at)
                    SELECT space, added.entry, version, content, media_type, metadata, modified_at
                      FROM first, added""");
            String list = text(web.call("GET", "/blobs", null));
            String[] ids = list.substring(2, list.length() - 2).split("\",\"");
            assertThat(ids).hasSize(100_000).isSorted().startsWith("id000000", "id000001").endsWith("id099999");

            assertThat(web.call("POST", "/blob/id050000x", random(200)).statusCode()).isEqualTo(200);
            assertThat(web.call("GET", "/fetch/id050000x.bin", null).body()).isEqualTo(random(200));
        }
    }

    @Test
    void a_full_node_stores_on_its_peers() throws Exception {
        try (TestNetwork network = TestNetwork.start(3, FAST);
             TestNode full = TestNode.start(Map.of("slots", "1", "gossip-period", "PT0.2S", "allow-private-peers",
                     "true", "join",
                     network.node(0).uri("").toString()))) {
            Web web = new Web(full);
            Awaitility.await().untilAsserted(() ->
                    assertThat(text(web.call("GET", "/api/drive/servers?state=active", null)).split("\"Id\""))
                    .hasSize(5));
            byte[] data = random(600_000);
            HttpResponse<byte[]> upload = web.call("POST", "/upload", data);
            assertThat(upload.statusCode()).as(text(upload)).isEqualTo(200);
            assertThat(web.call("GET", "/fetch/" + Sha1.of(data), null).body()).isEqualTo(data);
            assertThat(new Web(network.node(2)).call("GET", "/fetch/" + Sha1.of(data), null).body()).isEqualTo(data);
        }
    }
}
