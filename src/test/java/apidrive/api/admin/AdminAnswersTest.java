package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminApi;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.linkToken;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.zip.ZipInputStream;

import apidrive.app.TestNode;
import apidrive.backup.TestBackups;
import apidrive.cluster.membership.PeerTable;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.Profile;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.directory.dumps.catalog.CatalogItem;
import apidrive.testing.OpenApi;
import apidrive.testing.Reply;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.DefaultLocale;

/** The responses of {@code /api/admin} match the OpenAPI document; the client validates each. */
class AdminAnswersTest {
    private static TestNode node;
    @TempDir
    private static Path backups;
    private static Announcement dead;
    private TestClient admin;

    @BeforeAll
    static void start() {
        TestDatabase database = TestDatabase.migrated();
        Profile gone = new Profile(URI.create("http://127.0.0.1:1"), "", "", 1, 1, false, AnnouncedState.LEFT, "1");
        dead = Announcement.sign(NodeKey.generate(new SecureRandom()), "default", gone, 1);
        new PeerTable(new Database(database.runner()))
                .save("default", List.of(new Member(dead, ObservedState.DEAD, Duration.ZERO,
                Optional.empty(), Optional.empty(), false)), List.of());
        node = TestNode.start(database, Map.of("allow-private-peers", "true", "open-network", "false",
                "backup-folders", backups.toString()));
    }

    @AfterAll
    static void stop() {
        node.close();
        node.database().close();
    }

    @BeforeEach
    void signIn() {
        admin = adminSession(node);
    }

    @Test
    void every_operation_is_answered_as_described() throws IOException {
        String chunk = store("described");
        Document client = new Document().with("Client", "192.0.2.7");
        Awaitility.await().until(() -> !admin.get("history").documents().isEmpty());

        Set<String> done = new TreeSet<>(Set.of("events"));  // covered by the next test
        for (String path
                : List.of("session", "tokens", "node", "slots", "settings", "history", "jobs", "chunks?limit=1",
                "chunks?id=" + chunk.substring(0, 3), "database", "network/repair", "network/partitions",
                "network/heal", "shares", "storage", "health", "directory",
                "network/risk", "network/unreachable-owners", "files", "spaces", "files/public", "hifadhi", "changes",
                "changes.csv", "reads", "reads.csv", "search", "ldap", "shares/old-links", "brand",
                "brand/shades/ffcc00")) {
            done(done, admin.get(path));
        }
        done(done, admin.head("events"));
        done(done, TestAdmin.signIn(admin, linkToken(node)));
        done(done, admin.json("POST", "links", "Name", "for Ada"));
        Document token = done(done, admin.json("POST", "tokens", "Name", "nightly")).document();
        done(done, adminApi(node).bearer(token.text("Token").orElseThrow()).get("session"));
        done(done, admin.get("tokens"));
        done(done, admin.delete("tokens/" + admin.get("tokens").documents().get(0).text("Id").orElseThrow()));
        done(done, admin.post("jobs/expiry/run"));
        done.add(OpenApi.operation(admin.post("directory/switch").is(409)));  // a lone node has no standby
        done(done, admin.post("network/sync"));
        done(done, admin.post("network/scrub"));
        done(done, admin.post("network/release"));
        done(done, admin.json("POST", "clock/confirm", "Now", Instant.now().toString()));
        done(done, admin.json("PUT", "limits", client.with("Chunks", 5)));
        done(done, admin.json("PUT", "limits", client.with("Chunks", null)));
        done(done, admin.json("PUT", "brand", "Name", "Example Cloud"));
        done(done, admin.get("clients"));
        done(done, admin.get("strangers"));
        done(done, admin.delete("strangers/192.0.2.7"));
        done(done, admin.delete("limits?client=192.0.2.7"));
        done(done, admin.get("dtfc/methods"));
        done(done, admin.json("PUT", "dtfc/methods/put", "Off", false));
        done(done, admin.get("dtfc/tombstones/" + "0f".repeat(64)));
        done(done, admin.json("PUT", "dtfc/tombstones/" + "0f".repeat(64), "Status", 404));
        done(done, admin.delete("dtfc/tombstones/" + "0f".repeat(64)));
        done(done, admin.post("dtfc/purge"));
        for (String part : List.of("files", "objects", "chunks", "slots")) {
            done(done, admin.json("POST", "fsck", "Part", part, "After", "", "Repair", true));
        }
        assertThat(TestClient.of(node).post("/blob/described", new byte[1]).status()).isEqualTo(200);
        done(done, admin.delete("sos/described"));
        done(done, admin.post("chunks/" + chunk + "/renew"));
        done(done, admin.call("PUT", "blocks/" + chunk, null));
        done(done, admin.get("blocks"));
        done(done, admin.delete("blocks/" + chunk));
        String root = putFile("described.txt", "an object that is described");
        backUp(done);
        importOnePerson(done);
        done(done, admin.get("objects/" + root));
        done(done, admin.get("objects/" + root + "/copies"));
        done(done, admin.delete("objects/" + root));
        done(done, admin.delete("files/public?path=described.txt"));
        done(done, admin.delete("strangers"));
        done(done, admin.get("network"));
        done(done, admin.json("POST", "network/join", "Urls", List.of(node.uri("").toString(), "http://127.0.0.1:1")));
        done(done, admin.json("PUT", "network/state", "State", "read-only"));
        assertThat(admin.get("node").document().text("State")).contains("read-only");
        admin.ok("PUT", "network/state", "State", "active");
        done(done, admin.delete("network/servers/" + dead.id()));
        done(done, admin.post("join-tokens"));
        done(done, admin.get("master-key"));
        done(done, admin.get("policy"));
        done(done, admin.json("PUT", "policy", "DefaultQuota", null));
        done(done, admin.post("master-key/saved"));
        done(done, admin.post("shares/old-links/end"));
        // No LDAP server runs here.
        for (String route : List.of("PUT ldap", "POST ldap/test", "POST ldap/people", "POST ldap/confirm")) {
            done.add(OpenApi.operation(admin.json(route.split(" ")[0], route.split(" ")[1], "Url", "none").is(400)));
        }
        done(done, admin.get("audit"));
        done(done, admin.delete("session"));

        assertThat(done).isEqualTo(OpenApi.operations("administration"));
    }

    @Test
    void events_are_samples() throws Exception {
        try (InputStream stream = events()) {
            admin.post("jobs/history/run");
            String data = new BufferedReader(new InputStreamReader(stream, UTF_8)).lines()
                    .filter(line -> line.startsWith("data: ")).findFirst().orElseThrow();
            assertThat(OpenApi.validate("Sample", data.substring("data: ".length()))).isEmpty();
        }
    }

    @Test
    void a_disconnect_ends_the_stream_without_logging() throws Exception {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        Handler handler = new StreamHandler(log, new SimpleFormatter());
        Logger jaxRs = Logger.getLogger("org.glassfish.jersey");
        jaxRs.addHandler(handler);
        try {
            events().close();
            Awaitility.await().until(() -> {
                admin.post("jobs/history/run");  // only a write notices the disconnect
                return !isStreaming();
            });
        } finally {
            jaxRs.removeHandler(handler);
        }
        handler.flush();
        assertThat(log.toString(UTF_8)).isEmpty();
    }

    @Test
    void rejects_invalid_network_requests_as_documented() {
        for (Document wrong : List.of(new Document(), new Document().with("Urls", List.of()),
                new Document().with("Urls", "http://one.example"), new Document().with("Urls", List.of(7)),
                new Document().with("Urls", List.of("ftp://one.example")))) {
            assertThat(admin.json("POST", "network/join", wrong).status()).isEqualTo(400);
        }
        assertThat(admin.json("PUT", "network/state", "State", "dead").status()).isEqualTo(400);
        assertThat(admin.delete("network/servers/nonsense").status()).isEqualTo(400);
        assertThat(admin.delete("network/servers/00000000-0000-8000-8000-000000000001").status()).isEqualTo(404);
    }

    @Test
    void rejects_malformed_parameters_and_clamps_the_limit() {
        store("one");
        store("two");
        for (String path
                : List.of("chunks?limit=many", "audit?limit=1.5", "audit?before=yesterday", "chunks?after=nonsense",
                "files/public?limit=all", "files/public?after=%00", "files/public?path=../", "objects/nonsense",
                "objects/" + putFile("range.txt", "range") + "/copies?from=2")) {
            assertThat(admin.get(path).status()).as(path).isEqualTo(400);
        }
        assertThat(admin.get("audit?limit=0").documents()).hasSize(1);
        assertThat(admin.get("audit?limit=99999999999").documents()).isNotEmpty();
    }

    @Test
    void treats_a_missing_body_as_empty_and_requires_json() {
        assertThat(admin.post("session").status()).isEqualTo(401);
        for (String path : List.of("tokens", "links")) {
            assertThat(admin.post(path).status()).as(path).isEqualTo(400);
            assertThat(admin.post(path, "{\"Name\":\"x\"}", "Content-Type", "text/plain").status()).as(path)
                    .isEqualTo(415);
            assertThat(admin.post(path, "{\"Name\":\"x\"}").status()).as(path + " of no type").isEqualTo(415);
        }
        assertThat(admin.call("PUT", "limits", null).status()).isEqualTo(400);
    }

    @Test
    void fsck_rejects_an_unknown_part_or_invalid_cursor() {
        assertThat(admin.post("fsck").status()).isEqualTo(400);
        for (String[] wrong : new String[][] {{"files", "nonsense"}, {"objects", "5:nonsense/files/a"},
            {"chunks", "nonsense"}, {"names", ""}}) {
            assertThat(admin.json("POST", "fsck", "Part", wrong[0], "After", wrong[1]).status())
                    .as(wrong[1]).isEqualTo(400);
        }
    }

    @Test
    void a_missing_limit_does_not_mean_unlimited() {
        assertThat(admin.json("PUT", "limits", "Client", "192.0.2.8", "Chunk", 5).status()).isEqualTo(400);
    }

    @Test
    @DefaultLocale("tr-TR")
    void responses_do_not_depend_on_the_locale() {
        assertThat(admin.get("settings").status()).isEqualTo(200);
    }

    private void backUp(Set<String> done) throws IOException {
        String hold = "backup/holds/" + done(done, admin.post("backup/holds")).document().text("Id").orElseThrow();
        done(done, admin.call("PUT", hold, null));
        Reply snapshot = done(done, admin.get("backup/snapshot"));
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(snapshot.bytes()))) {
            while (!zip.getNextEntry().getName().equals("catalog")) {
                zip.closeEntry();
            }
            String item = new String(zip.readAllBytes(), UTF_8).lines().findFirst().orElseThrow();
            done(done, admin.post("backup/segments/0", item, "Content-Type", "text/plain"));
            done(done, admin.get("backup/names/" + CatalogItem.parse(item).pin()));
        }
        done(done, admin.delete(hold));
        done(done, admin.json("POST", "backup/results", "Failure", "The disk is full."));
        done(done, admin.json("PUT", "backup-plan", "Maker", "schedule", "Target", TestBackups.folder(backups)));
        TestBackups.awaitBackup(admin);
        done(done, admin.post("backup-plan/runs"));
        TestBackups.awaitBackup(admin);
        done(done, admin.get("backup-plan"));
        done(done, admin.get("restore-points"));
        done(done, admin.get("restore-points/1/files?path=public/"));
        done(done, admin.json("POST", "restore-points/1/restores", "Path", "sos/", "Into", "public/"));
        done(done, admin.get("restore-points/restores"));
    }

    /** Uses another node, so that this one stays without accounts. */
    private static void importOnePerson(Set<String> done) {
        try (TestNode target = TestNode.start()) {
            TestClient operator = adminSession(target).under("/api/admin/import/");
            done(done, operator.json("PUT", "people/oc1/account", "Id", "ada", "Name", "ada", "DisplayName", "Ada"));
            done(done, operator.json("PUT", "people/oc1/quota", "Id", "ada", "Quota", 1_000));
            done(done, operator.json("PUT", "people/oc1/devices", "Id", "ada", "Secret", "old", "Devices",
                    List.of(new Document().with("Name", "Laptop").with("Hash", "0f".repeat(64)))));
            done(done, operator.get("people/oc1"));
            done(done, operator.json("POST", "files/oc1/ada/2/place", "Path", "a/", "Place", "1/a"));
            done(done, operator.put("files/oc1/ada/3?path=a/b&place=2/b&state=1&modified=1", "bytes"));
            done(done, operator.get("files/oc1/ada"));
            done(done, operator.json("POST", "files/oc1/ada/3/trash", "Path", "a/b", "Place", ""));
            done(done, operator.json("POST", "sharing", "Instance", "oc1", "Items",
                    List.of(new Document().with("Key", "team 4").with("Version", "").with("Name", "Company"))));
            done(done, operator.get("sharing?instance=oc1"));
            done(done, operator.get("sharing/mounts?account=ada"));
        }
    }

    private static Reply done(Set<String> operations, Reply answer) {
        assertThat(answer.status()).as(answer.toString()).isBetween(200, 299);
        operations.add(OpenApi.operation(answer));
        return answer;
    }

    /** Opens the maximum number of streams. Triggers samples, because only a write detects a closed earlier stream. */
    private static boolean isStreaming() {
        return Thread.getAllStackTraces().values().stream().flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().equals(HistoryResource.class.getName()));
    }

    private InputStream events() {
        HttpResponse<InputStream> stream = admin.open("events");
        assertThat(stream.statusCode()).isEqualTo(200);
        return stream.body();
    }

    @Test
    void answers_404_for_an_unknown_object() {
        for (String id : List.of("0b41d7a2-9a0d-8c1e-b1f4-5d6c7e8f9a0b", "0f".repeat(20), "0f".repeat(32),
                "0f".repeat(64))) {
            assertThat(admin.get("objects/" + id).status()).isEqualTo(404);
            assertThat(admin.get("objects/" + id + "/copies").status()).isEqualTo(404);
            assertThat(admin.delete("objects/" + id).status()).isEqualTo(404);
        }
    }

    /** Returns the root of a new file. */
    private static String putFile(String name, String text) {
        return TestClient.of(node).put("/api/drive/files/public/" + name, text, "Accept", "application/json").is(201)
                .document().text("Root").orElseThrow();
    }

    private static String store(String text) {
        TestClient.of(node).put("/api/drive/chunk", text).is(200);
        return Chunk.of(text.getBytes(UTF_8)).id().toString();
    }
}
