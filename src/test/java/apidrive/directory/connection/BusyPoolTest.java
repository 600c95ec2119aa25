package apidrive.directory.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import apidrive.common.batch.FixedClient;
import apidrive.common.owner.Owner;
import apidrive.common.sql.Database;
import apidrive.common.wire.NodeId;
import apidrive.object.ObjectPins;
import apidrive.object.write.ObjectCommitter;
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

    private final TestDatabase database = TestDatabase.migrated();
    private final NodeId node = new NodeId(UUID.randomUUID());
    private final FixedClient client = new FixedClient("a", "");
    private final HikariDataSource pool = new HikariDataSource();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private DirectoryConnection directory;

    @BeforeEach
    void connect() {
        pool.setDataSource(database.runner());
        pool.setMaximumPoolSize(CONNECTIONS);
        pool.setConnectionTimeout(1_000);
        directory = new SameDatabase(database, pool, new ConnectionShares(CONNECTIONS)).connect(node);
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

    @Test
    void slow_jobs_leave_a_connection_to_requests() {
        List<CompletableFuture<Void>> jobs = occupy(new JobLock(directory, node).database());

        await().until(() -> jobs.stream().anyMatch(CompletableFuture::isCompletedExceptionally) || isPoolEmpty());

        assertThat(client.serve(() -> directory.database().first("SELECT", row -> true))).isPresent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_change_that_would_wait_for_a_slow_one_leaves_the_last_connection(boolean isReset) {
        Database requests = directory.database();
        hold("a", isReset ? requests.holding(List.of("eve", "group")) : requests.waitingFor("eve", "group"));
        hold("b", requests);
        await().until(() -> activeConnections() == 2);
        database.execute("SELECT pg_sleep(0.2)");  // the first change is slow by now

        CompletableFuture<Void> change = hold("c", requests.waitingFor("group"));
        await().until(() -> isPoolEmpty() || !TestThreads.in("ConnectionShares.stepBack").isEmpty());

        assertThat(isPoolEmpty()).isFalse();
        assertThat(new FixedClient("c", "").serve(() -> requests.waitingFor("other").first("SELECT", row -> true)))
                .isPresent();
        end.complete(null);
        change.join();
    }

    @Test
    void an_upload_that_got_no_connection_for_its_commit_is_released_when_one_is_free() {
        ObjectCommitter<?> committer = new ObjectPins(directory.database(), () -> node, InstantSource.system())
                .committer(Optional.empty(), null, Owner.ofSpace("ada"), null);
        UUID pin = committer.newPin();
        occupy(directory.database());
        await().until(this::isPoolEmpty);
        Throwable failure = catchThrowable(() -> committer.commit(null, pin));
        end.completeOnTimeout(null, 2 * pool.getConnectionTimeout(), TimeUnit.MILLISECONDS);

        committer.releaseAfter(failure, pin, 1_000, true);

        assertThat(database.number("SELECT sum(size) FROM directory.pending_release")).isEqualTo(1_000);
    }

    private List<CompletableFuture<Void>> occupy(Database through) {
        return Stream.generate(() -> CompletableFuture.runAsync(() -> through.run(connection -> end.join()), threads))
                .limit(CONNECTIONS).toList();
    }

    private CompletableFuture<Void> hold(String address, Database through) {
        return CompletableFuture.supplyAsync(() ->
                new FixedClient(address, "").serve(() -> through.inTransaction(connection -> end.join())), threads);
    }

    private boolean isPoolEmpty() {
        return activeConnections() == CONNECTIONS;
    }

    private int activeConnections() {
        return pool.isRunning() ? pool.getHikariPoolMXBean().getActiveConnections() : 0;
    }
}
