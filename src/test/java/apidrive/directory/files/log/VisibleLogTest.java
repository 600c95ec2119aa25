package apidrive.directory.files.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.PageLimit;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.version.Precondition;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Which rows of the log a caller sees. Runs without a node. */
class VisibleLogTest {
    private static final TestDatabase DATABASE = TestDatabase.migrated();

    private final LogFixture space = new LogFixture(DATABASE);

    @AfterAll
    static void close() {
        DATABASE.close();
    }

    @Test
    void a_recipient_sees_only_its_folder_and_only_since_the_share() {
        space.put("shared/before", 1);
        space.share("shared/", Right.SEE);
        space.put("shared/sub/after", 1);
        space.put("secret", 1);

        assertThat(seenBy(space.guest)).contains(List.of("write shared/sub/after"));
        assertThat(seenBy(space.owner))
                .contains(List.of("write shared/before", "share shared/", "write shared/sub/after", "write secret"));
    }

    @Test
    void a_move_or_copy_across_the_border_does_not_reveal_the_other_path() {
        space.directory.createFolder(space.path("shared/"), space.owner);
        space.share("shared/", Right.READ);
        space.put("secret", 1);
        space.move("secret", "shared/a");
        space.move("shared/a", "shared/b");
        space.directory.copy(space.path("shared/b"), Optional.empty(), space.path("copy"), space.owner,
                Precondition.NONE, false);
        space.move("shared/b", "hidden");

        assertThat(seenBy(space.guest)).contains(List.of("move shared/a", "move shared/a>shared/b", "move shared/b>"));
        assertThat(seenBy(space.limitedTo("shared/")))
                .contains(List.of("create shared/", "move shared/a", "move shared/a>shared/b", "move shared/b>"));
    }

    @Test
    void a_move_onto_a_shared_file_does_not_reveal_its_source() {
        space.put("shared", 1);
        space.put("secret", 2);
        space.share("shared", Right.READ);
        space.move("secret", "shared");

        assertThat(seenBy(space.guest)).contains(List.of("move shared"));
    }

    @Test
    void a_limited_credential_does_not_see_where_its_folder_was_before() {
        space.put("secret/a", 1);
        space.move("secret/", "own/");

        assertThat(seenBy(space.limitedTo("own/"))).contains(List.of("move own/"));
    }

    @Test
    void an_ended_share_and_the_right_to_add_give_no_log() {
        space.put("shared/a", 1);
        UUID share = space.share("shared/", Right.READ);
        space.shares.delete(share, space.owner);
        assertThat(seenBy(space.guest)).isEmpty();

        space.share("shared/", Right.ADD);
        assertThat(seenBy(space.guest)).isEmpty();
    }

    private Optional<List<String>> seenBy(Caller caller) {
        space.fold();
        return space.runner.inSnapshot(connection -> {
            Optional<VisibleLog> log = VisibleLog.of(connection, space.owner.name(), caller);
            return log.isEmpty() ? Optional.empty() : Optional.of(LogFixture.texts(
                    log.get().page(connection, PageLimit.ofAnswer(100), "ORDER BY position").items()));
        });
    }
}
