package apidrive.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.client.cli.ExitCode;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code find} against a real node. Each test has words of its own. */
class FindCommandTest {
    @Shared
    private static TestNode node;
    private static TestClient files;
    private static Computer ada;

    @BeforeAll
    static void start(@TempDir Path homes) throws IOException {
        TestClient admin = TestAccounts.administrator(node);
        admin.ok("PUT", "/api/admin/policy", "SearchInContents", true);
        TestAccounts.invite(admin, "bob");
        files = TestAccounts.invite(admin, "ada").under(TestFiles.FILES + "ada/");
        ada = Computer.login(homes, node.uri(""), "ada");
    }

    @Test
    void follows_all_pages_unless_it_has_a_limit() {
        IntStream.range(0, 105).forEach(number -> files.write("many/invoice-" + number, ""));

        assertThat(find("invoice")).hasSize(105).doesNotHaveDuplicates();
        assertThat(find("invoice", "--limit", 102, "--json")).hasSize(102).allMatch(line -> line.startsWith("{"));
    }

    @Test
    void each_filter_narrows_the_results() {
        files.put("old/trip.jpg", "x".repeat(1_500), "Apidrive-Modified-At", "2011-01-01T00:00:00Z").ok();
        files.write("new/trip.zip", "x");

        assertThat(List.of("--folder=drive:/old", "--type=picture", "--until=2012-01-01", "--min-size=1.5kB"))
                .allSatisfy(filter -> assertThat(find("trip", filter)).singleElement().asString()
                        .endsWith("drive:@ada/old/trip.jpg"));
        assertThat(List.of("--since=7d", "--max-size=1499")).allSatisfy(filter ->
                assertThat(find("trip", filter)).singleElement().asString().endsWith("trip.zip"));
        assertThat(find("trip", "--by=ada")).hasSize(2);
        assertThat(find("trip", "--by=bob")).isEmpty();
    }

    @Test
    void prints_the_passage_and_escapes_control_characters() {
        files.write("lease.txt", "The notice\nperiod is long");
        ada.ok("mv", "drive:/lease.txt", "drive:/\u001b[2J.txt");

        await().untilAsserted(() -> assertThat(ada.run("find", "\"notice period\"").out())
                .contains("drive:@ada/\\u001b[2J.txt", "notice period is long"));
        assertThat(find("notice", "--in=names")).isEmpty();
    }

    @Test
    void the_exit_code_separates_no_result_from_a_mistake() {
        files.write("present", "");

        assertThat(ada.run("find", "present").code()).isEqualTo(ExitCode.DONE);
        assertThat(ada.run("find", "absent").code()).isEqualTo(ExitCode.FAILED);
        assertThat(List.of("--json", "--since=soon", "--min-size=big", "--limit=0"))
                .allSatisfy(option -> assertThat(ada.run("find", option).code()).isEqualTo(ExitCode.USAGE));
    }

    private static List<String> find(Object... arguments) {
        return ada.run(Stream.concat(Stream.of("find"), Stream.of(arguments)).toArray()).out().lines().toList();
    }
}
