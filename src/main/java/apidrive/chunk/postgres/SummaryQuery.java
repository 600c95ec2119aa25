package apidrive.chunk.postgres;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.chunk.IdRange;
import apidrive.chunk.Summary;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.IdPrefix;

/**
 * Computes summaries of {@code chunk} in one statement. If they cover a small part of the table, it searches the
 * primary key. Otherwise a full scan is faster, because rows are not stored in id order: with 1,000,000 rows,
 * summarizing 640 of 1,024 partitions took 0.3 s instead of 1.4 s.
 */
final class SummaryQuery {
    /** The fraction of the id space at which the query switches to a full scan: the measured break-even point. */
    private static final double FULL_SCAN_FRACTION = 1 / 8.0;
    private static final Comparator<Summary> ORDER = Comparator.comparing(Summary::prefix)
            .thenComparing(Summary::copies);

    /** Java sorts the result: with ORDER BY, PostgreSQL sorts all rows before grouping, which takes twice as long. */
    private static final String SUM = """
            SELECT %1$s AS part, copies, count(*), apidrive.bit_xor(uuid_hash_extended(id, pins))
              FROM %2$s
             WHERE (is_pinned OR leased_until > ?) AND stored_at NOT BETWEEN ? AND ? AND damaged_at IS NULL
             GROUP BY 1, 2""";
    private static final String WHOLE_TABLE = "apidrive.chunk";
    private static final String RANGES = """
            unnest(?, ?) AS range (first, last) JOIN apidrive.chunk ON id BETWEEN range.first AND range.last""";

    private final Set<IdPrefix> within;
    private final int bits;
    private final Instant now;
    private final Instant settled;

    /** Creates the query for {@link apidrive.chunk.Inventory#summaries}, which describes the parameters. */
    SummaryQuery(Collection<IdPrefix> within, int bits, Instant now, Instant settled) {
        this.within = Set.copyOf(within);
        this.bits = bits;
        this.now = now;
        this.settled = settled;
    }

    List<Summary> run(Database database) {
        if (within.isEmpty()) {
            return List.of();
        }
        int length = within.iterator().next().bits();
        boolean isFullScan = within.size() >= FULL_SCAN_FRACTION * (1L << length);
        String sql = SUM.formatted(prefix(bits), isFullScan ? WHOLE_TABLE : RANGES);
        List<Summary> summaries = database.autocommit(connection -> {
            if (isFullScan) {
                return Sql.rows(connection, sql, this::summary, now, settled, now);
            }
            List<IdRange> ranges = IdRange.of(within);
            return Sql.rows(connection, sql, this::summary, IdRange.firsts(connection, ranges),
                    IdRange.lasts(connection, ranges), now, settled, now);
        });
        return summaries.stream().filter(one -> within.contains(
                new IdPrefix(length, one.prefix().value() >> bits - length))).sorted(ORDER).toList();
    }

    private Summary summary(ResultSet row) throws SQLException {
        return new Summary(new IdPrefix(bits, row.getLong(1)), row.getInt(2), row.getLong(3), row.getLong(4));
    }

    /** Returns an SQL expression for the leading {@code bits} of an id, as a number. */
    private static String prefix(int bits) {
        int bytes = (bits + Byte.SIZE - 1) / Byte.SIZE;
        String number = IntStream.range(0, bytes).mapToObj(i -> "(get_byte(uuid_send(id), " + i + ")::bigint << "
                + Byte.SIZE * (bytes - 1 - i) + ")").collect(Collectors.joining(" | ", "(", ")"));
        return bytes == 0 ? "0::bigint" : number + " >> " + (Byte.SIZE * bytes - bits);
    }
}
