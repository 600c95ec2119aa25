package apidrive.client;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.client.cli.ExitCode;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code undo}. In each test a manager's laptop has overwritten files, and a colleague has worked afterwards. */
class UndoActorCommandTest {
    private static final String LAPTOP = "Work laptop";

    @Shared
    private static TestNode node;

    private final String suffix = UUID.randomUUID().toString().substring(0, 8);
    private final String ada = "ada-" + suffix;
    private final String bob = "bob-" + suffix;
    private final String team = "team-" + suffix;
    private final List<String> paths = List.of(ada + "/own", team + "/hit", team + "/both", team + "/other");
    private TestClient web;
    private Computer computer;
    private Instant before;

    @BeforeEach
    void overwriteFiles(@TempDir Path homes) throws IOException {
        TestClient admin = administrator(node);
        web = invite(admin, ada);
        TestClient colleague = invite(admin, bob);
        createGroup(admin, team, ada + ":manager", bob + ":editor");
        computer = Computer.login(homes, node.uri(""), ada);
        paths.forEach(path -> web.write(FILES + path, "old"));
        TestClient laptop = key(LAPTOP);
        before = node.now();
        paths.subList(0, 3).forEach(path -> laptop.write(FILES + path, "locked"));
        paths.subList(2, 4).forEach(path -> colleague.write(FILES + path, "bob's"));
    }

    @Test
    void without_an_actor_it_lists_those_that_can_be_undone() {
        String line = computer.ok("undo").lines().filter(row -> row.endsWith(LAPTOP)).findFirst().orElseThrow();
        assertThat(line.split(" +")).containsSubsequence("key", "3", ada);

        computer.ok("undo", line.split(" ")[0], "--since", before);

        assertThat(contents()).containsExactly("old", "old", "bob's", "bob's");
    }

    @Test
    void a_dry_run_lists_the_changes_of_all_spaces_and_makes_none() {
        assertThat(computer.ok("undo", LAPTOP, "--since", before, "-n").replaceAll("\\(id \\d+", "(id N").lines())
                .containsExactlyInAnyOrder("revert   drive:@" + ada + "/own", "revert   drive:@" + team + "/hit",
                        "kept     drive:@" + team + "/both  (id N)");
        assertThat(contents()).containsExactly("locked", "locked", "bob's", "bob's");
    }

    @Test
    void the_printed_commands_undo_the_undo() {
        List<String> hints = computer.ok("undo", "work LAPTOP", "--since", before, "--also", "all").lines()
                .filter(line -> line.startsWith("to undo: apidrive ")).toList();
        assertThat(contents()).containsExactly("old", "old", "old", "bob's");
        web.write(FILES + team + "/other", "later");

        hints.forEach(hint -> computer.ok((Object[]) hint.replace("to undo: apidrive ", "").split(" ")));

        assertThat(contents()).containsExactly("locked", "locked", "bob's", "later");
    }

    @Test
    void a_file_that_was_kept_can_be_chosen_afterwards() {
        String id = computer.ok("undo", LAPTOP, "--since", before).replaceFirst("(?s).*\\(id (\\d+)\\).*", "$1");
        assertThat(contents()).containsExactly("old", "old", "bob's", "bob's");

        computer.ok("undo", LAPTOP, "--since", before, "--also", id);

        assertThat(contents()).containsExactly("old", "old", "old", "bob's");
    }

    @Test
    void a_person_is_named_by_the_short_name() {
        computer.ok("undo", bob, "--since", "400d");

        assertThat(contents()).containsExactly("locked", "locked", "locked", "old");
    }

    @Test
    void a_name_that_is_ambiguous_or_unknown_changes_nothing() {
        Stream.of(LAPTOP, bob).forEach(name -> key(name).write(FILES + ada + "/new", name));

        assertThat(Stream.of(LAPTOP, bob, "no/such", "nobody").map(name -> computer.run("undo", name, "--since", "1h")
                .code())).containsExactly(ExitCode.USAGE, ExitCode.USAGE, ExitCode.FAILED, ExitCode.FAILED);
        assertThat(computer.run("undo", LAPTOP).code()).as("without a time").isEqualTo(ExitCode.USAGE);
        assertThat(contents()).containsExactly("locked", "locked", "bob's", "bob's");
    }

    private TestClient key(String name) {
        return web.signedOut().bearer(credential(web, "token", "Name", name));
    }

    private List<String> contents() {
        return paths.stream().map(path -> web.read(FILES + path)).toList();
    }
}
