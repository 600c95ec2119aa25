package apidrive.directory.dumps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;

import apidrive.common.job.Background;
import apidrive.common.sql.Database;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.common.sql.Sql;
import apidrive.directory.base.secret.MasterKey;
import apidrive.testing.LaterBuild;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DumpTest {
    private static final MasterKey KEY = new MasterKey(new byte[32]);
    private static final String IDENTITY =
            "INSERT INTO directory.identity (id, encrypted_key) VALUES (gen_random_uuid(), 'key')";
    private static final String ACCOUNT = """
            INSERT INTO directory.account (name, display_name, is_group, is_administrator)
            VALUES ('%s', 'Name', false, false)""";
    private static final String ACCOUNTS = "SELECT name FROM directory.account";
    private static final String DEFINITIONS = """
            SELECT pg_get_constraintdef(oid) || conname || convalidated FROM pg_constraint
             WHERE connamespace = 'directory'::regnamespace
             UNION ALL SELECT indexdef FROM pg_indexes WHERE schemaname = 'directory'
             UNION ALL SELECT tgname || tgenabled::text FROM pg_trigger WHERE NOT tgisinternal ORDER BY 1""";
    /** The entries take two batches. Those of the first have a parent in the second. */
    private static final String ADD_MANY_FOLDERS = """
            INSERT INTO directory.entry (space, entry, parent, key, stored_at)
            SELECT 1, 100 + number, CASE WHEN number < %1$d THEN 100 + %1$d ELSE 1 END,
                   lpad(number || '/', 1000, 'a'), now() FROM generate_series(1, %1$d) AS number"""
            .formatted(TableText.BATCH_BYTES / 1_000);

    private final TestDatabase database = TestDatabase.migrated();
    private Path file;
    private Dump dump;

    @BeforeEach
    void createDirectory(@TempDir Path folder) {
        file = folder.resolve("dump");
        dump = new Dump(file, KEY);
        database.execute(IDENTITY);
        database.execute(ACCOUNT.formatted("ada"));
    }

    @AfterEach
    void dropDatabase() {
        database.close();
    }

    @Test
    void replaces_a_present_directory_including_its_audit_log() {
        database.execute("INSERT INTO directory.audit (actor, action, subject, outcome) VALUES ('a', 'old', '', '')");
        write(database);
        database.execute(ACCOUNT.formatted("bob"));

        restore(new DumpRestore(dump), database);

        assertThat(database.texts(ACCOUNTS)).containsExactly("ada");
        assertThat(database.texts("SELECT action FROM directory.audit")).containsExactly("old");
        assertThat(database.texts("SELECT is_behind FROM directory.identity")).containsExactly("t");
        assertThatThrownBy(() -> database.execute("DELETE FROM directory.audit")).hasMessageContaining("append-only");
    }

    @Test
    void a_large_restore_reports_progress_and_leaves_all_keys_and_triggers() {
        database.execute(ADD_MANY_FOLDERS);
        List<String> definitions = database.texts(DEFINITIONS);
        long entries = database.number("SELECT count(*) FROM directory.entry");
        write(database);
        LongAdder loaded = new LongAdder();

        new Database(database.owner()).run(
                connection -> new DumpRestore(dump).run(connection, TestDatabase.RUNNER, loaded::add));

        assertThat(database.texts(DEFINITIONS)).isEqualTo(definitions);
        assertThat(database.number("SELECT count(*) FROM directory.entry")).isEqualTo(entries);
        assertThat(database.number("SELECT count(*) FROM directory.changed_entry")).isEqualTo(entries);
        assertThat(loaded.sum()).isBetween(dump.size() * 3 / 4, dump.size());
    }

    @Test
    void a_dump_that_violates_a_foreign_key_changes_nothing() {
        database.execute("""
                BEGIN; SET LOCAL session_replication_role = replica;
                INSERT INTO directory.entry (space, parent, key, stored_at) VALUES (1, 999, 'orphan/', now());
                COMMIT""");
        write(database);
        database.execute("DELETE FROM directory.entry WHERE key = 'orphan/'");

        assertIsRefused("violates foreign key");
    }

    @Test
    void a_large_dump_with_a_name_twice_changes_nothing() {
        String index = database.texts("SELECT pg_get_indexdef('directory.entry_by_parent'::regclass)").get(0);
        database.execute(ADD_MANY_FOLDERS + """
                ; DROP INDEX directory.entry_by_parent;
                UPDATE directory.entry SET key = 'twice/' WHERE entry IN (101, 102)""");
        write(database);
        database.execute("DELETE FROM directory.entry WHERE entry = 101");
        database.execute(index);

        assertIsRefused("could not create unique index");
    }

    @Test
    void a_large_restore_keeps_the_view_and_the_index_of_a_dba() {
        database.execute(ADD_MANY_FOLDERS + """
                ; CREATE VIEW public.needs_the_key AS SELECT key FROM directory.entry GROUP BY entry, space;
                ALTER TABLE directory.entry ADD CONSTRAINT tuned UNIQUE (entry) WITH (fillfactor = 50)""");
        List<String> definitions = database.texts(DEFINITIONS);
        write(database);

        restore(new DumpRestore(dump), database);

        assertThat(database.texts(DEFINITIONS)).isEqualTo(definitions);
    }

    @Test
    void pins_are_counted_and_made_due_in_bounded_steps() {
        database.update("""
                INSERT INTO directory.revived_pin (pin, due_at)
                SELECT gen_random_uuid(), now() FROM generate_series(0, ?)""", RevivedPins.EXPEDITE_BATCH);
        RevivedPins pins = new RevivedPins(new Database(database.runner()));

        assertThat(pins.count()).isEqualTo(new RevivedPins.Counts(RevivedPins.MAX_COUNT, 0));
        assertThat(List.of(pins.expedite(), pins.expedite())).containsExactly(true, false);
        assertThat(database.number("SELECT count(*) FROM directory.revived_pin WHERE due_at > 'epoch'")).isZero();
    }

    @Test
    void a_restore_counts_the_ledger_anew() {
        String object = """
                INSERT INTO directory.object_pin (pin, root, size, uploader, owner, stored_at)
                VALUES (gen_random_uuid(), gen_random_uuid(), 7, '', 'operator', now())""";
        database.execute(object);
        write(database);
        database.execute(object);

        restore(new DumpRestore(dump), database);

        assertThat(database.number("SELECT sum(current_bytes) FROM directory.ledger WHERE payer NOT LIKE 'space %'"))
                .isEqualTo(7);
        database.assertExactLedger();
    }

    @Test
    void a_restore_puts_the_spaces_into_the_queues_of_the_jobs() {
        database.execute("""
                WITH added AS (
                    INSERT INTO directory.space (name, account) SELECT name, account FROM directory.account
                    RETURNING space)
                INSERT INTO directory.content (space, content, root, size, sha256, stored_at, aes_key, md5)
                SELECT space, gen_random_uuid(), hash, 7, hash, now(), hash, substr(hash, 1, 16)
                  FROM added, sha256('') AS hash""");
        write(database);

        restore(new DumpRestore(dump), database);

        assertThat(database.texts("""
                SELECT DISTINCT name FROM directory.space JOIN directory.changed_space USING (space)
                  JOIN directory.space_history USING (space) WHERE is_changed""")).containsExactly("ada");
        database.assertExactLedger();
    }

    @Test
    void a_revived_pin_is_replaced_in_both_spaces_that_use_it() {
        UUID old = UUID.randomUUID();
        UUID fresh = UUID.randomUUID();
        database.execute("""
                INSERT INTO directory.content (space, content, root, size, sha1, sha256, sha512, stored_at)
                SELECT space, '%s', hash, 1, substr(hash, 1, 20), hash, hash || hash, now()
                  FROM generate_series(1, 2) AS space, sha256('') AS hash""".formatted(old));

        new RevivedPins(new Database(database.runner())).replace(old, fresh, Instant.EPOCH);

        assertThat(database.texts("SELECT content FROM directory.content")).containsExactly("" + fresh, "" + fresh);
        assertThat(database.texts("SELECT pin FROM directory.pending_release")).containsExactly("" + old);
    }

    @Test
    void includes_a_new_table_after_the_one_it_refers_to() {
        database.execute("SET ROLE " + TestDatabase.OWNER + "; CREATE TABLE directory.aa (space integer REFERENCES "
                + "directory.space); INSERT INTO directory.aa VALUES (1)");
        write(database);
        database.execute("DELETE FROM directory.aa");

        restore(new DumpRestore(dump), database);

        assertThat(database.number("SELECT count(*) FROM directory.aa")).isOne();
    }

    @Test
    void adoption_raises_the_epoch_and_skips_ids_each_time() {
        write(database);
        long[] ids = new long[2];
        for (int round = 0; round < ids.length; round++) {
            long epoch = 2 + round;
            restore(new DumpRestore(dump), database);
            database.execute("INSERT INTO directory.heartbeat VALUES (gen_random_uuid(), 7)");
            new Database(database.owner()).run(connection -> Adoption.adopt(connection, epoch, Duration.ZERO, "test"));
            assertThat(database.number("SELECT epoch FROM directory.identity WHERE NOT is_behind")).isEqualTo(epoch);
            ids[round] = database.number("SELECT nextval('directory.entry_entry_seq')");
        }

        assertThat(Math.abs(ids[1] - ids[0])).as("the gap is random").isGreaterThan(1_000_000);
        assertThat(database.number("SELECT count(*) FROM directory.heartbeat")).isZero();
        assertThat(database.texts("SELECT subject FROM directory.audit")).containsExactly("test as epoch 3");
    }

    @Test
    void a_later_build_restores_into_an_empty_or_an_upgraded_database(@TempDir Path folder) {
        write(database);
        Migrations later = LaterBuild.with(Schema.DIRECTORY, folder, "change", """
                ALTER TABLE directory.account RENAME display_name TO title;
                ALTER TABLE directory.account ADD initial text;
                UPDATE directory.account SET initial = left(name, 1);
                ALTER TABLE directory.account ALTER initial SET NOT NULL""");
        later.migrate(database.owner(), database.runner());
        database.execute("UPDATE directory.account SET title = 'a mistake'");

        try (TestDatabase empty = TestDatabase.empty()) {
            for (TestDatabase target : List.of(empty, database)) {
                restore(new DumpRestore(dump, later), target);

                assertThat(new Database(target.runner()).rows("SELECT initial || title FROM directory.account",
                        row -> row.getString(1))).containsExactly("aName");
            }
        }
    }

    @Test
    void an_earlier_dump_takes_the_schema_back_to_its_build(@TempDir Path folder) {
        write(database);
        LaterBuild.with(Schema.DIRECTORY, folder, "rename", "ALTER TABLE directory.account RENAME TO person")
                .migrate(database.owner(), database.runner());

        restore(new DumpRestore(dump), database);

        assertThat(database.texts(ACCOUNTS)).containsExactly("ada");
    }

    @Test
    void a_failed_restore_leaves_the_present_directory(@TempDir Path folder) {
        write(database);
        database.execute("UPDATE directory.account SET name = 'bob'");
        Migrations later = LaterBuild.with(Schema.DIRECTORY, folder, "check",
                "ALTER TABLE directory.account ADD CHECK (name <> 'ada')");
        later.migrate(database.owner(), database.runner());

        assertThatThrownBy(() -> restore(new DumpRestore(dump, later), database)).hasMessageContaining("violated");

        assertThat(database.texts(ACCOUNTS)).containsExactly("bob");
    }

    @Test
    void the_dump_of_a_later_schema_is_complete_and_needs_that_build(@TempDir Path folder) {
        Migrations later =
                LaterBuild.with(Schema.DIRECTORY, folder, "add", "ALTER TABLE directory.account ADD a text");
        later.migrate(database.owner(), database.runner());
        database.execute("UPDATE directory.account SET a = 'dumped'");
        write(database);
        database.execute("UPDATE directory.account SET a = NULL");

        assertThatThrownBy(() -> restore(new DumpRestore(dump), database)).hasMessageContaining("dump is newer");
        restore(new DumpRestore(dump, later), database);

        assertThat(database.texts("SELECT a FROM directory.account")).containsExactly("dumped");
    }

    @Test
    void has_the_rows_of_a_table_that_a_migration_rewrites_meanwhile() throws SQLException {
        try (Connection migration = database.owner().getConnection()) {
            migration.setAutoCommit(false);
            Sql.run(migration, "ALTER TABLE directory.account ADD luck float DEFAULT random()");
            CompletableFuture<Void> written = Background.run(() -> write(database));
            await().until(() -> database.lockWaiters() > 0);
            migration.commit();
            written.join();
        }

        restore(new DumpRestore(dump), database);

        assertThat(database.texts(ACCOUNTS)).containsExactly("ada");
    }

    @Test
    void refuses_a_later_format() throws IOException {
        Files.writeString(file, "apidrive dump 2\n");

        assertThatThrownBy(dump::schemaVersion).hasMessageContaining("newer than this build");
    }

    @Test
    void refuses_another_master_key_and_a_changed_byte() throws Exception {
        write(database);
        assertThatThrownBy(new Dump(file, new MasterKey(new byte[16]))::schemaVersion)
                .isInstanceOf(UncheckedIOException.class);

        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2]++;
        Files.write(file, bytes);

        assertThatThrownBy(dump::schemaVersion).isInstanceOf(UncheckedIOException.class);
    }

    private void assertIsRefused(String reason) {
        database.execute(ACCOUNT.formatted("bob"));
        List<String> definitions = database.texts(DEFINITIONS);

        assertThatThrownBy(() -> restore(new DumpRestore(dump), database)).hasMessageContaining(reason);

        assertThat(database.texts(ACCOUNTS)).containsExactlyInAnyOrder("ada", "bob");
        assertThat(database.texts(DEFINITIONS)).isEqualTo(definitions);
    }

    private static void restore(DumpRestore restore, TestDatabase target) {
        new Database(target.owner()).run(connection -> restore.run(connection, TestDatabase.RUNNER, _ -> { }));
    }

    private void write(TestDatabase from) {
        new Database(from.owner()).run(connection -> {
            Dump.beginSnapshot(connection);
            dump.write(connection);
        });
    }
}
