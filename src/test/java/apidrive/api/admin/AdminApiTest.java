package apidrive.api.admin;

import static apidrive.api.admin.AdminCaller.document;
import static apidrive.api.admin.AdminCaller.documents;
import static apidrive.api.admin.AdminCaller.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class AdminApiTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static TestNode node;
    private AdminCaller admin;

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
        admin = new AdminCaller(node).signedIn();
    }

    @Test
    void reports_slots_and_when_their_chunks_expire() {
        store("due one");
        Document slots = document(admin.get("slots"));
        List<Document> days = list(slots, "Calendar");

        assertThat(slots.number("Total")).hasValue(1_000);
        assertThat(days).isNotEmpty();
        assertThat(days.stream().mapToLong(day -> day.number("Chunks").getAsLong()).sum()
                + node.database().number("SELECT count(*) FROM apidrive.chunk WHERE is_pinned"))
                .isEqualTo(slots.number("Used").getAsLong());
        assertThat(document(admin.get("node")).text("Version")).isPresent();
        assertThat(admin.get("slots").headers().firstValue("Cache-Control")).contains("no-store");
    }

    @Test
    void lists_settings_with_their_origin_but_no_passwords() {
        List<Document> settings = documents(admin.get("settings"));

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
            Document page = document(admin.get("chunks?limit=3&after=" + after));
            list(page, "Chunks").forEach(chunk -> seen.add(chunk.text("Id").orElseThrow()));
            after = page.text("Next").orElse(null);
        }
        assertThat(seen).containsAll(stored).isSorted().doesNotHaveDuplicates();

        String whole = stored.get(3);
        assertThat(list(document(admin.get("chunks?id=" + whole)), "Chunks")).hasSize(1);
        assertThat(list(document(admin.get("chunks?id=" + whole.substring(0, 10).toUpperCase())), "Chunks"))
                .extracting(chunk -> chunk.text("Id").orElseThrow()).containsExactly(whole);
        assertThat(admin.get("chunks?id=xyz").statusCode()).isEqualTo(400);
        assertThat(list(document(admin.get("chunks?id=" + "f".repeat(32))), "Chunks")).isEmpty();
    }

    @Test
    void renews_a_chunk_and_shows_its_last_verification() {
        ChunkId id = store("renewed");
        node.database().execute(
                "UPDATE apidrive.chunk SET leased_until = leased_until - interval '5 days' WHERE id = '" + id + "'");
        assertThat(admin.send("POST", "chunks/" + id + "/renew", null).statusCode()).isEqualTo(200);
        assertThat(row(id).get("CheckedAt")).isEmpty();
        node.database().execute(
                "UPDATE apidrive.chunk SET leased_until = leased_until - interval '5 days' WHERE id = '" + id + "'");

        assertThat(raw("GET", "/api/drive/chunk/" + id, null).statusCode()).isEqualTo(200);
        Awaitility.await().untilAsserted(() -> assertThat(row(id).get("CheckedAt")).isPresent());
        assertThat(admin.send("POST", "chunks/00000000-0000-8000-8000-000000000001/renew", null).statusCode())
                .isEqualTo(404);
    }

    @Test
    void a_chunk_that_is_only_pinned_has_no_lease() {
        ChunkId alone = store("stored as a chunk");
        assertThat(row(alone).get("LeasedUntil")).isPresent();
        assertThat(row(alone).get("Pinned", Boolean.class)).contains(false);

        assertThat(raw("PUT", "/api/drive/object", "stored as an object").statusCode()).isEqualTo(201);
        Document pinned = row(Chunk.of("stored as an object".getBytes(StandardCharsets.UTF_8)).id());
        assertThat(pinned.get("LeasedUntil")).isEmpty();
        assertThat(pinned.get("Pinned", Boolean.class)).contains(true);
    }

    @Test
    void lists_a_folder_page_by_page_and_deletes_it_with_all_its_files() {
        for (String path : List.of("a", "b/c", "b/d%20%2B%20%C3%A9.txt", "b/e/f")) {
            assertThat(raw("PUT", "/api/drive/files/public/listed/" + path, path).statusCode()).isEqualTo(201);
        }
        Document first = document(admin.get("files/public?path=listed/b/&limit=2"));
        assertThat(list(first, "Entries")).extracting(entry -> entry.text("Name").orElseThrow())
                .containsExactly("c", "d + é.txt");
        String next = URLEncoder.encode(first.text("Next").orElseThrow(), StandardCharsets.UTF_8);
        Document second = document(admin.get("files/public?path=listed/b/&limit=2&after=" + next));
        assertThat(list(second, "Entries")).extracting(entry -> entry.text("Name").orElseThrow()).containsExactly("e");
        assertThat(second.text("Next")).isEmpty();

        assertThat(admin.delete("files/public?path=listed/b/d%20%2B%20%C3%A9.txt").statusCode()).isEqualTo(204);
        assertThat(admin.delete("files/public?path=listed/").statusCode()).isEqualTo(204);
        assertThat(admin.delete("files/public?path=listed/").statusCode()).isEqualTo(404);
        assertThat(admin.delete("files/public").statusCode()).as("the top folder").isEqualTo(400);
        assertThat(raw("GET", "/api/drive/files/public/listed/a", null).statusCode()).isEqualTo(404);
        assertThat(documents(admin.get("audit?limit=20"))).extracting(row -> row.text("Subject").orElseThrow())
                .contains("public/listed/");
    }

    @Test
    void deletes_the_bytes_of_a_deleted_file_now_or_after_the_restore_window() {
        raw("PUT", "/api/drive/files/public/released", "bytes that a backup may need");
        admin.delete("files/public?path=released");
        String rows = "SELECT count(*) FROM apidrive.chunk WHERE id = '"
                + Chunk.of("bytes that a backup may need".getBytes(StandardCharsets.UTF_8)).id() + "'";
        assertThat(node.database().number(rows)).isOne();
        assertThat(node.database().number("SELECT count(*) FROM apidrive.pending_release"
                + " WHERE due_at > now() + interval '1 day'")).isPositive();

        assertThat(admin.send("POST", "network/release", null).statusCode()).isEqualTo(204);
        Awaitility.await().untilAsserted(() -> assertThat(node.database().number(rows)).isZero());
    }

    @Test
    void a_blocked_chunk_is_neither_served_nor_stored_until_it_is_unblocked() {
        ChunkId id = store("blocked");
        assertThat(raw("GET", "/api/drive/chunk/" + id, null).statusCode()).isEqualTo(200);

        assertThat(admin.send("PUT", "blocks/" + id, null).statusCode()).isEqualTo(204);
        assertThat(raw("GET", "/api/drive/chunk/" + id, null).statusCode()).isEqualTo(403);
        assertThat(raw("PUT", "/api/drive/chunk", "blocked").statusCode()).isEqualTo(403);
        assertThat(list(document(admin.get("blocks")), "Blocks")).extracting(block -> block.text("Id").orElseThrow())
                .contains(id.toString());
        assertThat(row(id).get("Blocked", Boolean.class)).contains(true);
        assertThat(admin.send("PUT", "blocks/nonsense", null).statusCode()).isEqualTo(400);

        assertThat(admin.delete("blocks/" + id).statusCode()).isEqualTo(204);
        assertThat(raw("GET", "/api/drive/chunk/" + id, null).statusCode()).isEqualTo(200);
        assertThat(raw("PUT", "/api/drive/chunk", "blocked").statusCode()).isEqualTo(200);
    }

    @Test
    void sets_shows_enforces_and_removes_a_limit() {
        assertThat(admin.send("PUT", "limits",
                new Document().with("Client", "127.0.0.1").with("Chunks", 0)).statusCode())
                .isEqualTo(200);
        assertThat(raw("PUT", "/api/drive/chunk", "refused").statusCode()).isEqualTo(429);
        assertThat(consumer("127.0.0.1/32").number("Limit")).hasValue(0);
        assertThat(admin.send("PUT", "limits",
                new Document().with("Client", "127.0.0.1").with("Chunks", null)).statusCode())
                .isEqualTo(200);
        for (int i = 0; i < 120; i++) {
            assertThat(raw("PUT", "/api/drive/chunk", "beyond the limit for all " + i).statusCode()).isEqualTo(200);
        }
        assertThat(consumer("127.0.0.1/32").get("Limit")).isEmpty();
        Awaitility.await().untilAsserted(() -> assertThat(consumer("127.0.0.1/32").number("Chunks").getAsLong())
                .isGreaterThan(100));
        assertThat(admin.delete("limits?client=127.0.0.1").statusCode()).isEqualTo(204);
        assertThat(raw("PUT", "/api/drive/chunk", "over again").statusCode()).isEqualTo(429);
        assertThat(admin.delete("limits?client=127.0.0.1").statusCode()).isEqualTo(404);
        admin.send("PUT", "limits", new Document().with("Client", "127.0.0.1").with("Chunks", null));
    }

    @Test
    void a_limit_needs_a_valid_address_and_number() {
        assertThat(document(admin.send("PUT", "limits",
                new Document().with("Client", "2001:db8::17").with("Chunks", 5)))
                .text("Client")).contains("2001:db8::/64");
        assertThat(admin.delete("limits?client=2001:db8::/64").statusCode()).isEqualTo(204);
        for (Document wrong : List.of(new Document().with("Client", "example.org").with("Chunks", 5),
                new Document().with("Client", "192.0.2.1").with("Chunks", -1),
                new Document().with("Client", "192.0.2.1").with("Chunks", "many"), new Document())) {
            assertThat(admin.send("PUT", "limits", wrong).statusCode()).isEqualTo(400);
        }
    }

    @Test
    void lists_jobs_and_runs_them_on_request() {
        Document job = value(documents(admin.get("jobs")), "expiry");
        long steps = job.number("Steps").getAsLong();

        assertThat(job.text("Description")).isPresent();
        assertThat(admin.send("POST", "jobs/expiry/run", null).statusCode()).isEqualTo(204);
        Awaitility.await().untilAsserted(() -> assertThat(value(documents(admin.get("jobs")), "expiry").number("Steps")
                .getAsLong()).isGreaterThan(steps));
        assertThat(value(documents(admin.get("jobs")), "expiry").text("NextRun")).isPresent();
        assertThat(admin.send("POST", "jobs/nonsense/run", null).statusCode()).isEqualTo(404);
    }

    @Test
    void streams_new_samples_as_events() throws Exception {
        HttpResponse<java.io.InputStream> stream = CLIENT.send(admin.request("events")
                .header("Accept", "text/event-stream")
                .build(), BodyHandlers.ofInputStream());
        assertThat(stream.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/event-stream");
        store("sampled");
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(stream.body(), StandardCharsets.UTF_8))) {
            String data = lines.lines().filter(line -> line.startsWith("data: ")).findFirst().orElseThrow();
            assertThat(data).contains("\"Stores\":", "\"RetrieveMs\":{\"P50\":");
        }
        assertThat(documents(admin.get("history"))).isNotEmpty();
    }

    @Test
    void reports_database_size_partitions_and_connections() {
        store("partitioned");
        Document database = document(admin.get("database"));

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
        admin.send("PUT", "blocks/" + id, null);
        admin.send("PUT", "limits", new Document().with("Client", "192.0.2.9").with("Chunks", 9));
        List<Document> rows = documents(admin.get("audit?limit=3"));

        assertThat(rows)
                .extracting(row -> row.text("Action").orElseThrow() + " " + row.text("Subject").orElseThrow() + " "
                + row.text("Outcome").orElseThrow()).containsExactly("set-limit 192.0.2.9/32 to 9 chunks done",
                "block-chunk " + id + " done", "block-chunk " + id + " begun");
        assertThat(rows).allSatisfy(row -> assertThat(row.text("Client")).contains("127.0.0.1/32"));
        long first = rows.get(2).number("Number").getAsLong();
        assertThat(documents(admin.get("audit?limit=1&before=" + first)).get(0).number("Number").getAsLong())
                .isLessThan(first);
        for (String change : List.of("UPDATE apidrive.audit SET actor = 'forged'", "DELETE FROM apidrive.audit",
                "TRUNCATE apidrive.audit")) {
            assertThatThrownBy(() -> node.database().execute(change)).hasRootCauseMessage(
                    "ERROR: the audit table is append-only\n  Where: PL/pgSQL function apidrive.refuse_change() line "
                            + "3 at RAISE");
        }
    }

    private Document row(ChunkId id) {
        return list(document(admin.get("chunks?id=" + id)), "Chunks").get(0);
    }

    private Document consumer(String client) {
        return list(document(admin.get("clients")), "Clients").stream()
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
        assertThat(raw("PUT", "/api/drive/chunk", text).statusCode()).isEqualTo(200);
        return Chunk.of(text.getBytes(StandardCharsets.UTF_8)).id();
    }

    private static HttpResponse<byte[]> raw(String method, String path, String body) {
        URI uri = node.uri(path);
        try {
            return CLIENT.send(HttpRequest.newBuilder(uri).method(method, body == null ? BodyPublishers.noBody()
                    : BodyPublishers.ofString(body)).build(), BodyHandlers.ofByteArray());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
