package apidrive.chunk;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.peerCopy;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.chunk.postgres.PostgresInventory;
import apidrive.chunk.postgres.PostgresReleases;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import apidrive.testing.Rounds;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Copies and releases that peers send may be late, repeated and in any order. */
class MessageOrderTest {
    private static final int CHUNKS = 12;
    private static final int OBJECTS = 10;
    private static final int ALL = 1_000;

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final TestDatabase tenant = TestDatabase.withPartitions(NOON);
    private final Database database = new Database(tenant.runner());
    private final PostgresChunkStore store = new PostgresChunkStore(database, ALL, MONTH);
    private final Inventory inventory = new PostgresInventory(database);
    private final Releases releases = new PostgresReleases(database);

    @AfterEach
    void close() {
        tenant.close();
    }

    @Test
    void any_order_leaves_exactly_the_chunks_of_live_objects() {
        System.out.println("MessageOrderTest -Dseed=" + seed);
        store.createPartitionsAhead(NOON);
        for (int round = 0; round < Rounds.of(3, 20); round++) {
            int number = round;
            List<Chunk> chunks = IntStream.range(0, CHUNKS)
                    .mapToObj(i -> chunk("round " + number + " chunk " + i)).toList();
            Map<ChunkId, Set<UUID>> kept = new HashMap<>();
            List<Runnable> messages = new ArrayList<>();
            for (int object = 0; object < OBJECTS; object++) {
                UUID pin = new UUID(round + 1, object);
                boolean isDeleted = random.nextBoolean();
                for (Chunk one : chunks.subList(random.nextInt(CHUNKS / 2), CHUNKS / 2 + random.nextInt(CHUNKS / 2))) {
                    messages.add(() ->
                            store.put(List.of(peerCopy(one, 3, Instant.EPOCH, Set.of(pin))), MONTH.from(NOON)));
                    if (!isDeleted) {
                        kept.computeIfAbsent(one.id(), _ -> new HashSet<>()).add(pin);
                    }
                }
                if (isDeleted) {
                    messages.add(() -> releases.add(List.of(pin), NOON));
                }
            }
            IntStream.range(0, OBJECTS).forEach(_ -> messages.add(this::deleteReleased));
            messages.addAll(List.copyOf(messages));
            Collections.shuffle(messages, random);
            messages.forEach(Runnable::run);
            deleteReleased();

            List<ChunkId> ids = chunks.stream().map(Chunk::id).toList();
            assertThat(inventory.pins(ids, new UUID(0, 0), ALL)).as("round %d of seed %d", round, seed)
                    .isEqualTo(kept);
            assertThat(inventory.find(ids, NOON)).extracting(InventoryEntry::id)
                    .containsExactlyInAnyOrderElementsOf(kept.keySet());
        }
        assertThat(tenant.number(TestDatabase.SLOT_MISMATCH)).isZero();
        assertThat(tenant.number("SELECT count(*) FROM apidrive.chunk"))
                .isEqualTo(inventory.list(List.of(IdPrefix.ALL), ChunkId.LOWEST, 100 * ALL, NOON).size());
    }

    private void deleteReleased() {
        tenant.execute("UPDATE apidrive.released_pin SET search_at = '2026-01-01', is_settled = false");
        releases.due(NOON, ALL).forEach(pin -> releases.free(pin, ALL, NOON));
    }
}
