package apidrive.directory.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import apidrive.common.batch.Bulkhead;
import apidrive.common.batch.FixedClient;
import apidrive.common.owner.Owner;
import apidrive.common.sql.Database;
import apidrive.common.sql.Database.Workload;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.sql.TimeLimit;
import apidrive.common.wire.NodeId;
import apidrive.object.ObjectPins;
import apidrive.object.write.ObjectCommitter;
import apidrive.testing.TestDatabase;
import apidrive.testing.TestThreads;
import apidrive.testing.Thorough;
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
    private final FixedClient client = new FixedClient("a", "");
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

    @Thorough
    @Test
    void slow_jobs_leave_a_connection_to_requests() {
        List<CompletableFuture<Void>> jobs = occupy(new JobLock(directory, node).database());

        await().until(() -> jobs.stream().anyMatch(CompletableFuture::isCompletedExceptionally) || isPoolEmpty());

        assertThat(client.serve(() -> directory.database().first("SELECT", row -> true))).isPresent();
    }

    @Test
    void reads_that_one_account_has_slowed_for_many_addresses_leave_connections_to_others() {
        Database slowed = directory.database().forWorkload(Workload.SLOWED_BY_OTHERS);
        Stream.of("b", "c", "d", "e").forEach(address -> threads.execute(() ->
                new FixedClient(address, "").serve(() -> slowed.autocommit(connection -> end.join()))));
        await().until(() -> TestThreads.in("ConnectionShares.inTurn").size() >= 4);

        assertThat(increment("a", 1, true)).succeedsWithin(MAX_WAIT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writers_that_wait_for_a_lock_leave_a_connection_and_then_commit_once(boolean isTransaction) {
        lockOnOtherNode(1, end);
        List<CompletableFuture<Integer>> writers = Stream.of("b", "c", "d", "e", "f", "g")
                .map(address -> increment(address, 1, isTransaction)).toList();
        awaitWaiters(CONNECTIONS - 1);

        for (int i = 0; i < 10; i++) {
            assertThat(increment("a", 2, isTransaction)).succeedsWithin(MAX_WAIT);
        }

        end.complete(null);
        writers.forEach(CompletableFuture::join);
        assertThat(database.number("SELECT count FROM public.counter WHERE id = 1")).isEqualTo(writers.size());
    }

    @Thorough
    @Test
    void slow_changes_of_several_addresses_leave_a_connection_and_then_commit_once() {
        Database changes = directory.database().forWorkload(Workload.LONG);
        Database.Work<Integer> slow = connection -> Sql.run(connection, """
                DO $$ BEGIN
                    INSERT INTO public.counter VALUES (3, 0);
                    WHILE (SELECT count = 0 FROM public.counter WHERE id = 1) LOOP PERFORM pg_sleep(0.05); END LOOP;
                END $$""");
        List<CompletableFuture<Integer>> writers = Stream.of("b", "c", "d", "e").map(address ->
                CompletableFuture.supplyAsync(() -> new FixedClient(address, "").serve(() -> changes.inTransaction(
                        connection -> TimeLimit.extend(connection, Duration.ofMinutes(1), slow))), threads)).toList();
        await().until(this::isPoolEmpty);

        assertThat(increment("a", 1, true)).succeedsWithin(MAX_WAIT);

        writers.forEach(CompletableFuture::join);
        assertThat(database.number("SELECT count(*) FROM public.counter WHERE id = 3")).isEqualTo(writers.size());
    }

    @Thorough
    @Test
    void the_waits_of_one_address_leave_a_permit_to_the_slow_change_of_another() {
        lockOnOtherNode(1, end);
        Stream.of("b", "b", "b").forEach(address -> increment(address, 1, true));
        awaitWaiters(1);
        Database changes = directory.database().forWorkload(Workload.LONG);

        CompletableFuture<Integer> slow = CompletableFuture.supplyAsync(() -> client.serve(() ->
                changes.inTransaction(connection ->
                        TimeLimit.extend(connection, MAX_WAIT, same -> Sql.run(same, "SELECT pg_sleep(2)")))),
                threads);

        assertThat(slow).succeedsWithin(MAX_WAIT);
    }

    @Thorough
    @Test
    void a_job_with_a_further_limit_does_not_wait_for_a_lock_on_the_last_connection() {
        lockOnOtherNode(1, end);
        Stream.of("b", "c").forEach(address -> increment(address, 1, true));
        awaitWaiters(2);
        Database job = directory.database().forWorkload(Workload.LONG).withLimit(new Bulkhead(2, "busy")::run);
        String write = "UPDATE public.counter SET count = 0 RETURNING id";

        assertThat(CompletableFuture.runAsync(() -> job.first(write, row -> true), threads))
                .failsWithin(MAX_WAIT).withThrowableThat().withCauseInstanceOf(SqlFailure.class);
    }

    @Test
    void a_writer_goes_on_when_its_lock_is_free_although_others_still_have_all_permits() {
        CompletableFuture<Void> soon = new CompletableFuture<>();
        lockOnOtherNode(1, end);
        lockOnOtherNode(2, soon);
        Stream.of("b", "c").forEach(address -> increment(address, 1, true));
        awaitWaiters(2);
        CompletableFuture<Integer> writer = increment("a", 2, true);
        await().until(() -> !TestThreads.in("Permit.awaitNextAttempt").isEmpty());

        soon.complete(null);

        assertThat(writer).succeedsWithin(MAX_WAIT);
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

    private void lockOnOtherNode(int counter, CompletableFuture<Void> until) {
        CompletableFuture<Void> locked = new CompletableFuture<>();
        threads.execute(() -> new Database(database.runner()).run(connection -> {
            Sql.run(connection, "SELECT FROM public.counter WHERE id = ? FOR UPDATE", counter);
            locked.complete(null);
            CompletableFuture.anyOf(until, end).join();
        }));
        assertThat(locked).succeedsWithin(MAX_WAIT);
    }

    private CompletableFuture<Integer> increment(String address, int counter, boolean isTransaction) {
        String sql = "UPDATE public.counter SET count = count + 1 WHERE id = ?";
        return CompletableFuture.supplyAsync(() -> new FixedClient(address, "").serve(() -> isTransaction
                ? directory.database().inTransaction(connection -> Sql.run(connection, sql, counter))
                : directory.database().update(sql, counter)), threads);
    }

    private void awaitWaiters(int count) {
        await().until(() -> database.lockWaiters(Duration.ofMillis(200)) >= count);
    }

    private boolean isPoolEmpty() {
        return pool.isRunning() && pool.getHikariPoolMXBean().getActiveConnections() == CONNECTIONS;
    }
}
