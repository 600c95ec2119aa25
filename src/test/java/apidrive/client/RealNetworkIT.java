package apidrive.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestReader;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client with a network of real nodes. */
class RealNetworkIT {
    private static final int NODES = 4;
    private static final int CHUNKS = 150;
    private static final int PAGE = 1_000;
    private static final int SENDERS = 16;
    private static final byte[] DATA = Cli.bytes((CHUNKS - 1) * Chunk.MAX_BYTES + 77, 11);
    /** Backdates all chunks by a minute, because sync skips new chunks that may still be in flight. */
    private static final String BACKDATE = "UPDATE apidrive.chunk SET stored_at = stored_at - interval '1 minute'";
    private static final String COUNT = "SELECT count(*) FROM apidrive.chunk";

    @TempDir
    private Path folder;
    private Path file;
    private Path manifestPath;
    private final List<TestNode> nodes = new ArrayList<>();

    @BeforeEach
    void start() throws Exception {
        file = Files.write(folder.resolve("film.bin"), DATA);
        manifestPath = folder.resolve("film.bin.apidrive");
        for (int i = 0; i < NODES; i++) {
            Map<String, String> settings = new HashMap<>(Map.of("zone", "z" + i % 3, "allow-private-peers", "true",
                    "gossip-period", "PT0.5S", "heal-delay", "PT2S", "slots", "2000"));
            if (i > 0) {
                settings.put("join", nodes.get(0).uri("").toString());
            }
            nodes.add(TestNode.start(settings));
        }
        soon().untilAsserted(() ->
                nodes.forEach(node -> assertThat(Cli.run("servers", "--server", node.uri(""), "--json").out()
                .split("\"State\":\"active\"", -1)).hasSize(NODES + 1)));
    }

    @AfterEach
    void stop() {
        nodes.forEach(TestNode::close);
    }

    @Test
    void put_makes_three_copies_and_lists_three_servers_for_each_chunk() throws Exception {
        Cli.Run run = Cli.run("put", file, "--server", nodes.get(3).uri(""), "--json");

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.file().text("Network")).contains("default");
        assertThat(run.file().number("MinReplicas").getAsLong()).isGreaterThanOrEqualTo(2);
        // A write that takes two seconds also goes to a fallback node. That node may confirm the write, and so be
        // listed. It hands its copy off within five minutes.
        Manifest manifest = manifest();
        soon().atMost(Duration.ofMinutes(7)).untilAsserted(() -> {
            Map<String, Set<URI>> holders = holders();
            long missing = 0;
            for (int order = 0; order < CHUNKS; order++) {
                List<URI> listed = manifest.urls(order);
                Set<URI> actual = holders.get(manifest.id(order).toString());
                assertThat(listed).hasSize(3).doesNotHaveDuplicates();
                assertThat(actual).hasSize(3).contains(listed.get(2));
                missing += listed.stream().filter(url -> !actual.contains(url)).count();
            }
            assertThat(missing).isLessThanOrEqualTo(TestNetwork.fallbackCopies(nodes));
        });
    }

    @Test
    void ack_all_makes_every_copy_before_the_answer() throws Exception {
        assertThat(Cli.run("put", file, "--server", nodes.get(0).uri(""), "--copies", 4, "--ack", "all")
                .code()).isZero();

        assertThat(nodes).allSatisfy(node -> assertThat(node.database().number(COUNT)).isEqualTo(CHUNKS));
        Manifest manifest = manifest();
        assertThat(IntStream.range(0, CHUNKS).boxed())
                .allSatisfy(order -> assertThat(manifest.urls(order)).hasSize(4));
    }

    @Test
    void replicate_does_not_wait_for_lost_nodes() {
        assertThat(Cli.run("put", file, "--server", nodes.get(0).uri(""), "--ack", "all").code()).isZero();
        nodes.remove(0).close();
        nodes.remove(0).close();

        Cli.Run run = Cli.run("replicate", "--min-copies", 3, manifestPath, "--retry-timeout", 20);

        assertThat(run.code()).isEqualTo(4);
        assertThat(run.out()).as(run.err()).contains("0 of them none: too few servers are available");
        assertThat(nodes).allSatisfy(node -> assertThat(node.database().number(COUNT)).isEqualTo(CHUNKS));
    }

    @Test
    void get_verify_and_renew_survive_two_lost_nodes() {
        assertThat(Cli.run("put", file, "--server", nodes.get(0).uri(""), "--ack", "all").code()).isZero();
        nodes.forEach(node -> node.database().execute(BACKDATE));
        nodes.remove(0).close();
        nodes.remove(0).close();

        Cli.Run get = Cli.run("get", manifestPath, "--out", folder.resolve("back"));
        assertThat(get.code()).as(get.err()).isZero();
        assertThat(folder.resolve("back")).binaryContent().isEqualTo(DATA);
        soon().untilAsserted(() -> assertThat(nodes).allSatisfy(node ->
                assertThat(node.database().number(COUNT)).as("healed").isEqualTo(CHUNKS)));
        Cli.Run verify = Cli.run("verify", manifestPath, "--copies", 2);
        assertThat(verify.code()).as(verify.out() + verify.err()).isZero();
        assertThat(Cli.run("verify", manifestPath, "--copies", 3).code()).as("two are left").isEqualTo(4);
        Cli.Run renew = Cli.run("renew", manifestPath);
        assertThat(renew.code()).as(renew.out() + renew.err()).isZero();
    }

    @Test
    void replicate_makes_more_copies_than_the_network_would() {
        assertThat(Cli.run("put", file, "--server", nodes.get(0).uri("")).code()).isZero();

        Cli.Run run = Cli.run("replicate", "--min-copies", 4, manifestPath);

        assertThat(run.code()).as(run.out() + run.err()).isZero();
        assertThat(nodes).allSatisfy(node -> assertThat(node.database().number(COUNT)).isEqualTo(CHUNKS));
    }

    @Thorough
    @Test
    void replicate_all_covers_every_page_of_chunks() throws Exception {
        storeSmall(nodes.get(1), PAGE + 500);
        TestNode alone = nodes.get(1);  // the only node in its zone, so it has a copy of every chunk
        String token = token(alone);
        long kept = soon().until(() -> alone.database().number(COUNT), count -> count == PAGE + 500);
        String expired = ids(alone).iterator().next();
        nodes.forEach(node -> node.database().execute(
                "UPDATE apidrive.chunk SET leased_until = now() - interval '1 minute' WHERE id = '" + expired + "'"));

        Cli.Run run = Cli.run("replicate", "--min-copies", 4, "--all", "--server", alone.uri(""), "--token-file",
                token, "--json");

        assertThat(run.code()).as(run.out() + run.err()).isZero();
        assertThat(run.file().number("Chunks")).as("all except the expired chunk").hasValue(kept - 1);
        for (TestNode node : nodes) {
            assertThat(ids(node)).containsAll(ids(alone));
        }
        assertThat(Cli.run("replicate", "--min-copies", 5, "--all", "--server", alone.uri(""), "--token-file",
                token).code())
                .as("there are four servers").isEqualTo(4);
        assertThat(Cli.run("replicate", "--min-copies", 1, "--all", "--server", nodes.get(0).uri(""), "--token-file",
                token))
                .satisfies(refused -> assertThat(refused.code()).as("the token belongs to another node").isEqualTo(1))
                .satisfies(refused -> assertThat(refused.err()).contains("401"));
    }

    /** Stores small chunks from many threads. */
    private static void storeSmall(TestNode node, int count) throws Exception {
        ExecutorService senders = Executors.newFixedThreadPool(SENDERS);
        try {
            for (Future<Void> sent : senders.invokeAll(IntStream.range(0, count).<Callable<Void>>mapToObj(i -> () -> {
                store(node, "a small chunk, number " + i);
                return null;
            }).toList())) {
                sent.get();
            }
        } finally {
            senders.shutdownNow();
        }
    }

    private static void store(TestNode node, String text) {
        assertThat(TestClient.of(node).put("/api/drive/chunk?copies=3&ack=all", text).status()).isEqualTo(200);
    }

    /** Returns the ids of the node's live chunks. */
    private static Set<String> ids(TestNode node) throws SQLException {
        try (Connection connection = node.database().runner().getConnection();
                Statement statement = connection.createStatement();
             ResultSet rows = statement.executeQuery(
                     "SELECT id FROM apidrive_view.chunks WHERE is_pinned OR leased_until > now()")) {
            Set<String> ids = new HashSet<>();
            while (rows.next()) {
                ids.add(rows.getString(1));
            }
            return ids;
        }
    }

    /** A file with an admin token of this node. */
    private String token(TestNode node) throws Exception {
        Database database = new Database(node.database().runner());
        return Files.writeString(folder.resolve("token"), database.inTransaction(connection ->
                Credentials.create(connection, Credential.Draft.nodeToken("test", true)).text())).toString();
    }

    /** Returns the URLs of the nodes that have a copy, by the id of the chunk. */
    private Map<String, Set<URI>> holders() throws SQLException {
        Map<String, Set<URI>> holders = new HashMap<>();
        for (TestNode node : nodes) {
            URI url = node.uri("/api/drive/retrieve");
            ids(node).forEach(id -> holders.computeIfAbsent(id, _ -> new HashSet<>()).add(url));
        }
        return holders;
    }

    private Manifest manifest() throws Exception {
        return ManifestReader.read(Files.newInputStream(manifestPath)).get(0);
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(200));
    }
}
