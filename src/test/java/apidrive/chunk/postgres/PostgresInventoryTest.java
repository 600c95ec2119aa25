package apidrive.chunk.postgres;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.puts;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import apidrive.chunk.ChunkStore;
import apidrive.chunk.ChunkStoreContract;
import apidrive.chunk.Inventory;
import apidrive.chunk.InventoryContract;
import apidrive.chunk.InventoryEntry;
import apidrive.chunk.Summary;
import apidrive.common.sql.Database;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PostgresInventoryTest extends InventoryContract {
    private TestDatabase database;
    private PostgresChunkStore store;

    @Override
    public ChunkStore emptyStore() {
        database = TestDatabase.withPartitions(NOON);
        store = new PostgresChunkStore(new Database(database.runner()), ChunkStoreContract.SLOTS, MONTH);
        store.createPartitionsAhead(NOON);
        return store;
    }

    @Override
    public Inventory inventory() {
        return new PostgresInventory(new Database(database.runner()));
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void a_sum_is_the_xor_of_postgres_uuid_hashes() {
        store.put(puts(chunk("a"), chunk("b")), MONTH.from(NOON));

        assertThat(inventory().summaries(List.of(IdPrefix.ALL), 0, NOON))
                .extracting(Summary::sum)
                .containsExactly(database.number("SELECT uuid_hash_extended('" + chunk("a").id()
                        + "', 0) # uuid_hash_extended('" + chunk("b").id() + "', 0)"));
    }

    @Test
    void releases_chunks_whose_bytes_are_misplaced_or_missing() {
        store.put(puts(chunk("here"), chunk("elsewhere"), chunk("lost")), MONTH.from(NOON));
        store.createPartitionsAhead(NOON.plus(Duration.ofDays(2)));
        store.put(puts(chunk("later"), chunk("nowhere")), MONTH.from(NOON.plus(Duration.ofDays(2))));
        database.execute("UPDATE apidrive.chunk SET expiry_partition = 1 + expiry_partition WHERE id = '"
                + chunk("elsewhere").id() + "'");
        database.execute("UPDATE apidrive.chunk SET expiry_partition = 1000000 WHERE id = '" + chunk("nowhere").id()
                + "'");
        database.execute("DELETE FROM apidrive.chunk_data WHERE id = '" + chunk("lost").id() + "'");
        List<ChunkId> ids = List.of(chunk("here").id(), chunk("elsewhere").id(), chunk("lost").id(),
                chunk("later").id(),
                chunk("nowhere").id());

        assertThat(inventory().release(inventory().find(ids, NOON))).isEqualTo(5);
        assertThat(new DeferredDeletes(new Database(database.runner())).delete(5)).isEqualTo(5);
        assertThat(database.number("SELECT count(*) FROM apidrive.chunk_data")).isZero();
        assertThat(database.number("SELECT used FROM apidrive_view.slots")).isZero();
    }

    @Test
    void a_damaged_chunk_is_unlisted_but_can_be_released() {
        store.put(puts(chunk("hurt"), chunk("sound")), MONTH.from(NOON));
        database.execute("UPDATE apidrive.chunk SET damaged_at = now() WHERE id = '" + chunk("hurt").id() + "'");
        List<IdPrefix> all = List.of(IdPrefix.ALL);
        InventoryEntry sound = new InventoryEntry(chunk("sound").id(), 3, NOON.plus(MONTH.lifetime()));

        assertThat(inventory().list(all, new ChunkId(new UUID(0, 0)), 10, NOON)).containsExactly(sound);
        assertThat(inventory().find(List.of(chunk("hurt").id(), sound.id()), NOON)).containsExactly(sound);
        assertThat(inventory().summaries(all, 0, NOON)).extracting(Summary::count)
                .containsExactly(1L);
        assertThat(inventory()
                .release(List.of(new InventoryEntry(chunk("hurt").id(), 3, sound.leasedUntil())))).isEqualTo(1);
    }
}
