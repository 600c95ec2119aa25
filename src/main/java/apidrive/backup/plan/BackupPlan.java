package apidrive.backup.plan;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Optional;
import java.util.UUID;

import apidrive.backup.Retention;
import apidrive.backup.storage.BackupLocation;

/**
 * How the backups are made.
 *
 * @param location always present for a schedule; otherwise it serves only to bring back files
 * @param node     the node that has the folder; empty for a bucket
 */
record BackupPlan(Maker maker, Optional<BackupLocation> location, Optional<UUID> node, LocalTime time, ZoneId zone,
        Retention retention) {
    /** The plan of a new drive. */
    static final BackupPlan NONE = new BackupPlan(Maker.COMMAND, Optional.empty(), Optional.empty(),
            LocalTime.of(2, 0), ZoneId.of("UTC"), new Retention(7, 4, 12));

    /** What makes the backups. The drive does not watch those of a DBA. */
    enum Maker { SCHEDULE, COMMAND, DBA }

    boolean isScheduled() {
        return maker == Maker.SCHEDULE;
    }

    /** Returns the last time of the schedule that is not after {@code now}. */
    Instant lastDue(Instant now) {
        LocalDate today = LocalDate.ofInstant(now, zone);
        Instant due = today.atTime(time).atZone(zone).toInstant();
        return due.isAfter(now) ? today.minusDays(1).atTime(time).atZone(zone).toInstant() : due;
    }
}
