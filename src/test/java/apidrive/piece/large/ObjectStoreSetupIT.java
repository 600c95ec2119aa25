package apidrive.piece.large;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.client.Cli;
import apidrive.common.wire.Document;
import apidrive.piece.cloud.TestBucket;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How settings name the object store, and what the drive says about it. */
class ObjectStoreSetupIT {
    private static final String STORE = "/api/drive/storage/object-store";
    private static final String FILM = FILES + "ada/film.mp4";
    private static final byte[] BYTES = random(2_400_000);

    private static TestNode host;

    private final TestBucket bucket = new TestBucket(host);

    @BeforeAll
    static void start() {
        host = TestNode.start();
    }

    @AfterEach
    void closeBucket() {
        bucket.close();
    }

    @AfterAll
    static void stop() {
        host.close();
    }

    @Test
    void a_node_starts_while_the_store_is_down_and_uses_it_later() {
        bucket.setDisabled(true);
        try (TestNode node = TestNode.start(bucket.objectStoreSettings())) {
            awaitProblem(node, "object-store-settings");
            upload(node);

            bucket.setDisabled(false);

            awaitFilmInStore(node);
            await().until(() -> result(node, "jobs").equals("ok"));
        }
    }

    @Test
    void no_request_changes_the_store_that_the_settings_name() {
        try (TestNode node = TestNode.start(bucket.objectStoreSettings())) {
            await().until(() -> status(node).get("Store").isPresent());
            String id = store(node).text("Id").orElseThrow();

            assertThatThrownBy(() -> bucket.useAsObjectStore(node)).hasMessageContaining("APIDRIVE_OBJECT_STORE_URL");
            administrator(node).delete(STORE).is(403);
            administrator(node).delete("/api/drive/storage/shared/" + id).is(403);
        }
    }

    @Test
    void files_stay_in_the_store_when_the_settings_are_wrong_or_gone() {
        try (TestDatabase database = TestDatabase.withPartitions(); TestBucket empty = new TestBucket(host)) {
            try (TestNode node = TestNode.start(database, bucket.objectStoreSettings())) {
                upload(node);
                awaitFilmInStore(node);
            }
            try (TestNode node = TestNode.start(database, empty.objectStoreSettings())) {
                awaitProblem(node, "not in this bucket");
            }
            try (TestNode node = TestNode.start(database, Map.of())) {
                assertThat(store(node).text("State")).hasValue("working");
                assertThat(status(node).number("OutgoingBytes")).hasValue(0);
                assertThat(administrator(node).get(FILM).bytes()).isEqualTo(BYTES);
                bucket.useAsObjectStore(node);
            }
        }
    }

    @Test
    void an_outage_is_one_problem_and_counts_no_pieces() {
        try (TestNode node = TestNode.start()) {
            bucket.useAsObjectStore(node);
            TestClient ada = upload(node);

            bucket.setDisabled(true);

            await().until(() -> result(node, "object-store").equals("critical"));
            assertThat(node.directory().number("SELECT count(*) FROM apidrive_view.incomplete_stripes")).isZero();
            Document space = ada.ok("GET", "/api/drive/storage/spaces/ada");
            assertThat(space.text("State")).hasValue("unreadable");
            assertThat(space.text("Summary").orElseThrow()).contains("until the object store works again");
            await().until(() -> List.of(result(node, "stores"), result(node, "pieces")).equals(List.of("ok", "ok")));
        }
    }

    @Test
    void cloudstrype_sees_one_more_cloud_with_one_copy() {
        try (TestNode node = TestNode.start(Map.of("protocols", "cloudstrype"))) {
            bucket.useAsObjectStore(node);
            TestClient ada = upload(node);

            assertThat(ada.read("/api/v1/me/clouds/")).contains("Object store", String.valueOf(BYTES.length));
            assertThat(ada.get("/api/v1/me/options/", "Accept", "application/json").text())
                    .contains("\"raid_replicas\":0");
            assertThat(ada.postJson("/api/v1/me/options/", "{\"raid_replicas\": 1}").is(400).text())
                    .contains("one copy");
        }
    }

    @Test
    void the_command_line_names_the_store(@TempDir Path folder) throws IOException {
        try (TestNode node = TestNode.start()) {
            bucket.useAsObjectStore(node);
            Path token = Files.writeString(folder.resolve("token"), upload(node)
                    .ok("POST", "/api/drive/account/credentials", "Kind", "token", "Name", "cli").text("Secret")
                    .orElseThrow());

            assertThat(Cli.run("storage", "--server", node.uri(""), "--token-file", token).out())
                    .contains("are in the object store").containsPattern("object_store +working +2.4 MB");
        }
    }

    private static TestClient upload(TestNode node) {
        TestClient ada = TestAccounts.invite(administrator(node), "ada");
        ada.put(FILM, BYTES).is(201);
        return ada;
    }

    private static void awaitFilmInStore(TestNode node) {
        await().until(() -> status(node).number("StoredBytes").orElseThrow() == BYTES.length);
    }

    private static void awaitProblem(TestNode node, String words) {
        await().until(() -> administrator(node).read("/api/admin/health").contains(words));
    }

    private static Document status(TestNode node) {
        return administrator(node).ok("GET", STORE);
    }

    private static Document store(TestNode node) {
        return status(node).get("Store", Document.class).orElseThrow();
    }

    private static String result(TestNode node, String check) {
        return administrator(node).ok("GET", "/api/admin/health").documents("Checks").stream()
                .filter(found -> found.text("Name").orElseThrow().equals(check)).findFirst()
                .flatMap(found -> found.text("Result")).orElse("");
    }
}
