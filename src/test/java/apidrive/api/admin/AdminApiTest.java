package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminSession;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AdminApiTest {
    private static TestNode node;
    private TestClient admin;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("rate-chunks", "100", "slots", "1000", "restore-window", "P2D"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void signIn() {
        admin = adminSession(node);
    }

    @Test
    void reports_slots_and_when_their_chunks_expire() {
        store("due one");
        Document slots = admin.get("slots").document();
        List<Document> days = list(slots, "Calendar");

        assertThat(slots.number("Total")).hasValue(1_000);
        assertThat(days).isNotEmpty();
        assertThat(days.stream().mapToLong(day -> day.number("Chunks").getAsLong()).sum()
                + node.database().number("""
                        SELECT ceil(COALESCE(sum(apidrive.chunk_room(expiry_partition, size)), 0) / 65536.0)
                          FROM apidrive.chunk WHERE is_pinned"""))
                .isEqualTo(slots.number("Used").getAsLong());
        assertThat(admin.get("node").document().text("Version")).isPresent();
        assertThat(admin.get("slots").headers().firstValue("Cache-Control")).contains("no-store");
    }

    @Test
    void lists_settings_with_their_origin_but_no_passwords() {
        List<Document> settings = admin.get("settings").documents();

        assertThat(value(settings, "APIDRIVE_RATE_CHUNKS").text("Value")).contains("100");
        assertThat(value(settings, "APIDRIVE_RATE_CHUNKS").text("Origin")).contains("environment");
        assertThat(value(settings, "APIDRIVE_ZONE").text("Origin")).contains("default");
        assertThat(value(settings, "APIDRIVE_JDBC_PASSWORD_FILE").text("Value")).as("only the path").contains("");
    }

    @Test
    void lists_chunks_in_pages_and_by_id_prefix() {
        List<String> stored = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            stored.add(store("page " + i).toString());
        }
        List<String> seen = new ArrayList<>();
        String after = "";
        for (int pages = 0; pages < 100 && after != null; pages++) {
            Document page = admin.get("chunks?limit=3&after=" + after).document();
            list(page, "Chunks").forEach(chunk -> seen.add(chunk.text("Id").orElseThrow()));
            after = page.text("Next").orElse(null);
        }
        assertThat(seen).containsAll(stored).isSorted().doesNotHaveDuplicates();

        String whole = stored.get(3);
        assertThat(list(admin.get("chunks?id=" + whole).document(), "Chunks")).hasSize(1);
        assertThat(list(admin.get("chunks?id=" + whole.substring(0, 10).toUpperCase()).document(), "Chunks"))
                .extracting(chunk -> chunk.text("Id").orElseThrow()).containsExactly(whole);
        assertThat(admin.get("chunks?id=xyz").status()).isEqualTo(400);
        assertThat(list(admin.get("chunks?id=" + "f".repeat(32)).document(), "Chunks")).isEmpty();
    }

    @Test
    void renews_a_chunk_and_shows_its_last_verification() {
        ChunkId id = store("renewed");
        node.database().execute(
                "UPDATE apidrive.chunk SET leased_until = leased_until - interval '5 days' WHERE id = '" + id + "'");
        assertThat(admin.post("chunks/" + id + "/renew").status()).isEqualTo(200);
        assertThat(row(id).get("CheckedAt")).isEmpty();
        node.database().execute(
                "UPDATE apidrive.chunk SET leased_until = leased_until - interval '5 days' WHERE id = '" + id + "'");

        assertThat(TestClient.of(node).get("/api/drive/chunk/" + id).status()).isEqualTo(200);
        Awaitility.await().untilAsserted(() -> assertThat(row(id).get("CheckedAt")).isPresent());
        assertThat(admin.post("chunks/00000000-0000-8000-8000-000000000001/renew").status()).isEqualTo(404);
    }

    @Test
    void a_chunk_that_is_only_pinned_has_no_lease() {
        ChunkId alone = store("stored as a chunk");
        assertThat(row(alone).get("LeasedUntil")).isPresent();
        assertThat(row(alone).get("Pinned", Boolean.class)).contains(false);

        assertThat(TestClient.of(node).put("/api/drive/object", "stored as an object").status()).isEqualTo(201);
        Document pinned = row(Chunk.of("stored as an object".getBytes(StandardCharsets.UTF_8)).id());
        assertThat(pinned.get("LeasedUntil")).isEmpty();
        assertThat(pinned.get("Pinned", Boolean.class)).contains(true);
    }

    @Test
    void lists_a_folder_page_by_page_and_deletes_it_with_all_its_files() {
        for (String path : List.of("a", "b/c", "b/d%20%2B%20%C3%A9.txt", "b/e/f")) {
            assertThat(TestClient.of(node).put("/api/drive/files/public/listed/" + path, path).status())
                    .isEqualTo(201);
        }
        Document first = admin.get("files/public?path=listed/b/&limit=2").document();
        assertThat(list(first, "Entries")).extracting(entry -> entry.text("Name").orElseThrow())
                .containsExactly("c", "d + é.txt");
        String next = URLEncoder.encode(first.text("Next").orElseThrow(), StandardCharsets.UTF_8);
        Document second = admin.get("files/public?path=listed/b/&limit=2&after=" + next).document();
        assertThat(list(second, "Entries")).extracting(entry -> entry.text("Name").orElseThrow()).containsExactly("e");
        assertThat(second.text("Next")).isEmpty();

        assertThat(admin.delete("files/public?path=listed/b/d%20%2B%20%C3%A9.txt").status()).isEqualTo(204);
        assertThat(admin.delete("files/public?path=listed/").status()).isEqualTo(204);
        assertThat(admin.delete("files/public?path=listed/").status()).isEqualTo(404);
        assertThat(admin.delete("files/public").status()).as("the top folder").isEqualTo(400);
        assertThat(TestClient.of(node).get("/api/drive/files/public/listed/a").status()).isEqualTo(404);
        assertThat(admin.get("audit?limit=20").documents()).extracting(row -> row.text("Subject").orElseThrow())
                .contains("public/listed/");
    }

    @Test
    void deletes_the_bytes_of_a_deleted_file_now_or_after_the_restore_window() {
        TestClient.of(node).put("/api/drive/files/public/released", "bytes that a backup may need");
        admin.delete("files/public?path=released");
        String rows = "SELECT count(*) FROM apidrive.chunk WHERE id = '"
                + Chunk.of("bytes that a backup may need".getBytes(StandardCharsets.UTF_8)).id() + "'";
        assertThat(node.database().number(rows)).isOne();
        assertThat(node.database().number("SELECT count(*) FROM directory.pending_release"
                + " WHERE due_at > now() + interval '1 day'")).isPositive();

        assertThat(admin.post("network/release").status()).isEqualTo(204);
        Awaitility.await().untilAsserted(() -> assertThat(node.database().number(rows)).isZero());
    }

    @Test
    void a_blocked_chunk_is_neither_served_nor_stored_until_it_is_unblocked() {
        ChunkId id = store("blocked");
        assertThat(TestClient.of(node).get("/api/drive/chunk/" + id).status()).isEqualTo(200);

        assertThat(admin.call("PUT", "blocks/" + id, null).status()).isEqualTo(204);
        assertThat(TestClient.of(node).get("/api/drive/chunk/" + id).status()).isEqualTo(403);
        assertThat(TestClient.of(node).put("/api/drive/chunk", "blocked").status()).isEqualTo(403);
        assertThat(list(admin.get("blocks").document(), "Blocks")).extracting(block -> block.text("Id").orElseThrow())
                .contains(id.toString());
        assertThat(row(id).get("Blocked", Boolean.class)).contains(true);
        assertThat(admin.call("PUT", "blocks/nonsense", null).status()).isEqualTo(400);

        assertThat(admin.delete("blocks/" + id).status()).isEqualTo(204);
        assertThat(TestClient.of(node).get("/api/drive/chunk/" + id).status()).isEqualTo(200);
        assertThat(TestClient.of(node).put("/api/drive/chunk", "blocked").status()).isEqualTo(200);
    }

    @Test
    void sets_shows_enforces_and_removes_a_limit() {
        assertThat(admin.json("PUT", "limits", "Client", "127.0.0.1", "Chunks", 0).status()).isEqualTo(200);
        assertThat(TestClient.of(node).put("/api/drive/chunk", "refused").status()).isEqualTo(429);
        assertThat(consumer("127.0.0.1/32").number("Limit")).hasValue(0);
        assertThat(admin.json("PUT", "limits", "Client", "127.0.0.1", "Chunks", null).status()).isEqualTo(200);
        for (int i = 0; i < 120; i++) {
            assertThat(TestClient.of(node).put("/api/drive/chunk", "beyond the limit for all " + i).status())
                    .isEqualTo(200);
        }
        assertThat(consumer("127.0.0.1/32").get("Limit")).isEmpty();
        Awaitility.await().untilAsserted(() -> assertThat(consumer("127.0.0.1/32").number("Chunks").getAsLong())
                .isGreaterThan(100));
        assertThat(admin.delete("limits?client=127.0.0.1").status()).isEqualTo(204);
        assertThat(TestClient.of(node).put("/api/drive/chunk", "over again").status()).isEqualTo(429);
        assertThat(admin.delete("limits?client=127.0.0.1").status()).isEqualTo(404);
        admin.json("PUT", "limits", "Client", "127.0.0.1", "Chunks", null);
    }

    @Test
    void a_limit_needs_a_valid_address_and_number() {
        assertThat(admin.json("PUT", "limits", "Client", "2001:db8::17", "Chunks", 5).document()
                .text("Client")).contains("2001:db8::/64");
        assertThat(admin.delete("limits?client=2001:db8::/64").status()).isEqualTo(204);
        for (Document wrong : List.of(new Document().with("Client", "example.org").with("Chunks", 5),
                new Document().with("Client", "192.0.2.1").with("Chunks", -1),
                new Document().with("Client", "192.0.2.1").with("Chunks", "many"), new Document())) {
            assertThat(admin.json("PUT", "limits", wrong).status()).isEqualTo(400);
        }
    }

    @Test
    void lists_jobs_and_runs_them_on_request() {
        Document job = value(admin.get("jobs").documents(), "expiry");
        long steps = job.number("Steps").getAsLong();

        assertThat(job.text("Description")).isPresent();
        assertThat(admin.post("jobs/expiry/run").status()).isEqualTo(204);
        Awaitility.await().untilAsserted(() -> assertThat(value(admin.get("jobs").documents(), "expiry")
                .number("Steps").getAsLong()).isGreaterThan(steps));
        Awaitility.await().untilAsserted(() ->  // a job has no next run until its step has ended
                assertThat(value(admin.get("jobs").documents(), "expiry").text("NextRun")).isPresent());
        assertThat(admin.post("jobs/nonsense/run").status()).isEqualTo(404);
    }

    @Test
    void streams_new_samples_as_events() throws Exception {
        HttpResponse<InputStream> stream = admin.open("events", "Accept", "text/event-stream");
        assertThat(stream.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/event-stream");
        store("sampled");
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream.body(), StandardCharsets.UTF_8))) {
            String data = lines.lines().filter(line -> line.startsWith("data: ")).findFirst().orElseThrow();
            assertThat(data).contains("\"Stores\":", "\"RetrieveMs\":{\"P50\":");
        }
        assertThat(admin.get("history").documents()).isNotEmpty();
    }

    @Test
    void reports_database_size_partitions_and_connections() {
        store("partitioned");
        Document database = admin.get("database").document();

        assertThat(database.number("Bytes").getAsLong()).isPositive();
        assertThat(list(database, "Partitions")).isNotEmpty()
                .allSatisfy(partition -> assertThat(partition.number("Bytes").getAsLong()).isPositive());
        assertThat(list(database, "Connections"))
                .anySatisfy(group -> assertThat(group.text("Program")).contains("apidrive"));
        assertThat(database.text("Fsync")).isPresent();
    }

    @Test
    void every_action_adds_an_immutable_audit_row() {
        ChunkId id = store("audited");
        admin.call("PUT", "blocks/" + id, null);
        admin.json("PUT", "limits", "Client", "192.0.2.9", "Chunks", 9);
        List<Document> rows = admin.get("audit?limit=3").documents();

        assertThat(rows)
                .extracting(row -> row.text("Action").orElseThrow() + " " + row.text("Subject").orElseThrow() + " "
                + row.text("Outcome").orElseThrow()).containsExactly("set-limit 192.0.2.9/32 to 9 chunks done",
                "block-chunk " + id + " done", "block-chunk " + id + " begun");
        assertThat(rows).allSatisfy(row -> assertThat(row.text("Client")).contains("127.0.0.1/32"));
        long first = rows.get(2).number("Number").getAsLong();
        assertThat(admin.get("audit?limit=1&before=" + first).documents().get(0).number("Number").getAsLong())
                .isLessThan(first);
        for (String change : List.of("UPDATE directory.audit SET actor = 'forged'", "DELETE FROM directory.audit",
                "TRUNCATE directory.audit")) {
            assertThatThrownBy(() -> node.database().execute(change)).hasRootCauseMessage(
                    "ERROR: the audit table is append-only\n  Where: PL/pgSQL function directory.refuse_change() line "
                            + "3 at RAISE");
        }
    }

    private Document row(ChunkId id) {
        return list(admin.get("chunks?id=" + id).document(), "Chunks").get(0);
    }

    private Document consumer(String client) {
        return list(admin.get("clients").document(), "Clients").stream()
                .filter(one -> one.text("Client").orElseThrow().equals(client)).findFirst().orElseThrow();
    }

    private static Document value(List<Document> documents, String name) {
        return documents.stream().filter(one -> one.text("Key").or(() -> one.text("Name")).orElseThrow().equals(name))
                .findFirst().orElseThrow();
    }

    @SuppressWarnings("unchecked")
    private static List<Document> list(Document document, String name) {
        return (List<Document>) document.get(name).orElseThrow();
    }

    private ChunkId store(String text) {
        assertThat(TestClient.of(node).put("/api/drive/chunk", text).status()).isEqualTo(200);
        return Chunk.of(text.getBytes(StandardCharsets.UTF_8)).id();
    }
}
