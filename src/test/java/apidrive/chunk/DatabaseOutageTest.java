package apidrive.chunk;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.chunk.postgres.PostgresInventory;
import apidrive.common.sql.Database;
import apidrive.common.sql.SqlFailure;
import apidrive.testing.TestDatabase;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Writes and reads during and after an outage of PostgreSQL. */
class DatabaseOutageTest {
    private TestDatabase database;
    private HikariDataSource pool;
    private BlockingChunkStore store;
    private ChunkService chunks;

    @BeforeEach
    void start() {
        database = TestDatabase.migrated();
        pool = pool();
        PostgresChunkStore postgres = new PostgresChunkStore(new Database(pool), 10_000, MONTH);
        postgres.createPartitionsAhead(NOON);
        store = new BlockingChunkStore(postgres);
        chunks = new ChunkService(store, new PostgresInventory(new Database(pool)), new MemoryBlockList(), () -> NOON,
                MONTH,
                new ChunkService.Limits(4, 2_000, Duration.ofSeconds(20), 4, 4, 64, 0), new SimpleMeterRegistry());
    }

    @AfterEach
    void close() {
        chunks.close();
        pool.close();
        database.close();
    }

    @Test
    void concurrent_stores_share_transactions() throws Exception {
        List<CompletableFuture<PutResult>> stored = submit("shared", 1_000);
        CompletableFuture.allOf(stored.toArray(CompletableFuture[]::new)).get();

        assertThat(store.puts()).hasSizeLessThan(250);
        assertThat(chunks.slots().used()).isEqualTo(1_000);
    }

    @Test
    void requests_fail_during_an_outage_and_succeed_afterwards() throws Exception {
        store("before").join();
        startOutage();
        for (CompletableFuture<PutResult> waiting : submit("during", 100)) {
            assertThatThrownBy(() -> waiting.get()).cause().isInstanceOfSatisfying(
                    SqlFailure.class, failure -> assertThat(failure.isOutage()).isTrue());
        }
        assertThatThrownBy(() -> chunks.find(chunk("before").id()).orElseThrow()).isInstanceOfSatisfying(
                SqlFailure.class, failure -> assertThat(failure.isOutage()).isTrue());
        endOutage();

        // the pool finds its dead connections
        Awaitility.await().until(() -> store("after").handle((kept, failure) -> failure == null).join());
        assertThat(chunks.find(chunk("before").id()).orElseThrow().chunk().data()).isEqualTo(chunk("before").data());
        assertThat(chunks.find(chunk("after").id()).orElseThrow().chunk().data()).isEqualTo(chunk("after").data());
        assertThat(chunks.slots().used()).isEqualTo(2);
        assertThat(chunks.waiting()).isZero();
    }

    @Test
    void an_aborted_transaction_fails_and_leaves_no_rows() throws Exception {
        store.hold();
        List<CompletableFuture<PutResult>> stored = submit("cut off", 20);
        store.awaitPut();
        startOutage();
        store.letAllThrough();
        for (CompletableFuture<PutResult> waiting : stored) {
            assertThatThrownBy(() -> waiting.get()).cause().isInstanceOf(SqlFailure.class);
        }
        endOutage();

        assertThat(database.number("SELECT count(*) FROM apidrive.chunk")).isZero();
        assertThat(database.number("SELECT used FROM apidrive_view.slots")).isZero();
    }

    private CompletableFuture<PutResult> store(String text) {
        return chunks.store(Put.leased(chunk(text), 3, List.of()));
    }

    private List<CompletableFuture<PutResult>> submit(String text, int count) {
        return new ArrayList<>(IntStream.range(0, count)
                .mapToObj(number -> store(text + " " + number)).toList());
    }

    /** Refuses new connections and terminates existing ones. */
    private void startOutage() {
        allowConnections(false);
        database.executeOutside("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '"
                + database.name() + "'");
    }

    private void endOutage() {
        allowConnections(true);
    }

    private void allowConnections(boolean allowed) {
        database.executeOutside("ALTER DATABASE " + database.name() + " ALLOW_CONNECTIONS " + allowed);
    }

    private HikariDataSource pool() {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(database.jdbcUrl());
        config.setUsername(TestDatabase.RUNNER);
        config.setMaximumPoolSize(8);
        config.setConnectionTimeout(300);  // close to the pool's minimum
        return new HikariDataSource(config);
    }
}
