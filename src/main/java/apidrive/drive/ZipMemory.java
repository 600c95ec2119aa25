package apidrive.drive;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.TOO_LARGE;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The memory for the names in all zip files that a node is sending. One address may use half of what the others do
 * not use. An archive does not wait for memory, because it would hold some while it waits for more. Thread-safe.
 */
public final class ZipMemory {
    private static final Duration RETRY = Duration.ofMinutes(1);

    private final long totalBytes;
    private final Map<String, Long> bytesByAddress = new HashMap<>();
    private long usedBytes;

    /** Offers a quarter of the heap. */
    public ZipMemory() {
        this(Runtime.getRuntime().maxMemory() / 4);
    }

    ZipMemory(long totalBytes) {
        this.totalBytes = totalBytes;
    }

    /** Gives more {@code bytes} to an archive that has {@code archiveBytes}. Throws TOO_LARGE and BUSY. */
    synchronized void acquire(String address, long archiveBytes, long bytes) {
        if (archiveBytes + bytes > totalBytes / 2) {
            throw TOO_LARGE.because("these are too many files for one zip file; download them in parts");
        }
        long own = bytesByAddress.getOrDefault(address, 0L) + bytes;
        if (own > totalBytes - usedBytes - bytes) {
            throw BUSY.because("this node is sending other large zip files; try again when they have ended", RETRY);
        }
        bytesByAddress.put(address, own);
        usedBytes += bytes;
    }

    synchronized void release(String address, long bytes) {
        bytesByAddress.computeIfPresent(address, (same, own) -> own == bytes ? null : own - bytes);
        usedBytes -= bytes;
    }
}
