package apidrive.cluster.repair;

import static apidrive.common.sql.SqlFailure.unlessCorrupt;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;

/**
 * Leads a scrub through the pages of the tables, and saves its position in {@code scrub_cursor}.
 *
 * <p>A pass begins with the table {@code chunk}, where it selects only the chunks that no local table has bytes for.
 * Then it selects the rows of each partition of {@code chunk_data}. The large values of these rows are in a TOAST
 * table, which only a superuser can scan. But the rows of a page were mostly written together, and so were their
 * values, so the disk reads long runs.
 */
public final class ScrubCursor implements ScrubJob.Cursor {
    private static final String CHUNK_TABLE = "chunk";
    private static final int CHUNK_PAGES = 16;  // in a batch: about 1,000 rows, whose bytes are rarely read
    private static final int BYTES_PAGES = 1;  // in a batch: up to 7 MiB of chunks

    private static final String SELECT =
            "SELECT table_name, page, began, COALESCE(last_began = began, false) FROM apidrive.scrub_cursor";
    private static final String UPSERT = """
            INSERT INTO apidrive.scrub_cursor (table_name, page, began, last_began) VALUES (?, ?, ?, ?)
                ON CONFLICT (only_one) DO UPDATE
               SET table_name = excluded.table_name, page = excluded.page, began = excluded.began,
                   last_began = COALESCE(excluded.last_began, scrub_cursor.last_began)""";
    private static final String TABLES = """
            SELECT relname, pg_relation_size(oid) / current_setting('block_size')::integer FROM pg_class
             WHERE oid = ANY (ARRAY(SELECT inhrelid FROM pg_inherits WHERE inhparent = 'apidrive.chunk_data'::regclass)
                              || 'apidrive.chunk'::regclass::oid)
             ORDER BY relname""";
    /** Names each possible row of the pages, because PostgreSQL 13 cannot scan a range. A row has 28 bytes or more. */
    private static final String IDS = """
            SELECT id FROM apidrive.%s AS listed
             WHERE ctid = ANY (ARRAY(SELECT format('(%%s,%%s)', page, item)::tid
                                       FROM generate_series(?::bigint, ?::bigint) AS page,
                                            generate_series(1, current_setting('block_size')::integer / 28) AS item))
               AND %s
             ORDER BY ctid""";
    /** OFFSET 0 forces an index lookup for each row. */
    private static final String LACKS_BYTES = """
            damaged_at IS NULL
            AND NOT EXISTS (SELECT FROM apidrive.chunk_data
                             WHERE (id, expiry_partition) = (listed.id, listed.expiry_partition)
                               AND octet_length(data) = listed.size OFFSET 0)""";
    private static final String HAS_CHUNK = """
            expiry_partition = (SELECT expiry_partition FROM apidrive.chunk
                                 WHERE id = listed.id AND damaged_at IS NULL)""";

    private record Table(String name, long pages) {
        int pagesPerBatch() {
            return name.equals(CHUNK_TABLE) ? CHUNK_PAGES : BYTES_PAGES;
        }

        String condition() {
            return name.equals(CHUNK_TABLE) ? LACKS_BYTES : HAS_CHUNK;
        }

        /** Returns how many pages of this table a pass at this position has read. */
        long pagesBefore(ScrubJob.Position position) {
            if (name.equals(position.table())) {
                return Math.min(pages, position.page());
            }
            return name.compareTo(position.table()) < 0 ? pages : 0;
        }

        double batches(long pageCount) {
            return (double) pageCount / pagesPerBatch();
        }
    }

    private final Database database;

    public ScrubCursor(Database database) {
        this.database = database;
    }

    @Override
    public Optional<ScrubJob.Position> read() {
        return database.first(SELECT, row ->
                new ScrubJob.Position(row.getString(1), row.getLong(2), Instants.instant(row, 3), row.getBoolean(4)));
    }

    @Override
    public void write(ScrubJob.Position position) {
        database.update(UPSERT, position.table(), position.page(), position.began(),
                position.isFinished() ? position.began() : null);
    }

    @Override
    public Optional<ScrubJob.Batch> next(ScrubJob.Position position) {
        List<Table> tables = database.rows(TABLES, row -> new Table(row.getString(1), row.getLong(2)));
        return tables.stream().filter(table -> table.pagesBefore(position) < table.pages()).findFirst().map(table -> {
            long first = table.pagesBefore(position);
            long end = Math.min(table.pages(), first + table.pagesPerBatch());
            ScrubJob.Position reached = new ScrubJob.Position(table.name(), end, position.began(), false);
            double done = tables.stream().mapToDouble(one -> one.batches(one.pagesBefore(reached))).sum();
            double all = tables.stream().mapToDouble(one -> one.batches(one.pages())).sum();
            return new ScrubJob.Batch(ids(table, first, end), reached, done / all);
        });
    }

    private List<ChunkId> ids(Table table, long first, long end) {
        return select(table, first, end, table.condition()).orElseGet(() ->
                LongStream.range(first, end).mapToObj(page -> idsAroundDamage(table, page)).flatMap(List::stream)
                        .toList());
    }

    /**
     * Returns all rows of the page if the condition meets damage, and none if the page itself is damaged. In that
     * case, the pass finds these chunks in the other table.
     */
    private List<ChunkId> idsAroundDamage(Table table, long page) {
        return select(table, page, page + 1, table.condition()).or(() -> select(table, page, page + 1, "true"))
                .orElse(List.of());
    }

    private Optional<List<ChunkId>> select(Table table, long first, long end, String condition) {
        return unlessCorrupt(() -> database.inTransactionByIndex(connection -> Sql.rows(connection,
                IDS.formatted(table.name(), condition), row -> new ChunkId(Sql.uuid(row)), first, end - 1)));
    }
}
