package apidrive.chunk;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Job;
import apidrive.common.sql.DatabaseClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Advances the lease clock, and warns if the database's clock drifts from this host's. */
public record ClockJob(DatabaseClock clock, LeaseClock leaseClock) implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(ClockJob.class);
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final Duration MAX_DRIFT = Duration.ofSeconds(1);

    @Override
    public String name() {
        return "clock";
    }

    @Override
    public String description() {
        return "Records the node's running time, and compares this host's clock with the database's";
    }

    @Override
    public Duration step(Instant now) {
        leaseClock.tick();
        Duration drift = clock.measure();
        if (drift.abs().compareTo(MAX_DRIFT) > 0) {
            LOG.warn("the database's clock drifted from this host's by={}", drift.negated());
        }
        return INTERVAL;
    }
}
