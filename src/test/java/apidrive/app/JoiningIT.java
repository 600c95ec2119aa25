package apidrive.app;

import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.lock;
import static apidrive.testing.TestAccounts.removeInReview;
import static apidrive.testing.TestAdmin.adminSession;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import apidrive.backup.keys.JoinClient;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.transport.RequestSigner;
import apidrive.common.config.JoinToken;
import apidrive.common.config.KeyFile;
import apidrive.common.wire.Document;
import apidrive.directory.people.join.JoinGrant;
import apidrive.directory.people.join.JoinRequest;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.Thorough;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes join a drive with tokens, also after their disk was wiped. */
class JoiningIT {
    private static final String FILE = "/api/drive/files/public/hello";
    @TempDir
    private static Path folder;
    private static TestNode seed;
    private static TestClient admin;

    @BeforeAll
    static void start() {
        seed = TestNode.start(settings("seed", "network", "family", "partitions", "64", "ack", "1"));
        admin = adminSession(seed);
        TestClient.of(seed).put(FILE, "hello").is(201);
    }

    @AfterAll
    static void stop() {
        seed.close();
    }

    @Test
    void a_node_needs_only_a_token_and_restarts_with_or_without_it() throws IOException {
        String token = token("full");
        try (TestDatabase database = TestDatabase.withPartitions()) {
            for (String join : List.of(token, token, "")) {
                try (TestNode node = TestNode.start(database,
                        join.isEmpty() ? settings("second") : settings("second", "join", join))) {
                    await().until(() -> TestClient.of(node).get(FILE).text().equals("hello"));
                }
            }
        }
        assertThat(keys("second", "master")).isEqualTo(keys("seed", "master"));
        assertThat(admin.get("audit").text()).contains("create-join-token", "use-join-token").doesNotContain(token);
    }

    @Test
    void a_token_works_for_one_node_which_may_ask_again() throws IOException {
        String token = token("full");
        NodeKey node = nodeKey();

        redeem(token, node);  // the answer is lost

        assertThat(redeem(token, node).masterKeys()).isEqualTo(keys("seed", "master"));
        assertThatThrownBy(() -> redeem(token, nodeKey())).hasMessageContaining("has been used");
    }

    @Test
    void a_token_for_a_storage_node_yields_no_master_key() throws IOException {
        JoinGrant grant = redeem(token("storage"), nodeKey());

        assertThat(grant.networkKeys()).isEqualTo(keys("seed", "network"));
        assertThat(grant.masterKeys()).isEmpty();
    }

    @Test
    void expired_unknown_and_damaged_tokens_are_refused() {
        String expired = token("full");
        seed.directory().execute("UPDATE directory.join_token SET ends_at = ends_at - interval '1 hour'");
        assertThatThrownBy(() -> redeem(expired, nodeKey())).hasMessageContaining("has expired");

        seed.directory().execute("DELETE FROM directory.join_token");
        assertThatThrownBy(() -> redeem(expired, nodeKey())).hasMessageContaining("is unknown");
        assertThat(JoinToken.parse(expired.substring(0, expired.length() - 4))).isEmpty();
    }

    @Test
    void a_token_ends_with_a_review_or_the_lock_of_its_creator() {
        TestClient robbed = appoint(admin, "robbed");
        String reviewed = robbed.ok("POST", "join-tokens", "Role", "full").text("Token").orElseThrow();
        removeInReview(admin, "account=robbed&kind=join-token");
        String unused = robbed.ok("POST", "join-tokens", "Role", "full").text("Token").orElseThrow();

        lock(admin, "robbed");

        assertThatThrownBy(() -> redeem(reviewed, nodeKey())).hasMessageContaining("is unknown");
        assertThatThrownBy(() -> redeem(unused, nodeKey())).hasMessageContaining("has expired");
    }

    @Thorough
    @Test
    void an_administrator_gets_no_token_if_the_operator_has_turned_that_off() {
        try (TestNode node = TestNode.start(Map.of("network-key-file", TestNode.NETWORK_KEY_FILE.toString(),
                "remote-join-tokens", "false"))) {
            assertThat(appoint(adminSession(node), "fay").json("POST", "join-tokens", "Role", "full").is(403).text())
                    .contains("apidrive join-token");
        }
    }

    @Test
    void an_eavesdropper_can_neither_read_nor_redirect_nor_forge_the_answer() throws Exception {
        JoinToken token = JoinToken.parse(token("full")).orElseThrow();
        ECKey own = new ECKeyGenerator(Curve.P_256).generate();
        ECKey foreign = new ECKeyGenerator(Curve.P_256).generate();
        Document request = JoinRequest.sign(NodeKey.ofEncoded(token.key().bytes()), nodeKey(), own);

        Reply answer = TestClient.of(seed).json("POST", "/api/drive/join", request);

        JoinGrant grant = JoinGrant.decrypt(answer.ok(), own, token.directory());
        assertThat(answer.text()).doesNotContain(grant.masterKeys().get(0), grant.networkKeys().get(0));
        assertThatThrownBy(() -> JoinGrant.decrypt(answer.ok(), foreign, token.directory()))
                .hasMessageContaining("cannot be decrypted");
        assertThatThrownBy(() -> JoinGrant.decrypt(grant.encrypt(own, nodeKey()), own, token.directory()))
                .hasMessageContaining("not signed");
        TestClient.of(seed).json("POST", "/api/drive/join",
                request.with("AnswerKey", foreign.toPublicJWK().toJSONString())).is(400);
    }

    @Test
    void a_wiped_node_refuses_clients_until_it_joins_again() {
        String port = Integer.toString(Ports.next());
        try (TestNode lost = TestNode.start(settings("lost", "port", port, "join", token("full")))) {
            await().until(() -> servers().contains(lost.uri("") + "\""));
        }
        await().until(() -> TestClient.of(seed).read("/api/drive/servers?state=dead").contains(":" + port));
        try (TestDatabase empty = TestDatabase.withPartitions()) {
            try (TestNode wiped = TestNode.start(empty, settings("wiped", "port", port))) {
                await().until(() -> TestClient.of(wiped).get("/health/ready").status() == 503);
                assertThat(TestClient.of(wiped).get(FILE).is(503).text()).contains("--join TOKEN");
            }
            try (TestNode restarted = TestNode.start(empty, settings("wiped"))) {
                TestClient.of(restarted).put(FILE, "astray").is(503);
            }
            try (TestNode joined = TestNode.start(empty, settings("wiped", "port", port, "join", token("full")))) {
                await().until(() -> TestClient.of(joined).get(FILE).text().equals("hello"));
            }
        }
    }

    @Test
    void a_drive_with_data_ignores_stray_calls_and_refuses_a_token() {
        String token = token("full");
        try (TestDatabase database = TestDatabase.withPartitions()) {
            try (TestNode own = TestNode.start(database, settings("own"))) {
                TestClient client = TestClient.of(own);
                client.post("/api/peer/ping", "", RequestSigner.RECEIVER, UUID.randomUUID().toString(),
                        RequestSigner.SENDER, "A".repeat(43)).is(503);
                adminSession(own).ok("POST", "accounts", "Name", "ada");

                client.put(FILE, "mine").is(201);
                client.post("/api/peer/ping", "", RequestSigner.RECEIVER, UUID.randomUUID().toString(),
                        RequestSigner.SENDER, "A".repeat(43)).is(403);
                client.get(FILE).is(200);
            }
            assertThatThrownBy(() -> TestNode.start(database, settings("own", "join", token)))
                    .hasMessageContaining("already belongs to a drive");
        }
        assertThat(redeem(token, nodeKey()).network()).as("the token is still unused").isEqualTo("family");
    }

    private static Map<String, String> settings(String name, String... more) {
        Map<String, String> settings = new HashMap<>(Map.of("data", folder.resolve(name).toString(),
                "allow-private-peers", "true", "gossip-period", "PT0.2S"));
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return settings;
    }

    private static String token(String role) {
        return admin.ok("POST", "join-tokens", "Role", role).text("Token").orElseThrow();
    }

    private static JoinGrant redeem(String token, NodeKey node) {
        URI nowhere = URI.create("http://127.0.0.1:1");
        return new JoinClient(JoinToken.parse(token).orElseThrow(), node)
                .redeem(List.of(nowhere, seed.uri("")), Duration.ZERO);
    }

    private static String servers() {
        return TestClient.of(seed).read("/api/drive/servers");
    }

    private static NodeKey nodeKey() {
        return NodeKey.generate(new SecureRandom());
    }

    private static List<String> keys(String node, String name) throws IOException {
        return KeyFile.read(folder.resolve(node).resolve(name + ".key"));
    }
}
