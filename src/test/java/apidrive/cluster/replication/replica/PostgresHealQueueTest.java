package apidrive.cluster.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import apidrive.common.sql.Database;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PostgresHealQueueTest extends HealQueueContract {
    private static final int WARM_UP_RUNS = 10;  // enough executions for PostgreSQL to cache a generic plan

    private TestDatabase database;

    @Override
    public HealQueue emptyQueue() {
        database = TestDatabase.migrated();
        return new PostgresHealQueue(new Database(database.runner()), SELF);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void concurrent_wars_claim_each_task_exactly_once() throws Exception {
        HealQueue queue = new PostgresHealQueue(new Database(database.runner()), SELF);
        queue.add(IntStream.range(0, 1_000).mapToObj(i -> need("chunk " + i, node(i % 3), node(9 + i % 2))).toList(),
                NOON);
        ExecutorService wars = Executors.newFixedThreadPool(4);
        Callable<List<HealQueue.Task>> war = () -> {
            HealQueue own = new PostgresHealQueue(new Database(database.runner()), SELF);
            List<HealQueue.Task> taken = new ArrayList<>();
            for (List<HealQueue.Task> some = own.claim(NOON, 17, Duration.ofHours(1)); !some.isEmpty();
                    some = own.claim(NOON, 17, Duration.ofHours(1))) {
                taken.addAll(some);
                own.remove(some.stream().map(HealQueue.Task::hint).limit(5).toList());
            }
            return taken;
        };
        List<HealQueue.Task> all = new ArrayList<>();
        for (Future<List<HealQueue.Task>> one : wars.invokeAll(List.of(war, war, war, war))) {
            all.addAll(one.get());
        }
        wars.shutdown();

        assertThat(all).hasSize(1_000).doesNotHaveDuplicates().allMatch(task -> task.attempts() == 1);
    }

    @Test
    void uses_the_index_after_the_queue_was_long_empty() {
        database.execute("ALTER TABLE apidrive.heal SET (autovacuum_enabled = false)");
        Database own = new Database(database.runner());
        HealQueue queue = new PostgresHealQueue(own, SELF);
        process(queue, 1);
        database.execute("VACUUM ANALYZE apidrive.heal");
        for (int i = 0; i < WARM_UP_RUNS; i++) {
            assertThat(process(queue, 0)).isZero();
        }
        queue.add(IntStream.range(0, 1_000).mapToObj(i -> need("chunk " + i, node(i % 3), node(9 + i % 2))).toList(),
                NOON);
        long read = rowsRead(own);

        assertThat(process(queue, 0)).isEqualTo(100);
        assertThat(rowsRead(own) - read).isLessThan(1_000);
    }

    @Test
    void estimates_the_size_of_a_long_queue_also_while_it_shrinks() {
        int chunks = 3 * HealQueue.MAX_COUNTED;
        HealQueue queue = new PostgresHealQueue(new Database(database.runner()), SELF);
        database.execute("""
                ALTER TABLE apidrive.heal SET (autovacuum_enabled = off);
                INSERT INTO apidrive.heal (chunk, node, created_at, due_at)
                SELECT md5(i::text)::uuid, md5(node::text)::uuid, now(), now()
                  FROM generate_series(1, %d) AS i, generate_series(1, 2) AS node""".formatted(chunks));
        await().untilAsserted(() -> assertThat(queue.backlog(NOON))
                .extracting(HealQueue.Backlog::chunks, HealQueue.Backlog::hints)
                .containsExactly((long) chunks, 2L * chunks));

        database.execute("ANALYZE apidrive.heal");
        database.execute("DELETE FROM apidrive.heal WHERE node = md5('1')::uuid");

        await().untilAsserted(() -> assertThat(queue.backlog(NOON).hints()).isEqualTo(chunks));
    }

    @Test
    void counts_a_few_failing_copies_exactly_in_a_long_queue() {
        HealQueue queue = new PostgresHealQueue(new Database(database.runner()), SELF);
        database.execute("""
                INSERT INTO apidrive.heal (chunk, node, created_at, due_at)
                SELECT md5(i::text)::uuid, md5('node')::uuid, now(), now() FROM generate_series(1, %d) AS i;
                UPDATE apidrive.heal SET last_error = 'away'
                 WHERE chunk IN (SELECT chunk FROM apidrive.heal ORDER BY chunk DESC LIMIT 3)"""
                .formatted(3 * HealQueue.MAX_COUNTED));

        assertThat(queue.backlog(NOON).failing()).isEqualTo(3);
    }

    /** Adds tasks, then claims, postpones and completes up to 100; returns how many it claimed. */
    private static int process(HealQueue queue, int added) {
        queue.add(IntStream.range(0, added).mapToObj(i -> need("new " + i, node(0), node(9))).toList(), NOON);
        List<HealQueue.Hint> taken = queue.claim(NOON, 100, Duration.ofHours(1)).stream()
                .map(HealQueue.Task::hint).toList();
        queue.retryLater(taken, "away", NOON);
        queue.remove(taken);
        return taken.size();
    }

    private long rowsRead(Database own) {
        own.autocommit(connection -> connection.createStatement().execute("SELECT pg_stat_force_next_flush()"));
        return database.number("SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_user_tables WHERE relname = 'heal'");
    }
}
