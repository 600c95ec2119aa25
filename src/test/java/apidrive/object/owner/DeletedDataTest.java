package apidrive.object.owner;

import static apidrive.common.problem.Problem.BUSY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.net.Socket;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.cluster.release.PendingReleases;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.cluster.status.Capacity;
import apidrive.common.owner.Owner;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.legacy.cloudstrype.CloudstrypeRequests;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.TestFiles;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients with a limit that store and delete, or never finish. The drive has 52 MB. */
class DeletedDataTest {
    private static final int MIB = 1 << 20;
    private static final int SLOTS = 800;
    private static final long TENTH = SLOTS * Chunk.MAX_BYTES / 10;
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
        node.directory().execute("DELETE FROM directory.deletion_pause");
        node.directory().execute("UPDATE directory.pending_release SET due_at = 'epoch'");
        await().until(() -> waiting("%") == 0);
    }

    @Test
    void storing_and_deleting_ends_only_the_own_restore_window() {
        TestClient ada = account("ada", 8 * MIB);
        TestClient eve = from(1);
        TestClient max = account("max", 2 * MIB);
        storeAndDelete(ada, FILES + "ada/large", 7 * MIB);

        for (int i = 0; i < 4; i++) {
            storeAndDelete(eve, FILES + "public/eve", MIB);
            eve.delete("/dtfc/" + eve.put("/dtfc/eve", random(MIB)).document().text("sha512").orElseThrow());
            storeAndDelete(max, FILES + "max/file", MIB);
            storeAndDelete(max, FILES + "max/file", MIB);
        }

        await().until(() -> waiting("address %") + waiting("space max") <= TENTH + 4 * MIB);  // of 16
        assertThat(waiting("space max")).isGreaterThanOrEqualTo(2 * MIB);
        assertThat(waiting("space ada")).isEqualTo(7 * MIB);
        ada.put(FILES + "ada/next", random(2 * MIB)).is(201);
    }

    @Test
    void a_deleted_account_leaves_no_more_deleted_bytes_than_its_quota() {
        TestClient joe = account("joe", MIB / 4);
        for (int i = 0; i < 6; i++) {
            storeAndDelete(joe, FILES + "joe/file", MIB / 8);
            storeAndDelete(joe, FILES + "public/joe", MIB / 8);
        }

        admin.json("DELETE", "accounts/joe").is(204);

        await().until(() -> waiting("space joe") == MIB / 4 && waiting("account %") == MIB / 4);
    }

    @Test
    void while_deletions_pause_failed_uploads_stop_only_their_client() {
        TestClient eve = from(2);
        TestClient bob = from(3);
        node.directory().execute(
                "INSERT INTO directory.deletion_pause VALUES (gen_random_uuid(), 'backup', now() + '1 hour')");
        storeAndDelete(bob, FILES + "public/bob", 100);
        String begun = eve.post("/api/drive/upload", "", "Tus-Resumable", "1.0.0", "Upload-Length", "1").is(201)
                .header("Location");
        String wrong = "sha-256=:" + Base64.getEncoder().encodeToString(new byte[32]) + ":";

        for (int i = 0; i < 4; i++) {
            eve.put("/api/drive/object", random(MIB), "Repr-Digest", wrong);
            eve.put(FILES + "public/failed", random(MIB), "Repr-Digest", wrong);
        }

        await().until(() -> eve.put("/api/drive/object", "small", "Repr-Digest", wrong).status() == 507);
        eve.call("PATCH", begun, new byte[1], "Tus-Resumable", "1.0.0", "Upload-Offset", "0", "Content-Type",
                "application/offset+octet-stream").is(507);
        storeAndDelete(bob, FILES + "public/bob", 100);
        releaseAll();
        await().until(() -> eve.put("/api/drive/object", "small").status() == 201);
    }

    @Test
    void a_space_whose_uploads_are_refused_gets_no_files_by_a_move() {
        TestClient giver = account("giver", MIB);
        TestClient taker = account("taker", MIB);
        TestFiles.share(taker, "taker/", "With", "giver", "Rights", List.of("see", "read", "add"));
        giver.put(FILES + "giver/file", random(100_000)).is(201);
        node.directory().execute("""
                INSERT INTO directory.deletion_pause VALUES (gen_random_uuid(), 'backup', now() + '1 hour');
                INSERT INTO directory.pending_release (due_at, pin, payer, size)
                VALUES (now() + '2 days', gen_random_uuid(), 'space taker', 2e7)""");
        await().until(() -> taker.put(FILES + "taker/probe", random(100_000)).text().contains("deletions pause"));

        Reply move = giver.post(FILES + "giver/file?move=file&space=taker", "");

        assertThat(move.is(507).text()).contains("deletions pause");
        TestClient stranger = account("stranger", MIB);
        stranger.put(FILES + "stranger/file", "x").is(201);
        stranger.post(FILES + "stranger/file?move=file&space=taker", "").is(403);
    }

    @Test
    void an_object_that_became_a_file_counts_as_deleted_until_its_release() {
        TestClient eve = from(11).with("Apidrive-Secret", "s".repeat(48));
        String location = eve.put("/api/drive/object?lifetime=PT1H", random(100_000)).is(201).header("Location");

        eve.put(FILES + "public/staged?root=" + location.substring(location.lastIndexOf('/') + 1), "").is(201);

        assertThat(waiting("address 192.0.2.11/32")).isEqualTo(100_000);
    }

    @Test
    void a_refused_file_from_an_object_counts_as_deleted_because_its_pin_has_kept_the_chunks() {
        String location = root.put("/api/drive/object", random(2 * MIB)).is(201).header("Location");

        account("keeper", MIB).put(FILES + "public/kept?root=" + location.replaceAll(".*/", ""), "").is(507);

        await().until(() -> node.directory().number("""
                SELECT sum(bytes) FROM directory.release_count JOIN directory.account ON payer = 'account ' || account
                 WHERE name = 'keeper'""") >= 2 * MIB);
        root.delete(location).is(204);
    }

    @Test
    void an_object_far_above_the_limit_is_refused_before_it_is_pinned() {
        String location = root.put("/api/drive/object", new byte[20 * MIB]).is(201).header("Location");

        Reply refusal = account("pinner", MIB).put(FILES + "public/far?root=" + location.replaceAll(".*/", ""), "");

        assertThat(refusal.is(507).text()).contains("running uploads");
        root.delete(location).is(204);
    }

    @Test
    void properties_in_a_public_space_count_against_the_quota() {
        TestClient ida = account("ida", 20_000);
        TestClient dav = ida.bearer(TestAccounts.appPassword(ida));
        byte[] update = ("<propertyupdate xmlns='DAV:'><set><prop><a xmlns='a:'>" + "a".repeat(15_000)
                + "</a></prop></set></propertyupdate>").getBytes(UTF_8);
        dav.call("MKCOL", "/dav/public/ida/", null).is(201);
        dav.call("PROPPATCH", "/dav/public/ida/", update).is(207);

        dav.call("COPY", "/dav/public/ida/", null, "Destination", "/dav/public/ida2/").is(507);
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
    void uploads_wait_while_many_released_bytes_wait_for_vacuum() {
        String payer = "address 192.0.2.12/32";
        Database directory = new Database(node.directory().runner());
        storeAndDelete(from(12), FILES + "public/huge", 1);
        directory.update("UPDATE directory.pending_release SET size = 1e12 WHERE payer = ?", payer);
        releaseAll();
        DeletedDataJob job = jobOfFullDrive(directory);

        job.step(Instant.now());

        job.requireAllowed(Owner.of("address 192.0.2.13/32"));
        assertThat(waits(job, Owner.of(payer))).isTrue();

        directory.update("UPDATE directory.release_count SET at = at - interval '1 hour'");
        job.step(Instant.now());
        job.requireAllowed(Owner.of(payer));
    }

    @ParameterizedTest
    @CsvSource({"3, 1e12, false", "4, 1e12, true", "100, 1e6, false", "1000, 1e6, true"})
    void a_new_address_waits_if_several_others_have_released_much(int addresses, double bytes, boolean waits) {
        DeletedDataJob job = jobAfter("""
                INSERT INTO directory.release_count (payer, day, pins, bytes, at)
                SELECT 'address 2001:db8:' || n || '::/64', current_date, 1, %s, now()
                  FROM generate_series(1, %s) AS n""".formatted(bytes, addresses));

        assertThat(newAddressWaits(job, "inbox", 20 * MIB)).isEqualTo(waits);
        assertThat(newAddressWaits(job, "inbox", 1)).isEqualTo(waits);
        assertThat(newAddressWaits(job, "bystander", MIB)).isFalse();
        assertThat(waits(job, Owner.ofSpace("inbox"))).isFalse();
    }

    @Test
    void a_new_address_waits_if_the_failed_uploads_of_many_others_are_not_released_yet() {
        DeletedDataJob job = jobAfter("""
                INSERT INTO directory.pending_release (due_at, pin, payer, size)
                SELECT now() + '2 days', gen_random_uuid(), 'address 2001:db8:' || n || '::/64', 3e7
                  FROM generate_series(1, 10) AS n""");

        assertThat(newAddressWaits(job, "inbox", 20 * MIB)).isTrue();
    }

    @Test
    void many_spaces_do_not_each_get_the_whole_tolerance_for_released_bytes() {
        DeletedDataJob job = jobAfter("""
                INSERT INTO directory.account (account, name, display_name, is_group, is_administrator)
                SELECT gen_random_uuid(), 'busy-' || n, 'Busy', false, false FROM generate_series(1, 5) AS n;
                INSERT INTO directory.space (name, account, quota, used, stored, parts)
                SELECT name, account, 1e6, 0, 0, 0 FROM directory.account;
                INSERT INTO directory.release_count (payer, day, pins, bytes, at)
                SELECT 'space busy-' || n, current_date, 1, 6e7, now() FROM generate_series(1, 5) AS n""");

        assertThat(waits(job, Owner.ofSpace("busy-1"))).isTrue();
        assertThat(newAddressWaits(job, "inbox", 20 * MIB)).isFalse();
    }

    @Test
    void uploads_wait_if_their_excess_cannot_be_freed() {
        node.directory().execute("""
                CREATE FUNCTION directory.time_out() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN RAISE query_canceled; END';
                CREATE TRIGGER time_out BEFORE UPDATE ON directory.pending_release
                    FOR EACH ROW EXECUTE FUNCTION directory.time_out();
                INSERT INTO directory.pending_release (due_at, pin, payer, size)
                VALUES (now() + '2 days', gen_random_uuid(), 'address 192.0.2.45/32', 1e6)""");
        DeletedDataJob job = jobOfFullDrive(new Database(node.directory().runner()));

        job.step(Instant.now());
        node.directory().execute("DROP FUNCTION directory.time_out CASCADE");

        assertThat(waits(job, Owner.of("address 192.0.2.45/32"))).isTrue();
    }

    @Test
    void uploads_wait_while_the_history_is_far_over_its_budget() {
        TestAccounts.invite(root, "hoarder");
        String set = "UPDATE directory.space SET quota = 1, used = 0, parts = 0, stored = %s WHERE name = 'hoarder'";
        node.directory().execute(set.formatted("1e12"));
        DeletedDataJob job = jobOfFullDrive(new Database(node.directory().runner()));

        job.step(Instant.now());
        node.directory().execute(set.formatted("0"));

        assertThat(waits(job, Owner.ofSpace("hoarder"))).isTrue();
    }

    @Test
    void a_million_releases_stop_the_uploads_of_an_address() {
        TestClient eve = from(4);
        node.directory().execute(
                "INSERT INTO directory.release_count VALUES ('address 192.0.2.4/32', current_date - 59, 999999)");

        eve.delete(eve.put("/api/drive/object", "last").is(201).header("Location")).is(204);

        await().until(() -> node.directory().number(
                "SELECT sum(pins) FROM directory.release_count WHERE payer = 'address 192.0.2.4/32'") == 1_000_000);
        await().until(() -> eve.put("/api/drive/object", "more").status() == 507);
        assertThat(Stream.of(eve.put(FILES + "public/more", "more"), eve.put("/dtfc/more", "more"),
                eve.post("/upload", "more"),
                eve.post("/api/drive/upload", "", "Tus-Resumable", "1.0.0", "Upload-Length", "1"))
                .map(Reply::status)).containsOnly(507);
        from(5).put("/api/drive/object", "more").is(201);
    }

    @Test
    void a_million_released_parts_stop_the_uploads_of_a_small_space() {
        TestClient small = account("small", MIB);
        TestClient large = account("large", 1_000L * MIB);

        node.directory().execute("""
                INSERT INTO directory.release_count
                VALUES ('space small', current_date, 1e6), ('space large', current_date, 1e6)""");

        await().until(() -> small.put(FILES + "small/file", "more").status() == 507);
        large.put(FILES + "large/file", "more").is(201);
    }

    @Test
    void an_upload_that_was_admitted_in_advance_stops_like_new_ones() throws IOException {
        try (Socket upload = new Socket(node.uri("").getHost(), node.uri("").getPort())) {
            upload.setSoTimeout(60_000);
            upload.getOutputStream().write(("PUT /api/drive/object HTTP/1.1\r\nHost: " + node.uri("").getAuthority()
                    + "\r\nX-Forwarded-For: 192.0.2.44\r\nContent-Length: 4\r\nExpect: 100-continue\r\n\r\n")
                    .getBytes(UTF_8));
            BufferedReader answer = new BufferedReader(new InputStreamReader(upload.getInputStream(), UTF_8));
            assertThat(answer.readLine()).contains(" 100");
            node.directory().execute(
                    "INSERT INTO directory.release_count VALUES ('address 192.0.2.44/32', current_date, 1000000)");
            await().until(() -> from(44).put("/api/drive/object", "new").status() == 507);

            upload.getOutputStream().write("late".getBytes(UTF_8));

            assertThat(answer.lines().filter(line -> line.startsWith("HTTP/")).findFirst().orElseThrow())
                    .contains(" 507");
        }
    }

    @Thorough
    @Test
    void the_running_uploads_of_an_account_share_its_quota() throws Exception {
        CompletableFuture<Void> end = new CompletableFuture<>();
        InputStream slow = new SequenceInputStream(new ByteArrayInputStream(new byte[19 * MIB]), new InputStream() {
            @Override
            public int read() {
                end.join();
                return -1;
            }
        });
        try (TestNode large = TestNode.start(Map.of("slots", "16384"))) {  // a drive short of room refuses both
            TestClient kim = TestAccounts.invite(TestAccounts.administrator(large), "kim");
            TestAdmin.adminSession(large).ok("PUT", "spaces/kim", "Quota", 20 * MIB);
            CompletableFuture<Reply> first =
                    CompletableFuture.supplyAsync(() -> kim.stream("PUT", FILES + "kim/a", slow));
            await().until(() ->
                    large.database().number("SELECT count(*) FROM apidrive.pin") >= 18 * MIB / Chunk.MAX_BYTES);

            Reply second = kim.put(FILES + "kim/b", new byte[18 * MIB + 1]);
            end.complete(null);

            assertThat(second.is(507).text()).contains("running uploads");
            first.get().is(201);
        } finally {
            end.complete(null);
        }
    }

    @Test
    void no_upload_begins_while_the_disk_of_the_directory_is_exhausted() {
        try (TestDatabase database = TestDatabase.migrated()) {
            DeletedDataJob job = jobOfFullDrive(new Database(database.runner()));
            Owner owner = Owner.ofAccount(UUID.randomUUID());

            database.reportDiskRoom(Disk.EXHAUSTED);
            job.step(Instant.EPOCH);
            assertThat(catchThrowable(() -> job.requireAllowed(owner))).hasMessageContaining("disk");

            database.reportDiskRoom(0);
            job.step(Instant.EPOCH);
            job.requireAllowed(owner);
        }
    }

    @Test
    void the_running_uploads_of_all_addresses_share_the_quota_of_a_space_and_do_not_block_its_owner() {
        DeletedDataJob job = jobOfFullDrive(new Database(node.directory().runner()));
        OwnerLimits limits = new OwnerLimits(null, null, new PeerUploads(new SmallNetwork(), null), null, job,
                new OverQuotaJob(null, null, null), () -> true);
        long quota = 100 * MIB;
        Consumer<Owner> upload =
                client -> limits.reserveIn(Owner.ofSpace("inbox"), client, quota, () -> quota).add(quota);
        upload.accept(Owner.ofAddress("192.0.2.1/32", false));

        Throwable refusal = catchThrowable(() -> upload.accept(Owner.ofAddress("192.0.2.2/32", false)));

        assertThat(refusal).hasMessageContaining("running uploads");
        upload.accept(Owner.ofAccount(UUID.randomUUID()));
    }

    @Test
    void on_a_drive_that_is_short_of_room_a_space_keeps_fewer_deleted_bytes_than_its_quota() {
        TestClient kit = account("short-of-room", 4 * MIB);
        Database directory = new Database(node.directory().runner());
        for (int i = 0; i < 3; i++) {
            storeAndDelete(kit, FILES + "short-of-room/file", MIB);
        }
        job(directory, new Capacity(16 * MIB, 4 * MIB)).step(Instant.now());
        assertThat(node.directory().number(
                "SELECT count(*) FROM directory.pending_release WHERE due_at > now() + '1 day'")).isEqualTo(3);

        job(directory, new Capacity(17 * MIB, 4 * MIB)).step(Instant.now());

        await().until(() -> waiting("space short-of-room") <= 2 * MIB);
        assertThat(waiting("space short-of-room")).isGreaterThanOrEqualTo(MIB);
    }

    private static DeletedDataJob jobOfFullDrive(Database directory) {
        return job(directory, new Capacity(0, 0));
    }

    private static DeletedDataJob job(Database directory, Capacity capacity) {
        return new DeletedDataJob(directory, () -> true,
                new StrangersShare(Optional.of(10), () -> true, any -> false, () -> TENTH), () -> capacity,
                () -> Optional.of(capacity));
    }

    /** Returns a job that has seen these rows. They get their own database, or they would delay the other tests. */
    private static DeletedDataJob jobAfter(String statement) {
        try (TestDatabase database = TestDatabase.migrated()) {
            database.execute(statement);
            DeletedDataJob job = jobOfFullDrive(new Database(database.runner()));
            job.step(Instant.now());
            return job;
        }
    }

    private static boolean newAddressWaits(DeletedDataJob job, String space, long bytes) {
        return waits(() -> job.admit(Owner.of("address 192.0.2.99/32"), Optional.of(Owner.ofSpace(space)), bytes));
    }

    private static boolean waits(DeletedDataJob job, Owner payer) {
        return waits(() -> job.requireAllowed(payer));
    }

    private static boolean waits(Runnable upload) {
        Thread.currentThread().interrupt();  // ends the wait at once
        Throwable refusal = catchThrowable(upload::run);
        Thread.interrupted();
        return BUSY.matches(refusal);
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
