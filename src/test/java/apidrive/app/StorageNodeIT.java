package apidrive.app;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAdmin.adminSession;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import apidrive.common.wire.Document;
import apidrive.directory.base.secret.MasterKey;
import apidrive.http.route.Route;
import apidrive.http.route.RouteTable;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A full node, and a storage node that has joined it with the network key alone. */
class StorageNodeIT {
    private static final String NETWORK_KEY = "a key that the nodes of this test share";
    private static final String PRIVATE_FILE = "/api/drive/files/ada/diary";
    private static final String PRIVATE_TEXT = "dear diary, ";

    @TempDir
    private static Path folder;
    private static TestNode full;
    private static TestDatabase database;
    private static TestNode storage;
    private static TestClient web;
    private static TestClient admin;
    private static TestClient ada;
    private static String fullUrl;

    @BeforeAll
    static void start() throws IOException {
        Map<String, String> settings =
                new HashMap<>(TestNetwork.closed(Files.writeString(folder.resolve("key"), NETWORK_KEY)));
        full = TestNode.start(settings);
        fullUrl = full.uri("").toString();
        settings.putAll(Map.of("join", fullUrl, "master-key-file", folder.resolve("missing").toString()));
        database = TestDatabase.withPartitions().withoutDirectory();
        storage = TestNode.start(database, settings);
        web = TestClient.of(storage);
        await().until(() -> roles(full).size() == 2 && roles(storage).size() == 2);
        admin = administrator(full);
        ada = invite(admin, "ada");
        assertThat(ada.put(PRIVATE_FILE + "?ack=all", PRIVATE_TEXT.repeat(10_000)).status()).isEqualTo(201);
    }

    @AfterAll
    static void stop() {
        storage.close();
        database.close();
        full.close();
    }

    @Test
    void is_ready_and_listed_as_a_storage_node() {
        assertThat(web.get("/health/ready").status()).isEqualTo(200);
        assertThat(roles(full)).containsEntry(fullUrl, "full").containsEntry(storage.uri("").toString(), "storage");
        assertThat(adminSession(storage).get("jobs").text()).contains("\"heal\"")
                .doesNotContain("directory-lock", "\"trash\"", "\"objects\"", "piece-move");
    }

    @Test
    void the_full_node_warns_that_all_names_are_in_its_database() {
        TestClient admin = adminSession(full);

        await().untilAsserted(() -> assertThat(admin.read("health")).contains("are in the database of"));
    }

    @Test
    void stores_chunks_and_returns_public_bytes() {
        String id = web.put("/api/drive/chunk", "a chunk").document().text("Id").orElseThrow();
        String root = TestClient.of(full).put("/api/drive/object", "an object").document().text("Root").orElseThrow();

        assertThat(TestClient.of(full).get("/api/drive/chunk/" + id).text()).isEqualTo("a chunk");
        assertThat(web.get("/api/drive/object/" + root).text()).isEqualTo("an object");
    }

    @Test
    void refers_every_route_for_names_to_the_full_nodes() {
        assertThat(RouteTable.rows()).filteredOn(row -> row.has(Route.Flag.DIRECTORY)).allSatisfy(row ->
                assertThat(List.of("GET", "POST", "PUT")).allSatisfy(method ->
                        assertRefers(web.call(method, row.path().replace("*", "a"), null))));
        assertRefers(web.put("/api/drive/object", "an object"));
        assertRefers(web.delete("/api/drive/object/00000000-0000-8000-8000-000000000000"));
    }

    @Test
    void each_protocol_gets_its_own_form_of_error() {
        Document problem = web.get(PRIVATE_FILE).document();

        assertThat(problem.text("type")).contains("urn:apidrive:problem:storage-node");
        assertThat(problem.get("Servers")).contains(List.of(fullUrl));
        assertThat(assertRefers(web.get("/s3/bucket/key"))).contains("<Code>MisdirectedRequest</Code>");
        assertThat(assertRefers(web.post("/upload", "a blob"))).startsWith("{\"error\":");
        assertThat(assertRefers(web.get("/api/v1/me/?format=json"))).startsWith("{\"detail\":");
        assertThat(assertRefers(web.get("/drive/", "Accept", "text/html,application/xhtml+xml")))
                .contains("href=\"" + fullUrl + "/\"", "href=\"./../style.css\"");
    }

    @Test
    void the_network_key_opens_no_private_file_and_no_account() {
        assertRefers(ada.at(storage).get(PRIVATE_FILE));
        assertRefers(admin.at(storage).get("/api/admin/accounts"));
        assertThat(adminSession(storage).at(full).get("accounts").status()).isEqualTo(401);

        assertThat(database.texts("SELECT encode(data, 'hex') FROM apidrive.chunk_data")).hasSizeGreaterThan(2)
                .noneMatch(chunk -> chunk.contains(HexFormat.of().formatHex(PRIVATE_TEXT.getBytes(UTF_8))));
        assertThat(database.number("SELECT count(*) FROM pg_namespace WHERE nspname = 'directory'")).isZero();
        assertThat(full.directory().texts("SELECT encrypted_key FROM directory.identity")).singleElement()
                .satisfies(secret -> assertThat(new MasterKey(NETWORK_KEY.getBytes(UTF_8)).decrypt(secret)).isEmpty());
    }

    @Test
    void drains_but_the_machine_with_the_directory_does_not() {
        TestClient own = adminSession(storage);
        Reply refused = adminSession(full).json("PUT", "network/state", "State", "draining");

        assertThat(refused.status()).isEqualTo(403);
        assertThat(own.json("PUT", "network/state", "State", "draining").status()).isEqualTo(200);
        try {
            await().until(() -> own.get("network/repair").document().get("Drain", Document.class).orElseThrow()
                    .get("Draining", Boolean.class).orElseThrow());
            assertThat(own.get("node").document().text("State")).contains("draining");
        } finally {
            own.json("PUT", "network/state", "State", "active");
        }
    }

    /** Returns the text of the answer. */
    private static String assertRefers(Reply answer) {
        assertThat(answer.status()).as("%s", answer).isEqualTo(421);
        assertThat(answer.text()).contains(fullUrl);
        return answer.text();
    }

    private static Map<String, String> roles(TestNode node) {
        Map<String, String> roles = new HashMap<>();
        TestClient.of(node).get("/api/drive/servers").documents()
                .forEach(server -> roles.put(server.text("Url").orElseThrow(), server.text("Role").orElseThrow()));
        return roles;
    }
}
