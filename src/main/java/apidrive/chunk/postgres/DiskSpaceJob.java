package apidrive.chunk.postgres;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Job;
import apidrive.common.sql.Disk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs when the disk fills up. From then on, lets new files use the space of deleted ones. */
public final class DiskSpaceJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceJob.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int PAUSE_FACTOR = 4;  // vacuums for at most a fifth of the time

    private final Disk disk;
    private final TableParts pinnedParts;
    private boolean wasFull;

    public DiskSpaceJob(Disk disk, TableParts pinnedParts) {
        this.disk = disk;
        this.pinnedParts = pinnedParts;
    }

    @Override
    public String name() {
        return "disk-space";
    }

    @Override
    public String description() {
        return "Lets new files use the space of deleted ones while the disk is full";
    }

    @Override
    public Duration step(Instant now) {
        boolean isFull = !disk.mayGrow();
        if (isFull && !wasFull) {
            LOG.error("The disk of the data folder is full, so uploads are refused. Delete files in the drive and "
                    + "empty its trash, or free other space on the disk. Never delete anything in the data folder.");
        } else if (wasFull && !isFull) {
            LOG.info("The disk of the data folder has room again.");
        }
        wasFull = isFull;
        if (!isFull) {
            return INTERVAL;
        }
        long begin = System.nanoTime();
        disk.setReusable(pinnedParts.chooseByVacuum());
        return INTERVAL.plusNanos(PAUSE_FACTOR * (System.nanoTime() - begin));
    }
}
