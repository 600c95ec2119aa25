package apidrive.directory.protocols.s3;

import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import apidrive.common.job.Background;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.RowsOnly;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.log.EntryPath;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Deletions of keys run beside writes, because they take only the shared lock of the space. */
class KeyDeletionsTest extends RowsOnly {
    private static final int CLIENTS = 8;
    private static final int ROUNDS = 15;
    private static final String FOLDERS = "SELECT key FROM directory.entry WHERE key LIKE 'folder%'";

    private final Buckets buckets = new Buckets(directory, runner);
    private final Keys keys = new Keys(directory, runner);

    @BeforeEach
    void createBucket() {
        buckets.create("ada", "bucket", ada);
    }

    @Test
    void a_deletion_does_not_wait_for_a_running_write() {
        write("folder1/folder2/key");
        put(ada, "ada/trashed", 1);
        put(ada, "ada/deleted", 1);

        directory.run(Action.WRITE, path("ada/other"), ada, _ -> Background.run(() -> {
            delete("folder1/folder2/key", Optional.empty());
            trash.add(path("ada/trashed"), ada, NONE);
            directory.delete(path("ada/deleted"), ada, NONE, false);
        }).orTimeout(20, TimeUnit.SECONDS).join());

        assertThat(database.texts(FOLDERS)).isEmpty();
    }

    @Test
    void a_folder_is_deleted_with_its_last_key_and_never_with_a_new_one() {
        runAtOnce(CLIENTS, client -> {
            String name = "folder1/folder" + client % 2 + "/" + client;
            for (int round = 0; round < ROUNDS; round++) {
                write(name);
                assertThat(keys.find(key(name), Optional.empty(), ada)).isPresent();
                delete(name, Optional.empty());
            }
        });

        assertThat(database.texts(FOLDERS)).isEmpty();
        database.assertExactLedger();
    }

    @Test
    void a_folder_ends_after_a_file_that_has_left_it_while_the_deletion_waited() {
        write("folder/key");
        FilePath file = key("folder/key").path();

        directory.run(Action.DELETE, file, ada, earlier -> {
            trash.add(file, ada, NONE);
            earlier.deleteUnusedFolders(List.of(EntryPath.of(earlier.lock(file.parent()).found())));
        });

        assertThat(database.texts("SELECT key FROM directory.place ORDER BY until")).containsExactly("key", "folder/");
    }

    @Test
    void clients_may_write_and_delete_the_same_key_at_once() {
        runAtOnce(CLIENTS, _ -> {
            for (int round = 0; round < ROUNDS; round++) {
                write("folder/key");
                delete("folder/key", Optional.empty());
            }
        });

        assertThat(database.texts(FOLDERS)).isEmpty();
        assertThat(database.number("SELECT count(*) FROM directory.content")).isZero();
        database.assertExactLedger();
    }

    @Test
    void concurrent_writes_and_delete_markers_of_one_key_lose_no_version() {
        buckets.setVersioning("ada", "bucket", ada, true);

        runAtOnce(CLIENTS, _ -> {
            for (int round = 0; round < ROUNDS / 3; round++) {
                String version = write("folder/key");
                String marker = delete("folder/key", Optional.empty()).orElseThrow();
                assertThat(keys.find(key("folder/key"), Optional.of(version), ada)).isPresent();
                assertThat(delete("folder/key", Optional.of(marker))).contains(marker);
            }
        });

        assertThat(database.number("SELECT count(*) FROM directory.version")).isEqualTo(CLIENTS * (ROUNDS / 3));
        assertThat(keys.find(key("folder/key"), Optional.empty(), ada).orElseThrow().isDeleteMarker()).isFalse();
        database.assertExactLedger();
    }

    @Test
    void a_change_that_finds_its_key_locked_runs_again_instead_of_waiting() {
        ObjectKey key = key("key");

        directory.run(Action.DELETE, key.path(), ada, holder -> {
            KeyHistory.lock(holder, key, Right.DELETE);
            directory.run(Action.DELETE, key.path(), ada, other ->
                    assertThatThrownBy(() -> KeyHistory.lock(other, key, Right.DELETE))
                            .hasFieldOrPropertyWithValue("SQLState", SqlFailure.SERIALIZATION_FAILURE));
        });
    }

    /** Returns the id of the version. */
    private String write(String name) {
        return keys.put(key(name), ada, draft(1, Optional.empty()), new KeyAttributes(Map.of(), Map.of()), NONE).id();
    }

    private Optional<String> delete(String name, Optional<String> id) {
        return new KeyDeletions(directory)
                .delete(List.of(new KeyDeletions.Deletion(key(name), id, Optional.empty())), ada).get(0);
    }

    private static ObjectKey key(String name) {
        return new ObjectKey("ada", "bucket", name);
    }
}
