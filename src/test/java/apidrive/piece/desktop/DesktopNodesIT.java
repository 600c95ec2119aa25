package apidrive.piece.desktop;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.allowStores;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.client.Cli;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.release.DirectorySignature;
import apidrive.cluster.release.DirectorySigner;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.problem.ProblemException;
import apidrive.testing.TestClient;
import apidrive.testing.TestDesktop;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member and several full nodes. */
class DesktopNodesIT {

    private static final String FILE = "/api/drive/files/ada/file";
    private static final String SPACE = "/api/drive/storage/spaces/ada";
    private static final byte[] CONTENT = Cli.bytes(1_100_000, 1);

    @TempDir
    private Path folder;

    @Test
    void a_member_serves_a_node_without_a_port_and_outlives_the_node_of_its_registration() throws IOException {
        Path disk = folder.resolve("disk");
        Map<String, String> firstPort = TestDesktop.nodeSettings(Map.of());
        Map<String, String> laterPort = TestDesktop.nodeSettings(Map.of());
        Map<String, String> settings =
                TestNetwork.closed(Files.writeString(folder.resolve("key"), "0123456789abcdef0123456789abcdef"));
        String laterUrl = "ssl://127.0.0.1:" + laterPort.get("member-tls-port");
        try (TestNode withoutPort = TestNode.start(settings)) {  // it starts first, so it runs the jobs
            allowStores(withoutPort, true);
            TestClient ada = invite(administrator(withoutPort), "ada");
            TestNode later;
            try (TestNode first = withoutPort.startPeer(firstPort);
                    TestDesktop member = TestDesktop.register(first, ada, disk)) {
                ada.ok("PUT", SPACE + "/policy", "Location", "members", "Copies", 1);
                ada.put(FILE, CONTENT);
                await().until(() -> withoutPort.directory()
                        .number("SELECT count(*) FROM directory.piece_set WHERE state = 'active'") == 1);
                later = withoutPort.startPeer(laterPort);
                member.await("connected to " + laterUrl, 1);
            }

            try (later; TestDesktop restarted = TestDesktop.restart(disk)) {
                assertThat(restarted.output()).contains("connected to " + laterUrl);
                await().untilAsserted(() -> assertThat(ada.read(SPACE))
                        .contains("\"UnreadableStripes\":0").doesNotContain("not connected"));
                assertThat(List.of(later, withoutPort)).allSatisfy(node ->
                        await().untilAsserted(() -> assertThat(ada.at(node).get(FILE).bytes()).isEqualTo(CONTENT)));
            }
        }
    }

    @Test
    void a_relayed_command_needs_the_signature_of_the_directory_in_its_epoch() {
        NodeKey key = NodeKey.generate(new SecureRandom());
        DirectorySigner directory = new DirectorySigner(key, 2);
        PeerRoute route = new DesktopRelay(new Desktops(_ -> Optional.empty(), (id, usage) -> { },
                Optional::empty),
                null, null, () -> directory, _ -> "ada").route();
        byte[] changed = call(directory);
        changed[DirectorySignature.BYTES]++;

        assertThat(route.handle(key.id(), call(directory))).isEmpty();
        for (byte[] forged : List.of(changed, call(new DirectorySigner(key, 1)),
                call(new DirectorySigner(NodeKey.generate(new SecureRandom()), 2)))) {
            assertThatThrownBy(() -> route.handle(key.id(), forged)).isInstanceOfSatisfying(ProblemException.class,
                    refusal -> assertThat(refusal.problem()).isEqualTo(FORBIDDEN));
        }
    }

    private static byte[] call(DirectorySigner signer) {
        byte[] message = Wire.bytes(Wire.HELLO + Wire.STAT);
        return ByteBuffer.allocate(DirectorySignature.BYTES + message.length)
                .put(DirectorySignature.sign(signer, DirectorySignature.Purpose.MEMBER_COMMAND, message).encoded())
                .put(message).array();
    }
}
