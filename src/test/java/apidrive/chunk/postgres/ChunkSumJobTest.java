package apidrive.chunk.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import apidrive.chunk.Summary;
import apidrive.common.job.Background;
import apidrive.common.sql.Database;
import apidrive.common.wire.IdPrefix;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ChunkSumJobTest {
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");
    private static final int CHUNKS = 5_000;
    private static final int STEPS_PER_PASS = 10;
    private static final String INSERT = """
            INSERT INTO apidrive.chunk (id, stored_at, leased_until, expiry_partition, size, digest, is_pinned, pins)
            SELECT md5(i::text)::uuid, now(), 'epoch', 0, 1, sha256(''), true, i FROM generate_series(%d, %d) AS i""";
    private static final String FROM_ROWS = """
            SELECT concat_ws(' ', apidrive.id_prefix(id) >> %d, copies, count(*),
                             apidrive.bit_xor(uuid_hash_extended(id, pins)))
              FROM apidrive.chunk WHERE damaged_at IS NULL GROUP BY apidrive.id_prefix(id) >> %1$d, copies""";

    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private final ChunkSumJob job = new ChunkSumJob(runner, new Random(1));

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void summaries_match_the_rows_before_and_after_each_step() {
        for (String change : List.of(INSERT.formatted(1, CHUNKS),
                "UPDATE apidrive.chunk SET copies = 5 WHERE pins % 3 = 0",
                "UPDATE apidrive.chunk SET damaged_at = now() WHERE pins % 5 = 0",
                "UPDATE apidrive.chunk SET pins = pins + 1 WHERE pins % 7 = 0",
                "DELETE FROM apidrive.chunk WHERE pins % 4 = 0",
                "UPDATE apidrive.chunk SET damaged_at = NULL",
                "DELETE FROM apidrive.chunk")) {
            database.execute(change);
            assertSummariesMatchRows();
            job.step(NOON);
            assertSummariesMatchRows();
        }
    }

    @Test
    void renewing_a_lease_records_no_change() {
        database.execute(INSERT.formatted(1, 10));
        job.step(NOON);

        database.execute("UPDATE apidrive.chunk SET leased_until = now(), copies = copies");

        assertThat(database.number("SELECT count(*) FROM apidrive.chunk_change")).isZero();
    }

    @Test
    void corrects_the_sums_of_rows_that_vanished_without_a_trigger() {
        database.execute(INSERT.formatted(1, CHUNKS));
        database.execute("""
                ALTER TABLE apidrive.chunk DISABLE TRIGGER record_delete;
                DELETE FROM apidrive.chunk WHERE pins % 2 = 0""");

        runPass();

        assertSummariesMatchRows();
    }

    @Test
    void corrects_coarse_and_fine_sums_that_were_lost() {
        database.execute(INSERT.formatted(1, CHUNKS));
        runPass();
        database.execute("DELETE FROM apidrive.chunk_sum WHERE checksum % 3 = 0");

        runPass();
        runPass();

        assertSummariesMatchRows();
    }

    @Test
    void sums_stay_right_while_two_jobs_and_a_writer_run() {
        CompletableFuture<Void> writer = Background.run(() -> {
            for (int first = 0; first < CHUNKS; first += 50) {
                database.execute(INSERT.formatted(first, first + 49));
            }
        });
        CompletableFuture<Void> other = CompletableFuture.runAsync(
                () -> stepUntilDone(new ChunkSumJob(runner, new Random(1)), writer), task -> new Thread(task).start());

        stepUntilDone(job, writer);

        writer.join();
        other.join();
        assertSummariesMatchRows();
    }

    private void runPass() {
        for (int step = 0; step < STEPS_PER_PASS; step++) {
            job.step(NOON);
        }
    }

    private static void stepUntilDone(ChunkSumJob job, CompletableFuture<Void> writer) {
        for (int step = 0; step < 1_000 && !writer.isDone(); step++) {
            job.step(NOON);
        }
    }

    private void assertSummariesMatchRows() {
        for (int bits : List.of(0, ChunkSumJob.COARSE_BITS, 12, Summary.FINE_BITS)) {
            List<String> summaries = new PostgresInventory(runner).summaries(List.of(IdPrefix.ALL), bits, NOON)
                    .stream().map(one -> one.prefix().value() + " " + one.copies() + " " + one.count() + " "
                            + one.sum()).sorted().toList();
            assertThat(summaries).as("%d bits", bits).isEqualTo(
                    database.texts(FROM_ROWS.formatted(Summary.FINE_BITS - bits)).stream().sorted().toList());
        }
    }
}
