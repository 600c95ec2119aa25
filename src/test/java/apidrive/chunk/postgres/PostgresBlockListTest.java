package apidrive.chunk.postgres;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.get;
import static apidrive.chunk.ChunkStoreContract.puts;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.chunk.BlockList;
import apidrive.chunk.BlockListContract;
import apidrive.chunk.Put;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PostgresBlockListTest extends BlockListContract {
    private static final Chunk BLOCKED = chunk("blocked");
    private static final Chunk OTHER = chunk("other");
    private static final Instant TOMORROW = NOON.plus(PostgresBlockList.GRACE_PERIOD);

    private final TestDatabase tenant = TestDatabase.withPartitions(NOON);
    private final Database database = new Database(tenant.runner());
    private final PostgresBlockList blocks = new PostgresBlockList(database);
    private final PostgresChunkStore store = new PostgresChunkStore(database, 100, MONTH);

    @Override
    public BlockList emptyList() {
        return blocks;
    }

    @AfterEach
    void close() {
        tenant.close();
    }

    @Test
    void deletes_only_blocked_bytes_after_a_day() {
        store.createPartitionsAhead(NOON);
        store.put(puts(BLOCKED, OTHER), MONTH.from(NOON));
        blocks.change(BLOCKED.id(), true, NOON);

        blocks.step(TOMORROW.minusSeconds(1));
        assertThat(tenant.number("SELECT count(*) FROM apidrive.chunk_data")).isEqualTo(2);
        blocks.step(TOMORROW);
        assertThat(tenant.number("SELECT count(*) FROM apidrive.chunk_data")).isOne();
        assertThat(get(store, OTHER.id(), NOON)).isPresent();
        assertThat(tenant.number("SELECT count(*) FROM apidrive_view.blocks WHERE NOT has_bytes")).isOne();
    }

    @Test
    void loses_nothing_when_a_chunk_is_unblocked_within_a_day() {
        store.createPartitionsAhead(NOON);
        store.put(puts(BLOCKED), MONTH.from(NOON));
        blocks.change(BLOCKED.id(), true, NOON);
        blocks.change(BLOCKED.id(), false, TOMORROW.minusSeconds(1));
        blocks.step(TOMORROW.plusSeconds(60));

        assertThat(get(store, BLOCKED.id(), NOON)).isPresent();
    }

    @Test
    void pins_survive_blocking_and_storing_a_chunk_again() {
        UUID pin = new UUID(1, 1);
        store.createPartitionsAhead(NOON);
        store.put(List.of(Put.pinned(BLOCKED, 3, List.of(), pin, Optional.empty())), MONTH.from(NOON));
        blocks.change(BLOCKED.id(), true, NOON);
        blocks.step(TOMORROW);
        blocks.change(BLOCKED.id(), false, TOMORROW);
        store.put(puts(BLOCKED), MONTH.from(TOMORROW));

        assertThat(get(store, BLOCKED.id(), TOMORROW)).isPresent();
        assertThat(new PostgresInventory(database).pins(List.of(BLOCKED.id()), new UUID(0, 0), 9))
                .containsEntry(BLOCKED.id(), Set.of(pin));
    }

    @Test
    void learns_what_another_war_on_the_same_database_blocked() {
        PostgresBlockList other = new PostgresBlockList(database);
        blocks.change(BLOCKED.id(), true, NOON);
        other.step(NOON);

        assertThat(other.isBlocked(BLOCKED.id())).isTrue();
    }
}
