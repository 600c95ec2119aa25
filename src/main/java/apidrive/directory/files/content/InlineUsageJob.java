package apidrive.directory.files.content;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.cluster.status.Capacity;
import apidrive.common.health.Check;
import apidrive.common.health.LatestCheck;
import apidrive.common.health.Topic;
import apidrive.common.job.SleepingJob;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.text.Phrases;
import apidrive.directory.base.connection.DirectoryDisk;

/**
 * Counts and scrubs the inline contents of the directory, and decides whether there is room for more. Without room, a
 * small file is stored as a chunk, and so meets the exact limits of slots and disk. Thread-safe.
 *
 * <p>A count reads one page in each step. Between two counts a node knows only its own additions, so each node can
 * use the room that was left.
 */
public final class InlineUsageJob implements SleepingJob {
    /** Inline bytes are in every dump, of which a node keeps about twenty. So they get a small part of a node. */
    private static final int CAPACITY_DIVISOR = 16;
    private static final long MAX_BYTES = 4L << 30;  // a dump with this much takes some minutes
    private static final int ROW_BYTES = 1_024;  // the rows and index entries of a file
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);
    private static final int PAUSE_FACTOR = 100;  // counting takes at most a hundredth of the time
    private static final int PAGE = 250;  // contents in a statement: up to 1 MB to hash
    private static final String PAGE_AFTER = """
            SELECT stored_at, content, space, size, sha256(inline) <> root FROM directory.content
             WHERE inline IS NOT NULL AND (stored_at, content, space) > (?, ?, ?)
             ORDER BY stored_at, content, space LIMIT ?""";

    private record Row(Instant storedAt, UUID content, int space, long size, boolean isDamaged) {
        static final Row BEFORE_ALL = new Row(Instant.EPOCH.minusSeconds(1), new UUID(0, 0), 0, 0, false);

        static Row of(ResultSet row) throws SQLException {
            return new Row(Instants.instant(row, 1), row.getObject(2, UUID.class), row.getInt(3), row.getLong(4),
                    row.getBoolean(5));
        }
    }

    /** The sums up to the row {@code last}. {@code bytesBefore} is what this node knew when the count began. */
    private record Count(long bytesBefore, Row last, long bytes, long damaged, long nanos) {
        Count plus(List<Row> page, long pageNanos) {
            return new Count(bytesBefore, page.isEmpty() ? last : page.getLast(),
                    bytes + page.stream().mapToLong(row -> row.size() + ROW_BYTES).sum(),
                    damaged + page.stream().filter(Row::isDamaged).count(), nanos + pageNanos);
        }

        Check check() {
            return damaged == 0 ? Check.ok("The small files in the directory match their hashes") : Check.critical(
                    Phrases.count(damaged, "small file is", "small files are") + " damaged in the directory",
                    "Small files are stored in the directory’s database, so no other server can repair them. "
                    + "'apidrive fsck' names the files to upload again.");
        }
    }

    private final Database directory;
    private final BooleanSupplier isDirectoryUp;
    private final DirectoryDisk disk;
    private final Supplier<Capacity> capacity;
    private final long maxBytes;
    private final AtomicLong bytes = new AtomicLong();
    private final LatestCheck lastCount = new LatestCheck(Topic.SMALL_FILES);
    private volatile long freeBytes = Long.MAX_VALUE;
    private volatile long damaged;
    private Optional<Count> unfinished = Optional.empty();

    /** {@code capacity} is that of the drive's slots; {@code nodeBytes} is the size of this node's slots. */
    public InlineUsageJob(Database directory, BooleanSupplier isDirectoryUp, DirectoryDisk disk,
            Supplier<Capacity> capacity, long nodeBytes) {
        this.directory = directory;
        this.isDirectoryUp = isDirectoryUp;
        this.disk = disk;
        this.capacity = capacity;
        this.maxBytes = Math.min(nodeBytes / CAPACITY_DIVISOR, MAX_BYTES);
    }

    @Override
    public String name() {
        return "inline-files";
    }

    @Override
    public String description() {
        return "Counts and verifies the small private files that are stored in the directory";
    }

    @Override
    public Duration step(Instant now) {
        if (!isDirectoryUp.getAsBoolean()) {
            return MIN_INTERVAL;
        }
        long start = System.nanoTime();
        Count begun = unfinished.orElseGet(() -> new Count(bytes.get(), Row.BEFORE_ALL, 0, 0, 0));
        List<Row> page = pageAfter(begun.last());
        Count count = begun.plus(page, System.nanoTime() - start);
        unfinished = page.size() == PAGE ? Optional.of(count) : Optional.empty();
        if (unfinished.isPresent()) {
            return Duration.ZERO;
        }
        bytes.addAndGet(count.bytes() - count.bytesBefore());  // keeps what was added during the count
        damaged = count.damaged();
        freeBytes = capacity.get().free();
        Duration pause = MIN_INTERVAL.plusNanos(PAUSE_FACTOR * count.nanos());
        lastCount.set(count.check(), pause);
        return pause;
    }

    /** Returns whether all inline contents matched their hashes at a recent count. */
    public Check check() {
        return lastCount.get();
    }

    /** Counts a new content of this size in bytes; returns false, and counts nothing, if there is no room for it. */
    public boolean tryAdd(int size) {
        long room = (long) size + ROW_BYTES;
        long fitsUpTo = Math.min(maxBytes, freeBytes) - room;
        return disk.mayGrow() && bytes.getAndUpdate(used -> used <= fitsUpTo ? used + room : used) <= fitsUpTo;
    }

    /** Returns the capacity of the drive, in which inline contents count as used. */
    public Capacity capacity() {
        Capacity slots = capacity.get();
        return new Capacity(slots.total(), Math.max(0, slots.free() - bytes.get()));
    }

    /** Returns the bytes that the inline contents take, with their rows. */
    public long bytes() {
        return bytes.get();
    }

    /** Returns the {@link #bytes} beyond which this node stores small files as chunks. */
    public long maxBytes() {
        return maxBytes;
    }

    /** Returns the number of inline contents whose bytes did not match their hash at the last count. */
    public long damaged() {
        return damaged;
    }

    private List<Row> pageAfter(Row last) {
        try {
            return directory.inTransactionByIndex(connection ->
                    Sql.rows(connection, PAGE_AFTER, Row::of, last.storedAt(), last.content(), last.space(), PAGE));
        } catch (RuntimeException e) {
            lastCount.fail(e);
            throw e;
        }
    }
}
