package apidrive.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.common.placement.Placement;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;

/**
 * A network of real nodes in this JVM, each with its own database and zone. A closed network is one drive, whose
 * directory is in a further database. In an open one, each node has its own directory.
 */
public final class TestNetwork implements AutoCloseable {
    private final List<TestDatabase> databases = new ArrayList<>();
    private final List<Map<String, String>> settings = new ArrayList<>();
    private final List<TestNode> nodes = new ArrayList<>();
    private TestDatabase directory;

    /** Starts {@code size} nodes with the {@code common} settings; returns when all know each other. */
    public static TestNetwork start(int size, Map<String, String> common) {
        TestNetwork network = new TestNetwork();
        try {
            network.startNodes(size, common);
            return network;
        } catch (RuntimeException | Error e) {
            network.close();
            throw e;
        }
    }

    /** Settings of a network whose nodes share this key. */
    public static Map<String, String> closed(Path keyFile) {
        return Map.of("network-key-file", keyFile.toString(), "gossip-period", "PT0.5S", "allow-private-peers",
                "true");
    }

    public int size() {
        return nodes.size();
    }

    public TestNode node(int number) {
        return nodes.get(number);
    }

    /** Returns the database with the directory of a closed network. */
    public TestDatabase directory() {
        return nodes.get(0).directory();
    }

    /** Stops a node and keeps its database. */
    public void stop(int number) {
        nodes.get(number).close();
    }

    /** Restarts a node with the same database and address. Does not wait until it has found its peers. */
    public void restart(int number) {
        nodes.set(number, TestNode.start(databases.get(number), settings.get(number)));
    }

    /** Returns when every node lists every other as active. */
    public void awaitAllActive() {
        for (TestNode node : nodes) {
            Awaitility.await().pollInterval(Duration.ofMillis(50))
                    .untilAsserted(() -> assertThat(active(node)).as("servers that %s knows", node.uri(""))
                            .isEqualTo(nodes.size()));
        }
    }

    /**
     * Returns when each chunk is on its replicas, and nowhere else. A write that takes two seconds also goes to a
     * fallback node, which may confirm it first. All nodes must be running.
     */
    public void awaitReplicas() {
        List<NodeId> ids = databases.stream().map(database -> new NodeId(UUID.fromString(
                database.texts("SELECT id::text FROM apidrive.node").get(0)))).toList();
        Placement placement = Placement.of(Placement.DEFAULT_BITS, IntStream.range(0, size())
                .mapToObj(node -> new Placement.Server(ids.get(node), settings.get(node).get("zone"), 1)).toList());
        Awaitility.await().untilAsserted(() -> {
            Map<String, Set<NodeId>> holders = new HashMap<>();
            for (int node = 0; node < size(); node++) {
                for (String chunk : databases.get(node).texts("SELECT id || ' ' || copies FROM apidrive.chunk")) {
                    holders.computeIfAbsent(chunk, _ -> new HashSet<>()).add(ids.get(node));
                }
            }
            holders.forEach((chunk, actual) -> {
                String[] idAndCopies = chunk.split(" ");
                assertThat(actual).hasSameElementsAs(placement.replicas(
                        new ChunkId(UUID.fromString(idAndCopies[0])), Integer.parseInt(idAndCopies[1])));
            });
        });
    }

    /** Returns how many copies these nodes have sent to fallback nodes, which hand them off later. */
    public static long fallbackCopies(Collection<TestNode> senders) {
        return senders.stream()
                .mapToLong(node -> (long) TestClient.of(node).metric("apidrive_fallback_copies_total")).sum();
    }

    @Override
    public void close() {
        nodes.forEach(TestNode::close);
        databases.forEach(TestDatabase::close);
        if (directory != null) {
            directory.close();
        }
    }

    private void startNodes(int size, Map<String, String> common) {
        if (common.containsKey("network-key-file") && !common.containsKey("directory-jdbc-url")) {
            directory = TestDatabase.forDirectory();
        }
        List<Integer> ports = IntStream.range(0, size).map(_ -> Ports.next()).boxed().toList();
        List<String> urls = ports.stream().map(port -> "http://127.0.0.1:" + port).toList();
        for (int number = 0; number < size; number++) {
            String own = urls.get(number);
            Map<String, String> all =
                    new HashMap<>(Map.of("port", Integer.toString(ports.get(number)), "url", own, "zone",
                    "zone-" + number, "join",
                    urls.stream().filter(url -> !url.equals(own)).collect(Collectors.joining(","))));
            all.putAll(common);
            if (directory != null) {
                all.putAll(directory.directorySettings());
            }
            settings.add(all);
            TestDatabase database = TestDatabase.withPartitions();
            databases.add(directory == null ? database : database.withoutDirectory());
            nodes.add(TestNode.start(databases.get(number), all));
        }
        awaitAllActive();
    }

    private long active(TestNode node) {
        Reply answer = TestClient.of(node).get("/api/drive/servers", "Accept", Format.JSON_TYPE);
        return answer.documents().stream()
                .filter(server -> server.text("State").filter("active"::equals).isPresent()).count();
    }
}
