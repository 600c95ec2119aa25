package apidrive.directory.files.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import apidrive.common.problem.Problem;
import apidrive.common.sql.PageLimit;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.history.LogCleanupJob;
import apidrive.directory.files.log.ChangeFeed.Batch;
import apidrive.directory.files.log.ChangeFeed.Cursor;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.version.Precondition;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The cursors of the change feed. Runs without a node. */
class ChangeFeedTest {
    private static final TestDatabase DATABASE = TestDatabase.migrated();

    private final LogFixture space = new LogFixture(DATABASE);
    private final ChangeFeed feed = new ChangeFeed(space.runner);

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    @Test
    void returns_each_change_of_concurrent_writers_exactly_once() {
        Cursor cursor = newest(space.owner);
        CompletableFuture<Void> writers = CompletableFuture.allOf(IntStream.range(0, 4).mapToObj(writer ->
                CompletableFuture.runAsync(() -> IntStream.range(0, 10).forEach(i -> space.put(writer + "-" + i, 1)),
                        task -> new Thread(task).start())).toArray(CompletableFuture[]::new));
        List<LoggedChange> changes = new ArrayList<>();
        for (boolean hasMore = true; hasMore; ) {
            boolean wasWriting = !writers.isDone();
            Batch batch = read(space.owner, cursor);
            changes.addAll(batch.changes());
            cursor = batch.cursor();
            hasMore = wasWriting || batch.hasMore();
        }

        assertThat(LogFixture.texts(changes)).hasSize(40).doesNotHaveDuplicates();
        assertThat(changes.stream().map(LoggedChange::position).toList()).isSorted();
    }

    @Test
    void refuses_a_cursor_whose_change_was_lost_even_after_other_changes() {
        space.put("kept", 1);
        Cursor before = newest(space.owner);
        space.put("lost", 1);
        Cursor after = newest(space.owner);
        DATABASE.execute("DELETE FROM directory.change WHERE path = 'lost'");
        assertRefused(space.owner, after, Problem.CURSOR_BEFORE_RESTORE);

        space.put("other", 1);

        assertRefused(space.owner, after, Problem.CURSOR_BEFORE_RESTORE);
        assertThat(LogFixture.texts(read(space.owner, before).changes())).containsExactly("write other");
    }

    @Test
    void refuses_a_cursor_of_another_epoch_of_the_directory() {
        DATABASE.execute("INSERT INTO directory.identity (id, encrypted_key) VALUES (gen_random_uuid(), '')");
        Cursor cursor = newest(space.owner);
        DATABASE.execute("UPDATE directory.identity SET epoch = epoch + 1");

        assertRefused(space.owner, cursor, Problem.CURSOR_BEFORE_RESTORE);
    }

    @Test
    void refuses_a_cursor_whose_next_changes_have_left_the_log() {
        Cursor start = newest(space.owner);
        space.put("a", 1);
        Cursor first = newest(space.owner);
        space.put("b", 1);
        space.put("c", 1);
        Cursor last = newest(space.owner);
        new LogCleanupJob(space.runner).step(LogFixture.NOW.plus(Duration.ofDays(400)));

        assertRefused(space.owner, start, Problem.CURSOR_TOO_OLD);
        assertRefused(space.owner, first, Problem.CURSOR_TOO_OLD);
        assertThat(read(space.owner, last).isIdle()).isTrue();
    }

    @Test
    void a_recipient_starts_over_when_its_shares_or_their_paths_change() {
        space.put("top/shared/a", 1);
        space.put("other/a", 1);
        space.share("top/shared/", Right.READ);
        Cursor ofOne = newest(space.guest);
        space.put("top/secret", 1);
        assertThat(read(space.guest, ofOne).isIdle()).isTrue();

        space.share("other/", Right.READ);
        assertRefused(space.guest, ofOne, Problem.CURSOR_OF_OTHER_FILES);

        Cursor ofTwo = newest(space.guest);
        space.move("top/", "moved/");
        assertRefused(space.guest, ofTwo, Problem.CURSOR_OF_OTHER_FILES);
    }

    @Test
    void a_recipient_learns_that_a_restored_folder_was_merged_into_its_share() {
        Trash trash = new Trash(space.directory, space.runner);
        space.put("top/shared/old", 1);
        trash.add(space.path("top/"), space.owner, Precondition.NONE);
        space.put("top/shared/new", 1);
        space.share("top/shared/", Right.READ);
        Cursor cursor = newest(space.guest);

        String name = space.owner.name();
        trash.restore(name, trash.items(name, space.owner, 0, PageLimit.ofAnswer(1)).items().get(0).number(),
                space.owner);

        assertThat(LogFixture.texts(read(space.guest, cursor).changes())).containsExactly("restore top/shared/");
    }

    @Test
    void a_limited_credential_starts_over_after_its_folder_was_away() {
        space.put("top/own/a", 1);
        Caller limited = space.limitedTo("top/own/");
        Cursor cursor = newest(limited);
        space.put("top/other", 1);
        assertThat(read(limited, cursor).isIdle()).isTrue();

        space.move("top/", "away/");
        space.put("away/own/unseen", 1);
        space.move("away/", "top/");

        assertRefused(limited, cursor, Problem.CURSOR_OF_OTHER_FILES);
    }

    @Test
    void a_caller_without_rights_cannot_make_the_space_fold() {
        space.put("unfolded", 1);

        assertRefused(space.guest, null, Problem.FILE_NOT_FOUND);

        assertThat(DATABASE.number("SELECT position FROM directory.change WHERE path = 'unfolded'")).isZero();
    }

    private Cursor newest(Caller caller) {
        return read(caller, null).cursor();
    }

    private Batch read(Caller caller, Cursor cursor) {
        return feed.read(space.owner.name(), caller, Optional.ofNullable(cursor), PageLimit.ofAnswer(3));
    }

    private void assertRefused(Caller caller, Cursor cursor, Problem problem) {
        assertThatThrownBy(() -> read(caller, cursor)).matches(problem::matches, problem.name());
    }
}
