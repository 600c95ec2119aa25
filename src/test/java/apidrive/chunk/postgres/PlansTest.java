package apidrive.chunk.postgres;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.ResultSet;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import apidrive.chunk.ChunkStoreContract;
import apidrive.chunk.Put;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.NodeId;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** PostgreSQL caches the plans of reads and writes. Planning them each time would cost as much as running them. */
class PlansTest {
    private static final int EXECUTIONS = 20;
    private static final int CUSTOM_PLANS = 5;  // PostgreSQL makes these before it considers a generic plan
    private static final NodeId OTHER = new NodeId(new UUID(1, 1));
    private static final String READ = "SELECT seq_tup_read + coalesce(idx_tup_fetch, 0) FROM pg_stat_user_tables "
            + "WHERE relname = 'deferred_delete'";

    private final TestDatabase tenant = TestDatabase.migrated();
    private final Database database = new Database(tenant.runner());
    private final PostgresChunkStore store = new PostgresChunkStore(database, 100_000, MONTH);

    @BeforeEach
    void open() {
        store.createPartitionsAhead(NOON);
    }

    @AfterEach
    void close() {
        tenant.close();
    }

    @Test
    void stores_are_planned_once() throws Exception {
        for (int i = 0; i < EXECUTIONS; i++) {
            store.put(List.of(Put.leased(chunk("alone", i), 3, List.of())), MONTH.from(NOON));
            store.put(List.of(Put.leased(chunk("owed", i), 3, List.of(OTHER))), MONTH.from(NOON));
        }

        assertThat(plannedEachTime("INSERT INTO")).isEmpty();
    }

    @Test
    void small_reads_are_planned_once() throws Exception {
        store.put(List.of(Put.leased(chunk("a", 1), 3, List.of()), Put.leased(chunk("b", 2), 3, List.of())),
                MONTH.from(NOON));

        for (int i = 0; i < EXECUTIONS; i++) {
            assertThat(store.get(List.of(chunk("a", 1).id(), chunk("b", 2).id()), NOON)).hasSize(2);
        }

        assertThat(plannedEachTime("SELECT")).isEmpty();
    }

    @Test
    void writes_do_not_scan_the_deferred_deletes() {
        for (int i = 0; i < EXECUTIONS; i++) {
            store.put(List.of(Put.leased(chunk("before", i), 3, List.of())), MONTH.from(NOON));
        }
        tenant.execute("INSERT INTO apidrive.deferred_delete (id, expiry_partition) SELECT gen_random_uuid(), 1 FROM "
                + "generate_series(1, 5000)");
        for (int i = 0; i < EXECUTIONS; i++) {
            store.put(List.of(Put.leased(chunk("after", i), 3, List.of()), Put.leased(chunk("and", i), 3, List.of())),
                    MONTH.from(NOON));
        }
        database.autocommit(connection -> connection.createStatement().execute("SELECT pg_stat_force_next_flush()"));

        assertThat(tenant.number(READ)).isLessThan(EXECUTIONS);
    }

    private static Chunk chunk(String name, int number) {
        return ChunkStoreContract.chunk(name + number);
    }

    /** Returns the statements of this thread's connection that got too many custom plans. */
    private Map<String, Integer> plannedEachTime(String word) {
        return database.autocommit(connection -> {
            Map<String, Integer> often = new HashMap<>();
            int seen = 0;
            try (Statement statement = connection.createStatement();
                 ResultSet row = statement.executeQuery(
                         "SELECT statement, custom_plans FROM pg_prepared_statements")) {
                while (row.next()) {
                    seen += row.getString(1).contains(word) ? 1 : 0;
                    if (row.getInt(2) > CUSTOM_PLANS) {
                        often.put(row.getString(1), row.getInt(2));
                    }
                }
            }
            assertThat(seen).isGreaterThan(1);
            return often;
        });
    }
}
