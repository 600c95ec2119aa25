package apidrive.directory.files.history;

import static java.time.temporal.ChronoUnit.MICROS;

import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Finds the largest size that a space has had, from changes in any order. It is exact for up to 100,000 moments of
 * change. Beyond that, it joins moments into slots of up to a minute in a history of 30 days, and does not see bytes
 * that came and went within one slot.
 */
final class SizeOverTime {
    static final int MAX_MOMENTS = 100_000;  // about 10 MB

    private static final double MAX_BYTES = 1e18;  // as in the ledger, so that twice as much fits a long

    /** The largest size in bytes, and when the space last had it; empty if it still has it. */
    record Peak(long bytes, Optional<Instant> until) {
    }

    /** By the end of their slot, in microseconds. Copies take no room, so the sums could overflow a long. */
    private NavigableMap<Long, Double> changes = new TreeMap<>();
    private long slotMicros = 1;

    /** {@code bytes} is negative if the space became smaller. */
    void add(Instant at, long bytes) {
        long micros = TimeUnit.SECONDS.toMicros(at.getEpochSecond()) + TimeUnit.NANOSECONDS.toMicros(at.getNano());
        changes.merge(endOfSlot(micros), (double) bytes, Double::sum);
        while (changes.size() > MAX_MOMENTS) {
            slotMicros *= 2;
            NavigableMap<Long, Double> joined = new TreeMap<>();
            changes.forEach((end, sum) -> joined.merge(endOfSlot(end), sum, Double::sum));
            changes = joined;
        }
    }

    Peak peak() {
        double size = 0;
        double largest = 0;
        long since = Long.MAX_VALUE;
        for (Map.Entry<Long, Double> change : changes.entrySet()) {
            size += change.getValue();
            if (size >= largest) {
                largest = size;
                since = change.getKey();
            }
        }
        return new Peak((long) Math.min(largest, MAX_BYTES),
                Optional.ofNullable(changes.higherKey(since)).map(until -> Instant.EPOCH.plus(until, MICROS)));
    }

    private long endOfSlot(long micros) {
        return micros | (slotMicros - 1);
    }
}
