package apidrive.directory.protocols.s3;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import apidrive.common.sql.Database;
import apidrive.common.wire.NodeId;
import apidrive.directory.Directories;
import apidrive.directory.RowsOnly;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.features.share.Shares;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.WrittenVersion;
import com.google.common.reflect.Reflection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Another transaction commits between two statements of a change. */
class InterleavedChangesTest extends RowsOnly {
    private final Keys keys = new Keys(directory, runner);

    @BeforeEach
    void createBucket() {
        new Buckets(directory, runner).create("ada", "bucket", ada);
    }

    @Test
    void a_copy_does_not_find_a_folder_whose_last_key_was_just_deleted() {
        write("folder/key");
        Directory copying =
                interruptedAfter("generate_series(1, ?)", () -> delete(directory, "folder/key", Optional.empty()));

        assertThatThrownBy(() -> copying.copy(path("ada/bucket/folder/"), Optional.empty(), path("ada/copy/"), ada,
                NONE, false)).matches(FILE_NOT_FOUND::matches);
    }

    @Test
    void an_upload_takes_the_next_number_if_its_number_was_just_taken() {
        put(ada, "ada/inbox/a", 1);
        shares.create(new Shares.Grant(path("ada/inbox/"), new Rights(Set.of(Right.ADD)), Optional.empty()),
                Subjects.account(bob.account().orElseThrow()), ada);
        Directory writing = interruptedAfter("AND parent = ? AND key = ?", () -> put(ada, "ada/inbox/a (2)", 2));

        writing.put(path("ada/inbox/a"), bob, NONE, draft(3, Optional.empty()));

        assertThat(sizes(ada, "ada/inbox/a (2)")).containsExactly(2L);
        assertThat(sizes(ada, "ada/inbox/a (3)")).containsExactly(3L);
    }

    @Test
    void a_condition_on_a_folder_does_not_delete_the_object_that_just_replaced_it() {
        directory.createFolder(path("ada/bucket/folder/"), ada);
        Directory deleting = interruptedAfter("WITH place AS", () -> write("folder/"));

        delete(deleting, "folder/", Optional.of(version -> assertThat(version.size()).isZero()));

        assertThat(keys.find(key("folder/"), Optional.empty(), ada).map(KeyVersion::size)).contains(1L);
    }

    @Test
    void a_null_marker_locks_the_new_file_that_it_is_about_to_hide() {
        new Buckets(directory, runner).setVersioning("ada", "bucket", ada, false);
        String unlockedFiles = "SELECT key FROM directory.entry WHERE version = 1 FOR UPDATE SKIP LOCKED";
        AtomicReference<List<String>> unlocked = new AtomicReference<>();
        Directory deleting = interruptedAfter("SELECT 0 AS number", () -> put(ada, "ada/bucket/key", 1),
                () -> unlocked.set(database.texts(unlockedFiles)));

        delete(deleting, "key", Optional.empty());

        assertThat(unlocked.get()).isEmpty();
    }

    @Test
    void a_write_that_waited_sees_that_only_the_version_has_changed() {
        put(ada, "ada/file", 1);
        FileStat executable = new FileStat(Optional.empty(), Optional.of(true));

        assertThat(writeDuring(change -> change.touch(change.lockForAnnotation(path("ada/file"), NONE), executable))
                .version().isExecutable()).isTrue();
    }

    @Test
    void a_write_that_waited_creates_the_file_that_was_moved_away_meanwhile() {
        put(ada, "ada/file", 1);

        assertThat(writeDuring(change -> change.move(change.lock(path("ada/file")).found().last(),
                change.folder(path("ada/")), "moved")).isNew()).isTrue();

        assertThat(sizes(ada, "ada/moved")).containsExactly(1L);
    }

    /** Writes 3 bytes to {@code ada/file}. The other change commits as soon as this write waits for it. */
    private WrittenVersion writeDuring(Directory.Step other) {
        FilePath file = path("ada/file");
        return directory.change(Action.WRITE, file, ada, change -> {
            other.on(change);
            CompletableFuture<WrittenVersion> write = CompletableFuture.supplyAsync(() -> directory.change(
                    Action.WRITE, file, ada, own -> Directory.put(own, file, NONE, draft(3, Optional.empty()))));
            await().until(() -> database.lockWaiters() > 0);
            return write;
        }).join();
    }

    /** Returns a directory that runs the next of {@code others} after each statement that contains {@code sql}. */
    private Directory interruptedAfter(String sql, Runnable... others) {
        AtomicBoolean isDue = new AtomicBoolean();
        Iterator<Runnable> left = List.of(others).iterator();
        return Directories.unlimited(Database.of(() -> {
            Connection real = database.runner().getConnection();
            return Reflection.newProxy(Connection.class, (proxy, method, arguments) -> {
                if (method.getName().equals("prepareStatement")) {
                    if (isDue.get() && left.hasNext()) {
                        left.next().run();
                    }
                    isDue.set(arguments[0].toString().contains(sql));
                }
                return method.invoke(real, arguments);
            });
        }), () -> NodeId.LOWEST, InstantSource.system(), WINDOW, () -> { });
    }

    private void write(String name) {
        keys.put(key(name), ada, draft(1, Optional.empty()), KeyAttributes.NONE, NONE);
    }

    private void delete(Directory through, String name, Optional<Consumer<KeyVersion>> condition) {
        new KeyDeletions(through)
                .delete(List.of(new KeyDeletions.Deletion(key(name), Optional.empty(), condition)), ada);
    }

    private static ObjectKey key(String name) {
        return new ObjectKey("ada", "bucket", name);
    }
}
