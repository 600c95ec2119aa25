package apidrive.common.health;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.common.job.SleepingJob;

/** Runs the checks that ask one database, so that a request for the health never waits for it. Thread-safe. */
final class PollingJob implements SleepingJob {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration WHILE_AWAY = Duration.ofMillis(500);
    private static final int PAUSE_FACTOR = 50;  // a check runs at most 2 % of the time

    private final String name;
    private final String database;
    private final BooleanSupplier isAvailable;
    private final List<Poll> polls = new CopyOnWriteArrayList<>();

    /** {@code database} names the database for administrators. */
    PollingJob(String name, String database, BooleanSupplier isAvailable) {
        this.name = name;
        this.database = database;
        this.isAvailable = isAvailable;
    }

    /** Adds a check, and returns the place of its results. */
    LatestCheck add(Topic topic, Supplier<Check> check) {
        Poll poll = new Poll(check, new LatestCheck(topic));
        polls.add(poll);
        return poll.latest;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String description() {
        return "Runs the health checks that read " + database;
    }

    @Override
    public Duration step(Instant now) {
        for (Poll poll : polls) {
            if (!isAvailable.getAsBoolean()) {
                return WHILE_AWAY;
            }
            poll.runIfDue();
        }
        return INTERVAL;
    }

    private static final class Poll {
        private final Supplier<Check> check;
        private final LatestCheck latest;
        private long dueNanos = System.nanoTime();
        private long tookNanos;

        Poll(Supplier<Check> check, LatestCheck latest) {
            this.check = check;
            this.latest = latest;
        }

        void runIfDue() {
            long begun = System.nanoTime();
            if (begun - dueNanos < 0) {
                return;
            }
            try {
                Check result = check.get();
                long took = System.nanoTime() - begun;
                long pause = PAUSE_FACTOR * Math.min(took, tookNanos);  // one stall must not cause a long pause
                latest.set(result, INTERVAL.plusNanos(pause));
                dueNanos = begun + pause;
                tookNanos = took;
            } catch (RuntimeException e) {
                latest.fail(e);
            }
        }
    }
}
