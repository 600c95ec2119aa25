package apidrive.directory.features.thumbnail;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;

/**
 * Limits the bytes of stored thumbnails. It deletes from the space that has the most, so one client cannot displace
 * the thumbnails of all others. Between two counts a node knows only its own additions, so each node can use the room
 * that was left. Thread-safe.
 */
public final class ThumbnailCleanupJob implements Job {
    private static final int ROW_BYTES = 1_024;  // a row with its index entries, and a failure's text
    private static final double TARGET_SHARE = 0.8;  // of the limit; the rest is for additions until the next step
    private static final int MAX_BATCH = 1_000;
    private static final int BATCHES_PER_SPACE = 10;
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Duration FAILURE_LIFETIME = Duration.ofDays(30);  // a newer decoder may then read the file
    private static final String DELETE_FAILURES =
            "DELETE FROM directory.thumbnail WHERE failure IS NOT NULL AND stored_at < ?";
    private static final String COUNT = """
            SELECT sum(bytes) OVER (), space, thumbnails
              FROM (SELECT space, count(*) AS thumbnails, sum(? + COALESCE(octet_length(picture), 0)) AS bytes
                      FROM directory.thumbnail GROUP BY space) AS usage
             ORDER BY bytes DESC LIMIT 1""";
    private static final String DELETE_OLDEST = """
            DELETE FROM directory.thumbnail
             WHERE (content, space, kind) IN (SELECT content, space, kind FROM directory.thumbnail
                                               WHERE space = ? ORDER BY stored_at LIMIT ?)""";

    private record Usage(long totalBytes, int largestSpace, long rowsOfLargest) {
    }

    private final Database directory;
    private final BooleanSupplier isDirectoryUp;
    private final BooleanSupplier mayDiskGrow;
    private final long maxBytes;
    private final AtomicLong bytes = new AtomicLong();

    public ThumbnailCleanupJob(Database directory, BooleanSupplier isDirectoryUp, BooleanSupplier mayDiskGrow,
            long maxBytes) {
        this.directory = directory;
        this.isDirectoryUp = isDirectoryUp;
        this.mayDiskGrow = mayDiskGrow;
        this.maxBytes = maxBytes;
    }

    @Override
    public String name() {
        return "thumbnail-cleanup";
    }

    @Override
    public String description() {
        return "Deletes the oldest thumbnails when they take too much room";
    }

    @Override
    public Duration step(Instant now) {
        if (!isDirectoryUp.getAsBoolean()) {
            return INTERVAL;
        }
        long before = bytes.get();
        Usage usage = directory.first(COUNT, row -> new Usage(row.getLong(1), row.getInt(2), row.getLong(3)),
                ROW_BYTES).orElse(new Usage(0, 0, 0));
        bytes.addAndGet(usage.totalBytes() - before);  // keeps what was added during the count
        if (usage.totalBytes() > maxBytes * TARGET_SHARE) {
            directory.update(DELETE_OLDEST, usage.largestSpace(),
                    Math.min(MAX_BATCH, usage.rowsOfLargest() / BATCHES_PER_SPACE + 1));
            return Duration.ZERO;
        }
        if (usage.totalBytes() > 0) {
            directory.update(DELETE_FAILURES, now.minus(FAILURE_LIFETIME));
        }
        return INTERVAL;
    }

    /** Counts a new row with a picture of this many bytes; returns false, and counts nothing, if there is no room. */
    boolean tryAdd(int pictureBytes) {
        long room = (long) pictureBytes + ROW_BYTES;
        long fitsUpTo = maxBytes - room;
        return mayDiskGrow.getAsBoolean()
                && bytes.getAndUpdate(used -> used <= fitsUpTo ? used + room : used) <= fitsUpTo;
    }
}
