package apidrive.directory.files.rewind;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.REWIND_RUNNING;
import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.common.wire.NodeId;
import apidrive.directory.Directories;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Directory;
import apidrive.directory.protocols.s3.Buckets;
import apidrive.directory.protocols.s3.KeyDeletions;
import apidrive.directory.protocols.s3.ObjectKey;
import com.google.common.collect.Maps;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Bob's laptop is infected. He works in the folder {@code w/}, which Ada has shared with him. */
class UndoTest extends RewindFixture {
    private static final Undo BOB = by("bob");

    private Instant moment;

    @BeforeEach
    void shareFolder() {
        put(ada, "ada/w/a", 1);
        put(ada, "ada/w/d/b", 2);
        share(ada, "ada/w/", bob);
        moment = directory.now();
    }

    @Test
    void overwrites_renames_deletions_and_new_files_go_back() {
        Map<String, Long> before = tree();
        put(bob, "ada/w/a", 11, 12);
        move(bob, "ada/w/a", "ada/w/a.locked");
        put(bob, "ada/w/d/b.locked", 13);
        delete(bob, "d/b");
        move(bob, "ada/w/d/", "ada/w/new/deep/d/");
        directory.copy(path("ada/w/new/"), Optional.empty(), path("ada/w/copy/"), bob, NONE, false);

        assertThat(effects(BOB)).containsExactly("move w/a", "move w/d/", "restore w/d/b", "revert w/a",
                "shared w/a", "shared w/d/", "shared w/d/b", "trash w/copy/", "trash w/new/",
                "trash w/new/deep/d/b.locked");
        undo(BOB);

        assertThat(tree()).isEqualTo(before);
        assertQuotaIsExact(1_000);
    }

    @Test
    void a_file_returns_to_the_last_version_of_another_person() {
        put(ada, "ada/w/a", 3);
        put(bob, "ada/w/a", 11);
        put(bob, "ada/w/d/b", 12);
        put(ada, "ada/w/d/b", 4);
        put(bob, "ada/w/d/b", 13);

        undo(BOB);

        assertThat(files()).isEqualTo(Map.of("w/a", 3L, "w/d/b", 4L));
    }

    @Test
    void a_later_version_of_another_person_stays_unless_it_is_chosen() {
        List.of("ada/w/a", "ada/w/d/b", "ada/w/new").forEach(file -> {
            put(bob, file, 11);
            put(ada, file, 5);
        });
        assertThat(effects(BOB)).containsExactly("kept w/a", "kept w/d/b", "kept w/new");

        undo(new Undo("bob", Set.of(id(ada, "ada/w/a")), false));
        assertThat(files()).isEqualTo(Map.of("w/a", 1L, "w/d/b", 5L, "w/new", 5L));

        undo(new Undo("bob", Set.of(), true));
        assertThat(files()).isEqualTo(Map.of("w/a", 1L, "w/d/b", 2L));
    }

    @Test
    void a_new_folder_stays_if_it_holds_the_files_of_others() {
        put(bob, "ada/w/new/deep/his", 11);
        put(ada, "ada/w/new/deep/hers", 5);
        delete(bob, "new/");

        undo(BOB);

        assertThat(files()).isEqualTo(Map.of("w/a", 1L, "w/d/b", 2L, "w/new/deep/hers", 5L));
    }

    @Test
    void what_stays_keeps_the_folders_into_which_it_was_moved_later() {
        put(bob, "ada/w/first/his", 11);
        put(bob, "ada/w/both", 12);
        List.of("ada/w/first/hers", "ada/w/both").forEach(file -> put(ada, file, 5));
        move(bob, "ada/w/first/", "ada/w/second/first/");
        move(bob, "ada/w/both", "ada/w/third/both");

        undo(BOB);

        assertThat(files()).isEqualTo(Map.of("w/a", 1L, "w/d/b", 2L, "w/second/first/hers", 5L, "w/third/both", 5L));
    }

    @Test
    void a_version_that_an_undo_has_brought_back_stays_its_writers() {
        Caller eve = person("eve");
        share(ada, "ada/w/", eve);
        put(bob, "ada/w/a", 11);
        put(eve, "ada/w/a", 12);

        undo(by("eve"));
        assertThat(files()).containsEntry("w/a", 11L);
        undo(BOB);
        assertThat(files()).containsEntry("w/a", 1L);
        undo(by("eve"));
        assertThat(files()).containsEntry("w/a", 1L);
    }

    @Test
    void a_later_rewind_of_another_person_stays() {
        put(ada, "ada/w/a", 3);
        put(bob, "ada/w/a", 11);
        rewind("ada/", moment);

        undo(BOB);

        assertThat(files()).containsEntry("w/a", 1L);
    }

    @Test
    void a_missing_version_gives_the_one_before_it_but_not_to_a_recipient() {
        put(bob, "ada/w/a", 11);
        put(ada, "ada/w/a", 3, 4);
        put(bob, "ada/w/a", 12);
        directory.deleteVersion(path("ada/w/a"), 4, ada, NONE);

        assertThat(effects(BOB, bob)).containsExactly("kept w/a", "lost w/a");
        assertThat(effects(BOB)).contains("older w/a");
        undo(BOB);

        assertThat(files()).containsEntry("w/a", 3L);
    }

    @Test
    void what_a_recipient_may_not_move_back_keeps_its_new_folder() {
        put(ada, "ada/other/old", 3);
        share(ada, "ada/other/", bob);
        moment = directory.now();
        move(bob, "ada/other/old", "ada/w/new/old");
        database.update("UPDATE directory.right SET ends_at = now() WHERE entry = ?", id(ada, "ada/other/"));

        assertThat(effects(BOB, bob)).isEmpty();
    }

    @Test
    void a_recipient_who_may_not_delete_undoes_a_rename() {
        move(bob, "ada/w/a", "ada/w/a.locked");
        database.update("UPDATE directory.right SET may_delete = false WHERE entry = ?", id(ada, "ada/w/"));

        assertThat(effects(BOB, bob)).containsExactly("move w/a");
    }

    @Test
    void a_deleted_folder_merges_with_the_one_that_has_its_name() {
        put(ada, "ada/w/d/c", 3);
        delete(bob, "d/");
        put(ada, "ada/w/d/c", 5);

        undo(BOB);

        assertThat(files()).isEqualTo(Map.of("w/a", 1L, "w/d/b", 2L, "w/d/c", 5L, "w/d/c (2)", 3L));
        assertQuotaIsExact(1_000);
    }

    @Test
    void an_undo_that_has_merged_a_folder_from_the_trash_can_be_undone_and_repeated() {
        put(ada, "ada/w/outer/c", 3);
        moment = directory.now();
        Instant start = moment;
        move(bob, "ada/w/d/", "ada/w/outer/d/");
        delete(bob, "outer/");
        put(ada, "ada/w/d/hers", 5);
        Rewind undo = undo(BOB);
        Map<String, Long> undone = tree();

        moment = undo.undoMoment();
        undo(by(undo.id().toString()));
        moment = start;
        undo(BOB);

        assertThat(tree()).containsKey("w/d/b").isEqualTo(undone);
    }

    @Test
    void a_repeated_undo_gives_a_name_to_the_same_one_of_two_files() {
        Instant start = moment;
        delete(bob, "d/");
        put(ada, "ada/w/d/b", 5);
        delete(bob, "d/b");
        Rewind undo = undo(BOB);

        moment = undo.undoMoment();
        undo(by(undo.id().toString()));
        moment = start;
        undo(BOB);

        assertThat(files()).isEqualTo(Map.of("w/a", 1L, "w/d/b", 5L, "w/d/b (2)", 2L));
    }

    @Test
    void files_stay_that_the_actor_has_deleted_and_then_restored_into_a_new_folder() {
        put(ada, "ada/w/d/inner/c", 3);
        moment = directory.now();
        Map<String, Long> before = tree();
        delete(ada, "d/");
        put(ada, "ada/w/d/inner/new", 11);
        trash.restore("ada", items(ada).get(0).number(), ada);

        undo(by("ada"));

        assertThat(tree()).isEqualTo(before);
    }

    @Test
    void a_chosen_file_takes_its_name_back() {
        long first = id(ada, "ada/w/a");
        delete(bob, "a");
        put(ada, "ada/w/a", 5);
        assertThat(effects(BOB)).contains("kept w/a (2)");

        undo(new Undo("bob", Set.of(first), false));

        assertThat(files()).isEqualTo(Map.of("w/a", 1L, "w/d/b", 2L));
    }

    @Test
    void a_file_returns_although_another_person_has_deleted_the_emptied_folder() {
        delete(bob, "d/b");
        delete(ada, "d/");

        undo(BOB);

        assertThat(files()).isEqualTo(Map.of("w/a", 1L, "w/d/b", 2L));
    }

    @Test
    void a_file_returns_with_its_folder_although_another_person_has_deleted_the_one_above() {
        put(ada, "ada/w/d/inner/c", 3);
        move(bob, "ada/w/d/inner/", "ada/w/inner/");
        delete(ada, "d/");
        move(bob, "ada/w/inner/c", "ada/w/inner/c.locked");

        undo(BOB);

        assertThat(files()).isEqualTo(Map.of("w/a", 1L, "w/d/inner/c", 3L));
    }

    @Test
    void a_folder_does_not_return_into_itself() {
        put(ada, "ada/w/d/inner/c", 3);
        move(bob, "ada/w/d/inner/", "ada/w/inner/");
        move(ada, "ada/w/d/", "ada/w/inner/d/");

        assertThat(effects(BOB)).containsExactly("kept w/inner/");
    }

    @Test
    void what_was_moved_to_another_space_comes_back_as_a_copy() {
        move(bob, "ada/w/d/", "bob/taken/");

        undo(BOB);

        assertThat(files()).containsEntry("w/d/b", 2L);
        assertThat(sizes(bob, "bob/taken/b")).containsExactly(2L);
    }

    @Test
    void a_folder_that_has_been_in_another_space_gets_its_old_contents_back() {
        put(ada, "ada/w/d/inner/gone", 3);
        put(ada, "ada/w/d/inner/renamed", 4);
        moment = directory.now();
        Map<String, Long> before = tree();
        move(bob, "ada/w/d/", "bob/taken/");
        List.of("b", "inner/gone").forEach(file -> trash.add(path("bob/taken/" + file), bob, NONE));
        move(bob, "bob/taken/inner/renamed", "bob/taken/inner/renamed.locked");
        put(bob, "bob/taken/inner/new", 11);
        move(bob, "bob/taken/", "ada/w/back/");

        undo(BOB);

        assertThat(tree()).isEqualTo(before);
        assertQuotaIsExact(1_000);
    }

    @Test
    void a_file_from_another_space_does_not_get_the_name_that_it_had_here_long_ago() {
        move(bob, "ada/w/d/", "bob/d/");
        move(bob, "bob/d/b", "bob/d/renamed");
        moment = directory.now();
        move(bob, "bob/d/", "ada/w/d/");
        put(ada, "ada/w/d/renamed", 5);

        undo(BOB);

        assertThat(files()).isEqualTo(Map.of("w/a", 1L, "w/d/renamed", 5L));
    }

    @Test
    void a_file_returns_although_another_person_has_brought_its_folder_back_without_it() {
        move(bob, "ada/w/d/", "bob/taken/d/");
        move(bob, "bob/taken/d/b", "bob/b");
        share(bob, "bob/taken/", ada);
        move(ada, "bob/taken/d/", "ada/w/d/");

        undo(BOB);

        assertThat(files()).isEqualTo(Map.of("w/a", 1L, "w/d/b", 2L));
    }

    @Test
    void a_file_returns_although_the_actor_has_brought_back_the_folder_that_another_person_had_removed() {
        delete(bob, "d/b");
        share(bob, "bob/", ada);
        move(ada, "ada/w/d/", "bob/d/");
        move(bob, "bob/d/", "ada/w/d/");

        undo(BOB);

        assertThat(files()).isEqualTo(Map.of("w/a", 1L, "w/d/b", 2L));
    }

    @Test
    void a_version_that_was_deleted_by_its_s3_id_comes_back() {
        Buckets buckets = new Buckets(directory, runner);
        buckets.create("ada", "versioned", ada);
        buckets.setVersioning("ada", "versioned", ada, true);
        put(ada, "ada/versioned/key", 6, 7);
        moment = directory.now();
        String latest = database.texts("SELECT s3_id FROM directory.version ORDER BY stored_at DESC LIMIT 1").get(0);
        new KeyDeletions(directory).delete(List.of(new KeyDeletions.Deletion(new ObjectKey("ada", "versioned", "key"),
                Optional.of(latest), Optional.empty())), ada);
        assertThat(files()).containsEntry("versioned/key", 6L);

        undo(by("ada"));

        assertThat(files()).containsEntry("versioned/key", 7L);
    }

    @Test
    void the_preview_names_what_the_history_no_longer_has() {
        delete(bob, "a");
        trash.delete("ada", items(ada).get(0).number(), ada);
        deleteExpiredTrash();

        assertThat(effects(BOB)).containsExactly("lost w/a");
    }

    @Test
    void changes_before_the_history_stay() {
        put(bob, "ada/w/old", 11);
        move(bob, "ada/w/a", "ada/w/renamed");
        pass(Duration.ofDays(31));
        put(bob, "ada/w/renamed", 12);

        undo(BOB);

        assertThat(files()).isEqualTo(Map.of("w/renamed", 1L, "w/d/b", 2L, "w/old", 11L));
    }

    @Test
    void rows_without_an_account_are_undone_by_the_name() {
        put(bob, "ada/w/a", 11);
        database.execute("UPDATE directory.change SET account = NULL");

        undo(BOB);

        assertThat(files()).containsEntry("w/a", 1L);
    }

    @Test
    void a_second_undo_can_go_further_back() {
        Instant first = moment;
        put(bob, "ada/w/a", 11);
        moment = directory.now();
        put(bob, "ada/w/a", 12);
        undo(BOB);

        moment = first;
        undo(BOB);

        assertThat(files()).containsEntry("w/a", 1L);
    }

    @Test
    void the_undo_of_an_undo_keeps_later_work() {
        put(bob, "ada/w/a", 11);
        Rewind undo = undo(BOB);
        put(ada, "ada/w/d/b", 5);

        moment = undo.undoMoment();
        undo(by(undo.id().toString()));

        assertThat(files()).isEqualTo(Map.of("w/a", 11L, "w/d/b", 5L));
    }

    @Test
    void the_undo_of_an_undo_removes_a_folder_that_had_been_deleted_for_good() {
        Instant start = moment;
        move(bob, "ada/w/d/", "ada/w/e/");
        delete(bob, "e/");
        trash.delete("ada", items(ada).get(0).number(), ada);
        deleteExpiredTrash();
        Map<String, Long> before = tree();
        Rewind undo = undo(BOB);
        assertThat(tree()).containsKey("w/d/");

        moment = undo.undoMoment();
        undo(by(undo.id().toString()));
        assertThat(tree()).isEqualTo(before);

        moment = start;
        undo(BOB);
        assertThat(tree()).containsKey("w/d/");
    }

    @Test
    void the_undo_of_a_rewind_removes_a_folder_that_had_been_deleted_for_good() {
        delete(bob, "d/");
        trash.delete("ada", items(ada).get(0).number(), ada);
        deleteExpiredTrash();
        Map<String, Long> before = tree();
        Rewind rewind = rewind("ada/", moment);
        assertThat(tree()).containsKey("w/d/");

        moment = rewind.undoMoment();
        undo(by(rewind.id().toString()));

        assertThat(tree()).isEqualTo(before);
    }

    @Test
    void an_undo_can_be_limited_to_a_folder() {
        put(bob, "ada/w/a", 11);
        put(bob, "ada/w/d/b", 12);

        rewinds.startUndo(path("ada/w/d/"), moment, BOB, ada);
        finish();

        assertThat(files()).isEqualTo(Map.of("w/a", 11L, "w/d/b", 2L));
    }

    @Test
    void a_recipient_undoes_only_himself_and_only_in_the_share() {
        put(bob, "ada/w/a", 11);
        put(bob, "ada/w/d/b", 12);
        move(ada, "ada/w/d/", "ada/secret/d/");

        assertThat(effects(BOB, bob)).containsExactly("revert w/a", "shared w/a");
        assertThatThrownBy(() -> effects(by("ada"), bob)).matches(FORBIDDEN::matches);
        assertThatThrownBy(() -> effects(by("eve"), person("eve"))).matches(FORBIDDEN::matches);
        rewinds.startUndo(path("ada/"), moment, BOB, bob);
        finish();

        assertThat(files()).isEqualTo(Map.of("w/a", 1L, "secret/d/b", 12L));
        assertThat(rewinds.last("ada", bob).starter().name()).isEqualTo("bob");
    }

    @Test
    void a_later_share_does_not_reach_what_was_changed_before_it() {
        delete(bob, "d/");
        database.execute("UPDATE directory.share SET created_at = clock_timestamp()");

        assertThat(effects(BOB, bob)).isEmpty();
    }

    @Test
    void what_is_changed_while_the_undo_runs_is_left_alone() {
        put(bob, "ada/w/a", 11);
        put(bob, "ada/w/new/his", 12);
        delete(bob, "d/b");
        put(bob, "ada/w/other", 13);
        AtomicInteger changes = new AtomicInteger();
        Directory dying = Directories.unlimited(runner, () -> NodeId.LOWEST, directory::now, WINDOW, () -> {
            if (changes.incrementAndGet() > 1) {  // after the plan
                throw new IllegalStateException("the node has died");
            }
        });
        assertThatThrownBy(() -> new Rewinds(dying, runner).startUndo(path("ada/"), moment, BOB, ada))
                .hasMessage("the node has died");
        assertThatThrownBy(() -> rewinds.start(path("ada/"), moment, ada)).matches(REWIND_RUNNING::matches);

        List.of("ada/w/a", "ada/w/new/hers", "ada/w/d/b").forEach(file -> put(ada, file, 5));

        assertThat(finish().skipped()).isEqualTo(3);
        assertThat(files()).isEqualTo(Map.of("w/a", 5L, "w/d/b", 5L, "w/new/hers", 5L, "w/new/his", 12L));
    }

    private static Undo by(String actor) {
        return new Undo(actor, Set.of(), false);
    }

    private Rewind undo(Undo undo) {
        rewinds.startUndo(path("ada/"), moment, undo, ada);
        Rewind finished = finish();
        assertThat(finished.skipped()).isZero();
        return finished;
    }

    private List<String> effects(Undo undo) {
        return effects(undo, ada);
    }

    private List<String> effects(Undo undo, Caller caller) {
        return rewinds.previewUndo(path("ada/"), moment, undo, caller, new Preview.Query(Optional.empty(), "", 100))
                .items().stream().map(item -> item.effect().text() + " " + item.path()).sorted().toList();
    }

    private void delete(Caller caller, String path) {
        trash.add(path("ada/w/" + path), caller, NONE);
    }

    private Map<String, Long> files() {
        return Maps.filterValues(tree(), size -> size >= 0);
    }
}
