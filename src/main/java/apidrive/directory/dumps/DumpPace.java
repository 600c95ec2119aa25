package apidrive.directory.dumps;

import java.time.Duration;

import apidrive.common.wire.Durations;
import com.google.common.collect.Comparators;

/**
 * How often the directory is dumped: the next dump follows after a minute for each 20 MB of the last. Beyond 1 GB,
 * twice the size waits four times as long, up to a day. A file takes about 220 bytes, and its inline bytes if any.
 *
 * @param lastBytes     the size of the last dump; 0 if there is none
 * @param lastAge       the time since the start of the last dump that was stored, or that found no change
 * @param restoreWindow two dumps are at most half of this apart, so that the newest finds the bytes of all its files
 */
record DumpPace(long lastBytes, Duration lastAge, Duration restoreWindow) {
    /** A dump with more bytes is large. Smaller ones follow each other within an hour. */
    static final long LARGE_BYTES = 1_000_000_000;
    private static final long BYTES_PER_MINUTE = 20_000_000;  // so dumping takes about a fortieth of the time
    private static final long SLOWEST_BYTES_PER_SECOND = 1_000_000;  // a fifteenth of the usual rate

    /** The time from the start of one dump to that of the next. */
    Duration interval() {
        long scaledBytes = Math.round(lastBytes * Math.max(1, (double) lastBytes / LARGE_BYTES));
        Duration longest = Durations.clamp(restoreWindow.dividedBy(2), Duration.ofHours(1), Duration.ofDays(1));
        return Comparators.min(Duration.ofMinutes(scaledBytes).dividedBy(BYTES_PER_MINUTE), longest);
    }

    /** The time until the next dump may begin; zero if it may now, or if the clock was set back. */
    Duration remaining() {
        return lastAge.isNegative() ? Duration.ZERO : Comparators.max(interval().minus(lastAge), Duration.ZERO);
    }

    /** The time until the next dump should have ended, even on a slow machine. */
    Duration untilNextEnds() {
        return remaining().plusSeconds(lastBytes / SLOWEST_BYTES_PER_SECOND);
    }
}
