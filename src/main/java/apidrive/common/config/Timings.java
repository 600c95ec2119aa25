package apidrive.common.config;

import java.time.Duration;

/**
 * Durations that are the same in every installation, and so are no settings. A test that cannot wait for them passes
 * others to {@link ConfigReader#read(Settings, Timings)}.
 *
 * @param gossipPeriod  how often a node probes a peer
 * @param ratePeriod    the period of {@link Setting#RATE_CHUNKS}
 * @param transferPause how long a client may pause in an upload or download
 * @param transferWait  how long a request may wait in a queue that does not move
 * @param minJobWait    the least wait before each step of a job, unless the step is requested
 */
public record Timings(Duration gossipPeriod, Duration ratePeriod, Duration transferPause, Duration transferWait,
        Duration minJobWait) {
    public static final Timings DEFAULT = new Timings(
            Duration.ofSeconds(2),  // leaves room for a TLS handshake at 200 ms latency
            Duration.ofDays(1),  // long enough for a burst, such as one large file
            Duration.ofMinutes(10),  // a paused video; the timeouts in ops/ are a minute longer
            Duration.ofMinutes(1),  // most clients give up at about this time
            Duration.ZERO);
}
