package apidrive.chunk.postgres;

import java.time.Duration;
import java.time.Instant;
import java.util.Random;

import apidrive.chunk.Summary;
import apidrive.common.job.SleepingJob;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.IdPrefix;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the table {@code chunk_sum}: adds to it the rows that triggers have appended to {@code chunk_change}.
 *
 * <p>Rows can also vanish without a trigger, for example when a DBA zeroes a damaged page. So each step counts a few
 * chunks again, and corrects their sums. That covers a million chunks in three hours, and any number in eight days
 * in which the node is not idle.
 */
public final class ChunkSumJob implements SleepingJob {
    /** The length of the prefixes of the coarse sums, in bits. The schema fixes it, and the 16 of the fine ones. */
    static final int COARSE_BITS = 10;
    private static final Logger LOG = LoggerFactory.getLogger(ChunkSumJob.class);
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final int RANGES = 1 << Summary.FINE_BITS;
    private static final int FOLD_ROWS = 2_000;  // changes in a transaction: about 30 ms
    private static final int RECOUNT_ROWS = 1_000;  // chunks in a step; each may be a read from disk

    /** Sums are updated in key order, which avoids deadlocks between two processes on one database. */
    private static final String FOLD = """
            WITH folded AS (
                DELETE FROM apidrive.chunk_change
                 WHERE ctid = ANY (ARRAY(SELECT ctid FROM apidrive.chunk_change LIMIT ?))
                RETURNING prefix, copies, chunks, checksum),
            added AS (
                INSERT INTO apidrive.chunk_sum AS kept (bits, prefix, copies, chunks, checksum)
                SELECT bits, prefix >> (16 - bits) << (16 - bits), copies, sum(chunks), apidrive.bit_xor(checksum)
                  FROM folded CROSS JOIN (VALUES (10), (16)) AS lengths (bits)
                 GROUP BY 1, 2, 3 ORDER BY 1, 2, 3
                    ON CONFLICT (bits, prefix, copies) DO UPDATE
                   SET chunks = kept.chunks + EXCLUDED.chunks, checksum = kept.checksum # EXCLUDED.checksum)
            SELECT count(*) FROM folded""";
    private static final String LAST_RANGE =
            "SELECT apidrive.id_prefix(id) FROM apidrive.chunk WHERE id >= ? ORDER BY id OFFSET ? LIMIT 1";
    /** One snapshot has the chunks and their sums, so the difference is right whatever commits meanwhile. */
    private static final String CORRECT = """
            INSERT INTO apidrive.chunk_change (prefix, copies, chunks, checksum)
            SELECT prefix, copies, sum(chunks), apidrive.bit_xor(checksum)
              FROM (SELECT apidrive.id_prefix(id), copies, 1, uuid_hash_extended(id, pins) FROM apidrive.chunk
                     WHERE id BETWEEN ? AND ? AND damaged_at IS NULL
                     UNION ALL
                    SELECT prefix, copies, -chunks, checksum FROM apidrive.chunk_sum
                     WHERE bits = 16 AND prefix BETWEEN ? AND ?
                     UNION ALL
                    SELECT prefix, copies, -chunks, checksum FROM apidrive.chunk_change
                     WHERE prefix BETWEEN ? AND ?) AS parts (prefix, copies, chunks, checksum)
             GROUP BY 1, 2
            HAVING sum(chunks) <> 0 OR apidrive.bit_xor(checksum) <> 0""";
    /** A coarse sum must equal its 64 fine ones, whose prefixes differ only in the bits of 63. */
    private static final String CORRECT_COARSE = """
            INSERT INTO apidrive.chunk_sum AS kept (bits, prefix, copies, chunks, checksum)
            SELECT 10, prefix & ~63, copies, sum(CASE bits WHEN 16 THEN chunks ELSE -chunks END),
                   apidrive.bit_xor(checksum)
              FROM apidrive.chunk_sum WHERE bits IN (10, 16) AND prefix BETWEEN ? & ~63 AND ? | 63
             GROUP BY 2, 3
            HAVING sum(CASE bits WHEN 16 THEN chunks ELSE -chunks END) <> 0 OR apidrive.bit_xor(checksum) <> 0
                ON CONFLICT (bits, prefix, copies) DO UPDATE
               SET chunks = kept.chunks + EXCLUDED.chunks, checksum = kept.checksum # EXCLUDED.checksum""";

    private final Database database;
    private int nextRange;

    /** The recount begins at a random range, so that it needs no saved position. */
    public ChunkSumJob(Database database, Random random) {
        this.database = database;
        this.nextRange = random.nextInt(RANGES);
    }

    @Override
    public String name() {
        return "chunk-sums";
    }

    @Override
    public String description() {
        return "Updates and verifies the sums with which servers compare and count their chunks";
    }

    @Override
    public Duration step(Instant now) {
        int folded = database.inTransactionByIndex(connection ->
                Sql.first(connection, FOLD, row -> row.getInt(1), FOLD_ROWS).orElseThrow());
        if (folded == FOLD_ROWS) {
            return Duration.ZERO;
        }
        recount();
        return INTERVAL;
    }

    private void recount() {
        int first = nextRange;
        int last = database.inTransactionByIndex(connection -> Sql.first(connection, LAST_RANGE,
                row -> row.getInt(1), range(first).first(), RECOUNT_ROWS).orElse(RANGES - 1));
        nextRange = (last + 1) % RANGES;  // first, so that a damaged page does not stop the recount
        int corrected = database.inTransactionByIndex(connection -> Sql.run(connection, CORRECT,
                range(first).first(), range(last).last(), first, last, first, last)
                + Sql.run(connection, CORRECT_COARSE, first, last));
        if (corrected > 0) {
            LOG.warn("corrected sums that did not match the table apidrive.chunk count={}", corrected);
        }
    }

    private static IdPrefix range(int number) {
        return new IdPrefix(Summary.FINE_BITS, number);
    }
}
