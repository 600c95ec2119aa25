package apidrive.chunk.postgres;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import apidrive.chunk.Put;
import apidrive.chunk.PutResult;
import apidrive.common.problem.Problem;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.sql.ExternalDisk;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Concurrent writers never exceed the slot limit. */
class SlotCounterTest {
    private TestDatabase database;

    @BeforeEach
    void start() {
        database = TestDatabase.migrated();
    }

    @AfterEach
    void close() {
        database.close();
    }

    @RepeatedTest(3)
    void concurrent_writers_fill_exactly_the_last_ten_slots() throws Exception {
        assertThat(storeAtOnce(64, 64, 1, 10)).isEqualTo(10);
    }

    @Test
    void concurrent_batches_fill_an_empty_store_exactly() throws Exception {
        assertThat(storeAtOnce(16, 2_400, 12, 1_500)).isEqualTo(1_500);
    }

    @Test
    void pieces_and_chunks_together_fill_an_empty_store_exactly() throws Exception {
        int slots = 1_500;  // more than the margin, so the writers begin in parallel and end one at a time
        Database runner = new Database(database.runner());
        PostgresChunkStore chunks = storeOf(slots);
        chunks.createPartitionsAhead(NOON);
        AtomicInteger accepted = new AtomicInteger();
        List<Callable<Void>> writers = IntStream.range(0, 120).<Callable<Void>>mapToObj(number -> () -> {
            if (runner.inTransaction(connection -> new SlotCounter(slots).tryAdd(connection, 1 << 20))) {
                accepted.addAndGet(16);
            }
            List<Put> puts = List.of(Put.leased(chunk("chunk " + number), 3, List.of()));
            accepted.addAndGet(chunks.put(puts, MONTH.from(NOON)).get(0).refusal().isEmpty() ? 1 : 0);
            return null;
        }).toList();

        ExecutorService executor = Executors.newFixedThreadPool(8);
        for (Future<Void> writer : executor.invokeAll(writers)) {
            writer.get();
        }
        executor.shutdown();

        assertThat(accepted).hasValue(slots);
        assertThat(chunks.slots().used()).isEqualTo(slots);
    }

    @Test
    void no_slot_is_free_while_an_external_postgres_reports_a_full_disk() {
        Disk disk = new ExternalDisk();
        PostgresChunkStore store = new PostgresChunkStore(new Database(database.runner()), disk, 10, MONTH);
        store.createPartitionsAhead(NOON);
        List<Put> puts = List.of(Put.leased(chunk("one"), 3, List.of()));
        database.execute("""
                CREATE FUNCTION apidrive.fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
                CREATE TRIGGER fail BEFORE INSERT ON apidrive.chunk_data
                    FOR EACH ROW EXECUTE FUNCTION apidrive.fail()""");

        assertThat(store.put(puts, MONTH.from(NOON))).containsExactly(PutResult.refused(Problem.NO_FREE_SLOT));
        assertThat(disk.state()).isEqualTo(Disk.State.FULL);

        database.execute("DROP FUNCTION apidrive.fail CASCADE");
        assertThat(store.put(puts, MONTH.from(NOON)).get(0).refusal()).isEmpty();
    }

    /** Stores {@code count} chunks concurrently, {@code batchSize} per transaction; returns how many were accepted. */
    private int storeAtOnce(int writers, int count, int batchSize, int slots) throws Exception {
        List<PostgresChunkStore> wars = List.of(storeOf(slots), storeOf(slots));
        wars.get(0).createPartitionsAhead(NOON);
        CountDownLatch start = new CountDownLatch(1);
        AtomicInteger next = new AtomicInteger();
        AtomicInteger accepted = new AtomicInteger();
        ExecutorService executor = Executors.newFixedThreadPool(writers);
        List<Future<?>> running = new ArrayList<>();
        for (int i = 0; i < writers; i++) {
            PostgresChunkStore war = wars.get(i % 2);
            running.add(executor.submit(() -> {
                start.await();
                for (int from = next.getAndAdd(batchSize); from < count; from = next.getAndAdd(batchSize)) {
                    int first = from;
                    List<PutResult> results = war.put(IntStream.range(first, first + batchSize)
                            .mapToObj(number -> Put.leased(chunk("chunk " + number), 3, List.of())).toList(),
                            MONTH.from(NOON));
                    accepted.addAndGet((int) results.stream().filter(result -> result.refusal().isEmpty()).count());
                    assertThat(database.number("SELECT used FROM apidrive_view.slots"))
                            .isLessThanOrEqualTo(slots);
                }
                return null;
            }));
        }
        start.countDown();
        for (Future<?> one : running) {
            one.get();
        }
        executor.shutdown();
        assertThat(database.number("SELECT count(*) FROM apidrive.chunk")).isEqualTo(accepted.get());
        assertThat(database.number("SELECT used FROM apidrive_view.slots")).isEqualTo(accepted.get());
        return accepted.get();
    }

    private PostgresChunkStore storeOf(int slots) {
        return new PostgresChunkStore(new Database(database.runner()), slots, MONTH);
    }
}
