package apidrive.directory.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Schema;
import apidrive.directory.secret.MasterKey;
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

        new Database(database.owner()).run(dump::load);

        assertThat(database.texts(ACCOUNTS)).containsExactly("ada");
        assertThat(database.texts("SELECT action FROM directory.audit")).containsExactly("old");
        assertThat(database.texts("SELECT is_behind FROM directory.identity")).containsExactly("t");
        assertThatThrownBy(() -> database.execute("DELETE FROM directory.audit")).hasMessageContaining("append-only");
    }

    @Test
    void loading_counts_again_what_each_owner_has_stored() {
        String object = """
                INSERT INTO directory.object_pin (pin, root, size, uploader, owner, stored_at)
                VALUES (gen_random_uuid(), gen_random_uuid(), 7, '', 'operator', now())""";
        database.execute(object);
        write(database);
        database.execute(object);

        new Database(database.owner()).run(dump::load);

        assertThat(database.number("SELECT sum(bytes) FROM directory.owner_usage")).isEqualTo(7);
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

        new Database(database.owner()).run(dump::load);

        assertThat(database.number("SELECT count(*) FROM directory.aa")).isOne();
    }

    @Test
    void adoption_raises_the_epoch_and_skips_ids_each_time() {
        write(database);
        long[] ids = new long[2];
        for (int round = 0; round < ids.length; round++) {
            long epoch = 2 + round;
            new Database(database.owner()).run(dump::load);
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
    void loads_the_dump_of_an_earlier_schema_into_an_empty_database() {
        try (TestDatabase old = TestDatabase.empty(); TestDatabase restored = TestDatabase.empty()) {
            Schema.DIRECTORY.migrateTo(old.owner(), 1);
            old.execute(IDENTITY + ";" + ACCOUNT.formatted("eve"));
            write(old);
            old.execute("UPDATE directory.flyway_schema_history SET version = '2' WHERE version = '1.01'");
            assertThatThrownBy(() -> new Database(old.owner()).run(dump::load)).hasMessageContaining("version 1");

            Schema.DIRECTORY.migrateTo(restored.owner(), dump.schemaVersion());
            new Database(restored.owner()).run(dump::load);
            Schema.DIRECTORY.migrate(restored.owner(), restored.runner());

            assertThat(new Database(restored.runner()).rows(ACCOUNTS, row -> row.getString(1))).containsExactly("eve");
        }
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

    private void write(TestDatabase from) {
        new Database(from.owner()).run(connection -> {
            Dump.beginSnapshot(connection);
            dump.write(connection);
        });
    }
}
