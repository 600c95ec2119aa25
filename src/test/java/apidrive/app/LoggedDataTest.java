package apidrive.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;

import apidrive.common.job.Background;
import apidrive.testing.LogRecorder;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** What a node logs when its database fails. */
class LoggedDataTest {
    @Test
    void logs_no_values_of_a_statement_that_was_interrupted() throws Exception {
        LogRecorder log = new LogRecorder();
        Logger pool = Logger.getLogger("com.zaxxer.hikari.pool.ProxyConnection");
        pool.setLevel(Level.WARNING);  // as an operator may; it then logs the driver's own exception
        try (log; TestNode node = TestNode.start(); Connection lock = node.database().superuser().getConnection();
             Statement statement = lock.createStatement()) {
            lock.setAutoCommit(false);
            statement.execute("LOCK TABLE apidrive.chunk_data");
            CompletableFuture<Integer> store = Background.supply(() ->
                    TestClient.of(node).put("/api/drive/chunk", "a secret").status());
            Awaitility.await()
                    .until(() -> node.database().number("SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity"
                    + " WHERE wait_event_type = 'Lock' AND query LIKE 'INSERT INTO apidrive.chunk_data%'") > 0);

            assertThat(store.get()).isEqualTo(503);
        } finally {
            pool.setLevel(Level.SEVERE);
        }
        assertThat(log.lines()).anyMatch(line -> line.contains("terminating connection"))
                .noneMatch(line -> line.contains("INSERT"));
    }
}
