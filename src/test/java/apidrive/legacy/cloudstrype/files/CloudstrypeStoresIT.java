package apidrive.legacy.cloudstrype.files;

import static apidrive.legacy.cloudstrype.CloudstrypeRequests.inviteWithJwt;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.post;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.postParts;
import static apidrive.testing.TestAccounts.allowStores;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.piece.cloud.TestBucket;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDesktop;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cloudstrype's array and cloud services, RAID options and statistics, with real members and buckets. */
class CloudstrypeStoresIT {
    private static final byte[] DATA = random(70_000);
    private static final byte[] OTHER = random(1_000);
    private static final Map<String, TestClient> USERS = new HashMap<>();
    private static final Map<String, TestDesktop> MEMBERS = new HashMap<>();

    @TempDir
    private static Path folder;
    private static TestNode node;
    private static TestBucket bucket;
    private static TestClient ada;

    @BeforeAll
    static void start() {
        node = TestNode.start(TestDesktop.nodeSettings(TestBucket.SETTINGS));
        allowStores(node, true);
        bucket = new TestBucket(node);
        Map.of("ada", 1, "ben", 2, "cleo", 2, "dora", 1, "finn", 3, "hal", 1).forEach(CloudstrypeStoresIT::addUser);
        ada = USERS.get("ada");
        bucket.addTo(ada, "ada", "ada-bucket");
        // A member prints that it is connected before the node has recorded this.
        await(() -> assertThat(node.database().texts("SELECT name FROM directory.store WHERE kind = 'member' "
                + "AND (capacity IS NULL OR failing_since IS NOT NULL)")).isEmpty());
    }

    @AfterAll
    static void stop() {
        MEMBERS.values().forEach(TestDesktop::close);
        bucket.close();
        node.close();
    }

    @Test
    void stores_replicas_on_members_and_reads_from_one_that_is_left() {
        TestClient ben = USERS.get("ben");

        ben.post("/api/array/a?replicas=2", DATA).is(201);

        assertThat(TestDesktop.pieces(folder.resolve("ben-1"))).hasSize(1);
        assertThat(TestDesktop.pieces(folder.resolve("ben-2"))).hasSize(1);
        MEMBERS.get("ben-1").close();
        assertThat(ben.get("/api/array/a").is(200).bytes()).isEqualTo(DATA);
        MEMBERS.get("ben-2").close();
        ben.get("/api/array/a").is(503);
    }

    @Test
    void a_failed_write_neither_leaves_nor_replaces_a_chunk() {
        TestClient cleo = USERS.get("cleo");
        cleo.post("/api/array/a?replicas=3", DATA).is(409);
        MEMBERS.get("cleo-2").close();
        cleo.post("/api/array/a", DATA).is(201);

        cleo.post("/api/array/a?replicas=2", OTHER).is(503);
        cleo.post("/api/array/b?replicas=2", OTHER).is(503);
        cleo.post("/api/array/b?replicas=0", OTHER).is(400);

        assertThat(cleo.get("/api/array/a").bytes()).isEqualTo(DATA);
        assertThat(cleo.get(FILES + "cleo/.cloudstrype/array/").all("Entries.Name")).containsExactly("a");
    }

    @Test
    void deletes_a_chunk_and_its_piece() {
        TestClient dora = USERS.get("dora");
        String chunk = "/api/array/chunk/" + dora.put("/api/array/chunk/", DATA).one("chunk_id") + "/";

        dora.delete(chunk).is(204);

        dora.get(chunk).is(404);
        dora.delete(chunk).is(404);
        await(() -> assertThat(dora.get("clouds/").all("chunks")).containsExactly("0", "0"));
    }

    @Test
    void stores_replicas_in_clouds_and_hides_a_failure_of_one() {
        TestClient eve = inviteWithJwt(node, "eve");
        try (TestBucket one = new TestBucket(node); TestBucket two = new TestBucket(node)) {
            one.addTo(eve, "eve", "one");
            two.addTo(eve, "eve", "two");

            assertThat(eve.post("/api/cloud/a?replicas=2", DATA).is(201).one("replicas")).isEqualTo("2");

            assertThat(one.objects()).hasSize(1);
            assertThat(two.objects()).hasSize(1);
            one.setDisabled(true);
            assertThat(eve.get("/api/cloud/a").bytes()).isEqualTo(DATA);
            eve.post("/api/cloud/b?replicas=2", DATA).is(503);
            eve.get("/api/cloud/b").is(404);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/array/", "/api/cloud/", "/cloudstrype/api/array/"})
    void serves_both_spellings_of_each_service_to_the_owner_only(String service) {
        String id = ada.post(service + "chunk/", DATA).is(201).one("chunk_id");
        assertThat(ada.get(service + id).bytes()).isEqualTo(DATA);

        postParts(ada, service + id, OTHER).is(201);
        assertThat(ada.get(service + "chunk/" + id + "/").bytes()).isEqualTo(OTHER);
        ada.put(service + "empty", new byte[0]).is(201);
        assertThat(ada.get(service + "empty").is(200).text()).isEmpty();

        ada.post(service + "a.b", DATA).is(404);
        assertThat(TestClient.of(node).status("GET", service + id)).isEqualTo(401);
    }

    @Test
    void raid_level_3_codes_files_so_that_they_survive_a_lost_member() {
        TestClient finn = USERS.get("finn");
        finn.ok("PUT", "/api/drive/storage/spaces/finn/policy", "Location", "members", "Copies", 1);
        post(finn, "options/", "{'raid_level': 3, 'raid_replicas': 2}").is(409);
        byte[] large = random(2_000_000);

        assertThat(post(finn, "options/", "{'raid_level': 3}").text())
                .isEqualTo("{\"raid_level\":3,\"raid_replicas\":1}");
        postParts(finn, "files/by-path:/large:/data/", large).is(200);

        await(() -> assertThat(finn.get("files/by-path:/large:").text())
                .contains("\"chunks\":{\"finn-1\":1,\"finn-2\":1,\"finn-3\":1}"));
        assertThat(finn.get("clouds/").all("used").stream().mapToLong(Long::parseLong).sum())
                .isBetween(3_000_000L, 3_010_000L);
        MEMBERS.get("finn-1").close();
        assertThat(finn.get("files/by-path:/large:/data/").bytes()).isEqualTo(large);
    }

    @Test
    void raid_levels_0_and_1_set_the_copies_of_the_policy() {
        TestClient gus = inviteWithJwt(node, "gus");
        List.of("a", "b", "c").forEach(name -> bucket.addTo(gus, "gus", name));
        String status = "/api/drive/storage/spaces/gus";
        gus.ok("PUT", status + "/policy", "Location", "clouds", "Copies", 2);

        post(gus, "options/", "{'raid_level': 1, 'raid_replicas': 2}").is(200);
        assertThat(gus.get(status).one("Summary")).contains("3 copies in your cloud storage");
        post(gus, "options/", "{'raid_level': 0, 'raid_replicas': 3}").is(409);
        assertThat(gus.get("options/").one("raid_level")).isEqualTo("1");

        assertThat(post(gus, "options/", "{'raid_level': 0}").text())
                .isEqualTo("{\"raid_level\":0,\"raid_replicas\":0}");
        assertThat(gus.get(status).one("Summary")).contains("1 copy in your cloud storage");
    }

    @Test
    void shows_the_statistics_of_each_store_to_its_owner_only() {
        TestClient hal = USERS.get("hal");
        hal.post("/api/array/a", DATA).is(201);
        String path = "files/by-path:/.cloudstrype/array/a:";

        await(() -> assertThat(hal.get("clouds/").text())
                .containsPattern("\"used\":0,\"chunks\":0},\\{\"name\":\"hal-1\",\"size\":1073741824,"
                        + "\"used\":70\\d\\d\\d,\"chunks\":1}]"));
        Reply file = hal.get(path);
        assertThat(file.text()).contains("\"chunks\":{\"hal-1\":1}");
        post(hal, path + "/share/", "{'username': 'ada'}").is(201);
        assertThat(ada.get("files/by-uid:" + file.one("uid") + ":").is(200).text()).doesNotContain("hal-1");
        assertThat(ada.get("clouds/").all("name")).containsExactly("API Drive", "ada-1", "ada-bucket");
        assertThat(ada.get("/api/v1/clouds/").all("name")).containsExactly("API Drive");
    }

    /** Creates a user whose members are named NAME-1, NAME-2 and so on. */
    private static void addUser(String name, int members) {
        TestClient user = inviteWithJwt(node, name);
        USERS.put(name, user);
        IntStream.rangeClosed(1, members).mapToObj(number -> name + "-" + number).forEach(member ->
                MEMBERS.put(member, TestDesktop.register(node, user, folder.resolve(member))));
    }

    private static void await(ThrowingRunnable assertion) {
        Awaitility.await().untilAsserted(assertion);
    }
}
