package apidrive.parser;

import java.time.Duration;

/**
 * The limits of a parser process, other than its memory.
 *
 * @param processorTime for one file, including programs that the process starts; a file that needs more is unreadable
 * @param realTime for one file; the file may be tried again, because the machine or a store may just be slow
 * @param idleTime after which a process without work ends
 * @param readBytes that the process may read of one file, counting repeated reads
 */
record ParserLimits(Duration processorTime, Duration realTime, Duration idleTime, long readBytes) {
    static final ParserLimits DEFAULT =
            new ParserLimits(Duration.ofSeconds(30), Duration.ofMinutes(3), Duration.ofMinutes(1), 1L << 30);
}
