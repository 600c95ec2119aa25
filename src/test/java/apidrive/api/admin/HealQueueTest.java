package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminSession;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;

import apidrive.app.TestNode;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The heal queue in the admin API. The test rows are not due yet, so the heal job leaves them alone. */
class HealQueueTest {
    private static final String AWAY = "11111111-1111-8111-8111-111111111111";
    private static final String OTHER = "22222222-2222-8222-8222-222222222222";
    private static TestNode node;
    private TestClient admin;

    @BeforeAll
    static void start() {
        node = TestNode.start();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void empty() {
        node.database().execute("DELETE FROM apidrive.heal; DELETE FROM apidrive.chunk");
        admin = adminSession(node);
    }

    @Test
    void lists_each_missing_copy_once_across_pages() {
        for (int i = 0; i < 5; i++) {
            hint(id(i), AWAY, "", null);
            hint(id(i), OTHER, "", null);
        }
        List<String> seen = new ArrayList<>();
        String after = "";
        int pages = 0;
        do {
            Document page = admin.get("network/heal?limit=3&after=" + after).document();
            hints(page).forEach(hint -> seen.add(hint.text("Chunk").orElseThrow() + hint.text("Node").orElseThrow()));
            after = page.text("Next").orElse("");
            pages++;
        } while (!after.isEmpty());

        assertThat(seen).hasSize(10).doesNotHaveDuplicates().isSorted();
        assertThat(pages).isEqualTo(4);
    }

    @Test
    void filters_failed_copies_and_shows_their_error() {
        hint(id(1), AWAY, "", null);
        hint(id(2), AWAY, OTHER, "server " + AWAY + " is away");

        List<Document> failing = hints(admin.get("network/heal?failing=true").document());
        assertThat(failing).hasSize(1);
        assertThat(failing.get(0).text("LastError")).contains("server " + AWAY + " is away");
        assertThat(failing.get(0).number("Known")).hasValue(1);
        assertThat(hints(admin.get("network/heal").document())).hasSize(2);
    }

    @Test
    void rejects_a_malformed_cursor() {
        for (String after : List.of("x", AWAY, AWAY + "." + "x".repeat(36))) {
            assertThat(admin.get("network/heal?after=" + after).status()).as(after).isEqualTo(400);
        }
    }

    @Test
    void counts_chunks_with_one_or_no_reachable_copy() {
        String here = store("kept here");
        hint(here, AWAY, "", null);
        hint(here, OTHER, "", null);
        hint(id(1), AWAY, OTHER, null);

        Document risk = riskWithOneChunkAway();
        List<Document> servers = documents(risk, "Servers");
        assertThat(servers).hasSize(1);
        assertThat(servers.get(0).text("Id")).isEqualTo(admin.get("node").document().text("Id"));
        assertThat(servers.get(0).number("Chunks")).hasValue(1);
    }

    @Test
    void a_damaged_copy_does_not_count() {
        String here = store("damaged");
        hint(here, AWAY, "", null);
        node.database().execute("UPDATE apidrive.chunk SET damaged_at = now() WHERE id = '" + here + "'");

        Document risk = riskWithOneChunkAway();
        assertThat(documents(risk, "Servers")).isEmpty();
    }

    /** A node repeats its last count until its first sync has ended, up to a second after its start. */
    private Document riskWithOneChunkAway() {
        return await().until(() -> admin.get("network/risk").document(), risk -> risk.number("Away").orElse(0) == 1);
    }

    private static void hint(String chunk, String target, String sources, String error) {
        node.database().execute("INSERT INTO apidrive.heal (chunk, node, sources, created_at, due_at, last_error) "
                + "VALUES ('" + chunk + "', '"
                + target + "', '{" + sources + "}', now() - interval '1 minute', now() + interval '1 hour', "
                + (error == null ? "NULL" : "'" + error + "'") + ")");
    }

    private static String store(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        assertThat(TestClient.of(node).put("/api/drive/chunk", bytes).status()).isEqualTo(200);
        return Chunk.of(bytes).id().toString();
    }

    private static String id(int number) {
        return "00000000-0000-8000-8000-00000000000" + number;
    }

    private static List<Document> hints(Document page) {
        return documents(page, "Hints");
    }

    private static List<Document> documents(Document document, String name) {
        List<?> list = document.get(name, List.class).orElseThrow();
        return list.stream().map(Document.class::cast).toList();
    }
}
