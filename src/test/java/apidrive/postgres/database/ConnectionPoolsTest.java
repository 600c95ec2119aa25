package apidrive.postgres.database;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.common.sql.SqlFailure;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

class ConnectionPoolsTest {
    @Test
    void closing_ends_a_migration_that_gets_no_answer() throws SQLException {
        try (TestDatabase database = TestDatabase.migrated(); Connection other = database.owner().getConnection()) {
            other.setAutoCommit(false);
            Migrations.of(Schema.DIRECTORY).takeTurn(other);
            NodeConfig.Role owner = new NodeConfig.Role(TestDatabase.OWNER, "");
            ConnectionPools pools =
                    ConnectionPools.ofDirectory(new NodeConfig.Jdbc(database.jdbcUrl(), owner, owner), 1);
            CompletableFuture<Integer> migration = database.startWaiting(1, () -> pools.migrate(Schema.DIRECTORY));

            pools.close();

            assertThatThrownBy(() -> migration.get(20, TimeUnit.SECONDS)).matches(SqlFailure::isUnavailable);
        }
    }
}
