package apidrive.object.owner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.RequestSigner;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A peer has reported a running upload, and then gives no further answer. */
class PeerUploadsTest {
    private static final String OWNER = "account 1";
    private static final long BYTES = 5 << 20;

    private final SmallNetwork network = new SmallNetwork();
    private volatile boolean isAnswering = true;
    private HttpServer peer;
    private PeerClient client;
    private PeerUploads uploads;

    @BeforeEach
    void readFirstAnswer() throws Exception {
        peer = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        peer.createContext("/", this::answer);
        peer.start();
        network.directories.put(SmallNetwork.node(1), SmallNetwork.SELF);
        network.urls.put(SmallNetwork.node(1), URI.create("http://127.0.0.1:" + peer.getAddress().getPort()));
        RequestSigner signer = new RequestSigner("test", 10, Optional.empty(), NodeKey.generate(new SecureRandom()),
                InstantSource.system());
        client = new PeerClient(signer, new PeerAddress(true, InetAddress::getAllByName), SSLContext.getDefault(),
                new SimpleMeterRegistry());
        uploads = new PeerUploads(network, client);
        await().until(() -> {
            uploads.poll();
            return uploads.bytes(OWNER) == BYTES;
        });
        uploads.confirm(Set.of(OWNER));  // so that no call is under way
    }

    @AfterEach
    void close() {
        client.close();
        peer.stop(0);
    }

    @Test
    void a_slow_peer_keeps_its_last_answer() {
        isAnswering = false;

        assertThat(uploads.confirm(Set.of(OWNER))).isTrue();
        assertThat(uploads.bytes(OWNER)).isEqualTo(BYTES);
    }

    @Test
    void a_stopped_peer_has_no_uploads() {
        peer.stop(0);

        assertThat(uploads.confirm(Set.of(OWNER))).isFalse();
    }

    private void answer(HttpExchange exchange) throws IOException {
        if (isAnswering) {
            byte[] body = Format.BSON.write(
                    new Document().with("Owners", List.of(new Document().with("Id", OWNER).with("Bytes", BYTES))));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        }
    }
}
