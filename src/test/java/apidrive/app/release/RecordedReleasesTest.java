package apidrive.app.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

import apidrive.app.TestNode;
import apidrive.backup.Console;
import apidrive.backup.restore.BackupRestore;
import apidrive.backup.storage.BackupLocation;
import apidrive.client.cli.ExitCode;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.Settings;
import apidrive.common.sql.Database;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.testing.Ports;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This build reads all that each release has stored. If this fails, change the build, and never an archive. */
class RecordedReleasesTest {
    private static final String ARCHIVES = "apidrive.app.release.RecordedRelease#archives";
    /** Times far in the future stand for "never", and stay as they are. */
    private static final String SHIFT_TIMES = """
            SELECT format('UPDATE %s SET %s', oid::regclass, string_agg(format(
                          '%I = CASE WHEN %1$I < ''9000-01-01'' THEN %1$I + %L::interval ELSE %1$I END',
                          attname, ?::text), ', '))
              FROM pg_class JOIN pg_attribute ON attrelid = oid AND atttypid = 'timestamptz'::regtype
             WHERE relnamespace = 'directory'::regnamespace AND relkind = 'r' AND attgenerated = ''
             GROUP BY oid""";
    private static final String MOVE_STORES =
            "UPDATE directory.store SET settings = replace(settings::text, ?, ?)::jsonb";

    private final TestDatabase database = TestDatabase.empty();
    @TempDir
    private Path folder;

    @AfterEach
    void dropDatabase() {
        database.close();
    }

    @ParameterizedTest
    @MethodSource(ARCHIVES)
    void restores_the_backup_and_reads_everything(Path archive) throws Exception {
        RecordedRelease release = RecordedRelease.unpack(archive, folder);
        NodeConfig config = ConfigReader.read(Settings.of(new Properties(), Map.of("APIDRIVE_DATA", folder.toString(),
                "APIDRIVE_JDBC_URL", database.jdbcUrl(), "APIDRIVE_JDBC_USER", TestDatabase.RUNNER,
                "APIDRIVE_JDBC_OWNER", TestDatabase.OWNER)));
        BackupRestore.Plan plan =
                new BackupRestore.Plan(BackupLocation.of(release.backup()), Optional.empty(), 1, false, false, false);
        PrintWriter out = new PrintWriter(System.out);

        assertThat(new BackupRestore(config, plan, new Console(out, out, true)).run()).isEqualTo(ExitCode.DONE);

        checkSamples(release, true);
    }

    @ParameterizedTest
    @MethodSource(ARCHIVES)
    void upgrades_the_database_and_reads_everything(Path archive) throws IOException {
        RecordedRelease release = RecordedRelease.unpack(archive, folder);
        for (Schema schema : Schema.values()) {
            int version = Integer.parseInt(release.facts().getProperty(schema.name()));
            new Database(database.owner()).run(connection -> Migrations.of(schema).applyUpTo(connection, version));
            database.execute(Files.readString(release.rows(schema)));
        }

        checkSamples(release, false);
    }

    private void checkSamples(RecordedRelease release, boolean isFromBackup) throws IOException {
        moveToThePresent(Instant.parse(release.facts().getProperty("time")));
        Map<String, String> settings = new HashMap<>(release.settings());
        settings.put("port", Integer.toString(Ports.next()));
        database.update(MOVE_STORES, release.facts().getProperty("url"), "http://127.0.0.1:" + settings.get("port"));
        try (TestNode node = TestNode.start(database, settings)) {
            SampleDrive drive = new SampleDrive(node, release, isFromBackup);
            assertAll(Sample.ALL.stream().filter(sample -> release.facts().containsKey(sample.name()))
                    .map(sample -> () -> sample.check(drive)));
            database.assertExactLedger();
        }
    }

    /** Otherwise versions, the trash and uploads would have expired. Leases do not age while their node is off. */
    private void moveToThePresent(Instant recorded) {
        String age = Duration.between(recorded, Instant.now()).toString();
        database.execute(RowScript.WITHOUT_TRIGGERS
                + String.join(";", new Database(database.owner()).rows(SHIFT_TIMES, row -> row.getString(1), age)));
    }
}
