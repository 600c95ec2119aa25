package apidrive.chunk.postgres;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.get;
import static apidrive.chunk.ChunkStoreContract.puts;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import apidrive.chunk.ChunkStore;
import apidrive.chunk.Put;
import apidrive.chunk.Slots;
import apidrive.common.fsck.Check;
import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.object.ObjectHasher;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The room that a chunk takes: how leases and pins change it, and that it covers the chunk's rows on disk. */
class ChunkRoomTest {
    private static final UUID PIN = new UUID(1, 1);
    private static final Chunk SMALL = chunk("small");
    private static final Put PINNED = Put.pinned(SMALL, 3, List.of(), PIN, Optional.empty());
    private static final String DISK = """
            SELECT sum(pg_total_relation_size(oid)) FROM pg_class
             WHERE relnamespace = 'apidrive'::regnamespace AND relkind = 'r'""";

    private final TestDatabase tenant = TestDatabase.withPartitions(NOON);
    private final Database database = new Database(tenant.runner());
    private final Random random = new Random(1);

    @AfterEach
    void close() {
        tenant.close();
    }

    @Test
    void the_database_and_the_node_compute_the_same_room() {
        for (int size : List.of(0, 1, 63_487, 63_488, 63_489, 65_536, 65_537, 130_000, 1 << 20)) {
            assertThat(tenant.number("SELECT apidrive.room(" + size + ")")).isEqualTo(Slots.room(size));
        }
    }

    @Test
    void a_chunk_pinned_later_shrinks_when_its_partition_expires() {
        ChunkStore store = storeOf(1);
        store.put(puts(SMALL), MONTH.from(NOON));
        store.put(List.of(PINNED), MONTH.from(NOON));
        assertRoom(Chunk.MAX_BYTES);

        sweep(store);

        assertRoom(Slots.room(SMALL.size()));
    }

    @Test
    void a_lease_a_repair_and_a_release_never_need_more_room() {
        ChunkStore store = storeOf(1);
        store.put(List.of(PINNED), MONTH.from(NOON));

        store.renew(List.of(SMALL.id()), MONTH.from(NOON), false);
        tenant.execute("UPDATE apidrive.chunk SET damaged_at = now()");
        store.put(puts(SMALL), MONTH.from(NOON));
        new PostgresReleases(database).free(PIN, 1, NOON);

        assertThat(get(store, SMALL.id(), NOON)).isPresent();
        assertRoom(Slots.room(SMALL.size()));
        assertThat(tenant.number("SELECT room FROM apidrive_view.expiry_calendar"))
                .isEqualTo(Slots.room(SMALL.size()));
        sweep(store);
        assertRoom(0);
    }

    @Test
    void a_repair_with_a_pin_shrinks_a_leased_chunk() {
        ChunkStore store = storeOf(1);
        store.put(puts(SMALL), MONTH.from(NOON));
        tenant.execute("UPDATE apidrive.chunk SET damaged_at = now()");

        store.put(List.of(PINNED), MONTH.from(NOON));

        assertRoom(Slots.room(SMALL.size()));
    }

    @Test
    void a_wrong_count_of_many_chunks_is_repaired_once_while_a_write_runs() throws SQLException {
        tenant.execute("""
                INSERT INTO apidrive.chunk (id, stored_at, leased_until, expiry_partition, size, digest)
                SELECT gen_random_uuid(), now(), now(), 0, 1, sha256('x') FROM generate_series(1, 25000)""");
        Check.Page page = new SlotCheck(database).check("");
        Runnable repair = page.findings().get(0).repair().orElseThrow();

        try (Connection writer = tenant.runner().getConnection()) {
            writer.setAutoCommit(false);
            new SlotCounter(100_000).tryAdd(writer, 1);
            Stream.generate(() -> CompletableFuture.runAsync(repair, task -> Threads.start("repair", task))).limit(3)
                    .toList().forEach(CompletableFuture::join);
            writer.rollback();
        }

        assertThat(page.checked()).isEqualTo(25_000);
        assertRoom(25_000 * Slots.room(1));
    }

    /** The second file fills the pages of PostgreSQL worst, and has the longest names. */
    @ParameterizedTest(name = "{0} bytes, names of {1}")
    @CsvSource({"4, 0, 69000", "6100, 255, 82000"})
    void slots_full_of_small_files_take_the_documented_disk_space(int size, int nameLength, long perSlot) {
        ChunkStore store = storeOf(10_000);
        long empty = tenant.number(DISK);

        for (int batch = 0; batch < 24; batch++) {
            store.put(Stream.generate(() -> file(size, nameLength)).limit(ChunkStore.MAX_PUT).toList(),
                    MONTH.from(NOON));
        }

        assertThat((tenant.number(DISK) - empty) / store.slots().used()).isLessThan(perSlot);
    }

    private void assertRoom(long bytes) {
        assertThat(tenant.number("SELECT sum(room) FROM apidrive.slot_shard")).isEqualTo(bytes);
        assertThat(new SlotCheck(database).check("").findings()).isEmpty();
    }

    private static void sweep(ChunkStore store) {
        for (int steps = 0; store.sweep(NOON.plus(Duration.ofDays(32))); steps++) {
            assertThat(steps).as("a sweep comes to an end").isLessThan(1_000);
        }
    }

    private ChunkStore storeOf(int slots) {
        PostgresChunkStore store = new PostgresChunkStore(database, slots, MONTH);
        store.createPartitionsAhead(NOON);
        return store;
    }

    /** Returns the only chunk of a file, with its pin and the row of its object. */
    private Put file(int size, int nameLength) {
        byte[] data = new byte[size];
        random.nextBytes(data);
        Chunk chunk = Chunk.of(data);
        ObjectHasher hasher = new ObjectHasher();
        hasher.update(data);
        Label label = nameLength == 0 ? Label.NONE : new Label("a/" + "b".repeat(nameLength - 2),
                Optional.of("c".repeat(nameLength))).withContentEncoding("d".repeat(100));
        StoredObject object = new StoredObject(chunk.digest(), size, hasher.digests(), label, "e".repeat(64));
        return Put.pinned(chunk, 3, List.of(), new UUID(1, random.nextLong()), Optional.of(object));
    }
}
