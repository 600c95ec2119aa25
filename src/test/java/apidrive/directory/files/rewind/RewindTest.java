package apidrive.directory.files.rewind;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.REWIND_RUNNING;
import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.wire.NodeId;
import apidrive.directory.Directories;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.trash.Trash;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RewindTest extends RewindFixture {
    @Test
    void brings_back_names_places_and_contents_and_can_be_undone() {
        List.of("docs/edited", "docs/deleted", "docs/renamed", "docs/sub/moved", "docs/gone/a")
                .forEach(file -> put(ada, "ada/" + file, 10));
        Map<String, Long> before = tree();
        long id = id(ada, "ada/docs/renamed");
        Instant moment = directory.now();
        put(ada, "ada/docs/edited", 11, 12);
        trash.add(path("ada/docs/deleted"), ada, NONE);
        trash.add(path("ada/docs/gone/"), ada, NONE);
        move(ada, "ada/docs/renamed", "ada/docs/other");
        move(ada, "ada/docs/sub/moved", "ada/docs/new/moved");
        put(ada, "ada/docs/new/file", 13);
        Map<String, Long> after = tree();

        assertThat(preview("ada/docs/", moment)).containsExactly("move docs/renamed", "move docs/sub/moved",
                "restore docs/deleted", "restore docs/gone/", "restore docs/gone/a", "revert docs/edited",
                "trash docs/new/");
        assertThat(tree()).isEqualTo(after);
        long contents = database.number("SELECT count(*) FROM directory.content");
        Rewind rewind = rewind("ada/docs/", moment);

        assertThat(tree()).isEqualTo(before);
        assertThat(id(ada, "ada/docs/renamed")).isEqualTo(id);
        assertThat(sizes(ada, "ada/docs/edited")).containsExactly(10L, 12L, 11L, 10L);
        assertThat(database.number("SELECT count(*) FROM directory.content")).isEqualTo(contents);
        assertThat(preview("ada/docs/", moment)).isEmpty();
        rewind("ada/docs/", rewind.undoMoment());
        assertThat(tree()).isEqualTo(after);
    }

    @Test
    void changes_nothing_outside_the_folder_except_what_has_crossed_its_border() {
        List.of("in/left", "out/entered", "out/edited").forEach(file -> put(ada, "ada/" + file, 10));
        Instant moment = directory.now();
        move(ada, "ada/in/left", "ada/out/left");
        move(ada, "ada/out/entered", "ada/in/entered");
        put(ada, "ada/out/edited", 11);

        rewind("ada/in/", moment);

        assertThat(tree()).isEqualTo(
                Map.of("in/", -1L, "in/left", 10L, "out/", -1L, "out/entered", 10L, "out/edited", 11L));
    }

    @Test
    void brings_back_a_folder_that_was_deleted_with_its_parent_or_renamed() {
        put(ada, "ada/a/b/file", 10);
        put(ada, "ada/old/file", 10);
        Map<String, Long> before = tree();
        Instant moment = directory.now();
        trash.add(path("ada/a/"), ada, NONE);
        move(ada, "ada/old/", "ada/new/");

        rewind("ada/a/b/", moment);

        assertThat(rewind("ada/new/", moment).newPath()).isEqualTo(path("ada/old/"));
        assertThat(tree()).isEqualTo(before);
    }

    @Test
    void may_exceed_the_quota_and_groups_what_it_moves_to_the_trash() {
        put(ada, "ada/docs/large", 900);
        Instant moment = directory.now();
        put(ada, "ada/docs/large", 1);
        List.of("ada/docs/a", "ada/docs/b").forEach(file -> put(ada, file, 1));
        put(ada, "ada/other", 900);

        rewind("ada/docs/", moment);

        assertThat(used("ada")).isEqualTo(1_800);
        assertThat(items(ada)).hasSize(2).extracting(Trash.Item::group).containsOnly(items(ada).get(0).group());
    }

    @Test
    void the_preview_names_what_cannot_come_back_and_what_returns_into_a_share() {
        put(ada, "ada/shared/secret", 10);
        put(ada, "ada/destroyed", 10);
        put(ada, "ada/pruned", 10, 11);
        Instant moment = directory.now();
        trash.add(path("ada/shared/secret"), ada, NONE);
        share(ada, "ada/shared/", bob);
        directory.delete(path("ada/destroyed"), ada, NONE, false);
        put(ada, "ada/pruned", 12);
        directory.deleteVersion(path("ada/pruned"), 2, ada, NONE);

        assertThat(preview("ada/", moment)).containsExactly("lost destroyed", "older pruned", "restore shared/secret",
                "revert pruned", "shared shared/secret");
        rewind("ada/", moment);
        assertThat(tree()).isEqualTo(Map.of("shared/", -1L, "shared/secret", 10L, "pruned", 10L));
    }

    @Test
    void compares_only_a_small_folder_while_the_disk_is_nearly_full() {
        for (int branch = 0; branch < 4; branch++) {
            directory.createFolder(path("ada/top/" + branch + "/" + ("x".repeat(40) + "/").repeat(90)), ada);
        }
        Instant moment = directory.now();
        Rewinds onFullDisk = new Rewinds(new Directory(runner, () -> NodeId.LOWEST, directory::now, WINDOW, () -> { },
                (connection, owner) -> { }, () -> 1), runner);

        assertThatThrownBy(() -> onFullDisk.start(path("ada/"), moment, ada)).hasMessageContaining("free disk space");
        assertThat(onFullDisk.start(path("ada/top/0/"), moment, ada).skipped()).isZero();
        assertThat(rewinds.start(path("ada/"), moment, ada).skipped()).isZero();
    }

    @Test
    void no_rewind_begins_on_a_full_disk() {
        Instant moment = directory.now();
        put(ada, "ada/new", 1);
        Directory full =
                new Directory(runner, () -> NodeId.LOWEST, directory::now, WINDOW, () -> { }, (a, b) -> { }, () -> 0);

        assertThatThrownBy(() -> new Rewinds(full, runner).start(path("ada/"), moment, ada))
                .hasMessageContaining("disk of the server is full");
    }

    @Test
    void never_puts_a_folder_where_something_in_it_has_too_long_a_path() {
        String deep = "ada/" + "d/".repeat(90);
        String elsewhere = "ada/" + "e/".repeat(90);
        String file = "folder/inner/" + "f/".repeat(20) + "file";
        List.of(deep + "folder/", elsewhere + "inner/").forEach(folder -> directory.createFolder(path(folder), ada));
        Instant moment = directory.now();
        move(ada, deep + "folder/", "ada/folder/");
        move(ada, elsewhere + "inner/", "ada/folder/inner/");
        put(ada, "ada/" + file, 10);

        assertThat(rewind("ada/d/", moment).skipped()).isEqualTo(2);
        assertThat(tree()).containsKey(file);
    }

    @Test
    void does_not_start_if_the_access_ends_during_the_comparison() {
        put(ada, "ada/file", 10);
        Instant moment = directory.now();
        put(ada, "ada/file", 11);
        database.execute("""
                CREATE FUNCTION directory.disable() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN UPDATE directory.account SET is_disabled = true; RETURN NULL; END';
                CREATE TRIGGER disable AFTER INSERT ON directory.rewind_step EXECUTE FUNCTION directory.disable()""");

        assertThatThrownBy(() -> rewinds.start(path("ada/"), moment, ada)).matches(FORBIDDEN::matches);
    }

    @Test
    void skips_the_nameless_file_of_a_folder_that_is_now_at_the_greatest_depth() {
        String deep = "ada/" + "d/".repeat(100);
        directory.createFolder(path("ada/f/"), ada);
        directory.put(path("ada/f/").asFile(), ada, NONE, draft(1, Optional.empty()));
        Instant moment = directory.now();
        trash.add(path("ada/f/").asFile(), ada, NONE);
        move(ada, "ada/f/", deep);
        directory.createFolder(path("ada/f/"), ada);

        assertThat(rewind(deep, moment).skipped()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"query_canceled", "unique_violation"})
    void skips_only_the_step_that_always_fails(String error) {
        List.of("a", "b", "c").forEach(file -> put(ada, "ada/" + file, 10));
        Instant moment = directory.now();
        List.of("a", "b", "c").forEach(file -> move(ada, "ada/" + file, "ada/" + file + "2"));
        database.execute("""
                CREATE FUNCTION directory.fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE %s; END';
                CREATE TRIGGER fail BEFORE UPDATE ON directory.entry
                    FOR EACH ROW WHEN (NEW.key = 'b') EXECUTE FUNCTION directory.fail()""".formatted(error));

        assertThat(rewind("ada/", moment).skipped()).isEqualTo(1);
        assertThat(tree()).containsOnlyKeys("a", "b2", "c");
    }

    @Test
    void ended_shares_stay_ended() {
        List.of("ada/shared", "ada/other").forEach(file -> put(ada, file, 10));
        share(ada, "ada/shared", bob);
        Instant moment = directory.now();
        move(ada, "ada/shared", "ada/other");

        rewind("ada/", moment);

        assertThat(tree()).containsKeys("shared", "other");
        assertThatThrownBy(() -> id(bob, "ada/shared")).matches(FILE_NOT_FOUND::matches);
    }

    @Test
    void only_the_owner_looks_back_and_only_within_the_history() {
        put(ada, "ada/docs/a", 10);
        share(ada, "ada/docs/", bob);
        Instant moment = directory.now();

        assertThatThrownBy(() -> rewinds.open(path("ada/docs/a"), moment, bob)).matches(FORBIDDEN::matches);
        assertThatThrownBy(() -> rewinds.start(path("ada/docs/"), moment, bob)).matches(FORBIDDEN::matches);
        assertThatThrownBy(() -> rewinds.chart(path("ada/docs/"), Optional.empty(), bob)).matches(FORBIDDEN::matches);
        assertThatThrownBy(() -> rewinds.last("ada", bob)).matches(FORBIDDEN::matches);
        assertThatThrownBy(() -> rewind("ada/", moment.plus(Duration.ofHours(1)))).matches(MALFORMED::matches);
        pass(Duration.ofDays(31));
        assertThatThrownBy(() -> rewind("ada/", moment)).matches(MALFORMED::matches);
    }

    @Test
    void the_chart_counts_a_deleted_folder_as_its_files() {
        List.of("a", "b", "c").forEach(file -> put(ada, "ada/docs/sub/" + file, 10));
        put(ada, "ada/elsewhere", 10);
        pass(Duration.ofHours(2));
        trash.add(path("ada/docs/sub/"), ada, NONE);

        List<Chart.Bar> bars = rewinds.chart(path("ada/docs/"), Optional.empty(), ada).bars();

        assertThat(bars.stream().mapToLong(Chart.Bar::changed).sum()).isEqualTo(3);
        assertThat(bars.getLast().deleted()).isEqualTo(3);
    }

    @Test
    void a_refused_rewind_does_not_create_the_missing_parent() {
        put(ada, "ada/a/parent/folder/inner/x", 10);
        Instant moment = directory.now();
        move(ada, "ada/a/", "ada/b/");
        move(ada, "ada/b/parent/folder/inner/", "ada/a/");
        Map<String, Long> before = tree();

        assertThatThrownBy(() -> rewind("ada/a/parent/folder/", moment)).hasMessageContaining("now inside one");
        assertThat(tree()).isEqualTo(before);
    }

    @Test
    void a_rewind_that_must_wait_for_another_does_not_create_the_missing_parent() {
        put(ada, "ada/parent/folder/x", 10);
        Instant moment = directory.now();
        trash.add(path("ada/parent/"), ada, NONE);
        startAndDie(moment);

        assertThatThrownBy(() -> rewind("ada/parent/folder/", moment)).matches(REWIND_RUNNING::matches);
        assertThat(tree()).isEmpty();
    }

    @Test
    void the_job_finishes_an_interrupted_rewind_whatever_clients_do_meanwhile() {
        List.of("a/x", "a/y", "b").forEach(file -> put(ada, "ada/" + file, 10));
        Instant moment = directory.now();
        List.of("a/x", "a/y").forEach(file -> put(ada, "ada/" + file, 11));
        move(ada, "ada/b", "ada/a/c");
        startAndDie(moment);

        assertThatThrownBy(() -> rewind("ada/a/", moment)).matches(REWIND_RUNNING::matches);
        directory.delete(path("ada/a/y"), ada, NONE, false);
        put(ada, "ada/b", 12);

        assertThat(finish().skipped()).isEqualTo(1);
        assertThat(tree()).isEqualTo(Map.of("a/", -1L, "a/x", 10L, "b", 10L));
        assertThat(items(ada)).extracting(Trash.Item::path).containsExactly(path("ada/b"));
        assertQuotaIsExact(1_000);
    }

    /** Leaves a rewind of Ada's space that has its plan, and has run no step. */
    private void startAndDie(Instant moment) {
        Directory stopped = Directories.unlimited(runner, () -> NodeId.LOWEST, directory::now, WINDOW, () -> {
            throw new IllegalStateException("the node has died");
        });
        assertThatThrownBy(() -> new Rewinds(stopped, runner).start(path("ada/"), moment, ada))
                .hasMessage("the node has died");
    }
}
