package apidrive.chunk.postgres;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;

/**
 * The tables, or parts, that hold the bytes of pinned chunks or of pieces. New rows go to the first part that holds
 * less than its capacity, so the space of deleted rows is used again before a later part grows. As a job, it chooses
 * that part, and creates one if all are full. Any choice is correct, so a late one only makes a part a little larger.
 * Thread-safe.
 */
public final class TableParts implements Job {
    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final int SAMPLE_BYTES = 2 << 20;  // 256 pages, which estimate a part to a few percent

    private static final String LIST =
            "SELECT part, capacity FROM apidrive.table_part WHERE first_table = ? ORDER BY part";
    private static final String SIZE = "SELECT pg_table_size(?::regclass), pg_relation_size(?::regclass)";
    /** The length of a value is in its row, so this reads no TOAST. The same pages each time are likely cached. */
    private static final String SAMPLE = """
            SELECT COALESCE(sum(octet_length(data)), 0) FROM ONLY %s TABLESAMPLE SYSTEM (?) REPEATABLE (0)""";
    private static final String CREATE = "SELECT apidrive.create_table_part(?, ?)";

    private record Part(int number, long capacity) {
    }

    /** The bytes of a table on disk, with and without its TOAST table. */
    private record Size(long total, long rows) {
    }

    private final Database database;
    private final Disk disk;
    private final String kind;
    private final String firstTable;
    private volatile int current;

    private TableParts(Database database, Disk disk, String kind, String firstTable) {
        this.database = database;
        this.disk = disk;
        this.kind = kind;
        this.firstTable = firstTable;
    }

    static TableParts ofChunks(Database database, Disk disk) {
        return new TableParts(database, disk, "chunk", ExpiryPartitions.FIRST_PINNED_TABLE);
    }

    public static TableParts ofPieces(Database database, Disk disk) {
        return new TableParts(database, disk, "piece", "piece_data");
    }

    /** Returns the name of a part's table, with its schema. */
    static String table(String firstTable, int part) {
        return "apidrive." + firstTable + (part == 0 ? "" : "_" + part);
    }

    @Override
    public String name() {
        return kind + "-tables";
    }

    @Override
    public String description() {
        return "Chooses the table for the bytes of new " + kind + "s, and adds one when all are full";
    }

    @Override
    public Duration step(Instant now) {
        if (disk.mayGrow()) {
            List<Part> parts = list();
            current = parts.stream().filter(this::hasRoom).map(Part::number).findFirst()
                    .orElseGet(() -> create(parts.size()));
        }
        return INTERVAL;
    }

    /** Returns the number of the part for new rows, from 0. */
    int current() {
        return current;
    }

    /** Returns the name of the table for new rows, with its schema. */
    public String currentTable() {
        return table(firstTable, current);
    }

    /**
     * For a full disk: vacuums all parts, and chooses the one with the most free space inside. Returns the bytes that
     * fit there. May take minutes for each part.
     */
    long chooseByVacuum() {
        int best = 0;
        long most = 0;
        for (Part part : list()) {
            long free = disk.vacuum(table(firstTable, part.number()));
            if (free > most) {
                best = part.number();
                most = free;
            }
        }
        current = best;
        return most;
    }

    private List<Part> list() {
        return database.rows(LIST, row -> new Part(row.getInt(1), row.getLong(2)), firstTable);
    }

    /** A part counts as full if the sample meets a damaged page. */
    private boolean hasRoom(Part part) {
        String table = table(firstTable, part.number());
        Size size = database.first(SIZE, row -> new Size(row.getLong(1), row.getLong(2)), table, table).orElseThrow();
        if (size.total() < part.capacity()) {
            return true;
        }
        double share = Math.min(1, (double) SAMPLE_BYTES / size.rows());
        return SqlFailure.unlessCorrupt(() ->
                database.first(SAMPLE.formatted(table), row -> row.getLong(1), 100 * share).orElseThrow())
                .filter(sampled -> sampled / share < part.capacity()).isPresent();
    }

    private int create(int number) {
        database.run(connection -> {
            Sql.run(connection, ExpiryPartitions.SHORT_LOCK_TIMEOUT);
            Sql.run(connection, CREATE, firstTable, number);
        });
        return number;
    }
}
