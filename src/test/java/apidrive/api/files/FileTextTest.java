package apidrive.api.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.parser.text.TestDocuments;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The route {@code ?text}. */
class FileTextTest {
    private static final String SPACE = "text-reader/";

    @Shared
    private static TestNode node;
    private static TestClient admin;
    private static TestClient owner;
    private static TestClient files;

    @BeforeAll
    static void createAccount() {
        admin = TestAccounts.administrator(node);
        owner = TestAccounts.invite(admin, "text-reader");
        files = owner.under(TestFiles.FILES + SPACE);
    }

    @Test
    void returns_the_text_of_each_version() throws IOException {
        files.put("plan.docx", TestDocuments.word("<t>first</t>")).ok();
        files.put("plan.docx", TestDocuments.word("<t>second</t>")).ok();

        assertThat(files.get("plan.docx?text").document().members())
                .isEqualTo(Map.of("Text", "second", "IsComplete", true));
        assertThat(files.get("plan.docx?text&version=1").document().text("Text")).contains("first");
    }

    @Test
    void cells_show_their_formatted_values() throws IOException {
        files.put("budget.xlsx", TestDocuments.excel("495000", "#,##0.00 \"€\"")).ok();
        files.put("budget.ods", TestDocuments.completeOpenDocument("spreadsheet", """
                <table:table table:name='Costs'><table:table-row><table:table-cell office:value='495000'>
                <text:p>495,000.00 €</text:p></table:table-cell></table:table-row></table:table>""")).ok();

        assertThat(files.get("budget.xlsx?text").document().text("Text")).contains("Costs\n495,000.00 €");
        assertThat(files.get("budget.ods?text").document().text("Text")).contains("Costs\n495,000.00 €");
    }

    @Test
    void a_link_gives_the_text_unless_it_limits_downloads() {
        files.write("linked", "shared words");
        String open = TestFiles.createLink(owner, SPACE + "linked");
        String limited = TestFiles.createLink(owner, SPACE + "linked", "MaxDownloads", 1);
        TestClient stranger = TestClient.of(node);

        assertThat(stranger.get(open + "?text").document().text("Text")).contains("shared words");
        assertThat(stranger.status("GET", limited + "?text")).isEqualTo(404);
    }

    @Test
    void logs_that_an_administrator_has_read_the_text() {
        files.write("diary.txt", "private");

        admin.get(TestFiles.FILES + SPACE + "diary.txt?text").ok();

        assertThat(admin.read("/api/admin/changes?action=read&space=text-reader")).contains("diary.txt");
    }

    @Test
    void an_unreadable_file_is_parsed_again_only_as_another_format() {
        files.write("notes.docx", "plain words");
        files.get("notes.docx?text").is(415);
        node.database().texts("""
                UPDATE directory.thumbnail SET failure = 'The stored reason'
                 WHERE space = (SELECT space FROM directory.space WHERE name = 'text-reader') RETURNING failure""");

        assertThat(files.get("notes.docx?text").is(415).document().text("detail")).contains("The stored reason");
        files.post("notes.docx?move=notes.txt").ok();
        assertThat(files.get("notes.txt?text").document().text("Text")).contains("plain words");
    }
}
