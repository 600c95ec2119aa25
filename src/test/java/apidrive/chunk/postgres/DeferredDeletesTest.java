package apidrive.chunk.postgres;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.get;
import static apidrive.chunk.ChunkStoreContract.puts;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import apidrive.chunk.Inventory;
import apidrive.chunk.InventoryEntry;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleting a chunk frees its slot at once. Its bytes are deleted later, or when the chunk is stored again. */
class DeferredDeletesTest {
    private static final int ALL = 1_000;
    private static final Chunk A = chunk("a");
    private static final Chunk B = chunk("b");
    private static final Chunk C = chunk("c");
    private static final String BYTES = "SELECT count(*) FROM apidrive.chunk_data";
    private static final String DEFERRED = "SELECT count(*) FROM apidrive.deferred_delete";
    private static final String MISMATCHES = "SELECT (" + TestDatabase.SLOT_MISMATCH + ")" + """
                 + (SELECT count(*) FROM apidrive.deferred_delete
                    WHERE EXISTS (SELECT FROM apidrive.chunk WHERE chunk.id = deferred_delete.id))
                 + (SELECT count(*) FROM apidrive.chunk_data
                     WHERE NOT EXISTS (SELECT FROM apidrive.chunk
                                       WHERE (chunk.id, chunk.expiry_partition)
                                           = (chunk_data.id, chunk_data.expiry_partition))
                       AND NOT EXISTS (SELECT FROM apidrive.deferred_delete
                                        WHERE (deferred_delete.id, deferred_delete.expiry_partition)
                                            = (chunk_data.id, chunk_data.expiry_partition)))""";

    private final TestDatabase tenant = TestDatabase.withPartitions(NOON);
    private final Database database = new Database(tenant.runner());
    private final PostgresChunkStore store = new PostgresChunkStore(database, 10_000, MONTH);
    private final Inventory inventory = new PostgresInventory(database);
    private final DeferredDeletes deferredDeletes = new DeferredDeletes(database);

    @BeforeEach
    void open() {
        store.createPartitionsAhead(NOON);
    }

    @AfterEach
    void close() {
        tenant.close();
    }

    @Test
    void deleting_frees_the_slot_and_defers_the_bytes() {
        store.put(puts(A, B, C), MONTH.from(NOON));
        release(A, B);

        assertThat(store.slots().used()).isOne();
        assertThat(get(store, A.id(), NOON)).isEmpty();
        assertThat(tenant.number(BYTES)).isEqualTo(3);
        assertThat(tenant.number("SELECT deferred_deletes FROM apidrive_view.slots")).isEqualTo(2);
        assertThat(tenant.number(MISMATCHES)).isZero();
    }

    @Test
    void deletes_only_deferred_bytes_in_batches() {
        store.put(puts(A, B, C), MONTH.from(NOON));
        release(A, B);

        assertThat(deferredDeletes.delete(1)).isOne();
        assertThat(tenant.number(BYTES)).isEqualTo(2);
        assertThat(deferredDeletes.delete(ALL)).isOne();
        assertThat(deferredDeletes.delete(ALL)).isZero();
        assertThat(tenant.number(BYTES)).isOne();
        assertThat(get(store, C.id(), NOON).orElseThrow().chunk().data()).isEqualTo(C.data());
    }

    @ParameterizedTest
    @ValueSource(ints = {10_000, 3})
    void storing_a_chunk_again_cancels_its_deferred_delete(int slots) {
        PostgresChunkStore some = new PostgresChunkStore(database, slots, MONTH);
        some.put(puts(A, B, C), MONTH.from(NOON));
        release(A, B);
        tenant.execute("UPDATE apidrive.chunk_data SET data = '\\x00' WHERE id = '" + A.id() + "'");
        assertThat(some.put(puts(A, B), MONTH.from(NOON)))
                .allSatisfy(result -> assertThat(result.refusal()).isEmpty());

        assertThat(deferredDeletes.delete(ALL)).isZero();
        assertThat(get(some, A.id(), NOON).orElseThrow().chunk().data()).isEqualTo(A.data());
        assertThat(get(some, B.id(), NOON)).isPresent();
        assertThat(tenant.number(MISMATCHES)).isZero();
    }

    @Test
    void storing_in_another_partition_deletes_the_old_bytes() {
        store.put(puts(A), MONTH.from(NOON));
        release(A);
        store.createPartitionsAhead(NOON.plus(Duration.ofDays(3)));
        store.put(puts(A), MONTH.from(NOON.plus(Duration.ofDays(3))));

        assertThat(tenant.number(BYTES)).isOne();
        assertThat(tenant.number(DEFERRED)).isZero();
        assertThat(get(store, A.id(), NOON)).isPresent();
    }

    @Test
    void completes_a_deferred_delete_whose_partition_was_dropped() {
        store.put(puts(A), MONTH.from(NOON));
        release(A);
        tenant.execute("SELECT apidrive.drop_expiry_partition((SELECT expiry_partition FROM "
                + "apidrive.deferred_delete))");

        assertThat(deferredDeletes.delete(ALL)).isOne();
        assertThat(tenant.number(DEFERRED)).isZero();
    }

    @Test
    void deletes_bytes_at_once_when_the_backlog_is_full() {
        store.put(puts(A), MONTH.from(NOON));
        tenant.execute("INSERT INTO apidrive.deferred_delete SELECT gen_random_uuid(), 1 FROM generate_series(1, "
                + DeferredDeletes.MAX_QUEUED + ")");
        release(A);

        assertThat(tenant.number(BYTES)).isZero();
        assertThat(tenant.number(DEFERRED)).isEqualTo(DeferredDeletes.MAX_QUEUED);
        assertThat(store.slots().used()).isZero();
    }

    @Test
    void skips_rows_that_another_job_has_locked() throws Exception {
        store.put(puts(A, B), MONTH.from(NOON));
        release(A, B);
        try (Connection other = tenant.runner().getConnection(); Statement statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("SELECT FROM apidrive.deferred_delete WHERE id = '" + A.id() + "' FOR UPDATE");
            assertThat(deferredDeletes.delete(ALL)).isOne();
            other.rollback();
        }
        assertThat(tenant.number("SELECT count(*) FROM apidrive.chunk_data WHERE id = '" + A.id() + "'")).isOne();
        assertThat(deferredDeletes.delete(ALL)).isOne();
    }

    @Test
    void concurrent_writes_and_deletes_leave_no_partial_chunks() throws Exception {
        List<Chunk> chunks = IntStream.range(0, 24).mapToObj(i -> chunk("x".repeat(i))).toList();
        ExecutorService executor = Executors.newFixedThreadPool(4);
        CyclicBarrier start = new CyclicBarrier(4);
        for (int round = 0; round < 60; round++) {
            Random random = new Random(round);
            List<Chunk> stored = some(chunks, random);
            List<Chunk> others = some(chunks, random);
            List<Chunk> deleted = some(chunks, random);
            Future<?> one = executor.submit(() -> store.put(puts(stored), MONTH.from(after(start))));
            Future<?> other = executor.submit(() -> store.put(puts(others), MONTH.from(after(start))));
            Future<?> release = executor.submit(() -> release(after(start), deleted));
            Future<?> delete = executor.submit(() -> {
                after(start);
                return deferredDeletes.delete(6);
            });
            for (Future<?> future : List.of(one, other, release, delete)) {
                future.get();
            }
            assertThat(tenant.number(MISMATCHES)).as("after round %d", round).isZero();
            List<ChunkId> kept = inventory.find(chunks.stream().map(Chunk::id).toList(), NOON).stream()
                    .map(InventoryEntry::id).toList();
            assertThat(store.get(kept, NOON)).hasSameSizeAs(kept)
                    .allSatisfy((id, result) -> assertThat(result.refusal()).isEmpty());
        }
        executor.shutdown();
        assertThat(tenant.number(DEFERRED)).as("some deletes were deferred").isPositive();
    }

    private void release(Chunk... chunks) {
        release(NOON, List.of(chunks));
    }

    private Object release(Instant now, List<Chunk> chunks) {
        return inventory.release(inventory.find(chunks.stream().map(Chunk::id).toList(), now));
    }

    private static Instant after(CyclicBarrier start) throws Exception {
        start.await();
        return NOON;
    }

    private static List<Chunk> some(List<Chunk> chunks, Random random) {
        return chunks.stream().filter(_ -> random.nextInt(3) == 0).toList();
    }
}
