package apidrive.directory.features.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.text.Normalizer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Has a node of its own, because other tests leave public files, which every search finds. */
class NameSearchTest {
    private static TestNode node;
    private static Searcher spelled;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        spelled = Searcher.on(node);
        spelled.create("Re\u0301sume\u0301.pdf", "Überweisung.txt", "Meeting notes.md", "report_2026-final.pdf.bak",
                "年度财务报告.xlsx", "Straße Łódź", "ΟΔΌΣ", "İSTANBUL ılık", "ＡＢＣ１２", "100%", "a\\b",
                "Mu\u0308ller", "Koehler", "Schroder", "Pläne", "Baer", "Cœur", "poet values", "Stromrechnung",
                Normalizer.normalize("회의록", Normalizer.Form.NFD));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            résumé              | Résumé.pdf
            RESUME              | Résumé.pdf
            uberweisung         | Überweisung.txt
            notes meeting       | Meeting notes.md
            "ing not"           | Meeting notes.md
            "notes meeting"     |
            notes absent        |
            *.PDF               | Résumé.pdf
            final rep*20??-*    | report_2026-final.pdf.bak
            "*.pdf"             |
            报告\u3000财务       | 年度财务报告.xlsx
            务                  | 年度财务报告.xlsx
            lodz STRASSE        | Straße Łódź
            οδος                | ΟΔΌΣ
            istanbul ILIK       | İSTANBUL ılık
            abc12               | ＡＢＣ１２
            회의                | 회의록
            %                   | 100%
            g_n                 |
            \\                  | a\\b
            mueller             | Müller
            MUELL*              | Müller
            Köhler              | Koehler
            kohler              | Koehler
            Schroeder           | Schroder
            plaene              | Pläne
            Bär                 | Baer
            coeur               | Cœur
            oehler              | Koehler
            pot                 |
            valus               |
            Rechnung            | Stromrechnung
            trash               |
            /                   |
            """)
    void finds_all_words_whatever_their_order_and_spelling(String text, String expected) {
        assertThat(spelled.find(text)).map(path -> Normalizer.normalize(path, Normalizer.Form.NFC))
                .containsExactlyElementsOf(Stream.ofNullable(expected).toList());
    }

    @Test
    void whole_words_come_first_also_across_spaces() {
        Searcher ada = Searcher.on(node);
        Searcher bob = Searcher.on(node);
        ada.create("airplane", "the plan of 2026.txt", "planet");
        bob.create("plan.txt");
        bob.share("plan.txt", ada, "read");

        assertThat(ada.find("plan")).containsExactly("plan.txt", "the plan of 2026.txt", "planet", "airplane")
                .isEqualTo(ada.find("plan", "limit=1"));
    }

    @Test
    void pages_list_each_of_many_equal_names_once() {
        Searcher ada = Searcher.on(node);
        String[] paths = IntStream.range(0, 70).mapToObj(number -> number + "/index.js").toArray(String[]::new);
        ada.create(paths);

        assertThat(ada.find("index.js", "limit=9")).containsExactlyInAnyOrder(paths);
    }

    @Test
    void filters_by_folder_type_date_size_and_person() {
        Searcher ada = Searcher.on(node);
        Searcher bob = Searcher.on(node);
        ada.write("x/deep/x.JPG", "12345", "Apidrive-Modified-At", "2020-05-01T00:00:00Z");
        ada.write("x.docx", "1");
        ada.share("x/", bob, "add");
        bob.client().put(ada.url("x/x-scan"), "123", "Content-Type", "application/pdf").is(201);

        assertThat(ada.find("x", "folder=" + ada.name() + "/x")).containsOnly("x/deep/x.JPG", "x/x-scan");
        assertThat(ada.find("", "type=picture")).containsExactly("x/deep/x.JPG");
        assertThat(ada.find("", "type=pdf", "folder=" + ada.name())).containsExactly("x/x-scan");
        assertThat(ada.find("x", "type=folder")).containsExactly("x/");
        assertThat(ada.find("", "until=2021-01-01T00:00:00Z")).containsExactly("x/deep/x.JPG");
        assertThat(ada.find("x.", "since=2021-01-01T00:00:00Z")).containsExactly("x.docx");
        assertThat(ada.find("", "minSize=2", "maxSize=3")).containsExactly("x/x-scan");
        assertThat(ada.find("", "by=" + bob.name())).containsExactly("x/x-scan");
        bob.search("x", "folder=" + ada.name() + "/x").is(404);
        TestClient.of(node).get("/api/drive/search?by=" + bob.name()).is(403);
    }

    @Test
    void follows_moves_and_deletions_at_once() {
        Searcher ada = Searcher.on(node);
        String group = ada.name() + "-team";
        TestAccounts.createGroup(TestAccounts.administrator(node), group, ada.name());
        ada.create("a/first", "b/second");
        assertThat(ada.find("first")).containsExactly("a/first");

        ada.client().ok("POST", ada.url("a/first") + "?move=a/third");
        assertThat(ada.find("first")).isEmpty();
        ada.client().ok("POST", ada.url("a/") + "?move=c/&space=" + group);
        assertThat(ada.find("third")).containsExactly("c/third");
        ada.client().ok("POST", ada.url("b/") + "?trash");
        assertThat(ada.find("second")).isEmpty();
    }

    @Test
    void works_with_and_without_the_trigram_extension() {
        TestClient admin = TestAccounts.administrator(node);
        assertThat(admin.get("/api/admin/search").one("HasTrigramIndex")).isEqualTo("true");

        node.directory().execute("DROP EXTENSION pg_trgm CASCADE");
        assertThat(new Database(node.directory().runner())
                .first("SELECT directory.create_trigram_index()", row -> row.getString(1)).orElseThrow())
                .contains("not available");
        assertThat(admin.get("/api/admin/search").one("HasTrigramIndex")).isEqualTo("false");
        assertThat(spelled.find("notes meeting")).hasSize(1);

        node.directory().execute("SELECT directory.create_trigram_index()");
        assertThat(admin.get("/api/admin/search").one("HasTrigramIndex")).isEqualTo("true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"q=", "q=+", "q=%00", "q=a&limit=x", "q=a&after=1", "q=a&after=7.1.1.1", "q=a&in=x",
        "type=x", "since=today", "minSize=-1", "folder=%00", "folder=a/../b", "by=%00"})
    void refuses_a_malformed_query(String query) {
        spelled.client().get("/api/drive/search?" + query).is(400);
    }
}
