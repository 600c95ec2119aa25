package apidrive.legacy.cloudstrype.files;

import static apidrive.legacy.cloudstrype.CloudstrypeRequests.inviteWithJwt;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.post;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.postParts;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

import apidrive.app.TestNetwork;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Durability in a network of four nodes. */
class CloudstrypeCopiesIT {
    private static final byte[] DATA = random(500_000);
    private static final int CHUNKS = 9;  // eight with data, and their root

    @Test
    void stores_the_wanted_copies_and_repairs_to_that_number(@TempDir Path folder) throws IOException {
        Path key = Files.writeString(folder.resolve("key"), "a key that the nodes of this test share");
        try (TestNetwork network = TestNetwork.start(4, TestNetwork.closed(key))) {
            TestClient ada = inviteWithJwt(network.node(0), "ada").at(network.node(1));
            Map<String, Integer> copiesById = new HashMap<>();
            Map.of("none", 1, "raid1(1)", 1, "raid1-2", 2, "raid1(3)", 3, "raid1(4)", 4)
                    .forEach((durability, copies) ->
                    copiesById.put(store(ada, "durability=" + durability), copies));
            post(ada, "options/", "{'raid_replicas': 1}").is(200);
            copiesById.put(store(ada, "encryption=aes256"), 2);
            copiesById.put(store(ada, "durability=raid1(3)"), 3);
            awaitCopies(network, copiesById);
            assertThat(ada.get("/app/").header("Location")).isEqualTo("/drive/");

            String before = store(ada, "durability=raid1(2)");
            network.stop(3);
            assertThat(ada.get("/api/chunk/" + before).bytes()).isEqualTo(DATA);
            copiesById.put(store(ada, "durability=raid1(4)"), 4);
            network.restart(3);

            awaitCopies(network, copiesById);
            assertRaidLevel3CodesOnServers(ada);
        }
    }

    private static void assertRaidLevel3CodesOnServers(TestClient ada) {
        String status = "/api/drive/storage/spaces/ada";
        Awaitility.await().until(() -> ada.get(status).all("Stores.Id").size() == 4);

        post(ada, "options/", "{'raid_level': 3}").is(200);

        assertThat(ada.get(status).one("Summary")).contains("3 + 1 pieces on the servers");
        assertThat(ada.get(status).one("Policy.MinAge")).isEqualTo("P1D");
    }

    private static String store(TestClient client, String field) {
        return postParts(client, "/api/chunk/", field, DATA).one("chunk_id");
    }

    /** Waits until every chunk of each id has exactly the given number of copies in the network. */
    private static void awaitCopies(TestNetwork network, Map<String, Integer> copiesById) {
        copiesById.forEach((id, copies) -> {
            String pin = network.directory().texts("""
                    SELECT content FROM directory.entry JOIN directory.version USING (space, entry)
                     WHERE key = '%s'""".formatted(id)).get(0);
            String query = "SELECT chunk FROM apidrive.pin WHERE pin = '" + pin + "'";
            Awaitility.await().pollDelay(Duration.ZERO).untilAsserted(() -> {
                Map<String, Integer> found = new HashMap<>();
                IntStream.range(0, network.size()).forEach(number -> network.node(number).database().texts(query)
                        .forEach(chunk -> found.merge(chunk, 1, Integer::sum)));
                assertThat(found.values()).hasSize(CHUNKS).containsOnly(copies);
            });
        });
    }
}
