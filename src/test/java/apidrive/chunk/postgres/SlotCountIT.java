package apidrive.chunk.postgres;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import apidrive.chunk.ChunkStoreContract;
import apidrive.chunk.Put;
import apidrive.chunk.PutResult;
import apidrive.chunk.Releases;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Two WARs store, pin, release, renew and sweep on one database while weeks pass. No leased chunk is lost, and in
 * every snapshot the count equals the room of the chunks.
 */
class SlotCountIT {
    private static final int SLOTS = 1_200;  // so few that some writes hit the limit
    private static final int CHUNKS = 1_600;
    private static final int PINS = 30;  // at a time
    private static final int DAYS = 50;

    private final TestDatabase database = TestDatabase.migrated();
    private final AtomicInteger day = new AtomicInteger();
    private final AtomicInteger pins = new AtomicInteger();
    private final Map<ChunkId, Instant> promised = new ConcurrentHashMap<>();

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void the_count_stays_exact_and_no_leased_chunk_is_lost() throws Exception {
        List<PostgresChunkStore> wars = List.of(war(), war());
        wars.get(0).createPartitionsAhead(NOON);
        ExecutorService executor = Executors.newCachedThreadPool();
        List<Future<?>> running = new ArrayList<>();
        for (int worker = 0; worker < 6; worker++) {
            PostgresChunkStore war = wars.get(worker % 2);
            Random random = new Random(worker);
            running.add(executor.submit(whileDaysPass(() -> use(war, random))));
        }
        for (PostgresChunkStore war : wars) {
            running.add(executor.submit(whileDaysPass(() -> war.sweep(now()))));
        }
        Random ofPins = new Random(6);
        running.add(executor.submit(whileDaysPass(() -> pinAndRelease(wars.get(0), ofPins))));
        AtomicInteger checks = new AtomicInteger();
        running.add(executor.submit(whileDaysPass(() -> {
            assertThat(database.number(TestDatabase.SLOT_MISMATCH)).isZero();
            assertThat(wars.get(1).slots().used()).isLessThanOrEqualTo(SLOTS);
            return checks.incrementAndGet();
        })));
        for (; day.get() < DAYS; day.incrementAndGet()) {
            for (int batch = 0; batch < 4; batch++) {
                use(wars.get(batch % 2), new Random(1_000L * day.get() + batch));
            }
        }
        for (Future<?> one : running) {
            one.get();
        }
        executor.shutdown();
        while (wars.get(0).sweep(now())) {
            assertThat(database.number(TestDatabase.SLOT_MISMATCH)).isZero();
        }

        assertThat(checks).hasPositiveValue();
        promised.forEach((id, until) -> {
            if (until.isAfter(now())) {
                assertThat(get(wars.get(1), id, now())).as("%s, promised until %s", id, until).isPresent();
            }
        });
        assertThat(wars.get(0).slots().used()).isBetween(1L, (long) SLOTS);
    }

    /** Stores a few of the chunks again and renews others; records the leases that the store confirms. */
    private int use(PostgresChunkStore war, Random random) {
        Instant now = now();
        List<Chunk> some = IntStream.range(0, 1 + random.nextInt(24))
                .mapToObj(_ -> chunk("chunk " + random.nextInt(CHUNKS))).toList();
        List<PutResult> results = war.put(ChunkStoreContract.puts(some), MONTH.from(now));
        for (int i = 0; i < some.size(); i++) {
            if (results.get(i).refusal().isEmpty()) {
                promise(some.get(i).id(), results.get(i).leasedUntil());
            }
        }
        List<ChunkId> others = IntStream.range(0, 8)
                .mapToObj(_ -> chunk("chunk " + random.nextInt(CHUNKS)).id()).toList();
        war.renew(others, MONTH.from(now), false).forEach(this::promise);
        return results.size();
    }

    /** Stores a few of the chunks with a new pin, and releases the pin that is {@link #PINS} older. */
    private Releases.Freed pinAndRelease(PostgresChunkStore war, Random random) {
        int number = pins.incrementAndGet();
        war.put(random.ints(12, 0, CHUNKS).mapToObj(i -> Put.pinned(chunk("chunk " + i), 3, List.of(),
                new UUID(1, number), Optional.empty())).toList(), MONTH.from(now()));
        return new PostgresReleases(new Database(database.runner())).free(new UUID(1, number - PINS), CHUNKS, now());
    }

    private void promise(ChunkId id, Instant until) {
        promised.merge(id, until, (one, other) -> one.isAfter(other) ? one : other);
    }

    private Callable<Void> whileDaysPass(Callable<?> work) {
        return () -> {
            while (day.get() < DAYS) {
                work.call();
            }
            return null;
        };
    }

    private Instant now() {
        return NOON.plus(Duration.ofDays(day.get()));
    }

    private PostgresChunkStore war() {
        return new PostgresChunkStore(new Database(database.runner()), SLOTS, MONTH);
    }
}
