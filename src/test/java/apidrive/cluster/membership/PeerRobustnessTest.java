package apidrive.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

import apidrive.app.TestNode;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.RequestSigner;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.testing.Reply;
import apidrive.testing.Rounds;
import apidrive.testing.TestClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

/**
 * Whatever a peer sends, the node answers with a clear error and stays up. The system property {@code apidrive.seed}
 * replays a run.
 */
class PeerRobustnessTest {
    private static final int CASES = Rounds.of(150, 600);
    private static final String[] ROUTES = {"/api/peer/ping", "/api/peer/ping-request", "/api/peer/exchange",
        "/api/peer/find-object", "/api/peer/delete-object", "/api/peer/announce-dump"};

    @Test
    void a_call_with_the_nodes_own_id_deletes_no_object() {
        try (TestNode node = TestNode.start()) {
            NodeKey own = new PeerTable(new Database(node.database().runner())).own().key();
            RequestSigner stranger = signer(NodeKey.generate(new SecureRandom()));
            RequestSigner thief = signer(own);
            byte[] body = Format.BSON.write(new Document());
            for (RequestSigner sender : List.of(stranger, thief)) {
                Map<String, String> fields = sender.sign("/api/peer/delete-object", Optional.of(own.id()),
                        sender.time(), RequestSigner.digest(List.of(ByteBuffer.wrap(body))));
                fields.put(RequestSigner.SENDER, thief.sign("", Optional.empty(), 0, "").get(RequestSigner.SENDER));
                String[] headers = fields.entrySet().stream()
                        .flatMap(field -> Stream.of(field.getKey(), field.getValue())).toArray(String[]::new);
                Reply answer = TestClient.of(node).post("/api/peer/delete-object", body, headers);
                assertThat(answer.text()).contains("peer-unknown");
                assertThat(answer.status()).isEqualTo(403);
            }
        }
    }

    @Test
    void random_bodies_never_cause_a_server_error() throws Exception {
        long seed = Long.getLong("apidrive.seed", System.nanoTime());
        Random random = new Random(seed);
        RequestSigner signer = signer(NodeKey.generate(new SecureRandom()));
        try (TestNode node = TestNode.start(Map.of("allow-private-peers", "true"));
             PeerClient client = new PeerClient(signer, new PeerAddress(true, InetAddress::getAllByName),
                     SSLContext.getDefault(), new SimpleMeterRegistry())) {
            for (int i = 0; i < CASES; i++) {
                String route = ROUTES[random.nextInt(ROUTES.length)];
                byte[] body = new byte[random.nextInt(random.nextInt(4) == 0 ? 20_000 : 120)];
                random.nextBytes(body);
                if (body.length > 2) {
                    body[0] = (byte) random.nextInt(6);  // versions and kinds are small numbers
                    body[1] = (byte) random.nextInt(6);
                }
                Throwable thrown = catchThrowable(() ->
                        client.call(node.uri(""), route, body, Duration.ofSeconds(10), 1 << 20));
                if (thrown != null) {
                    assertThat(thrown).as("seed %d case %d", seed, i).isInstanceOfSatisfying(ProblemException.class,
                            refusal -> assertThat(refusal.problem().status()).isLessThan(500));
                }
            }
            assertThat(node.database()
                    .number("SELECT count(*) FROM apidrive.peer WHERE url NOT LIKE 'http://127.0.0.1:%'")).isZero();
        }
    }

    private static RequestSigner signer(NodeKey sender) {
        return new RequestSigner("default", 10, Optional.empty(), sender, InstantSource.system());
    }
}
