package apidrive.object;

import static apidrive.cluster.replication.SmallNetwork.node;
import static apidrive.common.problem.Problem.CHUNK_UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.RequestSigner;
import apidrive.common.problem.ProblemException;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Looks for an object in a network of five, in which two nodes are down and a third is taken for dead. */
class ObjectPeersTest {
    private static final byte[] DATA = {1, 2, 3};
    private static final StoredObject OBJECT =
            new StoredObject(Digest.of(DATA), DATA.length, ObjectDigests.of(DATA), Label.NONE);
    private static final String HASH = OBJECT.digests().sha512().orElseThrow();

    private final SmallNetwork network = new SmallNetwork();
    private HttpServer server;
    private PeerClient client;
    private ObjectPeers peers;

    @BeforeEach
    void start() throws IOException, NoSuchAlgorithmException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.start();
        client = new PeerClient(new RequestSigner("test", 10, Optional.empty(), NodeKey.generate(new SecureRandom()),
                InstantSource.system()), new PeerAddress(true, InetAddress::getAllByName), SSLContext.getDefault(),
                new SimpleMeterRegistry());
        peers = new ObjectPeers(null, null, network, client, 3);
        network.unreachable.addAll(List.of(node(1), node(2), node(3)));
        for (int number = 1; number <= network.size(); number++) {
            network.urls.put(node(number),
                    URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/" + number));
        }
        answer(4, new Document());
        answer(5, new Document());
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    @Test
    void finds_the_object_on_the_node_that_is_taken_for_dead() {
        answer(3, ObjectDocument.of(OBJECT));

        assertThat(peers.find(HASH)).contains(OBJECT);
    }

    @Test
    void the_object_is_missing_if_that_node_lacks_it_too() {
        answer(3, new Document());

        assertThat(peers.find(HASH)).isEmpty();
    }

    @Test
    void the_object_is_unavailable_if_that_node_is_really_down() {
        assertThatThrownBy(() -> peers.find(HASH)).isInstanceOfSatisfying(ProblemException.class,
                failure -> assertThat(failure.problem()).isEqualTo(CHUNK_UNAVAILABLE));
    }

    /** Lets a node answer every call with this document. Calls to the other nodes fail. */
    private void answer(int number, Document document) {
        byte[] body = Format.BSON.write(document);
        server.createContext("/" + number + "/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }
}
