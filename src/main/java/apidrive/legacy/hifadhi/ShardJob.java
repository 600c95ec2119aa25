package apidrive.legacy.hifadhi;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Job;

/** Renews the registration, and checks the health of the other instances. */
record ShardJob(Registration registration, Shard shard) implements Job {
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofSeconds(3);  // the gossip instance may be starting as well

    @Override
    public String name() {
        return "hifadhi-shard";
    }

    @Override
    public String description() {
        return "Registers with Hifadhi's gossip instance, and checks the health of the other instances";
    }

    @Override
    public Duration step(Instant now) {
        registration.renew();
        shard.checkHealth();
        return registration.hasFailed() ? RETRY : INTERVAL;
    }
}
