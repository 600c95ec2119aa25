package apidrive.directory.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.dumps.Adoption;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A DBA restores the directory with PostgreSQL's own programs, and tells no node. */
class DataFingerprintIT {
    private static InstalledPostgres server;

    private final Database runner = new Database(server.as("runner"));
    private final DataFingerprint fingerprint = new DataFingerprint(runner);
    private final Set<String> seen = new HashSet<>();
    private final Set<Long> entries = new HashSet<>();

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        assumeTrue(Files.isDirectory(InstalledPostgres.VERSIONS), "needs Debian's package postgresql");
        server = new InstalledPostgres(folder);
        Migrations.of(Schema.DIRECTORY).migrate(server.as("owner"), server.as("runner"));
        server.run("psql -c \"INSERT INTO directory.identity (id, encrypted_key) VALUES (gen_random_uuid(), '')\"");
    }

    @AfterAll
    static void stop() throws Exception {
        if (server != null) {
            server.stop();
        }
    }

    @BeforeEach
    void remember() {
        seen.add(fingerprint.current());
    }

    @Test
    void stays_the_same_after_a_restart_a_crash_and_vacuum() throws Exception {
        server.run("psql -c 'VACUUM (FULL, FREEZE) directory.data_fingerprint'; pg_ctl stop --mode immediate");
        server.start();
        server.stop();
        server.start();

        assertThat(seen).containsExactly(fingerprint.current());
    }

    @Test
    void changes_with_each_pg_restore_of_one_dump() throws Exception {
        server.run("pg_dump --format custom --file dump");
        entries.add(nextEntry());

        for (String restore : List.of("pg_restore --clean --single-transaction --dbname drive dump",
                "dropdb drive; pg_restore --create --dbname postgres dump",
                "psql -c 'DELETE FROM directory.data_fingerprint'; "
                        + "pg_restore --data-only --table data_fingerprint --dbname drive dump")) {
            server.run(restore);

            assertIsNew();
        }
    }

    @Test
    void is_refused_until_pg_restore_has_loaded_all_rows() throws Exception {
        DataFingerprint ofOwner = new DataFingerprint(new Database(server.as("owner")));
        server.run("pg_dump --format custom --file dump; dropdb drive; createdb --owner owner; "
                + "pg_restore --section pre-data --section data --dbname drive dump");

        assertThatThrownBy(ofOwner::current).isInstanceOf(SqlFailure.class);

        server.run("pg_restore --section post-data --dbname drive dump");
        assertIsNew();
    }

    @Test
    void changes_with_each_recovery_to_the_same_point_in_time() throws Exception {
        server.run("pg_basebackup --pgdata base --checkpoint fast --no-sync; "
                + "psql -c \"SELECT pg_create_restore_point('before')\"");
        entries.add(nextEntry());
        server.run("pg_ctl stop; mv data/pg_wal archive");

        for (int round = 0; round < 2; round++) {
            server.run("""
                    pg_ctl stop || true; rm -r data; cp -a base data; touch data/recovery.signal
                    echo "restore_command = 'cp ../archive/%f %p'
                          recovery_target_name = before
                          recovery_target_action = promote" > data/postgresql.auto.conf""");
            server.start();

            assertIsNew();
        }
    }

    @Test
    void changes_when_a_copy_of_the_database_takes_its_name() throws Exception {
        server.run("createdb --template drive copy; dropdb drive; "
                + "psql --dbname postgres -c 'ALTER DATABASE copy RENAME TO drive'");

        assertIsNew();
    }

    @Test
    void changes_with_each_adoption_of_one_snapshot() throws Exception {
        server.run("pg_ctl stop; cp -a data snapshot");

        for (int round = 0; round < 2; round++) {
            server.run("pg_ctl stop || true; rm -r data; cp -a snapshot data");
            server.start();
            new Database(server.as("owner")).run(connection -> Adoption.adopt(connection, 1, Duration.ZERO, "test"));

            assertIsNew();
        }
    }

    @Test
    void changes_at_each_restart_if_the_timeline_is_secret() throws Exception {
        server.run("psql -c 'REVOKE EXECUTE ON FUNCTION pg_walfile_name FROM PUBLIC'");
        assertIsNew();

        server.stop();
        server.start();

        assertIsNew();
        server.run("psql -c 'GRANT EXECUTE ON FUNCTION pg_walfile_name TO PUBLIC'");
    }

    /** Nodes that ask at once get the same new value, and the next entry gets a number that none has had. */
    private void assertIsNew() {
        List<CompletableFuture<String>> nodes = Stream.generate(() -> CompletableFuture.supplyAsync(
                fingerprint::current, task -> new Thread(task).start())).limit(4).toList();

        assertThat(nodes.stream().map(CompletableFuture::join)).containsOnly(fingerprint.current());
        assertThat(seen.add(fingerprint.current())).as("a new fingerprint").isTrue();
        assertThat(entries.add(nextEntry())).as("a new entry number").isTrue();
    }

    private long nextEntry() {
        return runner.first("SELECT nextval('directory.entry_entry_seq')", row -> row.getLong(1)).orElseThrow();
    }
}
