package apidrive.postgres.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import javax.sql.DataSource;

import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.Settings;
import apidrive.common.sql.Database;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's connections to a real database. */
class NodeDatabaseTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @ParameterizedTest
    @ValueSource(strings = {TestDatabase.OWNER, TestDatabase.RUNNER})
    void statements_time_out_after_a_minute_except_in_migrations(String owner) {
        try (TestDatabase database = TestDatabase.migrated();
                NodeDatabase opened = NodeDatabase.open(config(database, owner), TIMEOUT)) {
            assertThat(opened.<String>asOwner(source -> setting(source, "statement_timeout"))).isEqualTo("0");
            assertThat(opened.<String>asOwner(source -> setting(source, "lock_timeout")))
                    .as("a lock wait blocks others").isEqualTo("1min");
            assertThat(setting(opened.runner(), "statement_timeout")).isEqualTo("1min");
        }
    }

    @Test
    void the_connections_of_the_owner_are_closed_before_the_node_serves() {
        try (TestDatabase database = TestDatabase.migrated();
                NodeDatabase opened = NodeDatabase.open(config(database, TestDatabase.OWNER), TIMEOUT)) {
            await().until(() -> database.number("SELECT count(*) FROM pg_stat_activity WHERE usename = '"
                    + TestDatabase.OWNER + "' AND datname = current_database()") == 0);
            assertThat(setting(opened.runner(), "statement_timeout")).isEqualTo("1min");
        }
    }

    private static NodeConfig config(TestDatabase database, String owner) {
        return ConfigReader.read(Settings.of(new Properties(),
                Map.of("APIDRIVE_JDBC_URL", database.jdbcUrl(), "APIDRIVE_JDBC_USER", TestDatabase.RUNNER,
                "APIDRIVE_JDBC_OWNER", owner, "APIDRIVE_DATA", Path.of("target", "no-embedded-database").toString())));
    }

    private static String setting(DataSource source, String name) {
        return new Database(source).first("SHOW " + name, row -> row.getString(1)).orElseThrow();
    }
}
