package apidrive.cluster.repair;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.puts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

import apidrive.chunk.Put;
import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.cluster.replication.MemoryHealQueue;
import apidrive.cluster.replication.SmallNetwork;
import apidrive.common.batch.Throttle;
import apidrive.common.sql.Database;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.testing.PageFiles;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scrub on PostgreSQL. */
class ScrubJobTest {
    private static final Instant LATER = NOON.plusSeconds(60);
    /** Each stays in its row, so that they fill several pages. */
    private static final List<Chunk> PINNED =
            IntStream.range(0, 30).mapToObj(number -> chunk("%1500d".formatted(number))).toList();
    private static final Chunk LEASED = chunk("leased");

    private final TestDatabase tenant = TestDatabase.withPartitions(NOON);
    private final Database database = new Database(tenant.runner());
    private final PostgresChunkStore store = new PostgresChunkStore(database, 10_000, MONTH);
    private final ScrubCursor cursor = new ScrubCursor(database);
    private final MemoryHealQueue queue = new MemoryHealQueue();
    private final List<ChunkId> read = new ArrayList<>();

    @BeforeEach
    void fill() {
        PINNED.forEach(this::pin);
        store.put(puts(LEASED), MONTH.from(NOON));
    }

    @AfterEach
    void close() {
        tenant.close();
    }

    @Test
    void reads_each_chunk_once_in_physical_order_despite_restarts() {
        tenant.execute("UPDATE apidrive.table_part SET capacity = 1");
        store.pinnedParts().step(NOON);
        Chunk inSecondPart = chunk("second part");
        pin(inSecondPart);

        finishPass(LATER);

        List<Chunk> expected = new ArrayList<>(PINNED);
        expected.addAll(List.of(inSecondPart, LEASED));
        assertThat(read).isEqualTo(expected.stream().map(Chunk::id).toList());
        assertThat(queue.backlog(LATER).hints()).isZero();
    }

    @Test
    void shows_chunks_as_checked_without_updating_their_rows() {
        List<String> versions = tenant.texts("SELECT xmin FROM apidrive.chunk ORDER BY id");

        finishPass(LATER);

        assertThat(tenant.texts("SELECT xmin FROM apidrive.chunk ORDER BY id")).isEqualTo(versions);
        store.put(puts(chunk("after the pass")), MONTH.from(LATER.plusSeconds(1)));
        assertThat(tenant.number("SELECT count(checked_at) FROM apidrive_view.chunks")).isEqualTo(PINNED.size() + 1);
    }

    @Test
    void begins_the_next_pass_when_it_is_due_or_requested() {
        finishPass(LATER);
        read.clear();
        finishPass(LATER.plus(ScrubJob.PASS).minusSeconds(1));
        assertThat(read).isEmpty();

        finishPass(LATER.plus(ScrubJob.PASS));
        assertThat(read).hasSize(PINNED.size() + 1);

        restartedJob().requestPass();
        finishPass(LATER.plus(ScrubJob.PASS).plusSeconds(1));
        assertThat(read).hasSize(2 * (PINNED.size() + 1));
    }

    @Test
    void waits_only_while_it_is_ahead_of_its_schedule() {
        assertThat(restartedJob().step(LATER)).isPositive();
        assertThat(restartedJob().step(LATER.plus(ScrubJob.PASS).minus(Duration.ofDays(1)))).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE apidrive.chunk_data SET data = set_byte(data, 1, 0) WHERE id = ?",
        "DELETE FROM apidrive.chunk_data WHERE id = ?",
        "UPDATE apidrive.chunk SET expiry_partition = 9999 WHERE id = ?"})
    void reports_wrong_or_missing_bytes_once(String damage) {
        ChunkId id = PINNED.get(7).id();
        tenant.update(damage, id.uuid());

        finishPass(LATER);
        finishPass(LATER.plus(ScrubJob.PASS));

        assertThat(tenant.texts("SELECT id FROM apidrive.chunk WHERE damaged_at IS NOT NULL"))
                .containsExactly(id.toString());
        assertThat(queue.backlog(LATER).hints()).isOne();
        assertThat(read).containsOnlyOnce(id);
    }

    @ParameterizedTest
    @ValueSource(strings = {"chunk", "chunk_pkey", "chunk_data_0", "chunk_data_0_pkey"})
    void reports_the_chunks_of_a_damaged_page_and_goes_on(String relation) throws IOException {
        Database superuser = new Database(tenant.superuser());
        superuser.update("CREATE EXTENSION pg_buffercache");
        await().until(() -> superuser.first("SELECT FROM pg_buffercache_evict_relation(?::regclass) "
                + "WHERE buffers_skipped = 0", _ -> true, "apidrive." + relation).isPresent());
        PageFiles.flipBit(superuser, "apidrive." + relation);

        finishPass(LATER);

        assertThat(read).containsAll(PINNED.stream().map(Chunk::id).toList()).contains(LEASED.id());
        assertThat(queue.backlog(LATER).hints()).isPositive();
    }

    private void pin(Chunk chunk) {
        store.put(List.of(Put.pinned(chunk, 3, List.of(), new UUID(1, 1), Optional.empty())), MONTH.from(NOON));
    }

    private void finishPass(Instant now) {
        int steps = 0;
        do {
            assertThat(steps++).as("a pass comes to an end").isLessThan(100);
            restartedJob().step(now);
        } while (!cursor.read().orElseThrow().isFinished());
    }

    private ScrubJob restartedJob() {
        return new ScrubJob(new SmallNetwork(), (ids, now) -> {
            read.addAll(ids);
            return store.get(ids, now);
        }, queue, new Throttle(1e9, () -> 0), cursor);
    }
}
