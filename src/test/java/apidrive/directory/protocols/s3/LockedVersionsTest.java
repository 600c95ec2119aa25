package apidrive.directory.protocols.s3;

import static apidrive.common.problem.Problem.OBJECT_LOCKED;
import static apidrive.directory.files.version.ObjectLock.Mode.COMPLIANCE;
import static apidrive.directory.files.version.Precondition.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.RowsOnly;
import apidrive.directory.base.connection.GuardedClock;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.Dump;
import apidrive.directory.dumps.DumpRestore;
import apidrive.directory.features.move.CrossSpaceMove;
import apidrive.directory.files.history.HistoryJob;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.rewind.Rewind;
import apidrive.directory.files.rewind.Rewinds;
import apidrive.directory.files.version.ObjectLock;
import apidrive.directory.people.account.Accounts;
import apidrive.testing.TestDatabase;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the triggers of object lock allow and refuse. Ada's bucket {@code vault} has object lock. */
class LockedVersionsTest extends RowsOnly {
    private final BucketLocks bucketLocks = new BucketLocks(directory, runner);
    private final VersionLocks locks = new VersionLocks(directory, runner);
    private final Keys keys = new Keys(directory, runner);
    private final Instant tomorrow = Instant.now().plus(Duration.ofDays(1));

    @BeforeEach
    void createBucket() {
        new Buckets(directory, runner).createWithObjectLock("ada", "vault", ada);
    }

    @Test
    void keeps_a_locked_file_and_its_folders_in_place_even_for_administrators() {
        put(ada, "ada/vault/a/file", 10);
        String id = lock("a/file");
        put(ada, "ada/vault/a/file", 11);
        put(ada, "ada/other", 12);

        for (String name : List.of("ada/vault/a/file", "ada/vault/a/", "ada/vault/")) {
            String slash = name.endsWith("/") ? "/" : "";
            assertLocked(() -> trash.add(path(name), ADMINISTRATOR, NONE));
            assertLocked(() -> directory.delete(path(name), ADMINISTRATOR, NONE, true));
            assertLocked(() -> move(ADMINISTRATOR, name, "ada/renamed" + slash));
            assertLocked(() -> move(ADMINISTRATOR, name, "bob/moved" + slash));
            assertLocked(() -> directory.requireSource(path(name), path("public/x" + slash), ada, NONE, true));
        }
        assertLocked(() -> move(ada, "ada/vault/a/file", "ada/other"));
        assertLocked(() -> directory.deleteVersion(path("ada/vault/a/file"), 1, ada, NONE));
        assertLocked(() -> delete("a/file", Optional.of(id)));
        assertLocked(() -> new Accounts(runner).delete("ada", ADMIN));

        assertThat(size("a/file", id)).isEqualTo(10);
        database.assertExactLedger();
    }

    @Test
    void leaves_unlocked_files_and_versions_of_the_same_bucket_free() {
        put(ada, "ada/vault/a/file", 10);
        String id = lock("a/file");
        put(ada, "ada/vault/a/file", 11);
        put(ada, "ada/vault/b/free", 12);

        delete("a/file", Optional.of(latestId("a/file")));
        move(ada, "ada/vault/b/", "ada/vault/c/");
        trash.add(path("ada/vault/c/free"), ada, NONE);

        assertThat(latestId("a/file")).isEqualTo(id);
    }

    @Test
    void lets_a_locked_file_behind_a_delete_marker_return_only_to_its_key() {
        put(ada, "ada/vault/a/file", 10);
        String id = lock("a/file");
        String marker = delete("a/file", Optional.empty()).orElseThrow();
        long item = items(ada).get(0).number();

        assertLocked(() -> trash.delete("ada", item, ada));
        assertLocked(() -> trash.restoreTo(item, path("ada/vault/elsewhere"), ada));
        assertLocked(() -> trash.add(path("ada/vault/"), ada, NONE));
        assertLocked(() -> directory.delete(path("ada/vault/"), ada, NONE, false));
        assertThatThrownBy(() -> runner.update("DELETE FROM directory.entry WHERE key = 'vault/'"))
                .hasMessageContaining("is locked until");
        assertLocked(() -> delete("a/file", Optional.of(id)));
        delete("a/file", Optional.of(marker));
        delete("a/file", Optional.empty());
        trash.restore("ada", item, ada);

        assertThat(sizes(ada, "ada/vault/a/file")).containsExactly(10L);
        database.assertExactLedger();
    }

    @Test
    void refuses_statements_that_would_remove_a_locked_version_or_its_lock() {
        put(ada, "ada/vault/file", 10, 11);
        lock("file");

        for (String statement : List.of("DELETE FROM directory.version",
                "DELETE FROM directory.entry WHERE key = 'file'",
                "UPDATE directory.version SET retired_at = now()",
                "UPDATE directory.version SET s3_id = gen_random_uuid()",
                "UPDATE directory.version SET content = (SELECT content FROM directory.content WHERE size = 10)",
                "UPDATE directory.version SET retain_until = retain_until - interval '1 second'",
                "UPDATE directory.version SET lock_mode = NULL, retain_until = NULL",
                "UPDATE directory.version SET lock_mode = 'GOVERNANCE' WHERE lock_mode IS NOT NULL",
                "UPDATE directory.entry SET has_object_lock = false")) {
            assertThatThrownBy(() -> runner.run(connection -> {
                Sql.run(connection, "SET LOCAL apidrive.bypass_governance = on");
                Sql.run(connection, statement);
            })).as(statement).hasMessageContaining("lock");
        }
        assertThat(runner.update("UPDATE directory.content SET content = gen_random_uuid()")).as("new pins")
                .isEqualTo(2);
    }

    @Test
    void rolls_back_the_copy_of_a_folder_whose_default_retention_takes_too_long() {
        put(ada, "ada/folder/file", 10);
        setDefaultRetention();
        database.execute("""
                CREATE FUNCTION directory.slow() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    SET LOCAL statement_timeout = '1s';
                    PERFORM pg_sleep(3) WHERE NEW.retain_until IS NOT NULL;
                    RETURN NULL;
                END $$;
                CREATE TRIGGER slow AFTER INSERT OR UPDATE ON directory.version
                    FOR EACH ROW EXECUTE FUNCTION directory.slow()""");

        try {
            assertThatThrownBy(() -> directory.copy(path("ada/folder/"), Optional.empty(), path("ada/vault/copy/"),
                    ada, NONE, false))
                    .hasMessageContaining("fewer items").hasStackTraceContaining("statement timeout");
        } finally {
            database.execute("DROP FUNCTION directory.slow CASCADE");
        }

        assertThat(keys.find(key("copy/file"), Optional.empty(), ada)).isEmpty();
    }

    @Test
    void a_move_from_another_space_applies_the_default_retention_within_its_own_work() {
        put(bob, "bob/far/a", 10);
        setDefaultRetention();

        directory.transfer(path("bob/far/"), path("ada/vault/far/"), ADMINISTRATOR, (source, target) -> {
            new CrossSpaceMove(path("bob/far/"), path("ada/vault/far/"), NONE, false).run(source, target);

            assertThat(Sql.rows(target.connection(), "SELECT lock_mode FROM directory.version",
                    row -> row.getString(1))).contains("COMPLIANCE");
        });
    }

    @Test
    void gives_the_default_retention_to_whatever_is_written_copied_or_moved_into_the_bucket() {
        put(ada, "ada/vault/old", 10);
        List.of("ada/in/a", "ada/copied/a", "ada/single", "ada/stays").forEach(file -> put(ada, file, 10));
        put(bob, "bob/far/a", 10);
        put(ada, "ada/in/hidden", 10);
        new Buckets(directory, runner).setVersioning("ada", "in", ada, true);
        new KeyDeletions(directory).delete(List.of(new KeyDeletions.Deletion(new ObjectKey("ada", "in", "hidden"),
                Optional.empty(), Optional.empty())), ada);
        setDefaultRetention();
        runner.update("UPDATE directory.policy SET max_retention_days = 2");

        put(ada, "ada/vault/new", 10);
        move(ada, "ada/in/", "ada/vault/in/");
        move(ada, "ada/single", "ada/vault/single");
        move(ada, "ada/vault/old", "ada/vault/renamed");
        move(ADMINISTRATOR, "bob/far/", "ada/vault/far/");
        directory.copy(path("ada/copied/"), Optional.empty(), path("ada/vault/copied/"), ada, NONE, false);

        assertThat(database.texts("""
                SELECT path FROM directory.version, directory.locate(space, entry)
                 WHERE lock_mode = 'COMPLIANCE' AND retain_until - now() BETWEEN '1 day' AND '2 days'"""))
                .containsExactlyInAnyOrder("vault/new", "vault/in/a", "vault/single", "vault/far/a", "vault/copied/a");
    }

    @Test
    void rewinds_everything_except_locked_files_and_removes_their_delete_markers() {
        List.of("hidden", "renamed", "replaced", "edited").forEach(name -> put(ada, "ada/vault/" + name, 10));
        lock("hidden");
        lock("edited");
        Instant moment = directory.now();
        delete("hidden", Optional.empty());
        move(ada, "ada/vault/renamed", "ada/vault/other");
        delete("replaced", Optional.empty());
        List.of("replaced", "new/file", "free", "edited").forEach(name -> put(ada, "ada/vault/" + name, 11));
        List.of("other", "replaced", "new/file").forEach(this::lock);

        Rewind rewind = rewindToEnd(moment);

        assertThat(listing.all(path("ada/vault/"), ada, "", true).filter(entry -> !entry.isFolder())
                .map(entry -> entry.name() + " " + entry.version().orElseThrow().object().size()))
                .containsExactlyInAnyOrder("hidden 10", "other 10", "replaced 11", "new/file 11", "edited 10");
        assertThat(rewind.skipped()).isEqualTo(4);
        database.assertExactLedger();
    }

    @Test
    void keeps_locked_versions_while_time_and_the_budget_remove_all_history() {
        put(ada, "ada/vault/file", 10);
        String replaced = lock("file");
        put(ada, "ada/vault/file", 11);
        String hidden = lock("file");
        delete("file", Optional.empty());
        put(ada, "ada/draft", 900, 901, 902);
        trash.add(path("ada/draft"), ada, NONE);

        HistoryJob job = new HistoryJob(runner, WINDOW, Optional::empty);
        for (Duration time : List.of(Duration.ZERO, Duration.ofDays(40))) {
            passed = time;
            runner.inTransaction(Ledger::fold);
            IntStream.range(0, 3).forEach(_ -> job.step(directory.now()));
            deleteExpiredTrash();
        }

        assertThat(database.texts("SELECT size::text FROM directory.content")).containsExactlyInAnyOrder("10", "11");
        assertThat(List.of(size("file", replaced), size("file", hidden))).containsExactly(10L, 11L);
    }

    @Test
    void frees_a_version_when_its_retention_has_ended_and_it_has_no_legal_hold() {
        put(ada, "ada/vault/file", 10);
        runner.update("UPDATE directory.version SET lock_mode = 'COMPLIANCE', retain_until = now()");
        locks.setLegalHold(key("file"), latestId("file"), ada, true);

        assertLocked(() -> trash.add(path("ada/vault/"), ada, NONE));
        locks.setLegalHold(key("file"), latestId("file"), ada, false);

        assertThat(directory.delete(path("ada/vault/"), ada, NONE, true)).isTrue();
        deleteExpiredTrash();
        assertThat(database.number("SELECT count(*) FROM directory.version")).isZero();
    }

    @Test
    void a_dump_brings_back_the_locks_and_adds_none(@TempDir Path folder) {
        database.execute("INSERT INTO directory.identity (id, encrypted_key) VALUES (gen_random_uuid(), 'key')");
        put(ada, "ada/vault/free", 10);
        setDefaultRetention();
        put(ada, "ada/vault/locked", 11);
        Dump dump = new Dump(folder.resolve("dump"), new MasterKey(new byte[32]));
        Database owner = new Database(database.owner());
        owner.run(connection -> {
            Dump.beginSnapshot(connection);
            dump.write(connection);
        });

        owner.run(connection -> new DumpRestore(dump).run(connection, TestDatabase.RUNNER, _ -> { }));

        trash.add(path("ada/vault/free"), ada, NONE);
        assertLocked(() -> trash.add(path("ada/vault/locked"), ada, NONE));
        put(ada, "ada/vault/later", 12);
        assertLocked(() -> trash.add(path("ada/vault/later"), ada, NONE));
    }

    @Test
    void a_lock_ends_by_the_guarded_clock() {
        put(ada, "ada/vault/file", 10);
        put(ada, "ada/vault/governed", 11);
        database.execute("""
                UPDATE directory.version SET retain_until = now() - interval '1 second',
                       lock_mode = CASE size WHEN 10 THEN 'COMPLIANCE' ELSE 'GOVERNANCE' END
                  FROM directory.content WHERE content.content = version.content""");
        GuardedClock clock = new GuardedClock(runner, directory::now);
        passed = Duration.ofDays(-40);
        clock.advance(Duration.ZERO);
        passed = Duration.ZERO;

        assertLocked(() -> delete("file", Optional.of(latestId("file"))));
        assertLocked(() -> locks.setRetention(key("file"), latestId("file"), ada, Optional.empty(), true));
        delete("governed", Optional.of(latestId("governed")));
        clock.advance(Duration.ofHours(40));
        delete("file", Optional.of(latestId("file")));

        assertThat(items(ada)).hasSize(2);
    }

    private void setDefaultRetention() {
        bucketLocks.set("ada", "vault", ada,
                new BucketLocks.Configuration(Optional.of(new DefaultRetention(COMPLIANCE, 30, false))));
    }

    private Rewind rewindToEnd(Instant moment) {
        Rewinds rewinds = new Rewinds(directory, runner);
        Rewind rewind;
        do {
            rewind = rewinds.start(path("ada/vault/"), moment, ada);
        } while (!rewind.isFinished());
        return rewind;
    }

    /** Locks the latest version, and returns its id. */
    private String lock(String name) {
        locks.setRetention(key(name), latestId(name), ada,
                Optional.of(new ObjectLock.Retention(COMPLIANCE, tomorrow)), false);
        return latestId(name);
    }

    private String latestId(String name) {
        return keys.find(key(name), Optional.empty(), ada).orElseThrow().id();
    }

    private Optional<String> delete(String name, Optional<String> id) {
        return new KeyDeletions(directory)
                .delete(List.of(new KeyDeletions.Deletion(key(name), id, Optional.empty(), true)), ada).get(0);
    }

    private long size(String name, String id) {
        return keys.find(key(name), Optional.of(id), ada).orElseThrow().size();
    }

    private static ObjectKey key(String name) {
        return new ObjectKey("ada", "vault", name);
    }

    private static void assertLocked(ThrowingCallable change) {
        assertThatThrownBy(change).matches(OBJECT_LOCKED::matches).hasMessageContaining("is locked until");
    }
}
