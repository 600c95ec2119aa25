package apidrive.piece;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.client.Computer;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Erasure coding in a network of six nodes. {@code ops/test/erasure} does the same with processes and 10 GB. */
class PiecesOnServersIT {
    private static final int NODES = 6;
    private static final int MIB = 1 << 20;
    private static final String PIECES = "SELECT count(*) FROM apidrive.piece_data";

    @Test
    void four_plus_two_survives_two_lost_nodes_and_a_drain_moves_pieces(@TempDir Path folder) throws IOException {
        Path key = Files.writeString(folder.resolve("key"), "0123456789abcdef0123456789abcdef");
        try (TestNetwork network = TestNetwork.start(NODES, TestNetwork.closed(key))) {
            TestNode[] nodes = IntStream.range(0, NODES).mapToObj(network::node).toArray(TestNode[]::new);
            TestClient admin = administrator(nodes[0]);
            StoredFiles files = new StoredFiles(invite(admin, "ada").at(nodes[1]), "ada");
            await().until(() -> network.directory().number("SELECT count(*) FROM directory.store") == NODES);

            files.setPolicy("Location", "servers", "DataPieces", 4, "ParityPieces", 2, "MinAge", "PT0S");
            files.put("film", random(4 * MIB));
            files.awaitNoChunks(nodes);
            assertThat(nodes).allSatisfy(node -> assertThat(
                    node.database().number("SELECT used FROM apidrive_view.slots")).isBetween(16L, 17L));

            network.stop(4);
            network.stop(5);
            files.assertAllReadable();

            files.setPolicy("Location", "servers", "Copies", 3);
            await().until(() -> network.directory()
                    .texts("SELECT data_pieces FROM directory.piece_set").equals(List.of("1")));
            TestNode drained = Stream.of(nodes[2], nodes[3]).filter(node -> node.database().number(PIECES) >= 4)
                    .findFirst().orElseThrow();
            administrator(drained).ok("PUT", "/api/admin/network/state", "State", "draining");
            await().until(() -> drained.database().number(PIECES) == 0);
            files.assertAllReadable();
        }
    }

    @Test
    void verify_scrub_and_fsck_each_find_a_piece_that_a_server_has_changed(@TempDir Path folder) throws IOException {
        Path key = Files.writeString(folder.resolve("key"), "0123456789abcdef0123456789abcdef");
        try (TestNetwork network = TestNetwork.start(3, TestNetwork.closed(key))) {
            TestClient admin = administrator(network.node(0));
            TestDatabase directory = network.directory();
            StoredFiles files = new StoredFiles(invite(admin, "ada"), "ada");
            Computer ada = Computer.login(folder, network.node(1).uri(""), "ada");
            await().until(() -> directory.number("SELECT count(*) FROM directory.store") == 3);
            files.setPolicy("Location", "servers", "DataPieces", 2, "ParityPieces", 1, "MinAge", "PT0S");
            files.put("film", random(MIB));
            files.awaitNoChunks(network.node(0));
            TestNode server = network.node(2);
            String id = server.database().texts("SELECT id FROM apidrive.node").get(0);
            Runnable fsck = () -> assertThat(admin.json("POST", "/api/admin/fsck", "Part", "pieces", "Repair", true)
                    .text()).contains("\"Checked\":3", "piece-damaged", server.uri("").toString(),
                    "\"Repaired\":true");

            for (Runnable check : List.of(fsck, () -> ada.ok("storage", "verify", server.uri("")),
                    () -> admin.ok("POST", "/api/drive/storage/shared/" + id + "/verify"),
                    () -> admin.ok("POST", "/api/admin/network/scrub"))) {
                String keyOfPiece = "SELECT key FROM directory.piece WHERE store = '" + id + "'";
                List<String> damaged = directory.texts(keyOfPiece);
                server.database().execute("UPDATE apidrive.piece_data SET data = set_byte(data, 0, "
                        + "255 - get_byte(data, 0)) WHERE key = '" + damaged.get(0) + "'");

                check.run();

                await().until(() -> !directory.texts(keyOfPiece).equals(damaged)
                        && admin.read("/api/drive/storage/spaces/ada").contains("\"State\":\"safe\""));
            }
        }
    }
}
