package apidrive.chunk;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.get;
import static apidrive.chunk.ChunkStoreContract.peerCopy;
import static apidrive.chunk.ChunkStoreContract.puts;
import static apidrive.common.problem.Problem.CHUNK_DAMAGED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.chunk.postgres.PostgresInventory;
import apidrive.common.health.Result;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.DamageWatch;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.testing.PageFiles;
import apidrive.testing.TestDatabase;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node never serves a chunk that was corrupted in PostgreSQL. */
class DamageTest {
    private static final Chunk DAMAGED = chunk("hurt");
    private static final Chunk INTACT = chunk("sound");
    /** Late enough that new leases fall into another expiry partition. */
    private static final Instant LATER = NOON.plus(Duration.ofDays(2));

    /** Ways to corrupt the rows of a chunk. */
    enum Damage {
        FLIPPED_BYTE("UPDATE apidrive.chunk_data SET data = set_byte(data, 1, get_byte(data, 1) # 1) WHERE id = '%s'"),
        TRUNCATED_BYTES("UPDATE apidrive.chunk_data SET data = substring(data FROM 1 FOR 2) WHERE id = '%s'"),
        ADDED_BYTE("UPDATE apidrive.chunk_data SET data = data || '\\x00' WHERE id = '%s'"),
        NO_BYTES("UPDATE apidrive.chunk_data SET data = '' WHERE id = '%s'"),
        TOO_MANY_BYTES("UPDATE apidrive.chunk_data SET data = convert_to(repeat('x', 65537), 'UTF8') WHERE id = '%s'"),
        MISSING_BYTES("DELETE FROM apidrive.chunk_data WHERE id = '%s'"),
        FLIPPED_DIGEST("UPDATE apidrive.chunk SET digest = set_byte(digest, 31, get_byte(digest, 31) # 1) WHERE id = "
                + "'%s'"),
        WRONG_SIZE("UPDATE apidrive.chunk SET size = size + 1 WHERE id = '%s'"),
        WRONG_EXPIRY_PARTITION("UPDATE apidrive.chunk SET expiry_partition = (SELECT min(expiry_partition) FROM "
                + "apidrive.expiry_partition) WHERE id = '%s'");

        private final String sql;

        Damage(String sql) {
            this.sql = sql;
        }
    }

    private TestDatabase database;
    private PostgresChunkStore store;

    @BeforeEach
    void start() {
        database = TestDatabase.withPartitions(NOON);
        store = new PostgresChunkStore(new Database(database.runner()), 10, MONTH);
        store.createPartitionsAhead(NOON);
        store.createPartitionsAhead(LATER);
        store.put(puts(DAMAGED, INTACT), MONTH.from(NOON));
    }

    @AfterEach
    void close() {
        database.close();
    }

    @ParameterizedTest
    @EnumSource
    void a_damaged_chunk_is_refused_until_stored_again(Damage damage) {
        database.execute(damage.sql.formatted(DAMAGED.id()));
        assertNeverServedUntilStoredAgain();
    }

    @ParameterizedTest
    @EnumSource
    void a_copy_repairs_damage_without_shortening_the_lease(Damage damage) {
        database.execute(damage.sql.formatted(DAMAGED.id()));
        assertDamaged(() -> get(store, DAMAGED.id(), LATER));
        PutResult repaired = store.put(List.of(peerCopy(DAMAGED, 5, LATER.plusSeconds(60), Set.of()),
                peerCopy(INTACT, 3, LATER.plusSeconds(60), Set.of())), MONTH.from(LATER)).get(0);

        assertThat(repaired).isEqualTo(PutResult.stored(NOON.plus(MONTH.lifetime())));
        StoredChunk found = get(store, DAMAGED.id(), LATER).orElseThrow();
        assertThat(found.chunk().data()).isEqualTo(DAMAGED.data());
        assertThat(found.copies()).isEqualTo(5);
        assertThat(found.leasedUntil()).isEqualTo(repaired.leasedUntil());
    }

    @Test
    void a_dropped_partition_damages_only_its_own_chunks() {
        store.put(puts(chunk("elsewhere")), MONTH.from(LATER));
        long expiryPartition = database.number("SELECT expiry_partition FROM apidrive.chunk WHERE id = '"
                + DAMAGED.id() + "'");
        database.execute("DROP TABLE apidrive.chunk_data_" + expiryPartition);

        assertThat(get(store, chunk("elsewhere").id(), LATER)).isPresent();
        store.put(puts(INTACT), MONTH.from(LATER));
        assertDamaged(() -> get(store, INTACT.id(), LATER));
        store.put(puts(INTACT), MONTH.from(LATER));
        assertNeverServedUntilStoredAgain();
    }

    @Test
    void serves_cached_chunks_and_counts_damage_of_uncached_ones() {
        SimpleMeterRegistry metrics = new SimpleMeterRegistry();
        try (ChunkService service = new ChunkService(store, new PostgresInventory(new Database(database.runner())),
                new MemoryBlockList(), () -> NOON, MONTH,
                new ChunkService.Limits(1, 64, Duration.ofSeconds(5), 1, 1, 64, 1_000_000), metrics)) {
            service.find(INTACT.id()).orElseThrow();
            database.execute("UPDATE apidrive.chunk_data SET data = '\\x00'");

            assertThat(service.find(INTACT.id()).orElseThrow().chunk().data()).isEqualTo(INTACT.data());
            assertDamaged(() -> service.find(DAMAGED.id()).orElseThrow());
            assertThat(metrics.get("apidrive.chunks.damaged").counter().count()).isEqualTo(1);
        }
    }

    @Test
    void a_damaged_chunk_does_not_fail_its_batch() {
        database.execute(Damage.FLIPPED_BYTE.sql.formatted(DAMAGED.id()));
        Map<ChunkId, GetResult> results = store.get(List.of(DAMAGED.id(), INTACT.id()), LATER);

        assertThat(results.get(DAMAGED.id()).refusal()).contains(CHUNK_DAMAGED);
        assertThat(results.get(INTACT.id()).stored().chunk().data()).isEqualTo(INTACT.data());
    }

    @Test
    void renewal_does_not_confirm_a_damaged_chunk() {
        database.execute("UPDATE apidrive.chunk_data SET data = '\\x00' WHERE id = '" + DAMAGED.id() + "'");
        assertDamaged(() -> get(store, DAMAGED.id(), NOON));

        assertThat(store.renew(List.of(DAMAGED.id(), INTACT.id()), MONTH.from(LATER), false))
                .containsOnlyKeys(INTACT.id());
    }

    @ParameterizedTest
    @ValueSource(strings = {"'apidrive.chunk'", "oid", "reltoastrelid",
        "(SELECT indexrelid FROM pg_index WHERE indrelid = reltoastrelid)"})
    void a_damaged_page_is_reported_and_its_chunks_are_refused(String relation) throws IOException {
        Chunk large = Chunk.of(new byte[60_000]);
        store.put(puts(large), MONTH.from(NOON));
        Database superuser = new Database(database.superuser());
        String name = superuser.first("SELECT " + relation + "::regclass::text FROM pg_class WHERE oid IN "
                + "(SELECT tableoid FROM apidrive.chunk_data)", row -> row.getString(1)).orElseThrow();
        superuser.update("CREATE EXTENSION pg_buffercache");
        await().until(() -> superuser.first("SELECT FROM pg_buffercache_evict_relation(?::regclass) "
                + "WHERE buffers_skipped = 0", _ -> true, name).isPresent());
        PageFiles.flipBit(superuser, name);
        ChunkPages pages = new ChunkPages(URI.create("http://node"));
        Database watched = new Database(database.runner()).withLimit(new DamageWatch(pages::recordDamage));
        PostgresChunkStore damaged = new PostgresChunkStore(watched, 10, MONTH);

        assertThat(damaged.get(List.of(large.id(), INTACT.id()), NOON).get(large.id()).refusal())
                .contains(CHUNK_DAMAGED);
        assertDamaged(() -> damaged.info(large.id(), NOON));
        assertThat(pages.check().result()).isEqualTo(Result.CRITICAL);
    }

    private void assertNeverServedUntilStoredAgain() {
        assertDamaged(() -> get(store, DAMAGED.id(), LATER));
        assertDamaged(() -> get(store, DAMAGED.id(), LATER));
        assertDamaged(() -> store.info(DAMAGED.id(), LATER));
        assertThat(database.number("SELECT count(*) FROM apidrive.chunk WHERE damaged_at IS NOT NULL")).isEqualTo(1);
        assertThat(get(store, INTACT.id(), LATER).orElseThrow().chunk().data()).isEqualTo(INTACT.data());

        PutResult repaired = store.put(puts(DAMAGED), MONTH.from(LATER)).get(0);
        assertThat(repaired.refusal()).isEmpty();
        assertThat(get(store, DAMAGED.id(), LATER).orElseThrow().chunk().data()).isEqualTo(DAMAGED.data());
        assertThat(store.info(DAMAGED.id(), LATER)).contains(
                new ChunkInfo(DAMAGED.id(), DAMAGED.digest(), DAMAGED.size(), Optional.of(repaired.leasedUntil())));
        assertThat(database.number("SELECT count(*) FROM apidrive.chunk WHERE damaged_at IS NOT NULL")).isZero();
        assertThat(database.number("SELECT used FROM apidrive_view.slots"))
                .isEqualTo(database.number("SELECT count(*) FROM apidrive.chunk"));
    }

    private static void assertDamaged(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(ProblemException.class,
                failure -> assertThat(failure.problem()).isEqualTo(CHUNK_DAMAGED));
    }
}
