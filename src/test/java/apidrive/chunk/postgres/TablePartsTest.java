package apidrive.chunk.postgres;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.get;
import static apidrive.chunk.ChunkStoreContract.puts;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.chunk.ChunkStore;
import apidrive.chunk.Put;
import apidrive.common.sql.Database;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Chunk;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The bytes of pinned chunks fill one table after the other. */
class TablePartsTest {
    private static final UUID OLD = new UUID(1, 1);
    private static final UUID NEW = new UUID(1, 2);
    private static final int SIZE = 10_000;
    private static final int PER_PART = 4;

    private final Random random = new Random(1);
    private TestDatabase tenant = TestDatabase.withPartitions(NOON);
    private Database database = new Database(tenant.runner());
    private PostgresChunkStore store = new PostgresChunkStore(database, 10_000, MONTH);

    @AfterEach
    void checkCountersAndClose() {
        try {
            assertThat(tenant.number(TestDatabase.SLOT_MISMATCH)).isZero();
        } finally {
            tenant.close();
        }
    }

    @Test
    void adds_a_part_only_when_all_are_full() {
        List<Chunk> first = fillPart(OLD);
        assertThat(tenant.number("SELECT max(part) FROM apidrive.table_part")).isZero();

        List<Chunk> second = fillPart(OLD);
        List<Chunk> third = fillPart(OLD);

        assertThat(tenant.texts("SELECT partition FROM apidrive_view.expiry_partitions WHERE ends_at IS NULL"))
                .hasSize(3);
        assertIn("chunk_data_0", first);
        assertIn("chunk_data_0_1", second);
        assertIn("chunk_data_0_2", third);
    }

    @Test
    void uses_the_space_of_deleted_chunks_before_a_later_part() {
        fillPart(OLD);
        fillPart(NEW);
        release(OLD);

        assertIn("chunk_data_0", fillPart(NEW));
    }

    @Test
    void a_new_part_goes_to_the_disk_of_the_one_before() {
        String disk = "disk_" + tenant.number("SELECT pg_backend_pid()");
        new Database(tenant.superuser()).autocommit(connection -> {
            Sql.run(connection, "SET allow_in_place_tablespaces = on");
            return Sql.run(connection, "CREATE TABLESPACE " + disk + " LOCATION ''");
        });
        tenant.execute("GRANT CREATE ON TABLESPACE %s TO PUBLIC; ALTER TABLE apidrive.chunk_data_0 SET TABLESPACE %1$s"
                .formatted(disk));

        fillPart(OLD);
        fillPart(OLD);

        assertThat(tenant.texts("SELECT tablespace FROM pg_tables WHERE tablename = 'chunk_data_0_1'"))
                .containsExactly(disk);
    }

    @Test
    void a_sample_tells_whether_a_large_part_is_full() {
        tenant.execute("""
                INSERT INTO apidrive.chunk_data_0
                SELECT gen_random_uuid(), 0, convert_to(repeat('x', 1000), 'UTF8') FROM generate_series(1, 20000)""");

        assertThat(partChosenWithCapacity(23_000_000)).isZero();
        assertThat(partChosenWithCapacity(17_000_000)).isOne();
        tenant.execute("DELETE FROM apidrive.chunk_data_0 WHERE ctid > '(2000,1)'");
        assertThat(partChosenWithCapacity(17_000_000)).isZero();
    }

    @Test
    void a_chunk_in_a_later_part_is_repaired_there_and_expires() {
        fillPart(OLD);
        Chunk chunk = fillPart(NEW).get(0);
        tenant.update("UPDATE apidrive.chunk SET damaged_at = now() WHERE id = ?", chunk.id().uuid());

        store.put(puts(chunk), MONTH.from(NOON));
        release(NEW);

        assertIn("chunk_data_0_1", List.of(chunk));
        sweep();
        assertThat(tenant.number("SELECT count(*) FROM apidrive.chunk_data_0_1")).isZero();
    }

    @Test
    void a_chunk_pinned_later_moves_to_the_part_with_room() {
        fillPart(OLD);
        store.pinnedParts().step(NOON);
        Chunk chunk = newChunk();
        store.put(puts(chunk), MONTH.from(NOON));
        pin(List.of(chunk), NEW);

        sweep();

        assertIn("chunk_data_0_1", List.of(chunk));
    }

    @Test
    void an_upgrade_leaves_the_bytes_where_they_are() {
        tenant.close();
        tenant = TestDatabase.empty();
        database = new Database(tenant.runner());
        store = new PostgresChunkStore(database, 10_000, MONTH);
        new Database(tenant.owner()).run(connection -> Migrations.of(Schema.NODE).applyUpTo(connection, 1));
        List<Chunk> old = Stream.generate(this::newChunk).limit(PER_PART).toList();
        new PostgresChunkStore(new Database(tenant.owner()), 10_000, MONTH).put(pinned(old, OLD), MONTH.from(NOON));
        String files = "SELECT relfilenode FROM pg_class WHERE relname IN ('chunk', 'chunk_data_0', 'piece_data')";
        List<String> before = tenant.texts(files);

        Migrations.of(Schema.NODE).migrate(tenant.owner(), tenant.runner());

        assertThat(tenant.texts(files)).containsExactlyInAnyOrderElementsOf(before);
        assertIn("chunk_data_0_1", fillPart(NEW));
        assertIn("chunk_data_0", old);
    }

    /** Stores as many chunks as a part holds, after the job has chosen the part. */
    private List<Chunk> fillPart(UUID pin) {
        partChosenWithCapacity(PER_PART * SIZE);
        List<Chunk> chunks = Stream.generate(this::newChunk).limit(PER_PART).toList();
        pin(chunks, pin);
        return chunks;
    }

    private int partChosenWithCapacity(long bytes) {
        tenant.update("UPDATE apidrive.table_part SET capacity = ?", bytes);
        store.pinnedParts().step(NOON);
        return store.pinnedParts().current();
    }

    private void pin(List<Chunk> chunks, UUID pin) {
        store.put(pinned(chunks, pin), MONTH.from(NOON));
    }

    private static List<Put> pinned(List<Chunk> chunks, UUID pin) {
        return chunks.stream().map(chunk -> Put.pinned(chunk, 3, List.of(), pin, Optional.empty())).toList();
    }

    private void release(UUID pin) {
        new PostgresReleases(database).free(pin, ChunkStore.MAX_PUT, NOON);
        new DeferredDeletes(database).delete(ChunkStore.MAX_PUT);
    }

    private void sweep() {
        for (int steps = 0; store.sweep(NOON.plus(Duration.ofDays(32))); steps++) {
            assertThat(steps).as("a sweep comes to an end").isLessThan(1_000);
        }
        new DeferredDeletes(database).delete(ChunkStore.MAX_PUT);
    }

    private Chunk newChunk() {
        byte[] data = new byte[SIZE];
        random.nextBytes(data);
        return Chunk.of(data);
    }

    private void assertIn(String table, List<Chunk> chunks) {
        assertThat(tenant.texts("SELECT id FROM apidrive." + table))
                .containsExactlyInAnyOrderElementsOf(chunks.stream().map(chunk -> chunk.id().toString()).toList());
        chunks.forEach(chunk ->
                assertThat(get(store, chunk.id(), NOON).orElseThrow().chunk().data()).isEqualTo(chunk.data()));
    }
}
