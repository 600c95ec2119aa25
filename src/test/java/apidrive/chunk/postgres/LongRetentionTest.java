package apidrive.chunk.postgres;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.get;
import static apidrive.chunk.ChunkStoreContract.puts;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import apidrive.chunk.ChunkStore;
import apidrive.chunk.Put;
import apidrive.chunk.Releases;
import apidrive.common.sql.Database;
import apidrive.testing.Rounds;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Objects survive a year of other activity on their node, without being read or renewed. */
@Timeout(value = 2, unit = TimeUnit.HOURS)  // for apidrive-test.thorough
class LongRetentionTest {
    private static final int OBJECTS = Rounds.of(5_000, 200_000);
    private static final int DAYS = 365;
    private static final int STEP = Rounds.of(5, 1);  // days

    @Test
    void objects_survive_while_other_chunks_come_and_go() {
        try (TestDatabase tenant = TestDatabase.withPartitions(NOON)) {
            Database database = new Database(tenant.runner());
            PostgresChunkStore store = new PostgresChunkStore(database, 2L * OBJECTS, MONTH);
            Releases releases = new PostgresReleases(database);
            DeferredDeletes deferredDeletes = new DeferredDeletes(database);
            store.createPartitionsAhead(NOON);
            for (int from = 0; from < OBJECTS; from += ChunkStore.MAX_PUT) {
                store.put(IntStream.range(from, Math.min(OBJECTS, from + ChunkStore.MAX_PUT))
                        .mapToObj(i -> object(i, 1)).toList(), MONTH.from(NOON));
            }

            Instant now = NOON;
            for (int day = STEP; day <= DAYS; day += STEP) {
                now = now.plus(Duration.ofDays(STEP));
                store.createPartitionsAhead(now);
                store.put(puts(chunk("single chunk " + day), chunk("object " + day)), MONTH.from(now));
                store.put(List.of(object(day, 2), object(OBJECTS + day, 2)), MONTH.from(now));
                releases.add(List.of(new UUID(2, day), new UUID(2, OBJECTS + day)), now);
                for (UUID pin : releases.due(now, 10)) {
                    releases.free(pin, 10, now);
                }
                while (store.sweep(now)) {
                    assertThat(store.slots().used()).isNotNegative();
                }
                deferredDeletes.delete(100);
            }

            assertThat(tenant.number("SELECT count(*) FROM apidrive.chunk WHERE is_pinned")).isEqualTo(OBJECTS);
            assertThat(tenant.number("SELECT count(*) FROM apidrive.chunk JOIN apidrive.chunk_data USING (id, "
                    + "expiry_partition) WHERE is_pinned"))
                    .isEqualTo(OBJECTS);
            assertThat(tenant.number(TestDatabase.SLOT_MISMATCH)).isZero();
            assertThat(tenant.number("SELECT count(*) FROM apidrive.chunk")).as("single chunks of the last month")
                    .isBetween(OBJECTS + 30L / STEP - 1, OBJECTS + 30L / STEP + 3);
            Random random = new Random(3);
            for (int i = 0; i < 1_000; i++) {
                Put some = object(random.nextInt(OBJECTS), 1);
                assertThat(get(store, some.chunk().id(), now).orElseThrow().chunk().data())
                        .isEqualTo(some.chunk().data());
            }
        }
    }

    private static Put object(int number, int pin) {
        return Put.pinned(chunk("object " + number), 3, List.of(), new UUID(pin, number), Optional.empty());
    }
}
