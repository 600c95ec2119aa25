package apidrive.directory.features.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.files.log.Fold;
import apidrive.parser.text.TestDocuments;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ContentSearchTest {
    private static final String ROWS = """
            SELECT count(*) FROM directory.text_file JOIN directory.space USING (space) WHERE name = ?""";

    private static TestNode node;
    private static TestClient admin;
    private static Database directory;

    private final Searcher ada = Searcher.on(node);

    @BeforeAll
    static void start() {
        node = TestNode.start();
        admin = TestAccounts.administrator(node);
        directory = new Database(node.directory().superuser());
        TestClient.of(node).put(TestFiles.FILES + "public/early.txt", "written before the index").is(201);
        assertThat(admin.get("/api/drive/search?q=written").one("Contents")).isEqualTo("off");
        admin.ok("PUT", "/api/admin/policy", "SearchInContents", true);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void finds_the_plain_number_of_a_formatted_cell() throws IOException {
        ada.client().put(ada.url("costs.xlsx"), TestDocuments.excel("495000", "#,##0.00")).is(201);
        awaitIndex(ada);

        assertThat(ada.find("495000")).containsExactly("costs.xlsx");
    }

    @Test
    void finds_each_spelling_of_an_umlaut() {
        ada.write("1.txt", "Herr Mu\u0308ller");
        ada.write("2.txt", "Herr Mueller");
        ada.write("3.txt", "Herr Muller");
        awaitIndex(ada);

        assertThat(List.of("Müller", "Mueller", "Muller", "\"Herr Mueller\"", "\"Herr Müller\""))
                .allSatisfy(text -> assertThat(ada.find(text)).containsOnly("1.txt", "2.txt", "3.txt"));
        assertThat(ada.find("muel")).containsOnly("1.txt", "2.txt");
    }

    @Test
    void finds_the_last_part_of_a_compound_but_not_in_english() {
        ada.write("1.txt", "Hier ist die Rechnung, und sonst nichts");
        ada.write("2.txt", "Ihre Stromrechnungen zur Brandschutztuer");
        ada.write("3.txt", "The operation of the machine");
        awaitIndex(ada);

        assertThat(ada.find("Rechnung")).containsExactly("1.txt", "2.txt");
        assertThat(ada.find("\"Rechnung\"")).containsExactly("1.txt");
        assertThat(ada.find("ration")).isEmpty();
        assertThat(ada.client().get("/api/drive/search?q=schutzt%C3%BCr").all("Entries.Passage.Text"))
                .containsExactly("Ihre Stromrechnungen zur ", "Brandschutztuer");
    }

    @Test
    void renews_the_words_that_an_earlier_release_has_indexed() throws IOException {
        ada.client().put(ada.url("a.docx"), TestDocuments.word("<p><r><t>Gasrechnung</t></r></p>")).is(201);
        ada.client().put(ada.url("b.txt"), "Счёт за электричество".getBytes("KOI8-R")).is(201);
        awaitIndex(ada);
        directory.update("""
                WITH old AS (
                    UPDATE directory.text_file
                       SET is_outdated = true, words = '', text = CASE format WHEN 'PLAIN' THEN 'óÞ£Ô' ELSE text END
                     WHERE space = (SELECT space FROM directory.space WHERE name = ?) RETURNING space, entry)
                INSERT INTO directory.text_queue (space, entry, due_at) SELECT space, entry, 'epoch' FROM old""",
                ada.name());

        await().until(() -> ada.find("Rechnung").size() == 1 && ada.find("электричество").size() == 1);
    }

    @Test
    void lists_names_first_and_then_documents_with_their_passages() throws IOException {
        ada.write("often.md", "budget budget budget and more");
        ada.client().put(ada.url("letter.docx"),
                TestDocuments.word("<p><r><t>Our Budgets for Zürich</t></r></p>")).is(201);
        ada.write("long.txt", "Zürich " + "and so on ".repeat(30_000) + "the final budget");
        ada.write("budget.txt", "budget");
        ada.write("damaged.pdf", "%PDF-1.7 budget");
        awaitIndex(ada);

        assertThat(ada.find("budget", "limit=1")).containsExactly("budget.txt", "often.md", "letter.docx", "long.txt");
        assertThat(ada.find("budget", "in=names")).containsExactly("budget.txt");
        assertThat(ada.find("budget", "in=contents", "maxSize=6")).containsExactly("budget.txt");
        assertThat(ada.find("zurich \"final budget\"")).containsExactly("long.txt");
        assertThat(ada.find("\"budget final\"")).isEmpty();
        assertThat(ada.client().documented().get("/api/drive/search?q=budget+*.docx").all("Entries.Passage.Text"))
                .containsExactly("Our ", "Budgets", " for Zürich");
        assertThat(ada.find("written")).containsExactly("early.txt");
        assertThat(admin.get("/api/admin/search").one("Failed")).isEqualTo("1");
    }

    @Test
    void shows_no_word_without_the_right_to_read_at_that_moment() {
        Searcher bob = Searcher.on(node);
        Stream.of("read/a.txt", "read/b.txt", "see/a.txt", "drop/a.txt", "own.txt")
                .forEach(path -> ada.write(path, "salary"));
        String share = ada.share("read/", bob, "read");
        ada.share("see/", bob, "see");
        ada.share("drop/", bob, "add");
        awaitIndex(ada);
        assertThat(bob.find("salary")).containsOnly("read/a.txt", "read/b.txt");
        assertThat(bob.find("salary", "folder=" + ada.name() + "/see")).isEmpty();
        assertThat(admin.read("/api/drive/search?q=salary")).doesNotContain("salary");

        ada.client().ok("POST", ada.url("read/b.txt") + "?move=see/b.txt");
        assertThat(bob.find("salary")).containsOnly("read/a.txt");
        ada.client().ok("DELETE", share);
        assertThat(bob.find("salary")).isEmpty();
    }

    @Test
    void indexes_that_are_behind_reveal_nothing() {
        Searcher bob = Searcher.on(node);
        Stream.of("read/offer.txt", "read/moved.txt", "read/seen.txt", "see/x.txt")
                .forEach(path -> ada.write(path, "lowest price"));
        awaitIndex(ada);

        directory.run(connection -> {
            Fold.lock(connection, Sql.first(connection, "SELECT space FROM directory.space WHERE name = ?",
                    row -> row.getInt(1), ada.name()).orElseThrow());
            ada.write("read/offer.txt", "price");
            ada.client().ok("POST", ada.url("read/moved.txt") + "?move=moved.txt");
            ada.client().ok("POST", ada.url("read/seen.txt") + "?move=see/seen.txt");
            ada.share("read/", bob, "read");
            ada.share("see/", bob, "see");

            assertThat(bob.search("lowest", "limit=1").text()).contains("\"Entries\":[]", "\"Next\":null");
        });

        awaitIndex(ada);
        assertThat(bob.find("price")).containsExactly("read/offer.txt");
    }

    @Test
    void hides_blocked_and_deleted_files_and_deletes_their_text() {
        Stream.of("blocked.txt", "trashed.txt").forEach(path -> ada.write(path, "forbidden"));
        awaitIndex(ada);

        admin.ok("PUT", "/api/admin/blocks/" + admin.get(ada.url("blocked.txt") + "?info").one("Root"));
        ada.client().ok("POST", ada.url("trashed.txt") + "?trash");
        assertThat(ada.find("forbidden")).isEmpty();

        String trash = ada.url("") + "?trash";
        ada.client().ok("DELETE", trash + "=" + ada.client().get(trash).one("Entries.Number"));
        await().until(() -> rows() == 1);
    }

    @Test
    void a_new_extension_changes_how_a_file_is_indexed() {
        Stream.of("page.txt", "data.txt").forEach(path ->
                ada.write(path, "<article>greeting</article>", "Content-Type", "application/octet-stream"));
        awaitIndex(ada);
        assertThat(ada.find("article")).hasSize(2);

        ada.client().ok("POST", ada.url("page.txt") + "?move=page.html");
        ada.client().ok("POST", ada.url("data.txt") + "?move=data.bin");
        awaitIndex(ada);

        assertThat(ada.find("article")).isEmpty();
        assertThat(ada.find("greeting")).containsExactly("page.html");
    }

    @Test
    void a_space_that_opts_out_loses_its_index() {
        String settings = "/api/drive/account/spaces/" + ada.name();
        ada.write("a.txt", "diary");
        awaitIndex(ada);

        ada.client().ok("PUT", settings, "SearchInContents", false);
        assertThat(ada.find("diary")).isEmpty();
        await().until(() -> rows() == 0);

        ada.client().ok("PUT", settings, "SearchInContents", true);
        awaitIndex(ada);
        assertThat(ada.find("diary")).containsExactly("a.txt");
    }

    @Test
    void documents_wait_while_the_index_of_their_space_is_full() {
        String add = """
                UPDATE directory.text_space SET bytes = bytes + ? * text_limit FROM directory.searchable_space AS own
                 WHERE own.space = text_space.space AND name = ?""";
        awaitIndex(ada);
        directory.update(add, 1, ada.name());
        ada.write("a.txt", "patience");
        awaitIndex(ada);
        assertThat(rows()).isZero();
        assertThat(admin.read("/api/admin/search")).contains(ada.name());

        directory.update(add, -1, ada.name());
        directory.update("UPDATE directory.text_queue SET due_at = now() WHERE attempts > 0");

        await().until(() -> ada.find("patience").size() == 1);
    }

    @Test
    void pages_go_on_beyond_the_documents_that_are_ranked_together() {
        IntStream.range(0, 26).forEach(number -> ada.write("0/" + number + ".txt", "common ".repeat(1 + number)));
        IntStream.range(1, 20).forEach(copy -> ada.client().ok("POST", ada.url("0/") + "?copy=" + copy + "/"));
        awaitIndex(ada);

        assertThat(ada.find("common", "limit=170")).hasSize(520).doesNotHaveDuplicates();
    }

    @Test
    void only_the_first_three_words_are_ranked_by_their_distance() {
        String gap = " and".repeat(200) + " ";
        ada.write("first.txt", "red and and and and green" + gap + String.join(gap, "blue", "cat", "dog", "fox"));
        ada.write("last.txt", String.join(gap, "red", "green", "blue cat dog fox"));
        awaitIndex(ada);

        assertThat(ada.find("red green blue cat dog fox")).first().asString().endsWith("first.txt");
        assertThat(ada.find("cat dog fox red green blue")).first().asString().endsWith("last.txt");
    }

    private long rows() {
        return directory.first(ROWS, row -> row.getLong(1), ada.name()).orElseThrow();
    }

    private static void awaitIndex(Searcher person) {
        await().until(() -> person.search("x").one("Contents").equals("ready"));
    }
}
