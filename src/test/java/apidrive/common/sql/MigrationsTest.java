package apidrive.common.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import apidrive.app.TestNode;
import apidrive.common.job.Background;
import apidrive.testing.LaterBuild;
import apidrive.testing.LogRecorder;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to this build when a later one migrates its database. */
class MigrationsTest {
    private static final String ADD_COLUMN = "ALTER TABLE apidrive.node ADD later text;";
    private static final String NEW_COLUMNS = "SELECT count(*) FROM pg_attribute WHERE attname = 'later'";
    private static final String HISTORY = "SELECT count(*) FROM apidrive.flyway_schema_history";

    private final TestDatabase database = TestDatabase.withPartitions();
    @TempDir
    private Path folder;

    @AfterEach
    void dropDatabase() {
        database.close();
    }

    @Test
    void starts_on_a_compatible_schema_and_leaves_its_grants_alone() {
        migrateLater("add_works_with_1", ADD_COLUMN);
        database.execute("UPDATE apidrive.flyway_schema_history SET checksum = 0 WHERE version IS NULL");
        long before = database.number(HISTORY);

        assertThat(migrate()).isLessThan(999);

        assertThat(database.number(HISTORY)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"add", "add_works_with_998"})
    void refuses_a_later_schema_that_does_not_admit_this_build(String name) {
        migrateLater(name, ADD_COLUMN);

        assertThatThrownBy(this::migrate).hasMessageContainingAll("newer than this build", "999");
    }

    @Test
    void refuses_a_migration_edited_after_it_ran() {
        migrateLater("add", ADD_COLUMN);

        assertThatThrownBy(() -> migrateLater("add", "SELECT 1"))
                .isInstanceOf(IllegalStateException.class).hasMessageContaining("checksum");
    }

    @Test
    void a_running_node_goes_on_until_a_migration_shuts_it_out() {
        try (TestNode node = TestNode.start(database, Map.of())) {
            TestClient web = TestClient.of(node);
            LaterBuild.with(Schema.DIRECTORY, folder, "add_works_with_1", "ALTER TABLE directory.entry ADD later text")
                    .migrate(database.owner(), database.runner());
            migrateLater("add_works_with_1", ADD_COLUMN);
            database.execute("UPDATE directory.identity SET epoch = 2");
            await("the next check").until(() -> database.number("SELECT epoch FROM apidrive.known_directory") == 2);
            web.put(TestFiles.FILES + "public/a", "text").is(201);

            database.execute("UPDATE apidrive.flyway_schema_history SET description = 'add' WHERE version = '999'");

            await().until(() -> web.status("GET", "/health/ready") == 503);
            web.put("/api/drive/chunk", "other text").is(503);
        }
    }

    @Test
    void repeats_a_transaction_whose_cached_plan_lacks_a_new_column() {
        Database runner = new Database(database.runner());
        Database.Work<List<Integer>> columns = connection ->
                Sql.rows(connection, "SELECT * FROM apidrive.node", row -> row.getMetaData().getColumnCount());
        int before = runner.inTransaction(columns).get(0);

        database.execute(ADD_COLUMN);

        assertThat(runner.inTransaction(columns)).containsExactly(before + 1);
    }

    @Test
    void requests_pass_a_migration_that_waits_for_a_long_transaction() throws SQLException {
        try (Connection slow = database.owner().getConnection(); LogRecorder log = new LogRecorder()) {
            slow.setAutoCommit(false);
            Sql.run(slow, "SELECT FROM apidrive.node");
            CompletableFuture<Void> migration = Background.run(() -> migrateLater("add", ADD_COLUMN));
            await().until(() -> log.lines().stream().anyMatch(line -> line.contains("the migration begins again")));

            assertThat(database.number("SELECT count(*) FROM apidrive.node")).isOne();

            slow.commit();
            migration.join();
        }
        assertThat(database.number(NEW_COLUMNS)).isOne();
    }

    @Test
    void a_failure_undoes_the_earlier_files_of_the_same_upgrade() throws IOException {
        Files.writeString(folder.resolve("V998__add.sql"), ADD_COLUMN);

        assertThatThrownBy(() -> migrateLater("fail", "SELECT 1 / 0")).hasMessageContainingAll("V999", "by zero");

        assertThat(database.number(NEW_COLUMNS)).isZero();
        migrate();
    }

    @Test
    void a_killed_migration_leaves_nothing_and_can_run_again() {
        CompletableFuture<Void> migration =
                Background.run(() -> migrateLater("add", ADD_COLUMN + "SELECT pg_sleep(3600)"));
        await().until(() -> !database.texts("""
                SELECT pg_terminate_backend(pid) FROM pg_stat_activity
                 WHERE datname = current_database() AND wait_event = 'PgSleep'""").isEmpty());
        assertThatThrownBy(migration::join).matches(SqlFailure::isUnavailable);

        migrateLater("add", ADD_COLUMN);

        assertThat(database.number(NEW_COLUMNS)).isOne();
    }

    private int migrate() {
        return Migrations.of(Schema.NODE).migrate(database.owner(), database.runner());
    }

    private void migrateLater(String name, String sql) {
        LaterBuild.with(Schema.NODE, folder, name, sql).migrate(database.owner(), database.runner());
    }
}
