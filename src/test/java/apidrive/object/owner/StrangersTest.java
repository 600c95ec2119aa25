package apidrive.object.owner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.client.Cli;
import apidrive.common.job.Background;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import com.google.common.hash.Hashing;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits of addresses and accounts, and the removal of what addresses have stored, on a drive with accounts. */
class StrangersTest {
    private static final int SLOT = Chunk.MAX_BYTES;
    private static final int ADDRESS_SLOTS = 20;  // of 800: a quarter of a tenth
    private static final int FILE_OVERHEAD = 4_096;  // bytes that a stranger's file counts beyond its size
    private static final String FILES = TestFiles.FILES;
    private static final String TUS = "/api/drive/upload";
    private static final Random RANDOM = new Random(1);

    private static TestNode node;
    private static TestClient root;
    private static TestClient admin;
    private static TestClient eve;
    private static TestClient bob;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("slots", "800", "anonymous-share", "10", "trusted-proxies", "127.0.0.1"));
        root = TestAccounts.administrator(node);
        admin = TestAdmin.adminSession(node);
        eve = from(1).with(TestFiles.UPLOADER);
        bob = from(2);
        account("first", null);
        await().until(() -> admin.get("strangers").ok().number("Limit").isPresent());  // the node knows of the account
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void removing_all_leaves_every_count_at_zero() {
        admin.delete("strangers").is(204);

        Document left = admin.get("strangers").ok();
        assertThat(Stream.of("Bytes", "Files", "Chunks", "Used", "Addresses").map(left::number))
                .containsOnly(OptionalLong.of(0));
        // Otherwise the deleted bytes would count in the next test.
        await().until(() -> {
            node.directory().execute("UPDATE directory.pending_release SET due_at = 'epoch'");
            return node.directory().number("SELECT count(*) FROM directory.pending_release") == 0;
        });
    }

    @Test
    void removal_keeps_chunks_that_have_another_owner_or_a_pin() {
        TestClient ada = account("ada", null);
        List<byte[]> chunks = IntStream.range(0, 5).mapToObj(_ -> random(100)).toList();
        ada.put("/api/drive/chunk", chunks.get(0)).is(200);
        chunks.forEach(chunk -> eve.put("/api/drive/chunk", chunk).is(200));
        ada.put("/api/drive/chunk", chunks.get(1)).is(200);
        bob.put("/api/drive/chunk", chunks.get(2)).is(200);
        bob.put("/api/drive/object", chunks.get(3)).is(201);
        assertThat(chunks).allMatch(StrangersTest::exists);

        admin.delete("strangers/192.0.2.1").is(204);

        assertThat(chunks.stream().map(StrangersTest::exists)).containsExactly(true, true, true, true, false);
        assertThat(admin.get("audit").text()).contains("remove-anonymous-data", "192.0.2.1/32");
        admin.delete("strangers").is(204);
        await().untilAsserted(() -> assertThat(chunks.stream().map(StrangersTest::exists))
                .containsExactly(true, true, false, false, false));
    }

    @Test
    void an_administrator_frees_the_quota_that_an_intruder_used_outside_the_space() {
        TestClient rosa = account("rosa", null);
        rosa.put(FILES + "rosa/own", "private").is(201);
        eve.put(FILES + "public/hostage", "of eve").is(201);
        rosa.with(TestFiles.UPLOADER).put(FILES + "public/hostage", "paid by rosa").is(200);
        rosa.put("/api/drive/object", random(100)).is(201);
        rosa.put("/api/drive/chunk", random(100)).is(200);
        rosa.delete(FILES + "public/hostage").is(403);

        admin.delete("accounts/rosa/outside").is(204);

        await().untilAsserted(() -> assertThat(admin.get("spaces/rosa").ok().number("Outside")).hasValue(0));
        assertThat(bob.read(FILES + "public/hostage")).isEqualTo("of eve");
        assertThat(rosa.read(FILES + "rosa/own")).isEqualTo("private");
    }

    @Test
    void removal_keeps_the_files_and_copies_of_others() {
        TestClient ida = account("ida", null);
        eve.put(FILES + "public/shared/deep/own.txt", "own").is(201);
        eve.put(FILES + "public/alone/empty/", "").is(201);
        eve.put(FILES + "public/trashed.txt", "old").is(201);
        assertThat(eve.post(FILES + "public/trashed.txt?trash").status()).isLessThan(300);
        bob.put(FILES + "public/shared/bob.txt", "bob").is(201);
        assertThat(ida.post(FILES + "public/shared/deep/own.txt?copy=copy.txt").status()).isLessThan(300);

        admin.delete("strangers/192.0.2.1").is(204);

        assertThat(bob.read(FILES + "public/shared/bob.txt")).isEqualTo("bob");
        assertThat(bob.read(FILES + "public/copy.txt")).isEqualTo("own");
        assertThat(Stream.of("shared/deep/own.txt", "shared/deep/", "alone/")
                .map(path -> bob.status("GET", FILES + "public/" + path))).containsOnly(404);
        assertThat(admin.get("strangers").all("Largest.Client")).containsExactly("192.0.2.2/32");
    }

    @Test
    void a_full_address_can_delete_a_file_of_dtfc_but_cannot_hide_other_objects() {
        String file = eve.put("/dtfc/own", random(9)).document().text("sha512").orElseThrow();
        byte[] object = random(9);
        bob.put("/api/drive/object", object).is(201);
        String fill = "INSERT INTO directory.ledger_difference (payer, current_bytes) VALUES (?, ?)";
        node.directory().update(fill, "address 192.0.2.1/32", 20_000_000);
        try {
            eve.delete("/dtfc/" + Hashing.sha512().hashBytes(object)).is(507);
            assertThat(eve.delete("/dtfc/" + file).status()).isLessThan(300);
        } finally {
            node.directory().update(fill, "address 192.0.2.1/32", -20_000_000);
        }
    }

    @Test
    void an_upload_cannot_ask_for_many_hashes() {
        String tags = ("\"" + "a".repeat(64) + "\", ").repeat(9);

        eve.put("/api/drive/object", random(9), "If-None-Match", tags).is(400);
    }

    @Test
    void removal_keeps_what_others_stored_through_sos_and_dtfc() {
        TestClient ole = TestClient.of(node).basic(TestAccounts.appPassword(account("ole", null)));
        String blob = ole.post("/upload", "blob").document().text("id").orElseThrow();
        IntStream.range(0, 11).forEach(_ -> eve.post("/upload", "blob").is(200));
        String hash = ole.put("/dtfc/first.txt", "first").document().text("sha512").orElseThrow();
        eve.put("/dtfc/first.txt", "first").is(200);
        eve.put("/dtfc/second.txt", "second").is(200);
        bob.put("/dtfc/second.txt", "second").is(200);

        admin.delete("strangers/192.0.2.1").is(204);

        assertThat(bob.get("/blobs").text()).contains(blob);
        assertThat(bob.get("/dtfc/" + hash).text()).isEqualTo("first");
        assertThat(node.directory().texts("SELECT name FROM directory.dtfc_name"))
                .containsExactlyInAnyOrder("first.txt", "second.txt");
        assertThat(node.directory().texts("""
                SELECT left(owner, 7) FROM directory.version JOIN directory.space USING (space)
                 WHERE name IN ('sos', 'dtfc')"""))
                .containsExactlyInAnyOrder("account", "account", "address");
    }

    @Test
    void one_address_gets_a_quarter_of_a_tenth_of_the_slots() {
        assertThat(fill(eve)).isEqualTo(ADDRESS_SLOTS);

        assertThat(Stream.of(eve.put("/api/drive/chunk", "more"), eve.put("/api/drive/object", "more"),
                eve.postJson("/api/drive/store", "{\"Data\":[1]}"), eve.put(FILES + "public/more", "more"),
                eve.put(FILES + "public/folder/", ""), create(eve, 1), eve.put("/dtfc/more", "more"),
                eve.post("/upload", "more")).map(Reply::status)).containsOnly(507);
        bob.put("/api/drive/chunk", "more").is(200);
        Reply seen = admin.get("strangers");
        assertThat(seen.all("Largest.Chunks")).containsExactly("20", "1");
        assertThat(seen.ok().number("AddressLimit")).hasValue(ADDRESS_SLOTS * SLOT);
    }

    @Test
    void all_addresses_together_get_a_tenth_unless_one_is_lifted() {
        assertThat(IntStream.rangeClosed(1, 5).mapToLong(i -> fill(from(i))).sum()).isEqualTo(4 * ADDRESS_SLOTS);

        from(9).put(FILES + "public/late", "late").is(507);
        TestClient.of(node).put("/api/drive/chunk", "from loopback").is(507);
        account("uma", null).put(FILES + "public/uma", "uma").is(201);
        from(9).bearer(TestAdmin.createToken(admin, "writer")).put("/api/drive/chunk", "camera").is(200);
        admin.json("PUT", "limits", new Document().with("Client", "192.0.2.9").with("Chunks", null)).is(200);
        from(9).put(FILES + "public/late", "late").is(201);
    }

    @Test
    void an_address_at_its_limit_may_store_its_chunks_again() {
        byte[] chunk = random(10);
        IntStream.range(0, 2 * ADDRESS_SLOTS).forEach(_ -> eve.put("/api/drive/chunk", chunk).is(200));

        assertThat(fill(eve)).isEqualTo(ADDRESS_SLOTS - 1);
        eve.put("/api/drive/chunk", chunk).is(200);
    }

    @Test
    void renewing_the_chunks_of_a_file_counts_like_storing_them() {
        Document[] ids = IntStream.range(0, 2 * ADDRESS_SLOTS).mapToObj(_ -> random(10)).map(bytes -> {
            root.put("/api/drive/object", bytes).is(201);
            return new Document().with("Id", Chunk.of(bytes).id());
        }).toArray(Document[]::new);

        assertThat(succeeded(eve.postBson("/api/drive/batch/renew", ids))).isEqualTo(ADDRESS_SLOTS);
        assertThat(succeeded(eve.postBson("/api/drive/batch/renew", ids))).isEqualTo(ADDRESS_SLOTS);
    }

    @Test
    void small_files_count_by_their_size_but_not_less_than_they_take() {
        String room = "SELECT sum(room) FROM apidrive.slot_shard";
        long before = node.database().number(room);

        IntStream.rangeClosed(0, ADDRESS_SLOTS).forEach(i -> eve.put(FILES + "public/" + i, random(i)).is(201));
        eve.put(FILES + "public/two-leaves", random(SLOT + 1)).is(201);

        assertThat(admin.get("strangers").ok().number("Used").orElseThrow())
                .isBetween(node.database().number(room) - before, 3L * SLOT);
    }

    @Test
    void copies_of_a_file_count_and_deleting_makes_room() {
        byte[] slot = random(SLOT - FILE_OVERHEAD);
        eve.put(FILES + "public/tree/file", slot).is(201);

        List<Integer> answers = TestClient.concurrently(2 * ADDRESS_SLOTS,
                i -> eve.post(FILES + "public/tree/?copy=tree" + i + "/").status());

        assertThat(answers.stream().filter(status -> status != 507)).hasSize(ADDRESS_SLOTS - 3);  // folders count too
        eve.put(FILES + "public/more", slot).is(507);
        eve.delete(FILES + "public/tree/file").is(204);
        eve.put(FILES + "public/more", slot).is(201);
    }

    @Test
    void parallel_files_from_one_object_stay_within_the_limit() {
        String object = root.put("/api/drive/object", random((ADDRESS_SLOTS - 4) * SLOT)).is(201).header("Location");

        List<Integer> answers = TestClient.concurrently(8,
                i -> eve.put(FILES + "public/pinned" + i + "?root=" + object.replaceAll(".*/", ""), "").status());

        assertThat(answers.stream().filter(status -> status != 507)).containsExactly(201);
    }

    @Test
    void the_data_of_a_deleted_account_is_listed_and_stays_until_it_is_removed() {
        TestClient tom = account("tom", null);
        byte[] chunk = random(10);
        tom.put(FILES + "public/tom", "tom").is(201);
        tom.put("/api/drive/chunk", chunk).is(200);
        String id = node.directory().texts("SELECT account FROM directory.account WHERE name = 'tom'").get(0);
        admin.delete("strangers/" + id).is(400);
        root.delete("/api/admin/accounts/tom").is(204);

        admin.delete("strangers").is(204);
        assertThat(admin.get("strangers").all("DeletedAccounts.Account")).containsExactly(id);
        assertThat(bob.read(FILES + "public/tom")).isEqualTo("tom");

        admin.delete("strangers/" + id).is(204);
        assertThat(admin.get("strangers").all("DeletedAccounts.Account")).isEmpty();
        bob.get(FILES + "public/tom").is(404);
        assertThat(exists(chunk)).isFalse();
    }

    @Test
    void the_uploads_of_a_deleted_account_store_nothing_more() {
        TestClient leaver = account("leaver", 1_000_000L).with("Tus-Resumable", "1.0.0");
        String upload = leaver.post("/api/drive/upload", new byte[0], "Upload-Defer-Length", "1").header("Location");
        String id = node.directory().texts("SELECT account FROM directory.account WHERE name = 'leaver'").get(0);
        root.delete("/api/admin/accounts/leaver").is(204);

        eve.call("PATCH", upload, random(1_000), "Tus-Resumable", "1.0.0", "Upload-Offset", "0", "Content-Type",
                "application/offset+octet-stream").is(507);

        admin.delete("strangers/" + id).is(204);
    }

    @Test
    void an_upload_of_unknown_length_ends_at_the_limit() {
        InputStream tooLong = new ByteArrayInputStream(random((ADDRESS_SLOTS + 1) * SLOT));

        eve.stream("PUT", "/api/drive/object", tooLong).is(507);

        eve.put("/api/drive/object", random((ADDRESS_SLOTS - 2) * SLOT)).is(201);
    }

    @Test
    void unfinished_uploads_count_from_their_creation() {
        create(eve, ADDRESS_SLOTS * SLOT).is(507);
        eve.put("/api/drive/object", random((ADDRESS_SLOTS - 1) * SLOT)).is(201);

        assertThat(IntStream.range(0, SLOT / FILE_OVERHEAD).map(_ -> create(eve, 100).status()))
                .startsWith(201).endsWith(507);
    }

    @Test
    void refused_parts_of_an_upload_count_because_their_chunks_stay() {
        String upload = create(eve, 5 * SLOT).is(201).header("Location");
        String wrong = "sha1 " + Base64.getEncoder().encodeToString(new byte[20]);
        IntStream.range(0, 2).forEach(_ -> append(upload, 5 * SLOT, wrong).is(460));

        append(upload, 5 * SLOT, null).is(204);

        assertThat(admin.get("strangers").ok().number("Bytes")).hasValue(15L * SLOT);
        String next = create(eve, 2 * SLOT).is(201).header("Location");
        assertThat(Stream.generate(() -> append(next, 2 * SLOT, wrong).status()).limit(3))
                .containsExactly(460, 460, 507);
    }

    @Test
    void renewing_gives_no_lease_to_a_chunk_that_arrives_meanwhile() throws Exception {
        byte[] early = random(10);
        byte[] late = random(10);
        Stream.of(early, late).forEach(bytes -> root.put("/api/drive/object", bytes).is(201));
        String setDamage = "UPDATE apidrive.chunk SET damaged_at = %s WHERE id = '" + Chunk.of(late).id().uuid() + "'";
        Document[] ids = Stream.of(early, late).map(bytes -> new Document().with("Id", Chunk.of(bytes).id()))
                .toArray(Document[]::new);
        CompletableFuture<Reply> renewal;
        try (Connection blocker = node.database().runner().getConnection()) {
            Sql.run(blocker, setDamage.formatted("now()"));  // hides it; a real store would wait for the lock too
            blocker.setAutoCommit(false);
            Sql.run(blocker, "LOCK apidrive.lease_owner IN SHARE MODE");
            renewal = Background.supply(() -> eve.postBson("/api/drive/batch/renew", ids));
            await().until(() -> node.database().number("""
                    SELECT count(*) FROM pg_locks WHERE relation = 'apidrive.lease_owner'::regclass AND NOT granted
                       AND database = (SELECT oid FROM pg_database WHERE datname = current_database())""") > 0);
            Sql.run(blocker, setDamage.formatted("NULL"));
            blocker.commit();
        }

        assertThat(succeeded(renewal.get())).isOne();
    }

    @Test
    void what_an_account_stores_elsewhere_counts_against_its_quota() {
        TestClient kim = account("kim", 4L * SLOT);
        byte[] tooMuch = random(5 * SLOT);
        assertThat(Stream.of(kim.put("/api/drive/object", tooMuch), kim.put(FILES + "public/kim", tooMuch),
                create(kim, tooMuch.length), kim.put("/dtfc/kim", tooMuch)).map(Reply::status)).containsOnly(507);

        kim.put(FILES + "public/kim", random(SLOT + 1)).is(201);
        assertThat(fill(kim)).isEqualTo(2);

        await().untilAsserted(() -> assertThat(admin.get("spaces/kim").ok().number("Outside").getAsLong())
                .isBetween(3L * SLOT, 4L * SLOT));
        kim.put(FILES + "kim/private", random(SLOT)).is(507);
        kim.put(FILES + "kim/private", random(SLOT / 2)).is(201);
    }

    @Test
    void a_resumable_upload_that_becomes_a_file_counts_once() {
        TestClient lea = account("lea", 10L * SLOT);
        Reply upload = lea.post(TUS, random(9 * SLOT), "Tus-Resumable", "1.0.0", "Upload-Metadata", "private",
                "Upload-Length", Integer.toString(9 * SLOT), "Content-Type", "application/offset+octet-stream")
                .is(201);
        create(lea, 2 * SLOT).is(507);

        lea.put(FILES + "lea/large?root=" + upload.header("Object-Location").replaceAll(".*/", ""), "",
                "Apidrive-Key", upload.header("Apidrive-Key")).is(201);

        lea.delete(upload.header("Location"), "Tus-Resumable", "1.0.0").is(204);
        assertThat(admin.get("spaces/lea").ok().number("Used")).hasValue(9L * SLOT);
    }

    @Test
    void the_command_line_sends_a_file_above_the_own_quota_to_a_group(@TempDir Path folder) throws IOException {
        Path token = Files.writeString(folder.resolve("token"), TestAccounts.appPassword(account("zoe", 1_000L)));
        root.ok("POST", "/api/admin/accounts", "Name", "team", "IsGroup", true);
        root.put("/api/admin/accounts/team/members/zoe", "").is(204);
        Path file = Files.write(folder.resolve("large"), random((16 << 20) + 1));

        Cli.Run copy = Cli.run("cp", file, "drive:@team/", "--server", node.uri(""), "--token-file", token);

        assertThat(copy.code()).as(copy.toString()).isZero();
        assertThat(admin.get("spaces/team").ok().number("Used")).hasValue(Files.size(file));
    }

    @Test
    void only_the_first_uploader_changes_the_label_of_an_object() {
        TestClient max = account("max", null);
        String object = max.put("/api/drive/object?name=report.txt", "report").is(201).header("Location");

        eve.put("/api/drive/object?name=report.bat", "report").is(201);
        eve.put(FILES + "public/report.bat", "report").is(201);
        assertThat(bob.get(object).header("Content-Disposition")).contains("report.txt");

        max.put("/api/drive/object?name=final.txt", "report").is(201);
        assertThat(bob.get(object).header("Content-Disposition")).contains("final.txt");
    }

    @Test
    void before_the_first_account_only_direct_loopback_exceeds_a_quarter() {
        try (TestNode fresh = TestNode.start(Map.of("slots", "60", "anonymous-share", "10"))) {
            assertThat(fill(TestClient.of(fresh).with("X-Forwarded-For", "192.0.2.1"))).isEqualTo(15);
            assertThat(fill(TestClient.of(fresh))).isEqualTo(2 * ADDRESS_SLOTS);
        }
    }

    /** Sends twice as many small chunks as an address may store; returns how many were stored. */
    static long fill(TestClient client) {
        return succeeded(client.postBson("/api/drive/batch/store", IntStream.range(0, 2 * ADDRESS_SLOTS)
                .mapToObj(_ -> new Document().with("Data", random(8))).toArray(Document[]::new)));
    }

    private static long succeeded(Reply batch) {
        return Format.BSON.readDocuments(batch.is(200).bytes()).stream()
                .filter(result -> result.number("status").isEmpty()).count();
    }

    private static TestClient from(int address) {
        return TestClient.of(node).with("X-Forwarded-For", "192.0.2." + address);
    }

    private static TestClient account(String name, Long quota) {
        TestClient person = TestAccounts.invite(root, name);
        admin.json("PUT", "spaces/" + name, new Document().with("Quota", quota)).is(204);
        return person;
    }

    private static Reply create(TestClient client, int length) {
        return client.post(TUS, "", "Tus-Resumable", "1.0.0", "Upload-Length", Integer.toString(length));
    }

    /** Sends the first bytes of an upload. {@code checksum} may be null. */
    private static Reply append(String upload, int size, String checksum) {
        return (checksum == null ? eve : eve.with("Upload-Checksum", checksum)).call("PATCH", upload, random(size),
                "Tus-Resumable", "1.0.0", "Upload-Offset", "0", "Content-Type", "application/offset+octet-stream");
    }

    private static byte[] random(int size) {
        byte[] bytes = new byte[size];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    private static boolean exists(byte[] chunk) {
        return bob.status("GET", "/api/drive/chunk/" + Chunk.of(chunk).id()) == 200;
    }
}
