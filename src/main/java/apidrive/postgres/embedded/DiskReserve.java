package apidrive.postgres.embedded;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Two files that hold disk space back for an embedded PostgreSQL. The first is deleted when the disk fills up, so that
 * users can still delete files. Most of the second is freed only to start the server, because the program that
 * filled the disk may use up the space of the first. Both are created again when there is room.
 */
final class DiskReserve {
    static final int MIB = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(DiskReserve.class);
    private static final long SEGMENT_BYTES = 16 * MIB;  // the write-ahead log grows by files of this size
    private static final long RUNNING_BYTES = 4 * SEGMENT_BYTES;
    private static final long START_BYTES = 2 * SEGMENT_BYTES;
    private static final long CONNECTION_BYTES = 8 * MIB;
    private static final int MARGIN_DIVISOR = 32;
    private static final long MIN_MARGIN_BYTES = 64 * MIB;  // for running uploads and their log
    private static final long MAX_MARGIN_BYTES = 512 * MIB;

    private final Path folder;
    private final Path forRunning;
    private final Path forStart;
    private volatile long missingBytes;

    DiskReserve(Path folder) {
        this.folder = folder;
        this.forRunning = folder.resolve("reserve-running");
        this.forStart = folder.resolve("reserve-start");
    }

    long totalBytes() {
        return folder.toFile().getTotalSpace();
    }

    long freeBytes() {
        return folder.toFile().getUsableSpace();
    }

    /** Returns the bytes that uploads must leave free, in addition to the reserve. */
    long marginBytes() {
        long share = totalBytes() / MARGIN_DIVISOR;
        return Math.clamp(share, MIN_MARGIN_BYTES, MAX_MARGIN_BYTES);
    }

    /** Returns the free bytes that neither the margin nor the reserve needs. */
    long spareBytes() {
        return Math.max(0, unreservedBytes() - marginBytes());
    }

    /** Returns the free bytes without those that a deleted reserve file has freed; may be negative. */
    long unreservedBytes() {
        return freeBytes() - missingBytes;
    }

    boolean isComplete() {
        return missingBytes <= 0;
    }

    /** Frees as much of the reserve as the server needs to start. */
    synchronized void releaseForStart() throws IOException {
        releaseBelow(START_BYTES, forRunning);
        releaseBelow(START_BYTES, forStart);
    }

    /** Frees the first file if the disk is full, and restores both if there is room. */
    synchronized void adjust() {
        try {
            releaseBelow(SEGMENT_BYTES, forRunning);
            releaseForConnections();
            restore(forStart, START_BYTES + CONNECTION_BYTES);
            restore(forRunning, RUNNING_BYTES);
        } catch (IOException e) {
            LOG.debug("could not adjust the disk reserve; the next call tries again", e);
        }
        missingBytes = RUNNING_BYTES + START_BYTES + CONNECTION_BYTES
                - forRunning.toFile().length() - forStart.toFile().length();
    }

    private void releaseBelow(long neededBytes, Path file) throws IOException {
        if (freeBytes() < neededBytes && Files.deleteIfExists(file)) {
            LOG.warn("the disk is full: freed reserved space file={}", file);
        }
    }

    /** Without any free space, PostgreSQL keeps running, but refuses new connections. */
    private void releaseForConnections() throws IOException {
        if (freeBytes() < MIB && forStart.toFile().length() > START_BYTES) {
            try (FileChannel file = FileChannel.open(forStart, StandardOpenOption.WRITE)) {
                file.truncate(file.size() - MIB);
            }
        }
    }

    private void restore(Path file, long bytes) throws IOException {
        long missing = bytes - file.toFile().length();
        if (missing <= 0 || freeBytes() - missing < marginBytes()) {
            return;
        }
        byte[] block = new byte[MIB];
        ThreadLocalRandom.current().nextBytes(block);  // zeros take no space on a file system that compresses
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (long written = 0; written < missing; written += block.length) {
                out.write(block);
            }
        }
    }
}
