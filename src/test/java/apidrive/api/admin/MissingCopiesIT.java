package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminSession;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Compares the reported missing copies with the databases of all nodes while a server is lost and replaced. */
class MissingCopiesIT {
    private static final int CHUNKS = 60;
    private static final Map<String, String> SETTINGS = Map.of("allow-private-peers", "true", "gossip-period",
            "PT0.5S", "pool", "6", "heal-delay", "PT1H");

    @Test
    void copies_of_a_lost_server_count_as_missing_until_healed() {
        try (TestNetwork network = TestNetwork.start(4, SETTINGS)) {
            TestClient admin = adminSession(network.node(0));
            for (int i = 0; i < CHUNKS; i++) {
                store(network.node(0), "a chunk of which a copy is lost, number " + i);
            }
            network.awaitReplicas();
            long lost = network.node(3).database().number("SELECT count(*) FROM apidrive.chunk");
            List<TestNode> survivors = List.of(network.node(0), network.node(1), network.node(2));
            network.stop(3);

            Document waiting = await(admin, copies -> number(copies, "UnderReplicated") >= lost);
            assertThat(number(waiting, "UnderReplicated")).isEqualTo(lost);
            assertThat(number(waiting, "RepairInSeconds")).isBetween(3_000L, 3_600L);

            String dead = survivors.get(0).database()
                    .texts("SELECT id::text FROM apidrive_view.peers WHERE state = 'dead'").get(0);
            survivors.forEach(node -> adminSession(node).delete("network/servers/" + dead));
            Document healed = await(admin, copies -> number(copies, "UnderReplicated") == 0);
            assertThat(countUnderReplicated(survivors)).isZero();
            assertThat(healed.number("RepairInSeconds")).isEmpty();
        }
    }

    private static void store(TestNode node, String text) {
        assertThat(TestClient.of(node).put("/api/drive/chunk?ack=all", text).status()).isEqualTo(200);
    }

    private static Document await(TestClient admin, Predicate<Document> isReached) {
        return Awaitility.await().pollInterval(Duration.ofMillis(200))
                .until(() -> admin.get("network/repair").document().get("Copies", Document.class).orElseThrow(),
                        isReached);
    }

    /** Chunks that are in fewer than three databases. */
    private static long countUnderReplicated(List<TestNode> nodes) {
        Map<String, Integer> copies = new HashMap<>();
        nodes.forEach(node -> node.database().texts("SELECT id::text FROM apidrive.chunk")
                .forEach(id -> copies.merge(id, 1, Integer::sum)));
        return copies.values().stream().filter(number -> number < 3).count();
    }

    private static long number(Document document, String name) {
        return document.number(name).orElseThrow();
    }
}
