package apidrive.piece.server;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.STORE_FULL;
import static apidrive.piece.ByteStore.MAX_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import apidrive.chunk.postgres.SlotCheck;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.sql.ExternalDisk;
import apidrive.common.wire.Chunk;
import apidrive.directory.features.store.StoreUsage;
import apidrive.piece.ByteStore;
import apidrive.piece.ByteStoreContract;
import apidrive.testing.Ports;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

class LocalStoreTest extends ByteStoreContract {
    private static final long MANY_SLOTS = 100_000;

    private static TestDatabase database;

    private final UUID directory = UUID.randomUUID();
    private final Disk disk = new ExternalDisk();
    private boolean isActive = true;

    @BeforeAll
    static void start() {
        database = TestDatabase.migrated();
    }

    @AfterAll
    static void stop() {
        database.close();
    }

    @AfterEach
    void checkCountersAndClear() {
        try {
            assertThat(new SlotCheck(new Database(database.runner())).check("").findings()).isEmpty();
        } finally {
            database.execute("DELETE FROM apidrive.piece_data; UPDATE apidrive.slot_shard SET room = 0, bytes = 0");
        }
    }

    @Override
    protected ByteStore store() {
        return store(MANY_SLOTS);
    }

    @Override
    protected ByteStore unreachableStore() {
        PGSimpleDataSource nowhere = new PGSimpleDataSource();
        nowhere.setUrl("jdbc:postgresql://127.0.0.1:" + Ports.next() + "/apidrive");
        return new LocalStore(new PieceTable(new Database(nowhere), disk, MANY_SLOTS, () -> true), () -> directory);
    }

    @Test
    void a_piece_counts_by_its_size_and_its_rows() {
        ByteStore store = store(20);
        UUID large = UUID.randomUUID();
        store.put(large, bytes(MAX_BYTES));
        store.put(UUID.randomUUID(), bytes(Chunk.MAX_BYTES + 1));
        store.put(UUID.randomUUID(), bytes(1));
        assertThat(usedSlots()).isEqualTo(18);

        assertRefused(STORE_FULL, () -> store.put(UUID.randomUUID(), bytes(3 * Chunk.MAX_BYTES - 5_000)));
        store.put(UUID.randomUUID(), bytes(2 * Chunk.MAX_BYTES));
        store.put(large, bytes(MAX_BYTES));  // a repeated put needs no slot
        assertThat(usedSlots()).isEqualTo(20);
        assertThat(keys(store)).hasSize(4);

        store.delete(large);
        assertThat(store.usage())
                .isEqualTo(new StoreUsage(Optional.of(20L * Chunk.MAX_BYTES), 4L * Chunk.MAX_BYTES));
    }

    @Test
    void concurrent_wars_use_the_last_slot_and_no_more() {
        List<CompletableFuture<Boolean>> puts = IntStream.range(0, 12).mapToObj(_ ->
                CompletableFuture.runAsync(() -> store(10).put(UUID.randomUUID(), bytes(2 * Chunk.MAX_BYTES)),
                        task -> new Thread(task).start()).handle((done, failure) -> failure == null)).toList();

        assertThat(puts.stream().filter(CompletableFuture::join)).hasSize(5);
        assertThat(usedSlots()).isEqualTo(10);
    }

    @Test
    void a_node_that_is_not_active_refuses_only_puts() {
        ByteStore store = store();
        UUID key = UUID.randomUUID();
        store.put(key, bytes(5));

        isActive = false;

        assertRefused(STORE_FULL, () -> store.put(UUID.randomUUID(), bytes(5)));
        assertThat(store.get(key)).contains(bytes(5));
        store.delete(key);
        assertThat(keys(store)).isEmpty();
    }

    @Test
    void a_full_disk_makes_the_store_full() {
        database.execute("""
                CREATE FUNCTION apidrive.fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
                CREATE TRIGGER fail BEFORE INSERT ON apidrive.piece_data EXECUTE FUNCTION apidrive.fail()""");
        try {
            assertRefused(STORE_FULL, () -> store().put(UUID.randomUUID(), bytes(5)));
        } finally {
            database.execute("DROP FUNCTION apidrive.fail CASCADE");
        }

        assertThat(store().usage().capacity()).contains(0L);
    }

    @Test
    void a_corrupt_piece_is_missing_and_can_be_deleted() {
        UUID key = UUID.randomUUID();
        store().put(key, bytes(50_000));
        String toast = database.texts("SELECT reltoastrelid::regclass FROM pg_class WHERE relname = 'piece_data'")
                .get(0);
        database.execute("UPDATE pg_class SET relkind = 'r' WHERE oid = '%1$s'::regclass; ".formatted(toast)
                + "DELETE FROM %1$s WHERE chunk_seq = 3; ".formatted(toast)
                + "UPDATE pg_class SET relkind = 't' WHERE oid = '%1$s'::regclass".formatted(toast));

        assertThat(store().get(key)).isEmpty();
        store().delete(key);
        assertThat(usedSlots()).isZero();
    }

    @Test
    void refuses_an_empty_piece_and_one_above_the_limit() {
        assertRefused(MALFORMED, () -> store().put(UUID.randomUUID(), new byte[0]));
        assertRefused(MALFORMED, () -> store().put(UUID.randomUUID(), new byte[MAX_BYTES + 1]));
    }

    @Test
    void lists_many_keys_in_pages() {
        database.execute("""
                INSERT INTO apidrive.piece_data (directory, key, size, data)
                SELECT '%s', gen_random_uuid(), 1, 'x' FROM generate_series(1, 2001);
                UPDATE apidrive.slot_shard SET room = 2001 * apidrive.room(1), bytes = 2001 WHERE shard = 0"""
                .formatted(directory));
        List<List<UUID>> pages = new ArrayList<>();

        store().list(pages::add);

        assertThat(pages).extracting(List::size).containsExactly(1_000, 1_000, 1);
        assertThat(pages.stream().flatMap(List::stream)).doesNotHaveDuplicates();
    }

    @Test
    void a_piece_is_in_only_one_of_several_parts() {
        try (TestDatabase own = TestDatabase.migrated()) {
            PieceTable table = new PieceTable(new Database(own.runner()), disk, MANY_SLOTS, () -> true);
            ByteStore store = new LocalStore(table, () -> directory);
            UUID first = UUID.randomUUID();
            UUID second = UUID.randomUUID();
            store.put(first, bytes(50_000));
            own.execute("UPDATE apidrive.table_part SET capacity = 50000");
            table.parts().step(Instant.EPOCH);

            store.put(first, bytes(50_000));
            store.put(second, bytes(60_000));

            assertThat(own.texts("SELECT key FROM apidrive.piece_data_1")).containsExactly(second.toString());
            assertThat(keys(store)).containsExactlyInAnyOrder(first, second);
            assertThat(store.get(second)).contains(bytes(60_000));
            store.delete(first);
            store.delete(second);
            assertThat(table.count()).isZero();
            assertThat(own.number("SELECT used FROM apidrive_view.slots")).isZero();
        }
    }

    @Test
    void estimates_the_number_of_very_many_pieces() {
        database.execute("""
                INSERT INTO apidrive.piece_data (directory, key, size, data)
                SELECT gen_random_uuid(), gen_random_uuid(), 1, 'x' FROM generate_series(1, 12000);
                UPDATE apidrive.slot_shard SET room = 12000 * apidrive.room(1), bytes = 12000 WHERE shard = 0;
                ANALYZE apidrive.piece_data""");
        PieceTable table = new PieceTable(new Database(database.runner()), disk, MANY_SLOTS, () -> true);

        await().untilAsserted(() -> assertThat(table.count()).isEqualTo(12_000));  // statistics follow a commit later
    }

    @Test
    void fsck_repairs_a_slot_count_that_omits_a_piece() {
        store().put(UUID.randomUUID(), bytes(3 * Chunk.MAX_BYTES));
        database.execute("UPDATE apidrive.slot_shard SET room = 0, bytes = 0");

        new SlotCheck(new Database(database.runner())).check("").findings().get(0).repair().orElseThrow().run();

        assertThat(usedSlots()).isEqualTo(3);
    }

    private ByteStore store(long slots) {
        return new LocalStore(new PieceTable(new Database(database.runner()), disk, slots, () -> isActive),
                () -> directory);
    }

    private static long usedSlots() {
        return database.number("SELECT used FROM apidrive_view.slots");
    }

    private static void assertRefused(Problem problem, Runnable call) {
        assertThatThrownBy(call::run).isInstanceOfSatisfying(ProblemException.class,
                refused -> assertThat(refused.problem()).isEqualTo(problem));
    }
}
