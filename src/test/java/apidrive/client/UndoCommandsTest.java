package apidrive.client;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.share;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.client.cli.ExitCode;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code rewind} and {@code restore} in a private space. Each test has a folder of its own. */
class UndoCommandsTest {
    @Shared
    private static TestNode node;
    private static TestClient web;
    private static TestClient files;
    private static Computer ada;

    @BeforeAll
    static void start(@TempDir Path homes) throws IOException {
        TestClient admin = administrator(node);
        invite(admin, "bob");
        web = invite(admin, "ada");
        files = web.under(FILES + "ada/");
        ada = Computer.login(homes, node.uri(""), "ada");
    }

    @Test
    void a_dry_run_lists_every_change_and_makes_none() {
        Stream.of("deleted", "renamed", "changed", "same").forEach(name -> files.write("dry/" + name, "old"));
        Instant before = node.now();
        ada.ok("rm", "drive:/dry/deleted");
        ada.ok("mv", "drive:/dry/renamed", "drive:/dry/\u001b[2J");
        Stream.of("changed", "new", "newer").forEach(name -> files.write("dry/" + name, "new"));

        assertThat(ada.ok("rewind", "drive:/dry", "--to", before, "--dry-run").lines()).containsExactly(
                "restore  drive:/dry/deleted", "move     drive:/dry/\\u001b[2J -> drive:/dry/renamed",
                "revert   drive:/dry/changed", "trash    drive:/dry/new", "trash    drive:/dry/newer");
        assertThat(files.read("dry/changed")).isEqualTo("new");
    }

    @Test
    void a_rewind_names_what_is_shared_again_and_the_command_that_undoes_it() throws IOException {
        files.write("it's%0A%C3%A4/file", "old");
        Instant before = node.now();
        files.write("it's%0A%C3%A4/file", "new");
        share(web, "ada/it's\nä/", "With", "bob");

        List<String> lines = ada.ok("rewind", "drive:/it's\nä", "--to", before, "--server", node.uri("")).lines()
                .toList();
        assertThat(lines).hasSize(2).startsWith("shared   drive:/it's\\nä/file");
        assertThat(files.read("it's%0A%C3%A4/file")).isEqualTo("old");

        Object[] undo = arguments(lines.get(1).replaceFirst("to undo: apidrive ", ""));
        assertThat(undo).contains("--server");
        ada.ok(undo);
        assertThat(files.read("it's%0A%C3%A4/file")).isEqualTo("new");
    }

    @Test
    void a_time_that_is_unreadable_or_outside_the_history_fails() {
        assertThat(ada.run("rewind", "drive:/", "--to", "soon").code()).isEqualTo(ExitCode.USAGE);
        assertThat(ada.run("rewind", "drive:/", "--to", "400d").code()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void restore_together_also_brings_back_the_other_files_of_the_group() {
        Stream.of("one/a", "other/b").forEach(name -> files.write("group/" + name, "text"));
        ada.ok("rm", "drive:/group/one/a", "drive:/group/other/b");
        // Without this, the group would depend on the speed of the test, and on the deletions of other tests.
        node.database().execute("UPDATE directory.trash SET group_id = md5('')::uuid WHERE path LIKE 'group/%'");

        ada.ok("restore", "--together", "drive:/group/one/a");

        assertThat(files.read("group/one/a") + files.read("group/other/b")).isEqualTo("texttext");
    }

    /** Lets a real shell split and unquote the words. */
    private static Object[] arguments(String words) throws IOException {
        Process shell = new ProcessBuilder("bash", "-c", "printf '%s\\0' " + words).start();
        return new String(shell.getInputStream().readAllBytes(), UTF_8).split("\0");
    }
}
