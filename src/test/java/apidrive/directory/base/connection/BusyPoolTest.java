package apidrive.directory.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.NodeId;
import apidrive.testing.TestDatabase;
import apidrive.testing.TestThreads;
import com.zaxxer.hikari.HikariDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BusyPoolTest {
    private static final int CONNECTIONS = 3;
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);

    private final TestDatabase database = TestDatabase.migrated();
    private final NodeId node = new NodeId(UUID.randomUUID());
    private final HikariDataSource pool = new HikariDataSource();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private DirectoryConnection directory;

    @BeforeEach
    void connect() {
        database.execute("""
                CREATE TABLE public.counter AS SELECT generate_series(1, 2) AS id, 0 AS count;
                GRANT ALL ON public.counter TO PUBLIC""");
        pool.setDataSource(database.runner());
        pool.setMaximumPoolSize(CONNECTIONS);
        pool.setConnectionTimeout(1_000);
        directory = new SameDatabase(database, pool, new ConnectionQueue(CONNECTIONS)).connect(node);
    }

    @AfterEach
    void close() throws InterruptedException {
        end.complete(null);
        threads.shutdown();
        threads.awaitTermination(1, TimeUnit.MINUTES);
        directory.close();
        pool.close();
        database.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writers_that_wait_for_a_lock_leave_a_connection_and_then_commit_once(boolean isTransaction) {
        lockOnOtherNode(1, end);
        List<CompletableFuture<Integer>> writers =
                Stream.generate(() -> increment(1, isTransaction)).limit(2 * CONNECTIONS).toList();
        awaitWaiters(CONNECTIONS - 1);

        for (int i = 0; i < 10; i++) {
            assertThat(increment(2, isTransaction)).succeedsWithin(MAX_WAIT);
        }

        end.complete(null);
        writers.forEach(CompletableFuture::join);
        assertThat(database.number("SELECT count FROM public.counter WHERE id = 1")).isEqualTo(writers.size());
    }

    @Test
    void a_writer_goes_on_when_its_lock_is_free_although_others_still_have_all_permits() {
        CompletableFuture<Void> soon = new CompletableFuture<>();
        lockOnOtherNode(1, end);
        lockOnOtherNode(2, soon);
        increment(1, true);
        increment(1, true);
        awaitWaiters(2);
        CompletableFuture<Integer> writer = increment(2, true);
        await().until(() -> !TestThreads.in("Threads.acquire").isEmpty());

        soon.complete(null);

        assertThat(writer).succeedsWithin(MAX_WAIT);
    }

    @Test
    void work_waits_for_a_connection_longer_than_the_pool_would() {
        occupy(directory.database());
        await().until(this::isPoolEmpty);
        end.completeOnTimeout(null, 2 * pool.getConnectionTimeout(), TimeUnit.MILLISECONDS);

        assertThat(increment(1, true).join()).isOne();
    }

    @Test
    void work_that_needs_a_second_connection_does_not_wait() {
        ConnectionQueue queue = new ConnectionQueue(1);
        Database.Limit limit = new ConnectionQueue.Limit(() -> queue, () -> true);

        assertThat(limit.<String>run(() -> limit.run(() -> "inner"))).isEqualTo("inner");
    }

    @Test
    void requests_do_not_queue_while_the_directory_is_away() {
        ConnectionQueue queue = new ConnectionQueue(1);
        Database.Limit away = new ConnectionQueue.Limit(() -> queue, () -> false);

        String result = new ConnectionQueue.Limit(() -> queue, () -> true)
                .run(() -> CompletableFuture.supplyAsync(() -> away.run(() -> "second"), threads).join());

        assertThat(result).isEqualTo("second");
    }

    private List<CompletableFuture<Void>> occupy(Database through) {
        return Stream.generate(() -> CompletableFuture.runAsync(() -> through.run(_ -> end.join()), threads))
                .limit(CONNECTIONS).toList();
    }

    private void lockOnOtherNode(int counter, CompletableFuture<Void> until) {
        CompletableFuture<Void> locked = new CompletableFuture<>();
        threads.execute(() -> new Database(database.runner()).run(connection -> {
            Sql.run(connection, "SELECT FROM public.counter WHERE id = ? FOR UPDATE", counter);
            locked.complete(null);
            CompletableFuture.anyOf(until, end).join();
        }));
        assertThat(locked).succeedsWithin(MAX_WAIT);
    }

    private CompletableFuture<Integer> increment(int counter, boolean isTransaction) {
        String sql = "UPDATE public.counter SET count = count + 1 WHERE id = ?";
        return CompletableFuture.supplyAsync(() -> isTransaction
                ? directory.database().inTransaction(connection -> Sql.run(connection, sql, counter))
                : directory.database().update(sql, counter), threads);
    }

    private void awaitWaiters(int count) {
        await().until(() -> database.lockWaiters(Duration.ofMillis(200)) >= count);
    }

    private boolean isPoolEmpty() {
        return pool.isRunning() && pool.getHikariPoolMXBean().getActiveConnections() == CONNECTIONS;
    }
}
