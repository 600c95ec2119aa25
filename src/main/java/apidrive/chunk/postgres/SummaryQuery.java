package apidrive.chunk.postgres;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

import apidrive.chunk.IdRange;
import apidrive.chunk.Summary;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.IdPrefix;

/**
 * Computes summaries in one statement, from the sums that {@link ChunkSumJob} keeps. So their cost does not depend on
 * the number of chunks. Only summaries that are finer than those sums are computed from the rows of {@code chunk}.
 */
final class SummaryQuery {
    private static final Comparator<Summary> ORDER = Comparator.comparing(Summary::prefix)
            .thenComparingInt(Summary::copies);

    /**
     * No statement ends a lease, so the sums still contain expired chunks, which are subtracted here. They are in the
     * expiry partitions that have begun, or were once pinned.
     */
    private static final String FROM_SUMS = """
            SELECT prefix >> ?, copies, sum(chunks), apidrive.bit_xor(checksum)
              FROM (SELECT prefix, copies, chunks, checksum
                      FROM unnest(?, ?) AS range (first, last) JOIN apidrive.chunk_sum
                        ON bits = ? AND prefix BETWEEN apidrive.id_prefix(first) AND apidrive.id_prefix(last)
                     UNION ALL
                    SELECT prefix, copies, chunks, checksum FROM apidrive.chunk_change
                     UNION ALL
                    SELECT apidrive.id_prefix(id), copies, -1, uuid_hash_extended(id, pins) FROM apidrive.chunk
                     WHERE NOT is_pinned AND leased_until <= ? AND damaged_at IS NULL
                       AND (expiry_partition <= 0 OR expiry_partition = ANY (ARRAY(
                            SELECT expiry_partition FROM apidrive.expiry_partition WHERE starts_at <= ?)))) AS parts
             GROUP BY 1, 2
            HAVING sum(chunks) > 0""";
    private static final String FROM_ROWS = """
            SELECT ('x' || left(replace(id::text, '-', ''), 12))::bit(48)::bigint >> ?, copies, count(*),
                   apidrive.bit_xor(uuid_hash_extended(id, pins))
              FROM unnest(?, ?) AS range (first, last) JOIN apidrive.chunk ON id BETWEEN range.first AND range.last
             WHERE (is_pinned OR leased_until > ?) AND damaged_at IS NULL
             GROUP BY 1, 2""";

    private final Set<IdPrefix> within;
    private final int bits;
    private final Instant now;

    /** Creates the query for {@link apidrive.chunk.Inventory#summaries}, which describes the parameters. */
    SummaryQuery(Collection<IdPrefix> within, int bits, Instant now) {
        this.within = Set.copyOf(within);
        this.bits = bits;
        this.now = now;
    }

    List<Summary> run(Database database) {
        if (within.isEmpty()) {
            return List.of();
        }
        int length = within.iterator().next().bits();
        return database.inTransactionByIndex(this::read).stream()
                .filter(one -> within.contains(new IdPrefix(length, one.prefix().value() >> bits - length)))
                .sorted(ORDER).toList();
    }

    /** The result may also have incomplete summaries of other prefixes. */
    private List<Summary> read(Connection connection) throws SQLException {
        List<IdRange> ranges = IdRange.of(within);
        if (bits > Summary.FINE_BITS) {
            return Sql.rows(connection, FROM_ROWS, this::summary, IdPrefix.MAX_BITS - bits,
                    IdRange.firsts(connection, ranges), IdRange.lasts(connection, ranges), now);
        }
        int keptBits = bits <= ChunkSumJob.COARSE_BITS ? ChunkSumJob.COARSE_BITS : Summary.FINE_BITS;
        return Sql.rows(connection, FROM_SUMS, this::summary, Summary.FINE_BITS - bits,
                IdRange.firsts(connection, ranges), IdRange.lasts(connection, ranges), keptBits, now, now);
    }

    private Summary summary(ResultSet row) throws SQLException {
        return new Summary(new IdPrefix(bits, row.getLong(1)), row.getInt(2), row.getLong(3), row.getLong(4));
    }
}
