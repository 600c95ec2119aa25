package apidrive.chunk.postgres;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.get;
import static apidrive.chunk.ChunkStoreContract.puts;
import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

import apidrive.chunk.ChunkService;
import apidrive.chunk.Lease;
import apidrive.chunk.MemoryBlockList;
import apidrive.chunk.Put;
import apidrive.chunk.PutResult;
import apidrive.chunk.Slots;
import apidrive.common.job.Background;
import apidrive.common.job.Progress;
import apidrive.common.sql.Database;
import apidrive.testing.TestDatabase;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Expiry by dropping partitions, on PostgreSQL, with a clock that the test moves. */
class PartitionSweeperTest {
    private static final int SLOTS = 4;

    private TestDatabase database;
    private PostgresChunkStore store;
    private volatile Instant now = NOON;

    @BeforeEach
    void start() {
        database = TestDatabase.withPartitions(NOON);
        store = storeOf(SLOTS, MONTH);
        store.createPartitionsAhead(NOON);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void a_full_node_drops_unread_chunks_and_keeps_renewed_ones() {
        try (ChunkService service = new ChunkService(store, new PostgresInventory(new Database(database.runner())),
                new MemoryBlockList(), () -> now, MONTH,
                new ChunkService.Limits(2, 64, Duration.ofSeconds(5), 4, 4, 64, 0), new SimpleMeterRegistry())) {
            for (String text : List.of("read", "unread 1", "unread 2", "unread 3")) {
                service.store(Put.leased(chunk(text), 3, List.of())).join();
            }
            long partition = partitionOf("read");
            now = NOON.plus(Duration.ofDays(29));
            sweepAll(store);
            assertThat(service.find(chunk("read").id()).orElseThrow().chunk().data()).isEqualTo(chunk("read").data());
            service.renewals().step(now);

            now = NOON.plus(Duration.ofDays(31));
            assertThat(put("a fifth").refusal()).as("full before the sweep").contains(NO_FREE_SLOT);
            sweepAll(store);

            assertThat(tables("chunk_data_" + partition)).isZero();
            assertThat(service.slots()).isEqualTo(new Slots(SLOTS, 1));
            assertThat(service.find(chunk("read").id()).orElseThrow().chunk().data()).isEqualTo(chunk("read").data());
            assertThat(service.find(chunk("unread 1").id())).isEmpty();
            assertThat(put("a fifth").refusal()).isEmpty();
        }
        assertCountersEqualSums();
    }

    @Test
    void a_locked_partition_does_not_block_dropping_the_next() throws SQLException {
        put("first");
        long first = partitionOf("first");
        now = NOON.plus(Duration.ofDays(2));
        store.createPartitionsAhead(now);
        put("second");
        long second = partitionOf("second");
        now = NOON.plus(Duration.ofDays(40));
        try (Connection reader = database.superuser().getConnection();
                Statement statement = reader.createStatement()) {
            reader.setAutoCommit(false);
            statement.execute("LOCK TABLE apidrive.chunk_data_" + first + " IN ACCESS SHARE MODE");
            sweepAll(store);
            assertThat(tables("chunk_data_" + first)).isEqualTo(1);
            assertThat(tables("chunk_data_" + second)).isZero();
        }
        sweepAll(store);
        assertThat(tables("chunk_data_" + first)).isZero();
        assertThat(store.slots().used()).isZero();
    }

    @Test
    void waits_for_a_partition_that_is_locked_briefly() throws Exception {
        put("old");
        long due = partitionOf("old");
        now = NOON.plus(Duration.ofDays(33));
        Semaphore held = new Semaphore(0);
        ExecutorService executor = Executors.newSingleThreadExecutor();
        Future<?> locker = executor.submit(() -> {
            try (Connection other = database.runner().getConnection(); Statement statement = other.createStatement()) {
                other.setAutoCommit(false);
                statement.execute("LOCK TABLE apidrive.chunk_data_" + due + " IN ACCESS SHARE MODE");
                held.release();
                statement.execute("SELECT pg_sleep(1)");
                other.rollback();
            }
            return null;
        });
        held.acquire();
        sweepAll(store);

        assertThat(tables("chunk_data_" + due)).isZero();
        locker.get();
        executor.shutdown();
    }

    @Test
    void waits_long_for_only_one_of_many_locked_partitions() throws SQLException {
        now = NOON.plus(Duration.ofDays(6));
        store.createPartitionsAhead(now);
        assertThat(due()).isGreaterThanOrEqualTo(5);
        try (Connection dump = database.superuser().getConnection(); Statement statement = dump.createStatement()) {
            dump.setAutoCommit(false);
            statement.execute("LOCK TABLE apidrive.chunk_data IN ACCESS SHARE MODE");
            CompletableFuture<Boolean> hasMore = Background.supply(() -> store.sweep(now));
            Set<String> awaited = new HashSet<>();
            await().until(() -> {
                awaited.addAll(database.texts("""
                        SELECT relation FROM pg_locks JOIN pg_stat_activity USING (pid)
                         WHERE datname = current_database() AND waitstart < now() - interval '2 seconds'"""));
                return hasMore.isDone();
            });
            assertThat(hasMore).isCompletedWithValue(false);
            assertThat(awaited).as("partitions that got the long lock timeout").hasSizeLessThan(2);
        }
        sweepAll(store);
        assertThat(due()).isZero();
    }

    @Test
    void the_job_reports_its_progress_in_chunks() {
        PartitionSweepJob job = new PartitionSweepJob(store, MONTH);
        put("first");
        put("second");
        now = NOON.plus(Duration.ofDays(1));
        put("third");
        now = NOON.plus(Duration.ofDays(33));
        List<Progress> reported = new ArrayList<>();
        for (Instant at = now; job.step(at).isZero(); at = at.plusSeconds(10)) {
            job.progress().ifPresent(reported::add);
        }

        assertThat(reported).startsWith(new Progress(0, 3, "chunks")).contains(new Progress(2, 3, "chunks"))
                .endsWith(new Progress(3, 3, "chunks"));
        assertThat(job.progress()).isEmpty();
    }

    @Test
    void keeps_leased_chunks_and_accepts_writes_after_long_downtime() {
        put("old");
        // renewed far beyond its expiry partition
        database.execute("UPDATE apidrive.chunk SET leased_until = '2027-01-01'");
        now = NOON.plus(Duration.ofDays(60));
        PostgresChunkStore year = storeOf(SLOTS, new Lease(Duration.ofDays(365)));
        sweepAll(year);

        assertThat(put(year, "new", new Lease(Duration.ofDays(365))).refusal()).isEmpty();
        assertThat(get(year, chunk("old").id(), now).orElseThrow().chunk().data()).isEqualTo(chunk("old").data());
    }

    @Test
    void changing_the_lifetime_leaves_no_gap_between_partitions() {
        for (int days : List.of(30, 60, 1, 365, 30)) {
            storeOf(SLOTS, new Lease(Duration.ofDays(days))).createPartitionsAhead(now);
            now = now.plus(Duration.ofHours(7));
        }
        assertThat(database.number("""
                SELECT count(*) FROM apidrive.expiry_partition AS one
                 WHERE NOT EXISTS (SELECT FROM apidrive.expiry_partition AS next
                                   WHERE next.starts_at = one.ends_at)"""))
                .as("only the last expiry partition has no successor").isEqualTo(1);
    }

    @Test
    void postpones_creating_partitions_while_a_dump_runs() throws SQLException {
        now = NOON.plus(Duration.ofDays(2));
        try (Connection dump = database.superuser().getConnection(); Statement statement = dump.createStatement()) {
            dump.setAutoCommit(false);
            statement.execute("LOCK TABLE apidrive.chunk_data IN ACCESS SHARE MODE");
            assertThat(store.sweep(now)).isFalse();
            assertThat(store.isReady(MONTH.from(now))).as("created in advance").isTrue();
            assertThat(put("new").refusal()).isEmpty();
            assertThat(store.isReady(MONTH.from(NOON.plus(Duration.ofDays(4))))).isFalse();
        }
        sweepAll(store);
        assertThat(store.isReady(MONTH.from(NOON.plus(Duration.ofDays(4))))).isTrue();
    }

    @Test
    void does_not_create_partitions_for_past_gaps() {
        database.execute("TRUNCATE apidrive.expiry_partition");
        now = NOON.plusSeconds(1);
        storeOf(SLOTS, new Lease(Duration.ofMinutes(5))).createPartitionsAhead(now);
        sweepAll(store);
        now = now.plus(Duration.ofMinutes(1));
        sweepAll(store);

        assertThat(put("new").refusal()).isEmpty();
        assertThat(database.number("SELECT min(extract(epoch FROM starts_at)) FROM apidrive.expiry_partition"))
                .isGreaterThanOrEqualTo(NOON.getEpochSecond());
    }

    @Test
    void fetches_only_renewed_chunks_before_dropping_a_remote_partition() {
        put("renewed");
        put("expired");
        long due = partitionOf("renewed");
        try (TestDatabase other = TestDatabase.empty()) {
            movePartition(due, other);
            now = NOON.plus(Duration.ofDays(20));
            store.createPartitionsAhead(now);
            store.renew(List.of(chunk("renewed").id()), MONTH.from(now), false);
            other.execute("""
                    CREATE FUNCTION fetched(data bytea) RETURNS bytea LANGUAGE plpgsql AS $$
                    BEGIN
                        IF data = 'expired' THEN RAISE 'fetched an expired chunk'; END IF;
                        RETURN data;
                    END $$;
                    ALTER TABLE bytes RENAME TO kept;
                    CREATE VIEW bytes AS SELECT id, expiry_partition, fetched(data) AS data FROM kept""");
            now = NOON.plus(Duration.ofDays(31));
            sweepAll(store);

            assertThat(get(store, chunk("renewed").id(), now).orElseThrow().chunk().data())
                    .isEqualTo(chunk("renewed").data());
            assertThat(tables("chunk_data_" + due)).isZero();
            assertThat(database.number("SELECT count(*) FROM information_schema.foreign_tables")).isZero();
            assertThat(store.slots().used()).isEqualTo(1);
        }
    }

    @Test
    void two_wars_that_sweep_one_database_take_turns() throws Exception {
        List<String> kept = new ArrayList<>();
        PostgresChunkStore roomy = storeOf(5_000, MONTH);
        for (int i = 0; i < 300; i++) {
            put(roomy, "chunk " + i, MONTH);
            if (i % 3 == 0) {
                kept.add("chunk " + i);
            }
        }
        now = NOON.plus(Duration.ofDays(20));
        roomy.createPartitionsAhead(now);
        roomy.renew(kept.stream().map(text -> chunk(text).id()).toList(), MONTH.from(now), false);
        now = NOON.plus(Duration.ofDays(31));
        ExecutorService wars = Executors.newFixedThreadPool(2);
        List<Future<?>> sweeps = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            sweeps.add(wars.submit(() -> sweepAll(storeOf(5_000, MONTH))));
        }
        for (Future<?> sweep : sweeps) {
            sweep.get();
        }
        wars.shutdown();
        sweepAll(roomy);

        assertThat(roomy.slots().used()).isEqualTo(kept.size());
        for (String text : kept) {
            assertThat(get(roomy, chunk(text).id(), now).orElseThrow().chunk().data()).isEqualTo(chunk(text).data());
        }
        assertCountersEqualSums();
    }

    @Test
    void a_chunk_stored_again_during_a_sweep_survives() throws Exception {
        PostgresChunkStore roomy = storeOf(5_000, MONTH);
        for (int i = 0; i < 500; i++) {
            put(roomy, "racing " + i, MONTH);
        }
        now = NOON.plus(Duration.ofDays(31));
        roomy.createPartitionsAhead(now);
        ExecutorService writers = Executors.newFixedThreadPool(5);
        List<Future<?>> running = new ArrayList<>();
        running.add(writers.submit(() -> sweepAll(roomy)));
        for (int writer = 0; writer < 4; writer++) {
            int offset = writer;
            running.add(writers.submit(() -> {
                for (int i = offset; i < 500; i += 2) {
                    assertThat(put(roomy, "racing " + i, MONTH).refusal()).isEmpty();
                    assertThat(get(roomy, chunk("racing " + i).id(), now)).isPresent();
                }
            }));
        }
        for (Future<?> one : running) {
            one.get();
        }
        writers.shutdown();
        sweepAll(roomy);

        for (int i = 0; i < 500; i++) {
            String text = "racing " + i;
            assertThat(get(roomy, chunk(text).id(), now)).as(text).isPresent();
        }
        assertCountersEqualSums();
    }

    /** Moves an expiry partition to another server, like the script ops/spread/distribute. */
    private void movePartition(long expiryPartition, TestDatabase other) {
        other.execute("CREATE TABLE bytes (id uuid PRIMARY KEY, expiry_partition integer, data bytea)");
        URI server = URI.create(other.jdbcUrl().substring("jdbc:".length()));
        String table = "apidrive.chunk_data_" + expiryPartition;
        database.execute("""
                CREATE EXTENSION postgres_fdw;
                CREATE SERVER other FOREIGN DATA WRAPPER postgres_fdw
                    OPTIONS (host '%1$s', port '%2$s', dbname '%3$s');
                CREATE USER MAPPING FOR PUBLIC SERVER other OPTIONS (user 'postgres', password_required 'false');
                CREATE TABLE fresh (id uuid, expiry_partition integer, data bytea)
                    PARTITION BY LIST (expiry_partition);
                CREATE FOREIGN TABLE at_other PARTITION OF fresh FOR VALUES IN (%4$s) SERVER other
                    OPTIONS (schema_name 'public', table_name 'bytes');
                INSERT INTO fresh SELECT id, expiry_partition, data FROM %5$s;
                DROP TABLE %5$s;
                ALTER TABLE fresh SET SCHEMA apidrive;
                ALTER TABLE apidrive.fresh RENAME TO chunk_data_%4$s;
                GRANT SELECT, INSERT, DELETE ON %5$s TO %6$s;
                ALTER TABLE %5$s OWNER TO %7$s;
                ALTER FOREIGN TABLE at_other OWNER TO %7$s""".formatted(server.getHost(), server.getPort(),
                other.name(), expiryPartition, table, TestDatabase.RUNNER, TestDatabase.OWNER));
    }

    private PostgresChunkStore storeOf(int slots, Lease lease) {
        return new PostgresChunkStore(new Database(database.runner()), slots, lease);
    }

    private PutResult put(String text) {
        return put(store, text, MONTH);
    }

    private PutResult put(PostgresChunkStore to, String text, Lease lease) {
        return to.put(puts(chunk(text)), lease.from(now)).get(0);
    }

    private void sweepAll(PostgresChunkStore swept) {
        for (int steps = 0; swept.sweep(now); steps++) {
            assertThat(steps).as("a sweep comes to an end").isLessThan(10_000);
        }
    }

    private long due() {
        return database.number("SELECT count(*) FROM apidrive.expiry_partition WHERE ends_at <= '" + now + "'");
    }

    private long partitionOf(String text) {
        return database.number("SELECT expiry_partition FROM apidrive.chunk WHERE id = '" + chunk(text).id() + "'");
    }

    private long tables(String name) {
        return database.number("SELECT count(*) FROM pg_tables WHERE schemaname = 'apidrive' AND tablename = '" + name
                + "'");
    }

    private void assertCountersEqualSums() {
        assertThat(database.number("SELECT used FROM apidrive_view.slots"))
                .isEqualTo(database.number("SELECT count(*) FROM apidrive.chunk"));
    }
}
