package apidrive.directory.features.policy;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.common.brand.Brand;
import apidrive.common.wire.Document;
import apidrive.testing.Ports;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may use a drive: open until it is claimed, and the same on all nodes. */
class PolicyIT {
    private static final String POLICY = "/api/admin/policy";
    private static final String ACCOUNTS = "/api/admin/accounts";
    private static final String CHUNK = "/api/drive/chunk";
    private static final Map<String, String> CLOSED = TestNetwork.closed(TestNode.NETWORK_KEY_FILE);
    private static final byte[] LOGO =
            Arrays.copyOf(HexFormat.of().parseHex("89504e470d0a1a0a"), Brand.MAX_PICTURE_BYTES);
    private static final Document PRIVATE =
            new Document().with("PublicAccess", "none").with("OlderProtocols", List.of());

    @TempDir
    private Path folder;

    @Test
    void is_open_until_an_administrator_asks_for_a_private_drive() {
        try (TestNode node = TestNode.start(CLOSED)) {
            TestClient stranger = TestClient.of(node);
            TestClient admin = administrator(node);
            assertThat(admin.get(POLICY).document().get("IsClaimed")).contains(false);

            TestClient ada = invite(admin, "ada");

            assertThat(admin.get(POLICY).document().get("IsClaimed")).contains(true);
            stranger.put("/api/drive/files/public/note", "open").is(201);
            stranger.post("/blob/greeting", "good").is(200);
            String hash = stranger.put("/dtfc/note.txt", "kept").document().text("sha512").orElseThrow();

            admin.ok("POST", ACCOUNTS, "Name", "bob", "Policy", PRIVATE);

            assertThat(List.of(stranger.get("/api/drive/files/public/note").status(), stranger.write(CHUNK, "more"),
                    stranger.post("/blob/greeting", "evil").status(), stranger.delete("/" + hash).status(),
                    stranger.get("/blobs").status())).containsOnly(401);
            assertThat(List.of(ada.get("/blobs").status(), ada.get("/" + hash).status(),
                    ada.get("/api/v1/status").status(), ada.get("/api/filesystem/").status())).containsOnly(404);
            ada.put("/dav/ada/notes", "private").is(201);
            assertThat(List.of(ada.call("PROPFIND", "/dav/", null, "Depth", "1").text(),
                    ada.read("/api/drive/search?q=note"))).allMatch(text -> text.contains("ada"))
                    .noneMatch(text -> text.contains("public"));

            admin.ok("PUT", POLICY, "OlderProtocols", List.of("sos"));

            assertThat(ada.read("/blob/greeting")).isEqualTo("good");
            assertThat(ada.get("/" + hash).status()).isEqualTo(404);
            assertThat(admin.read("/api/admin/audit")).contains("change-policy");
        }
    }

    @Test
    void registration_and_the_default_quota_apply_at_once() {
        try (TestNode node = TestNode.start()) {
            TestClient admin = administrator(node);
            TestClient stranger = TestClient.of(node);
            invite(admin, "ada");
            stranger.json("POST", "/api/drive/registration", "Name", "eve", "Password", PASSWORD).is(403);

            admin.ok("PUT", POLICY, "Registration", true, "DefaultQuota", 5);

            TestClient eve = stranger.session(
                    stranger.json("POST", "/api/drive/registration", "Name", "eve", "Password", PASSWORD));
            admin.ok("POST", ACCOUNTS, "Name", "team", "IsGroup", true);
            assertThat(eve.write("/api/drive/files/eve/five", "12345")).isEqualTo(201);
            assertThat(eve.write("/api/drive/files/eve/one", "6")).isEqualTo(507);
            assertThat(admin.get("/api/admin/spaces/ada").document().get("Quota")).isEmpty();
            assertThat(admin.get("/api/admin/spaces/team").document().number("Quota")).hasValue(5);
            assertThat(admin.ok("PUT", POLICY, "Registration", false).number("DefaultQuota")).hasValue(5);
            assertThat(admin.ok("PUT", POLICY, "DefaultQuota", null).get("DefaultQuota")).isEmpty();
        }
    }

    @Test
    void a_refused_policy_creates_no_account() {
        try (TestNode node = TestNode.start()) {
            TestClient admin = administrator(node);

            admin.json("POST", ACCOUNTS, "Name", "ada", "Policy", PRIVATE).is(409);  // the network is open
            for (Document wrong : List.of(new Document().with("PublicAccess", "all"),
                    new Document().with("OlderProtocols", List.of("s3")), new Document().with("DefaultQuota", -1),
                    new Document().with("Registration", "yes"), new Document().with("IsClaimed", false))) {
                admin.json("POST", ACCOUNTS, "Name", "ada", "Policy", wrong).is(400);
            }

            assertThat(admin.get(ACCOUNTS).documents()).isEmpty();
        }
    }

    @Test
    void full_and_storage_nodes_follow_and_remember_a_change() {
        try (TestDatabase disk = TestDatabase.withPartitions().withoutDirectory()) {
            Map<String, String> settings;
            try (TestNode first = TestNode.start(CLOSED); TestNode second = first.startPeer(Map.of())) {
                settings = storageSettings(first);
                try (TestNode storage = TestNode.start(disk, settings)) {
                    assertThat(canRead(storage)).isTrue();

                    administrator(first).json("PUT", POLICY, PRIVATE).is(200);

                    assertThat(canRead(first)).isFalse();
                    await().until(() -> !canRead(second) && !canRead(storage));
                    administrator(second).ok("PUT", POLICY, "PublicAccess", "read");
                    await().until(() -> canRead(first) && canRead(storage));
                    administrator(first).ok("PUT", "/api/admin/brand", "Name", "Example Cloud", "Logo", LOGO);
                    await().until(() -> hasBrand(second) && hasBrand(storage));
                }
            }
            try (TestNode alone = TestNode.start(disk, settings)) {
                assertThat(canRead(alone)).isTrue();
                assertThat(hasBrand(alone)).isTrue();
                assertThat(TestClient.of(alone).write(CHUNK, "new")).isEqualTo(401);
            }
        }
    }

    @Test
    void a_joining_node_is_closed_and_not_ready_until_it_knows_the_policy() {
        Map<String, String> settings = new HashMap<>(CLOSED);
        settings.putAll(Map.of("join", "http://127.0.0.1:" + Ports.next(), "master-key-file", missingKey()));
        try (TestDatabase disk = TestDatabase.withPartitions().withoutDirectory()) {
            for (String join : List.of(settings.get("join"), "")) {  // a restart without the setting opens nothing
                settings.put("join", join);
                try (TestNode storage = TestNode.start(disk, settings)) {
                    assertThat(canRead(storage)).isFalse();
                    assertThat(TestClient.of(storage).get("/health/ready").is(503).text())
                            .contains("\"Policy\":\"down\"");
                }
            }
        }
        settings.put("join", "http://127.0.0.1:" + Ports.next());
        settings.put("public-access", "write");
        try (TestDatabase disk = TestDatabase.withPartitions().withoutDirectory();
                TestNode storage = TestNode.start(disk, settings)) {
            TestClient.of(storage).put(CHUNK, "a network of storage nodes needs no policy").is(200);
            TestClient.of(storage).get("/health/ready").is(200);
        }
    }

    @Test
    void a_full_node_is_not_ready_until_it_knows_the_policy() {
        try (TestDatabase disk = TestDatabase.withPartitions()) {
            disk.execute("REVOKE SELECT ON directory.policy FROM " + TestDatabase.RUNNER);
            try (TestNode node = TestNode.start(disk, Map.of())) {
                TestClient.of(node).get("/health/ready").is(503);

                disk.execute("GRANT SELECT ON directory.policy TO " + TestDatabase.RUNNER);

                await().until(() -> TestClient.of(node).get("/health/ready").status() == 200);
            }
        }
    }

    @Test
    void a_setting_wins_on_all_nodes_until_it_is_removed() {
        try (TestNode first = TestNode.start(CLOSED);
                TestDatabase disk = TestDatabase.withPartitions().withoutDirectory()) {
            TestClient admin = administrator(first);
            Map<String, String> settings = new HashMap<>(CLOSED);
            settings.putAll(first.directory().directorySettings());
            settings.putAll(Map.of("join", first.uri("").toString(), "port", Integer.toString(Ports.next()),
                    "public-access", "none"));
            try (TestNode second = TestNode.start(disk, settings)) {
                await().until(() -> !canRead(first) && admin.read(POLICY).contains(second.uri("").toString()));

                assertThat(admin.json("PUT", POLICY, "PublicAccess", "read").is(409).text())
                        .contains("APIDRIVE_PUBLIC_ACCESS");
            }
            admin.ok("PUT", POLICY, "Registration", true);
            assertThat(canRead(first)).as("while the node with the setting is down").isFalse();

            settings.remove("public-access");
            try (TestNode second = TestNode.start(disk, settings)) {
                await().until(() -> canRead(first) && canRead(second));
            }
        }
    }

    private Map<String, String> storageSettings(TestNode seed) {
        Map<String, String> settings = new HashMap<>(CLOSED);
        settings.putAll(Map.of("join", seed.uri("").toString(), "master-key-file", missingKey()));
        return settings;
    }

    private String missingKey() {
        return folder.resolve("missing").toString();
    }

    private static boolean hasBrand(TestNode node) {
        return TestClient.of(node).read("/admin/").contains("Example Cloud")
                && Arrays.equals(TestClient.of(node).get(Brand.LOGO).bytes(), LOGO);
    }

    private static boolean canRead(TestNode node) {
        return TestClient.of(node).get("/api/drive/slots").status() == 200;
    }
}
