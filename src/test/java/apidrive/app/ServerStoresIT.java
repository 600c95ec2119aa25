package apidrive.app;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.STORE_FULL;
import static apidrive.common.problem.Problem.TOO_LARGE;
import static apidrive.testing.HangGuard.MAX_WAIT;
import static apidrive.testing.TestAdmin.adminSession;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;

import apidrive.backup.keys.NodeKeys;
import apidrive.chunk.LeaseClock;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.membership.member.Packer;
import apidrive.cluster.release.DirectorySignature;
import apidrive.cluster.release.DirectorySignature.Purpose;
import apidrive.cluster.release.DirectorySigner;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.Settings;
import apidrive.common.health.HealthChecks;
import apidrive.common.job.Activity;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.DatabaseClock;
import apidrive.common.sql.ExternalDisk;
import apidrive.common.wire.Document;
import apidrive.common.wire.NodeId;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreKind;
import apidrive.directory.files.space.Spaces;
import apidrive.piece.ByteStore;
import apidrive.piece.ByteStoreContract;
import apidrive.piece.server.PieceTable;
import apidrive.piece.server.ServerInfo;
import apidrive.piece.server.ServerStores;
import apidrive.postgres.database.ConnectionPools;
import apidrive.postgres.database.DirectoryLocation;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes: the first stores pieces on the second; the third is off. Each stands for a directory of its own. */
class ServerStoresIT extends ByteStoreContract {
    private static final List<MembershipModule> OPENED = new ArrayList<>();
    private static final List<DirectorySigner> DIRECTORIES = List.of(newDirectory(), newDirectory());

    private static Path keyFile;
    private static TestNetwork network;
    private static ServerStores ofFirst;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        keyFile = Files.writeString(folder.resolve("network.key"), "0123456789abcdef".repeat(4));
        network = TestNetwork.start(3, TestNetwork.closed(keyFile));
        await().until(() -> database(0).number("SELECT count(*) FROM apidrive.peer") == 3);
        ofFirst = storesOf(0, true);
        network.stop(2);
    }

    @AfterAll
    static void stop() {
        OPENED.forEach(MembershipModule::close);
        network.close();
    }

    @Override
    protected ByteStore store() {
        return ofFirst.open(address(1));
    }

    @Override
    protected ByteStore unreachableStore() {
        return ofFirst.open(address(2));
    }

    @Test
    void lists_all_servers_only_in_a_closed_network() {
        assertThat(ofFirst.servers()).extracting(ServerInfo::id, ServerInfo::zone).containsExactlyInAnyOrder(
                tuple(address(0).id(), "zone-0"), tuple(address(1).id(), "zone-1"), tuple(address(2).id(), "zone-2"));
        assertThat(storesOf(0, false).servers()).extracting(ServerInfo::id).containsExactly(address(0).id());
    }

    @Test
    void a_directory_cannot_see_or_delete_the_pieces_of_another() {
        ByteStore ofSecond = storesOf(1, true).open(address(1));
        UUID key = UUID.randomUUID();
        store().put(key, bytes(7));

        assertThat(keys(ofSecond)).isEmpty();
        assertThat(ofSecond.get(key)).isEmpty();
        ofSecond.delete(key);

        assertThat(store().get(key)).contains(bytes(7));
    }

    @Test
    void deletes_a_piece_only_with_its_directorys_current_signature() {
        DirectorySigner old = newDirectory();
        DirectorySigner restored = new DirectorySigner(old.key(), 2);
        byte[] key = new byte[16];
        byte[] otherKey = bytes(16);
        String count = "SELECT count(*) FROM apidrive.piece_data WHERE directory = '" + old.key().id().uuid() + "'";
        call("put-piece", old, key, bytes(7));
        call("delete-piece", old, otherKey, sign(restored, Purpose.PIECE_DELETION, otherKey));

        for (byte[] signature : List.of(sign(old, Purpose.PIECE_DELETION, key), sign(restored, Purpose.RELEASE, key),
                sign(restored, Purpose.PIECE_DELETION, otherKey), sign(newDirectory(), Purpose.PIECE_DELETION, key))) {
            assertThatThrownBy(() -> call("delete-piece", old, key, signature)).isInstanceOfSatisfying(
                    ProblemException.class, refused -> assertThat(refused.problem()).isEqualTo(Problem.FORBIDDEN));
        }
        assertThatThrownBy(() -> call("delete-piece", old, key, new byte[0])).isInstanceOf(ProblemException.class);
        assertThat(database(1).number(count)).isOne();

        call("delete-piece", old, key, sign(restored, Purpose.PIECE_DELETION, key));
        assertThat(database(1).number(count)).isZero();
    }

    @Test
    void a_drain_refuses_new_pieces_and_waits_for_the_last_one() {
        TestClient admin = adminSession(network.node(1));
        keys(store()).forEach(store()::delete);
        admin.json("PUT", "network/state", "State", "draining");
        try {
            await().until(() -> drain(admin).get("Done", Boolean.class).orElseThrow());
            assertThatThrownBy(() -> store().put(UUID.randomUUID(), bytes(7))).isInstanceOfSatisfying(
                    ProblemException.class, refused -> assertThat(refused.problem()).isEqualTo(STORE_FULL));
            assertThat(storesOf(1, true).servers().get(0)).returns(true, ServerInfo::isLeaving)
                    .matches(server -> server.state() != AnnouncedState.ACTIVE);
            UUID key = UUID.randomUUID();
            storesOf(1, true).open(address(1)).put(key, bytes(7));  // its table ignores the state

            assertThat(drain(admin).get("Done", Boolean.class)).contains(false);
            assertThat(drain(admin).number("PiecesLeft")).hasValue(1);

            storesOf(1, true).open(address(1)).delete(key);
            await().until(() -> drain(admin).get("Done", Boolean.class).orElseThrow());
        } finally {
            admin.json("PUT", "network/state", "State", "active");
        }
    }

    @Test
    void refuses_calls_that_are_too_short_or_too_long() {
        for (String route : List.of("put-piece", "get-piece", "delete-piece", "list-pieces", "piece-usage")) {
            assertThat(refusal(route, 15)).as(route).isEqualTo(MALFORMED);
        }
        assertThat(refusal("put-piece", 32)).as("no data").isEqualTo(MALFORMED);
        assertThat(refusal("get-piece", 33)).isEqualTo(TOO_LARGE);
    }

    @Test
    void a_node_of_an_open_network_has_no_routes_for_pieces() {
        try (TestNode open = TestNode.start()) {
            assertThat(post(open.uri("/api/peer/put-piece"))).isEqualTo(404);
        }
        assertThat(post(network.node(1).uri("/api/peer/put-piece"))).isEqualTo(403);
    }

    /** Returns the problem with which the second node answers a signed call of this size. */
    private static Problem refusal(String route, int bytes) {
        return catchThrowableOfType(ProblemException.class, () -> OPENED.get(0).client().call(
                new NodeId(address(1).id()), network.node(1).uri(""), "/api/peer/" + route,
                List.of(ByteBuffer.allocate(bytes)), MAX_WAIT, 0)).problem();
    }

    private static void call(String route, DirectorySigner directory, byte[] key, byte[] rest) {
        byte[] body = new Packer().putId(directory.key().id()).putRaw(key).putRaw(rest).toBytes();
        OPENED.get(0).client().call(new NodeId(address(1).id()), network.node(1).uri(""), "/api/peer/" + route,
                List.of(ByteBuffer.wrap(body)), MAX_WAIT, 0);
    }

    private static byte[] sign(DirectorySigner directory, Purpose purpose, byte[] key) {
        return DirectorySignature.sign(directory, purpose, key).encoded();
    }

    private static DirectorySigner newDirectory() {
        return new DirectorySigner(NodeKey.generate(new SecureRandom()), 1);
    }

    private static int post(URI url) {
        return TestClient.of(url).post("").status();
    }

    private static Document drain(TestClient admin) {
        return admin.get("network/repair").document().get("Drain", Document.class).orElseThrow();
    }

    /** Returns the stores as another WAR on the database of this node would see them now. */
    private static ServerStores storesOf(int node, boolean isClosed) {
        NodeConfig config = ConfigReader.read(Settings.of(new Properties(),
                Map.of("APIDRIVE_ZONE", "zone-" + node, "APIDRIVE_ALLOW_PRIVATE_PEERS", "true",
                "APIDRIVE_DATA", "target/no-embedded-database", "APIDRIVE_OPEN_NETWORK", Boolean.toString(!isClosed),
                "APIDRIVE_MASTER_KEY_FILE", TestNode.MASTER_KEY_FILE.toString(),
                "APIDRIVE_NETWORK_KEY_FILE", isClosed ? keyFile.toString() : "")));
        Database database = new Database(database(node).runner());
        DirectoryLocation unused = new DirectoryLocation(config,
                ConnectionPools.ofContainer(database(node).runner(), database(node).owner()), false, false);
        NodeKeys keys = NodeKeys.read(config);
        Activity activity = new Activity(System::nanoTime);
        NodeContext context = new NodeContext(config, keys, database,
                new DirectoryModule(config, keys, database, unused, activity),
                new Spaces(database), new ExternalDisk(), new DatabaseClock(database), new LeaseClock(database),
                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT), new HealthChecks("test", () -> true), activity);
        MembershipModule peers = new MembershipModule(context, "test", () -> LoadReport.NONE);
        OPENED.add(peers);
        return new ServerStores(new PieceTable(database, context.disk(), config.chunks().slots(), () -> true),
                () -> DIRECTORIES.get(node), peers.membership(), peers.view(), peers.client());
    }

    private static StoreAddress address(int node) {
        UUID id = UUID.fromString(database(node).texts("SELECT id FROM apidrive.node").get(0));
        return new StoreAddress(id, StoreKind.SERVER, Map.of());
    }

    private static TestDatabase database(int node) {
        return network.node(node).database();
    }
}
