package apidrive.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;

import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Objects in a real network of nodes, each with a database of its own. */
class ObjectCopiesIT {
    @Test
    void every_node_serves_an_object_even_after_one_dies() {
        byte[] data = new byte[5_000_000];
        new Random(1).nextBytes(data);
        try (TestNetwork network = TestNetwork.start(4,
                Map.of("gossip-period", "PT0.2S", "allow-private-peers", "true"))) {
            Reply put = TestClient.of(network.node(0)).stream("PUT", "/api/drive/object?name=a.png&ack=all",
                    new ByteArrayInputStream(data), "Content-Type", "image/png");
            assertThat(put.status()).isEqualTo(201);
            String path = "/api/drive/object/" + put.document().text("Root").orElseThrow();
            Awaitility.await().untilAsserted(() -> {
                long copies = 0;
                for (int i = 0; i < 4; i++) {
                    copies += network.node(i).database().number("SELECT count(*) FROM apidrive.chunk");
                }
                assertThat(copies).as("77 leaves and the root, three times").isEqualTo(3 * 78);
            });

            for (int i = 0; i < 4; i++) {
                Reply got = get(network, i, path, "bytes=0-");
                assertThat(got.bytes()).as("node %d", i).isEqualTo(data);
                assertThat(got.headers().firstValue("Content-Type")).contains("image/png");
                assertThat(got.headers().firstValue("ETag")).isEqualTo(put.headers().firstValue("ETag"));
                assertThat(get(network, i, path, "bytes=4900000-4900009").bytes())
                        .isEqualTo(Arrays.copyOfRange(data, 4_900_000, 4_900_010));
            }
            network.stop(2);
            assertThat(get(network, 3, path, "bytes=0-").bytes()).isEqualTo(data);
            assertThat(get(network, 1, path, "bytes=0-").bytes()).isEqualTo(data);
        }
    }

    private Reply get(TestNetwork network, int node, String path, String range) {
        return TestClient.of(network.node(node)).get(path, "Range", range);
    }
}
