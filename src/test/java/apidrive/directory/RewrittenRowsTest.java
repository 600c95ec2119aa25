package apidrive.directory;

import static apidrive.directory.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

import apidrive.directory.move.CrossSpaceMove;
import apidrive.directory.right.Right;
import apidrive.directory.right.Rights;
import apidrive.directory.share.Shares;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Small requests that rewrite many rows count against the write budget. */
class RewrittenRowsTest extends RowsOnly {
    private static final int FILES = 20;
    private static final int METADATA_BYTES = 1_500;

    @BeforeEach
    void createFiles() {
        IntStream.range(0, FILES).forEach(number -> put(ada, "ada/f/" + number, 1));
        database.update("UPDATE directory.version SET metadata = jsonb_build_object('a', repeat('x', ?))",
                METADATA_BYTES);
    }

    @Test
    void a_folder_that_returns_from_another_space_rewrites_its_versions() {
        move(ADMINISTRATOR, "ada/f/", "bob/f/");

        directory.transfer(path("bob/f/"), path("ada/f/"), ADMINISTRATOR, (source, target) -> {
            new CrossSpaceMove(path("bob/f/"), path("ada/f/"), NONE, false).run(source, target);
            assertThat(target.rows().writtenBytes()).isGreaterThan(FILES * METADATA_BYTES);
        });
    }

    @Test
    void a_folder_that_gets_the_retention_of_a_bucket_rewrites_its_versions() {
        directory.createFolder(path("ada/vault/"), ada);
        database.execute("""
                UPDATE directory.entry SET has_object_lock = true, versioning = 'ENABLED',
                       default_lock_mode = 'GOVERNANCE', default_lock_days = 1 WHERE key = 'vault/'""");

        assertThat(bytesOfMove("ada/f/", "ada/plain/f/")).isLessThan(4_096);
        assertThat(bytesOfMove("ada/plain/f/", "ada/vault/f/")).isGreaterThan(FILES * METADATA_BYTES);
    }

    @Test
    void a_file_that_moves_onto_another_rewrites_its_links() {
        IntStream.range(0, 50)
                .forEach(number -> shares.createLink(grant(0), Optional.empty(), Optional.empty(), ada));

        assertThat(bytesOfMove("ada/f/0", "ada/f/1")).isGreaterThan(100 * RowUsage.ROW_BYTES);
    }

    private long bytesOfMove(String from, String to) {
        return directory.change(Action.MOVE, path(from), ada, change -> {
            MoveOrCopy.move(change, path(from), path(to), NONE, true);
            return change.rows().writtenBytes();
        });
    }

    private static Shares.Grant grant(int file) {
        return new Shares.Grant(path("ada/f/" + file), new Rights(Set.of(Right.SEE, Right.READ)), Optional.empty());
    }
}
