package apidrive.postgres.database;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;

import apidrive.common.job.Activity;
import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Schema;
import apidrive.common.sql.WriteCounter;

/**
 * Notices the changes that {@link ChangeWatchFilter} does not see: those of jobs, commands, another WAR or the DBA.
 *
 * <p>Rejected: LISTEN, which does not pass a pooler, and transaction ids, which count the server's other databases.
 */
public final class ChangeWatchJob implements Job {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    /** Tables that record only how time passes, and so change on an idle node too. */
    private static final List<String> CLOCKS = List.of("running_period", "known_directory", "replication_status",
            "scrub_cursor", "running_time", "guarded_clock", "job_lock", "heartbeat", "dump_status");

    private final Activity activity;
    private final Database own;
    private final Database directory;
    private final BooleanSupplier mayBeIdle;
    private List<String> lastCounters = List.of();

    /** While {@code mayBeIdle} is false, the node stays awake, and this job runs no statement. */
    public ChangeWatchJob(Activity activity, Database own, Database directory, BooleanSupplier mayBeIdle) {
        this.activity = activity;
        this.own = own;
        this.directory = directory;
        this.mayBeIdle = mayBeIdle;
    }

    @Override
    public String name() {
        return "change-watch";
    }

    @Override
    public String description() {
        return "Lets the jobs of a lone server sleep while nothing changes, and wakes them";
    }

    @Override
    public Duration step(Instant now) {
        boolean isUnchanged = false;
        try {
            isUnchanged = mayBeIdle.getAsBoolean() && !hasChanged();
        } finally {
            if (isUnchanged) {
                activity.recordNoChange();
            } else {
                activity.recordChange();
            }
        }
        return INTERVAL;
    }

    private boolean hasChanged() {
        List<String> before = lastCounters;
        lastCounters = List.of(counter(own, Schema.NODE), counter(directory, Schema.DIRECTORY));
        return !lastCounters.equals(before);
    }

    private static String counter(Database database, Schema schema) {
        return database.autocommit(connection -> WriteCounter.ofAllBut(connection, schema, CLOCKS));
    }
}
