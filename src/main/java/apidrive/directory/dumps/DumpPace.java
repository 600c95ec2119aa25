package apidrive.directory.dumps;

import java.time.Duration;

import com.google.common.collect.Comparators;

/**
 * How often the directory is dumped: the next dump follows after a minute for each 20 MB of the last, or after a day
 * if that was large. A file takes about 220 bytes, so 100,000 files are dumped every minute, and 5 million daily.
 *
 * @param lastBytes the size of the last dump; 0 if there is none
 * @param lastAge   the time since the start of the last dump that was stored, or that found no change
 */
record DumpPace(long lastBytes, Duration lastAge) {
    /** A dump with more bytes is large. Smaller ones follow each other within an hour. */
    static final long LARGE_BYTES = 1_000_000_000;
    private static final long BYTES_PER_MINUTE = 20_000_000;  // so dumping takes about a fortieth of the time
    /** Half the default restore window, so that the newest dump finds the bytes of all its files. */
    private static final Duration LARGE_INTERVAL = Duration.ofDays(1);
    private static final long SLOWEST_BYTES_PER_SECOND = 1_000_000;  // a fifteenth of the usual rate

    /** The time from the start of one dump to that of the next. */
    Duration interval() {
        return lastBytes > LARGE_BYTES ? LARGE_INTERVAL : Duration.ofMinutes(lastBytes).dividedBy(BYTES_PER_MINUTE);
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
