package apidrive.object.owner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.cluster.release.PendingReleases;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.legacy.cloudstrype.CloudstrypeRequests;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Clients with a limit that store and delete, or never finish. The drive has 52 MB. */
class DeletedDataTest {
    private static final int MIB = 1 << 20;
    private static final int SLOTS = 800;
    private static final String FILES = TestFiles.FILES;
    private static final Random RANDOM = new Random(1);

    private static TestNode node;
    private static TestClient root;
    private static TestClient admin;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("slots", Integer.toString(SLOTS), "anonymous-share", "10", "restore-window",
                "P2D", "trusted-proxies", "127.0.0.1"));
        root = TestAccounts.administrator(node);
        admin = TestAdmin.adminSession(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void releaseAll() {
        node.directory().execute("UPDATE directory.pending_release SET due_at = 'epoch'");
        await().until(() -> waiting("%") == 0);
    }

    @Test
    void an_object_that_became_a_file_counts_as_deleted_until_its_release() {
        TestClient eve = from(11).with("Apidrive-Secret", "s".repeat(48));
        String location = eve.put("/api/drive/object?lifetime=PT1H", random(100_000)).is(201).header("Location");

        eve.put(FILES + "public/staged?root=" + location.substring(location.lastIndexOf('/') + 1), "").is(201);

        assertThat(waiting("address 192.0.2.11/32")).isEqualTo(100_000);
    }

    @Test
    void frees_an_upload_whose_commit_timed_out() {
        TestClient eve = from(9);
        long pins = node.database().number("SELECT count(*) FROM apidrive.pin");
        node.directory().execute("""
                CREATE FUNCTION directory.time_out() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN RAISE query_canceled; END';
                CREATE TRIGGER time_out BEFORE INSERT ON directory.content EXECUTE FUNCTION directory.time_out();
                CREATE TRIGGER time_out BEFORE INSERT ON directory.object_pin
                    EXECUTE FUNCTION directory.time_out()""");

        List<Reply> answers = List.of(eve.put(FILES + "public/late", random(200_000)),
                eve.put("/api/drive/object", random(200_000)));
        node.directory().execute("DROP FUNCTION directory.time_out CASCADE");

        assertThat(answers).allMatch(answer -> answer.status() == 503);
        await().until(() -> node.database().number("SELECT count(*) FROM apidrive.pin") <= pins);
    }

    @Test
    void frees_an_upload_that_its_protocol_refuses_at_the_commit() {
        TestClient eve = CloudstrypeRequests.inviteWithJwt(node, "forms");
        long pins = node.database().number("SELECT count(*) FROM apidrive.pin");

        CloudstrypeRequests.postParts(eve, "/api/filesystem/data", "name=no path", random(200_000)).is(400);
        CloudstrypeRequests.postParts(eve, "/api/chunk", random(200_000), "encryption=late and wrong").is(400);

        await().until(() -> node.database().number("SELECT count(*) FROM apidrive.pin") <= pins);
    }

    @Test
    void the_release_of_a_failed_upload_spares_a_file_with_its_pin() {
        from(10).put(FILES + "public/committed", random(54_321)).is(201);
        Database directory = new Database(node.directory().runner());
        UUID pin = directory.first("SELECT content FROM directory.content WHERE size = 54321",
                row -> row.getObject(1, UUID.class)).orElseThrow();

        PendingReleases.add(directory, new PendingReleases.Deleted(pin, "operator", 1),
                Instant.now().plusSeconds(3_600));

        assertThat(waiting("operator")).isZero();
    }

    @Test
    void deleted_bytes_beyond_the_quota_stay_for_the_restore_window() {
        TestClient max = account("max", 2 * MIB);

        IntStream.range(0, 12).forEach(_ -> storeAndDelete(max, FILES + "max/file", MIB));

        assertThat(node.directory().number("SELECT count(*) FROM directory.pending_release "
                + "WHERE due_at > now() + interval '1 day'")).isEqualTo(12);
        assertThat(node.directory().number("SELECT deleted_bytes FROM directory.space, "
                + "directory.balance('space ' || space) WHERE name = 'max'")).isEqualTo(12 * MIB);
    }

    @Test
    void a_stranger_that_stores_and_deletes_keeps_at_most_twice_its_share() {
        TestClient eve = from(13);  // its share is 1.3 MB

        storeAndDelete(eve, FILES + "public/churn", MIB);
        storeAndDelete(eve, FILES + "public/churn", MIB);

        eve.put(FILES + "public/churn", random(MIB)).is(507);
        storeAndDelete(from(14), FILES + "public/other", MIB);
        node.directory().assertExactLedger();
    }

    @Test
    void a_refused_file_from_an_object_frees_its_pin() {
        String location = root.put("/api/drive/object", random(2 * MIB)).is(201).header("Location");
        long pins = node.database().number("SELECT count(*) FROM apidrive.pin");

        account("keeper", MIB).put(FILES + "public/kept?root=" + location.replaceAll(".*/", ""), "").is(507);

        await().until(() -> node.database().number("SELECT count(*) FROM apidrive.pin") <= pins);
        root.delete(location).is(204);
    }

    private static void storeAndDelete(TestClient client, String path, int size) {
        client.put(path, random(size)).is(201);
        client.delete(path).is(204);
    }

    /** Returns the deleted bytes of the payers that match a LIKE pattern. */
    private static long waiting(String payers) {
        return node.directory().number(
                "SELECT COALESCE(sum(size), 0) FROM directory.pending_release WHERE payer LIKE '" + payers + "'");
    }

    private static TestClient from(int address) {
        return TestClient.of(node).with("X-Forwarded-For", "192.0.2." + address).with(TestFiles.UPLOADER);
    }

    private static TestClient account(String name, long quota) {
        TestClient person = TestAccounts.invite(root, name);
        admin.json("PUT", "spaces/" + name, new Document().with("Quota", quota)).is(204);
        return person;
    }

    private static byte[] random(int size) {
        byte[] bytes = new byte[size];
        RANDOM.nextBytes(bytes);
        return bytes;
    }
}
