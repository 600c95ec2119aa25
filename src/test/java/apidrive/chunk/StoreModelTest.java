package apidrive.chunk;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.peerCopy;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.chunk.postgres.DeferredDeletes;
import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.chunk.postgres.PostgresInventory;
import apidrive.chunk.postgres.PostgresReleases;
import apidrive.cluster.replication.MemoryHealQueue;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import apidrive.common.wire.NodeId;
import apidrive.testing.Rounds;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

/**
 * Random operations have the same results in PostgreSQL as in the simple in-memory store. The test does not sweep,
 * because the two stores free expired chunks at different times.
 */
class StoreModelTest {
    private static final int STEPS = Rounds.of(150, 500);
    private static final int CHUNKS = 80;
    private static final int SLOTS = 25;  // so that some writes hit the limit
    private static final int OBJECTS = 12;  // pins in use; one is replaced after this many steps
    private static final int ALL = 1_000;
    private static final ChunkId FIRST = new ChunkId(new UUID(0, 0));
    private static final String WRONG_MARKS = """
            SELECT count(*) FROM apidrive.chunk
            WHERE is_pinned <> EXISTS (SELECT FROM apidrive.pin WHERE pin.chunk = chunk.id)""";
    private static final String DATA_MISMATCH = """
            SELECT (SELECT count(*) FROM apidrive.chunk_data) - (SELECT count(*) FROM apidrive.chunk)
                 - (SELECT count(*) FROM apidrive.deferred_delete)""";

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final MemoryHealQueue heals = new MemoryHealQueue();
    private final MemoryChunkStore model = new MemoryChunkStore(SLOTS, heals);
    private final List<NodeId> nodes = IntStream.range(0, 4).mapToObj(i -> new NodeId(new UUID(i, i))).toList();
    private int steps;

    @Test
    void postgres_behaves_like_the_in_memory_model() {
        System.out.println("StoreModelTest -Dseed=" + seed);
        try (TestDatabase database = TestDatabase.migrated()) {
            Database runner = new Database(database.runner());
            PostgresChunkStore store = new PostgresChunkStore(runner, SLOTS, MONTH);
            Inventory inventory = new PostgresInventory(runner);
            Releases releases = new PostgresReleases(runner);
            DeferredDeletes deferredDeletes = new DeferredDeletes(runner);
            Instant now = NOON;
            for (int step = 0; step < STEPS; step++) {
                store.createPartitionsAhead(now);
                steps++;
                if (random.nextInt(3) == 0) {
                    stepOfPins(inventory, releases, now, "step " + step + " of seed " + seed);
                } else {
                    step(store, inventory, deferredDeletes, now, "step " + step + " of seed " + seed);
                }
                if (step % 20 == 0) {
                    assertThat(database.number(TestDatabase.SLOT_MISMATCH)).isZero();
                    assertThat(database.number(WRONG_MARKS)).isZero();
                    assertThat(database.number(DATA_MISMATCH)).isZero();
                }
                now = now.plus(Duration.ofMinutes(random.nextInt(300)));
            }
        }
    }

    private void step(ChunkStore store, Inventory inventory, DeferredDeletes deferredDeletes, Instant now,
            String step) {
        Lease.Term term = MONTH.from(now);
        switch (random.nextInt(9)) {
            case 0, 1, 2, 3 -> {
                List<Put> puts = IntStream.range(0, 1 + random.nextInt(12)).mapToObj(_ -> put(now)).toList();
                assertThat(store.put(puts, term)).as(step).isEqualTo(model.put(puts, term));
            }
            case 4 -> {
                Set<ChunkId> ids = someIds();
                assertThat(store.renew(ids, term, false)).as(step).isEqualTo(model.renew(ids, term, false));
            }
            case 5 -> {
                List<InventoryEntry> leases = someIds().stream()
                        .map(id -> new InventoryEntry(id, copies(), lease(now))).toList();
                inventory.merge(leases, now);
                model.merge(leases, now);
            }
            case 6 -> {
                List<InventoryEntry> some = model.find(someIds(), now).stream()
                        .map(held -> random.nextInt(4) > 0 ? held
                        : new InventoryEntry(held.id(), copies(),
                                held.leasedUntil().plusMillis(random.nextInt(2)))).toList();
                assertThat(inventory.release(some)).as(step).isEqualTo(model.release(some));
            }
            case 7 -> deferredDeletes.delete(1 + random.nextInt(9));
            default -> compareGet(store, now, step);
        }
        compareLists(inventory, now, step);
        assertThat(store.slots()).as(step).isEqualTo(model.slots());
    }

    private void stepOfPins(Inventory inventory, Releases releases, Instant now, String step) {
        switch (random.nextInt(3)) {
            case 0 -> {
                Map<ChunkId, Set<UUID>> newPins = new HashMap<>();
                someIds().forEach(id -> newPins.put(id, pins()));
                assertThat(inventory.pin(newPins)).as(step).isEqualTo(model.pin(newPins));
            }
            case 1 -> {
                List<UUID> pins = List.of(pin());
                releases.add(pins, now);
                model.releases().add(pins, now);
            }
            default -> {
                List<UUID> due = releases.due(now, ALL);
                assertThat(due).as(step).containsExactlyInAnyOrderElementsOf(model.releases().due(now, ALL));
                int limit = 1 + random.nextInt(30);
                due.forEach(pin -> assertThat(releases.free(pin, limit, now)).as(step)
                        .isEqualTo(model.releases().free(pin, limit, now)));
                assertThat(releases.purge(now, ALL)).as(step).isEqualTo(model.releases().purge(now, ALL));
            }
        }
        compareLists(inventory, now, step);
    }

    private void compareGet(ChunkStore store, Instant now, String step) {
        Set<ChunkId> ids = someIds();
        Map<ChunkId, Instant> expected = new HashMap<>();
        model.get(ids, now).forEach((id, result) -> expected.put(id, result.stored().leasedUntil()));
        Map<ChunkId, Instant> found = new HashMap<>();
        store.get(ids, now).forEach((id, result) -> found.put(id, result.orThrow(id).leasedUntil()));
        assertThat(found).as(step).isEqualTo(expected);
    }

    private void compareLists(Inventory inventory, Instant now, String step) {
        int bits = random.nextInt(5);
        Set<IdPrefix> within = random.longs(1 + random.nextInt(6), 0, 1L << bits)
                .mapToObj(value -> new IdPrefix(bits, value))
                .collect(Collectors.toSet());
        ChunkId after = random.nextBoolean() ? FIRST : someIds().iterator().next();
        int limit = 1 + random.nextInt(40);
        assertThat(inventory.list(within, after, limit, now)).as(step)
                .isEqualTo(model.list(within, after, limit, now));
        Set<ChunkId> some = someIds();
        assertThat(inventory.pins(some, FIRST.uuid(), ALL)).as(step).isEqualTo(model.pins(some, FIRST.uuid(), ALL));
        int finer = bits + random.nextInt(12);
        assertThat(inventory.summaries(within, finer, now)).as(step)
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("sum")
                .isEqualTo(model.summaries(within, finer, now));
    }

    private Put put(Instant now) {
        Chunk chunk = ChunkStoreContract.chunk("chunk " + random.nextInt(CHUNKS));
        return switch (random.nextInt(4)) {
            case 0 -> Put.leased(chunk, copies(), nodes.subList(0, random.nextInt(4)));
            case 1 -> Put.pinned(chunk, copies(), nodes.subList(0, random.nextInt(4)), pin(), Optional.empty());
            case 2 -> peerCopy(chunk, copies(), lease(now), pins());
            default -> peerCopy(chunk, copies(), lease(now), Set.of());
        };
    }

    private Set<UUID> pins() {
        return IntStream.range(0, 1 + random.nextInt(3)).mapToObj(_ -> pin()).collect(Collectors.toSet());
    }

    private UUID pin() {
        return new UUID(1, steps / OBJECTS + random.nextInt(OBJECTS));
    }

    private int copies() {
        return 1 + random.nextInt(Put.MAX_COPIES);
    }

    /** Returns a random end of a lease, from a day ago to beyond the maximum. */
    private Instant lease(Instant now) {
        return now.plus(Duration.ofMinutes(random.nextInt(-1_440, 50_000)));
    }

    private Set<ChunkId> someIds() {
        return random.ints(1 + random.nextInt(12), 0, CHUNKS)
                .mapToObj(i -> ChunkStoreContract.chunk("chunk " + i).id())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
