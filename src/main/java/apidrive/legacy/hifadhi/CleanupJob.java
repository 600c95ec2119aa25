package apidrive.legacy.hifadhi;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;

import apidrive.common.job.Job;
import apidrive.directory.protocols.legacy.HifadhiSpace;

/** Deletes expired signatures and grants, applies the limit of the cache, and resets its read counters. */
record CleanupJob(HifadhiSpace space, FileCache cache) implements Job {
    private static final Duration INTERVAL = Duration.ofHours(1);

    @Override
    public String name() {
        return "hifadhi-cleanup";
    }

    @Override
    public String description() {
        return "Deletes Hifadhi's expired signatures and grants, and resets the read counters of its cache";
    }

    @Override
    public Duration step(Instant now) {
        if (space.deleteExpiredShares()) {
            return Duration.ZERO;
        }
        cache.evict(Set.of());
        cache.resetReads();
        return INTERVAL;
    }
}
