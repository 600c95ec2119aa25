package apidrive.app;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import apidrive.common.job.Activity;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

class IdleNodeIT {
    private static final int MAX_STATEMENTS_PER_SECOND = 5;
    /** A sleeping job runs once in this time. */
    private static final Duration ROUND = Activity.SLEEP.minusSeconds(3);
    private static final String STATEMENTS = """
            SELECT sum(calls) FROM pg_stat_statements JOIN pg_database ON oid = dbid
             WHERE datname = current_database() AND userid = '%s'::regrole""".formatted(TestDatabase.RUNNER);
    private static final String WRITES =
            "SELECT relname || ' ' || n_tup_ins + n_tup_upd + n_tup_del FROM pg_stat_user_tables";
    /** Makes the next count of the history due now, and returns how much work is left before it has ended. */
    private static final String HURRY_HISTORY = """
            WITH hurried AS (
                UPDATE directory.space_history SET due_at = 'epoch'
                 WHERE is_changed OR due_at < now() + interval '30 minutes' RETURNING space)
            SELECT (SELECT count(*) FROM hurried) + (SELECT count(*) FROM directory.ledger_difference)""";

    @Test
    void an_idle_node_is_quiet_until_the_next_upload() {
        try (TestNode node = TestNode.startDurable(Map.of("open-network", "false"))) {
            TestDatabase database = node.database();
            database.execute("CREATE EXTENSION pg_stat_statements");
            TestClient mara = invite(administrator(node), "mara");
            assertThat(mara.write(FILES + "mara/small.txt", "small")).isEqualTo(201);
            assertThat(mara.write(FILES + "mara/large.txt", "large ".repeat(50_000))).isEqualTo(201);
            await().until(() -> database.number(HURRY_HISTORY) == 0);
            await().forever().until(node.activity()::isIdle);
            List<String> writesBefore = database.texts(WRITES);
            long beginNanos = System.nanoTime();
            database.execute("SELECT pg_stat_statements_reset()");

            await().forever().during(ROUND).until(node.activity()::isIdle);

            long statements = database.number(STATEMENTS);
            long rounds = 1 + Duration.ofNanos(System.nanoTime() - beginNanos).dividedBy(Activity.SLEEP);
            assertThat(statements).isPositive()
                    .isLessThanOrEqualTo(rounds * Activity.SLEEP.toSeconds() * MAX_STATEMENTS_PER_SECOND);
            assertThat(tablesWrittenSince(writesBefore, database)).isSubsetOf("running_period", "running_time",
                    "guarded_clock", "job_lock", "dump_status", "replication_status", "scrub_cursor");

            assertThat(mara.write(FILES + "mara/later.txt", "later")).isEqualTo(201);

            assertThat(node.activity().isIdle()).isFalse();
            await().until(() -> database.number("SELECT count(*) FROM directory.change WHERE position = 0") == 0);
        }
    }

    private static List<String> tablesWrittenSince(List<String> writesBefore, TestDatabase database) {
        List<String> writes = new ArrayList<>(database.texts(WRITES));
        writes.removeAll(writesBefore);
        return writes.stream().map(row -> row.split(" ")[0]).toList();
    }
}
