package apidrive.api.objects;

import static apidrive.testing.TestFiles.UPLOADER;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNetwork;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestReader;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Objects that clients store through one node, and read or delete through others. */
class ObjectNetworkIT {
    private static final String PATH = "/api/drive/object";
    private static TestNetwork network;

    @BeforeAll
    static void start() {
        network = TestNetwork.start(5, Map.of("gossip-period", "PT0.2S", "allow-private-peers", "true"));
    }

    @AfterAll
    static void stop() {
        network.close();
    }

    @Test
    void finds_objects_by_every_hash_with_two_nodes_down() {
        byte[] small = random(1_000);
        byte[] large = random(200_000);
        Document first = store(small);
        Document second = store(large);
        assertFound(first, small, 1, 2, 3);
        assertFound(second, large, 1, 2, 3);
        network.stop(0);
        network.stop(4);
        try {
            assertFound(first, small, 1, 2, 3);
            assertFound(second, large, 1, 2, 3);
        } finally {
            network.restart(0);
            network.restart(4);
            network.awaitAllActive();
        }
    }

    @Test
    void the_manifest_names_three_servers_for_each_chunk() throws Exception {
        String path = PATH + "/" + store(random(300_000)).text("Root").orElseThrow() + ".apidrive";

        Manifest manifest = ManifestReader.read(new ByteArrayInputStream(web(1).get(path).bytes())).get(0);

        for (int order = 0; order < manifest.count(); order++) {
            assertThat(manifest.urls(order)).hasSize(3).doesNotHaveDuplicates()
                    .startsWith(web(1).uri("/api/drive/retrieve"));
        }
    }

    @Test
    void a_deletion_through_another_node_deletes_the_object_on_all() {
        byte[] data = random(150_000);
        String path = PATH + "/" + store(data).text("Root").orElseThrow();
        assertThat(web(2).delete(path).status()).isEqualTo(403);
        assertThat(web(2).delete(path, UPLOADER).status()).isEqualTo(204);
        for (int node = 0; node < network.size(); node++) {
            TestClient web = web(node);
            Awaitility.await("node " + node).until(() -> web.head(path).status() == 404);
        }
    }

    /** Stores an object through node 0; returns when three nodes have it. */
    private static Document store(byte[] data) {
        Reply answer = web(0).put(PATH + "?ack=3&name=a%20b.txt", data, "Content-Type", "text/plain",
                        UPLOADER[0], UPLOADER[1]);
        assertThat(answer.status()).as(answer.text()).isEqualTo(201);
        return answer.document();
    }

    private static void assertFound(Document object, byte[] data, int... nodes) {
        for (int node : nodes) {
            for (String id : List.of("Sha1", "Sha256", "Sha512", "Root")) {
                Reply got = web(node).get(PATH + "/" + object.text(id).orElseThrow());
                assertThat(got.bytes()).as("node %d by %s", node, id).isEqualTo(data);
                assertThat(got.header("Content-Type")).as("node %d by %s", node, id).startsWith("text/plain");
                assertThat(got.header("Content-Disposition")).as("node %d by %s", node, id).contains("a b.txt");
            }
        }
    }

    private static TestClient web(int node) {
        return TestClient.of(network.node(node));
    }
}
