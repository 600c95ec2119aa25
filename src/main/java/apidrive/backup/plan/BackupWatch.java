package apidrive.backup.plan;

import java.time.Duration;
import java.util.Optional;

import apidrive.common.health.Check;
import apidrive.common.text.Phrases;
import apidrive.directory.dumps.catalog.BackupStatus;
import apidrive.directory.dumps.catalog.GoodBackup;

/** Checks that the drive has a recent, good backup, whether the schedule or the command made it. Thread-safe. */
public final class BackupWatch {
    private static final Duration MAX_AGE = Duration.ofDays(2);  // one daily backup may be missed

    private final BackupPlans plans;
    private volatile Optional<GoodBackup> lastGood = Optional.empty();
    private volatile boolean isKnown;

    public BackupWatch(BackupPlans plans) {
        this.plans = plans;
    }

    /** Asks the directory. */
    public Check check() {
        return check(plans.read(), new BackupStatus(plans.database()).read());
    }

    /** Describes the last good restore point as of the last check. Works without the directory. */
    public Optional<String> describeLastGood() {
        return lastGood.map(GoodBackup::describe);
    }

    /** The time of that point in seconds since 1970; 0 if there is none, and NaN before the first check. */
    public double lastGoodSeconds() {
        return isKnown ? lastGood.map(good -> good.time().getEpochSecond()).orElse(0L) : Double.NaN;
    }

    Check check(BackupPlan plan, BackupStatus.State state) {
        lastGood = state.lastGood();
        isKnown = true;
        if (plan.maker() == BackupPlan.Maker.DBA) {
            return Check.ok("The DBA makes the backups, as an administrator has stated");
        }
        if (state.failure().isPresent()) {
            return Check.warning("The last backup failed",
                    state.failure().get() + " Remove the cause, and back up again.");
        }
        if (state.lastGood().isEmpty()) {
            return Check.warning("The drive knows of no backup", plan.isScheduled()
                    ? "The first backup has not ended yet."
                    : "Copies do not protect against mistakes, or the loss of all servers. Set up backups on the "
                    + "admin page, or state there that the DBA makes them.");
        }
        Duration age = Duration.between(state.lastGood().get().time(), state.now());
        if (age.plus(MAX_AGE).isNegative()) {
            return Check.warning("The last backup has a date in the future", "Check the clock, and back up again.");
        }
        String reason = "The last good backup is " + Phrases.span(age.abs()) + " old";
        if (age.compareTo(MAX_AGE) <= 0) {
            return Check.ok(reason);
        }
        return Check.warning(reason, "Later changes are in no backup. "
                + (plan.isScheduled() ? "Check that " + plan.location().orElseThrow().url() + " is running."
                : "Check the job that runs 'apidrive backup', or set up backups on the admin page."));
    }
}
