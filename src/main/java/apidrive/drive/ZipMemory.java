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

    private final long totalKib;
    private final Map<String, Long> kibByAddress = new HashMap<>();
    private long usedKib;

    /** Offers a quarter of the heap. */
    public ZipMemory() {
        this(Runtime.getRuntime().maxMemory() / 4 / 1_024);
    }

    ZipMemory(long totalKib) {
        this.totalKib = totalKib;
    }

    /** Gives {@code kib} more to an archive that has {@code archiveKib}. Throws TOO_LARGE and BUSY. */
    synchronized void acquire(String address, long archiveKib, long kib) {
        if (archiveKib + kib > totalKib / 2) {
            throw TOO_LARGE.because("these are too many files for one zip file; download them in parts");
        }
        long own = kibByAddress.getOrDefault(address, 0L) + kib;
        if (own > totalKib - usedKib - kib) {
            throw BUSY.because("this node is sending other large zip files; try again when they have ended", RETRY);
        }
        kibByAddress.put(address, own);
        usedKib += kib;
    }

    synchronized void release(String address, long kib) {
        kibByAddress.computeIfPresent(address, (same, own) -> own == kib ? null : own - kib);
        usedKib -= kib;
    }
}
