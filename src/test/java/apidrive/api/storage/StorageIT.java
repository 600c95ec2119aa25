package apidrive.api.storage;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.allowStores;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.chunked;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.client.Cli;
import apidrive.common.health.Result;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.space.Spaces;
import apidrive.piece.SpaceStorage;
import apidrive.piece.cloud.TestBucket;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes for policies and stores, and {@code apidrive storage}, with real buckets and WebDAV folders. */
class StorageIT {
    private static final String STORAGE = "/api/drive/storage/";
    private static final byte[] DATA = random(100_000);

    @TempDir
    private static Path folder;
    private static TestNode node;
    private static TestBucket bucket;
    private static TestClient admin;
    private static TestClient ada;
    private static Path loginPassword;

    @BeforeAll
    static void start() throws IOException {
        loginPassword = file(PASSWORD);
        node = TestNode.start(TestBucket.SETTINGS);
        allowStores(node, true);
        bucket = new TestBucket(node);
        admin = administrator(node);
        ada = invite(admin, "ada");
        await(() -> assertThat(stores(ada, "ada")).hasSize(1));  // the row of the server
    }

    @BeforeEach
    void renewSignIn() {
        TestAccounts.setSignInAge(node, "ada", Duration.ZERO);
    }

    @AfterAll
    static void stop() {
        bucket.close();
        node.close();
    }

    @Test
    void a_lone_server_does_not_claim_three_copies() {
        Document status = status(ada, "ada");

        assertThat(status.text("State")).hasValue("unprotected");
        assertThat(status.text("Summary").orElseThrow()).startsWith("Files are stored as 1 copy on this server.");
    }

    @Test
    void copies_on_servers_are_the_copies_setting_of_the_space() {
        TestClient ben = invite(admin, "ben");

        ben.ok("PUT", STORAGE + "spaces/ben/policy", "Location", "servers", "Copies", 5);
        assertThat(ben.ok("GET", "/api/drive/account/spaces/ben").number("Copies")).hasValue(5);
        ben.ok("PUT", "/api/drive/account/spaces/ben", "Copies", 2);

        assertThat(policy(status(ben, "ben")).number("ParityPieces")).hasValue(1);
    }

    @Test
    void the_status_counts_with_the_copies_that_older_files_have() {
        TestClient finn = invite(admin, "finn");
        Database runner = new Database(node.database().runner());
        SpaceStorage onFiveServers = new SpaceStorage(runner, new Spaces(runner),
                new SpaceStorage.Network(3, () -> 5, () -> Result.OK));
        Caller caller = new Caller("test", "", true, Optional.empty(), Optional.empty(), List.of());
        String settings = "/api/drive/account/spaces/finn";
        finn.ok("PUT", settings, "Copies", 1);  // the space is empty, so this leaves no trace
        finn.ok("PUT", settings, "Copies", null);
        finn.write(FILES + "finn/a", chunked("a"));

        finn.ok("PUT", settings, "Copies", 5);
        assertThat(onFiveServers.status("finn", caller).summary())
                .isEqualTo("New files are stored as 5 copies on the servers. "
                        + "All files survive the loss of any 2 servers.");

        finn.ok("PUT", settings, "Copies", 1);
        finn.write(FILES + "finn/b", chunked("b"));
        finn.ok("PUT", settings, "Copies", 3);
        assertThat(onFiveServers.status("finn", caller).summary()).endsWith("Some files have no spare copy.");
    }

    @Test
    void erasure_coding_defaults_to_four_plus_two_pieces() {
        TestClient cleo = invite(admin, "cleo");
        Stream.of("a", "b", "c", "d", "e").forEach(name -> bucket.addTo(cleo, "cleo", name));
        String url = STORAGE + "spaces/cleo/policy";
        assertThat(cleo.json("PUT", url, "Location", "clouds").text())
                .contains("too-few-stores", "this needs 6, and the space can use 5");
        bucket.addTo(cleo, "cleo", "f");

        Document policy = policy(cleo.ok("PUT", url, "Location", "clouds"));

        assertThat(policy.members().toString())
                .isEqualTo("{Location=clouds, DataPieces=4, ParityPieces=2, MinBytes=1048576, MinAge=P0D}");
        assertThat(policy(cleo.ok("PUT", url, "Location", "clouds", "MinAge", "PT12H")).text("MinAge"))
                .hasValue("PT12H");
    }

    @ParameterizedTest
    @CsvSource({"Location,moon", "Copies,9", "Copies,0", "DataPieces,2", "MinBytes,-1", "MinAge,soon", "MinAge,-P1D",
        "MinAge,P99999D", "Copys,2"})
    void refuses_a_malformed_policy(String member, String value) {
        assertThat(ada.json("PUT", STORAGE + "spaces/ada/policy", "Location", "servers", "Copies", 1, member,
                value.matches("-?\\d") ? (Object) Integer.valueOf(value) : value).status()).isEqualTo(400);
    }

    @Test
    void others_can_neither_see_nor_change_the_storage_of_a_space() {
        UUID store = bucket.addTo(invite(admin, "dora"), "dora", "private");

        for (String space : List.of("dora", "public", "unknown")) {
            String url = STORAGE + "spaces/" + space;
            assertThat(ada.status("GET", url)).as(space).isIn(400, 404);
            assertThat(ada.with("Content-Type", "application/json").write(url + "/policy",
                    "{\"Location\":\"servers\",\"Copies\":1}")).isIn(400, 404);
        }
        for (String url : List.of("spaces/dora/stores/", "spaces/ada/stores/")) {
            assertThat(ada.json("DELETE", STORAGE + url + store).status()).isEqualTo(404);
            assertThat(ada.json("POST", STORAGE + url + store + "/verify").status()).isEqualTo(404);
        }
        // The server may close the connection after this answer, and the client repeats only a GET.
        assertThat(ada.status("GET", STORAGE + "spaces/%00")).isIn(400, 404);
        assertThat(ada.read(STORAGE + "spaces/ada")).doesNotContain(store.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"token", "app-password", "access-key"})
    void a_stolen_credential_changes_no_store_policy_or_setting(String kind) {
        TestClient owner = invite(admin, kind);
        UUID store = bucket.addTo(owner, kind, "own");
        TestClient thief = owner.signedOut().basic(credential(owner, kind));
        String space = STORAGE + "spaces/" + kind;

        assertThat(List.of(thief.json("POST", STORAGE + "clouds", bucket.request("Space", kind, "Name", "stolen")),
                thief.json("POST", STORAGE + "members", "Name", "stolen"),
                thief.json("DELETE", space + "/stores/" + store),
                thief.json("PUT", space + "/policy", "Location", "clouds", "Copies", 1),
                thief.json("PUT", "/api/drive/account/spaces/" + kind, "HistoryDays", 1),
                thief.postJson("/api/v1/me/options/", "{\"raid_replicas\": 0}")))
                .allMatch(reply -> reply.status() == 403 && reply.text().contains("sign in with your password"));
        assertThat(thief.read(space)).contains("\"own\"", "\"Location\":\"servers\"");
    }

    @Test
    void only_administrators_add_stores_unless_they_allow_it() {
        TestClient gus = invite(admin, "gus");
        UUID earlier = bucket.addTo(gus, "gus", "earlier");
        allowStores(node, false);
        try {
            assertThat(List.of(gus.json("POST", STORAGE + "clouds", bucket.request("Space", "gus", "Name", "new")),
                    gus.json("POST", STORAGE + "members", "Name", "new")))
                    .allMatch(reply -> reply.status() == 403 && reply.text().contains("only administrators add"));
            assertThat(status(gus, "gus").get("MayAddStores")).contains(false);

            bucket.addTo(admin, "gus", "by an administrator");
            gus.ok("DELETE", STORAGE + "spaces/gus/stores/" + earlier);
        } finally {
            allowStores(node, true);
        }
    }

    @Test
    void only_administrators_see_the_settings_and_errors_of_a_shared_store() {
        String id = admin.ok("POST", STORAGE + "clouds", bucket.request("IsShared", true, "Name", "common"))
                .text("Id").orElseThrow();
        await(() -> {  // the first health check may clear the error again
            node.database().execute("UPDATE directory.store SET failing_since = now(), error = 'inside' "
                    + "WHERE name = 'common'");
            assertThat(ada.read(STORAGE + "spaces/ada")).contains("common", "failing")
                    .doesNotContain("inside", bucket.name());
            assertThat(admin.json("GET", STORAGE + "shared").text()).contains("inside", bucket.name())
                    .doesNotContain(bucket.s3().key().secretAccessKey());
        });

        assertThat(ada.status("DELETE", STORAGE + "spaces/ada/stores/" + id)).isEqualTo(404);
        assertThat(ada.status("POST", STORAGE + "spaces/ada/stores/" + id + "/verify")).isEqualTo(404);
        admin.ok("POST", STORAGE + "shared/" + id + "/verify");
        admin.ok("DELETE", STORAGE + "shared/" + id);
        await(() -> assertThat(admin.read(STORAGE + "shared")).isEqualTo("[]"));
    }

    @Test
    void the_command_adds_uses_verifies_and_removes_stores() throws IOException {
        TestClient eve = invite(admin, "eve");
        Path token = file(eve.ok("POST", "/api/drive/account/credentials", "Kind", "token", "Name", "cli")
                .text("Secret").orElseThrow());
        Path password = file(ada.ok("POST", "/api/drive/account/credentials", "Kind", "app-password", "Name", "nas")
                .text("Secret").orElseThrow());
        eve.put(FILES + "eve/data", DATA);
        try (TestBucket own = new TestBucket(node)) {
            storage(token, "add-s3", "my bucket", "--url", own.url(), "--bucket", own.name(), "--access-key",
                    own.s3().key().accessKeyId(), "--secret-key-file", file(own.s3().key().secretAccessKey()));
            assertThat(run(token, "--space", "team", "policy", "clouds", "--copies", 1).err())
                    .contains("write the options after 'policy'");
            assertThat(run(token, "policy", "clouds", "--pieces", "1+1").err()).contains("too few cloud stores");
            assertThat(storage(token, "policy", "clouds", "--copies", 1)).contains("1 copy in your cloud storage");
            await(() -> assertThat(storage(token)).contains("Files are stored as 1 copy in your cloud")
                    .containsPattern("s3 +working +100 kB +- +- +my bucket"));

            storage(token, "add-webdav", "nas", "--url", node.uri("/dav/ada/"), "--user", "ada", "--password-file",
                    password);
            storage(token, "remove", "my bucket");
            await(() -> assertThat(storage(token)).containsPattern("webdav +working +100 kB"));
            assertThat(run(token, "verify", "my bucket").err()).contains("you have no store 'my bucket'");
            assertThat(eve.get(FILES + "eve/data").bytes()).isEqualTo(DATA);

            String pieces = FILES + "ada/apidrive-" + storeId(eve, "nas") + "/";
            assertThat(ada.status("DELETE", pieces + "?recursive")).isEqualTo(204);
            storage(token, "verify", "nas");
            await(() -> assertThat(storage(token, "--json")).contains("\"State\":\"unreadable\""));
        }
    }

    private static String storeId(TestClient owner, String name) {
        return stores(owner, "eve").stream().filter(store -> store.text("Name").orElseThrow().equals(name))
                .findFirst().flatMap(store -> store.text("Id")).orElseThrow();
    }

    private static Path file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "secret", ""), text + "\n");
    }

    private static String storage(Path token, Object... arguments) {
        Cli.Run run = run(token, arguments);
        assertThat(run.code()).as(run.err()).isZero();
        return run.out();
    }

    private static Cli.Run run(Path token, Object... arguments) {
        boolean isChange =
                Stream.of("add-s3", "add-webdav", "policy", "remove").anyMatch(List.of(arguments)::contains);
        return Cli.run(Stream.of(List.of("storage"), List.of(arguments),
                isChange ? List.of("--login-password-file", loginPassword) : List.of(),
                List.of("--server", node.uri(""), "--token-file", token)).flatMap(List::stream).toArray());
    }

    private static Document status(TestClient person, String space) {
        return person.ok("GET", STORAGE + "spaces/" + space);
    }

    private static List<Document> stores(TestClient person, String space) {
        return status(person, space).documents("Stores");
    }

    private static Document policy(Document status) {
        return status.get("Policy", Document.class).orElseThrow();
    }

    private static void await(ThrowingRunnable assertion) {
        Awaitility.await().untilAsserted(assertion);
    }
}
