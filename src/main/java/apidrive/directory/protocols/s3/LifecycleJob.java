package apidrive.directory.protocols.s3;

import static java.time.temporal.ChronoUnit.DAYS;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.UUID;

import apidrive.cluster.release.DeletionPause;
import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.connection.GuardedClock;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.protocols.s3.ExpiredVersions.Expired;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scans each bucket that has lifecycle rules once a day, and deletes what has expired. Spaces take turns, and so do
 * the buckets of a space. A step reads in a snapshot, and then deletes each version in a transaction of its own. So
 * writers wait for one deletion at most, and a version that cannot be deleted holds up no other.
 *
 * <p>Days are those of the {@link GuardedClock}, so a clock that has jumped by a year does not empty the buckets.
 */
public final class LifecycleJob implements Job {
    static final Duration IDLE = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(LifecycleJob.class);
    private static final Duration AFTER_FAILURE = Duration.ofHours(1);
    private static final Duration MAX_DELETING = Duration.ofSeconds(2);  // in one step

    /** A restored directory may have rules that their owner had removed, so rules wait while deletions pause. */
    private static final String IN_FORCE = """
            SELECT id, name, left(key, -1), space, bucket, versioning, day, after_key
              FROM directory.lifecycle JOIN directory.space USING (space), LATERAL (
                   SELECT key, parent, COALESCE(versioning, 'NEVER') AS versioning FROM directory.entry
                    WHERE space = lifecycle.space AND entry = bucket LIMIT 1) AS folder
             WHERE %s
               AND (SELECT key = '/' AND parent IS NULL FROM directory.entry
                     WHERE space = lifecycle.space AND entry = folder.parent)
            """.formatted(DeletionPause.IS_OVER);
    /** A wait of more than two hours stems from a clock that was wrong. */
    private static final String TURNS = """
            SELECT DISTINCT ON (space) id FROM (%s AND day <= (SELECT directory.guarded(?))) AS due
              JOIN directory.lifecycle USING (space, id)
             WHERE waits_until <= ? OR waits_until > ?::timestamptz + interval '2 hours'
             ORDER BY space, waits_until""".formatted(IN_FORCE);
    private static final String SCAN = IN_FORCE + "AND id = ?";
    private static final String SAVE =
            "UPDATE directory.lifecycle SET day = ?, after_key = ?, waits_until = ? WHERE id = ?";

    private final Directory directory;
    private final Database database;
    private final Deque<UUID> round = new ArrayDeque<>();

    /** {@code directory} and {@code database} must commit only under the job lock. */
    public LifecycleJob(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    @Override
    public String name() {
        return "lifecycle";
    }

    @Override
    public String description() {
        return "Applies the lifecycle rules of S3 buckets: expired versions become history";
    }

    /** Waits as long as the step took, so that the job has the lock of a space for half of the time at most. */
    @Override
    public Duration step(Instant now) {
        long start = System.nanoTime();
        if (round.isEmpty()) {
            round.addAll(database.inTransactionByIndex(connection ->
                    Sql.rows(connection, TURNS, Sql::uuid, now, now, now)));
        }
        if (round.isEmpty()) {
            return IDLE;
        }
        database.first(SCAN, LifecycleJob::scan, round.remove()).ifPresent(scan -> {
            try {
                advance(scan, now);
            } catch (RuntimeException e) {  // a bucket that always fails must not slow down the others
                database.update(SAVE, scan.day(), scan.after(), now.plus(AFTER_FAILURE), scan.id());
                throw e;
            }
        });
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private void advance(LifecycleScan scan, Instant now) {
        Optional<LifecycleScan.Batch> batch = database.inSnapshot(scan::next);
        if (batch.isPresent()) {
            database.update(SAVE, scan.day(), delete(scan, batch.get()), now, scan.id());
            return;
        }
        directory.run(Action.ABORT, Bucket.path(scan.space(), scan.bucketName()), Caller.LIFECYCLE, change -> {
            if (isInForce(change, scan)) {
                scan.endUploads(change);
                Instant today = GuardedClock.read(change.connection(), now).truncatedTo(DAYS);
                Instant next = today.isAfter(scan.day()) ? today : scan.day().plus(1, DAYS);
                Sql.run(change.connection(), SAVE, next, "", now, scan.id());
            }
        });
    }

    /** Returns the key after which the scan continues. It reads a key again only if it has deleted a version there. */
    private String delete(LifecycleScan scan, LifecycleScan.Batch batch) {
        long end = System.nanoTime() + MAX_DELETING.toNanos();
        boolean repeatsLastKey = false;
        for (Expired expired : batch.expired()) {
            if (delete(scan, expired)) {
                repeatsLastKey = batch.hasMore() && expired.key().equals(batch.lastKey());
                if (System.nanoTime() - end > 0) {
                    return scan.after();
                }
            }
        }
        return repeatsLastKey ? scan.after() : batch.lastKey();
    }

    /** Returns false if the version or the rules have changed since the snapshot, or if the version is locked. */
    private boolean delete(LifecycleScan scan, Expired expired) {
        try {
            ObjectKey key = new ObjectKey(scan.space(), scan.bucketName(), expired.key());
            return directory.change(Action.DELETE, key.path(), Caller.LIFECYCLE,
                    change -> isInForce(change, scan) && KeyDeletions.expire(change, key, expired));
        } catch (ProblemException e) {
            if (!e.problem().isRefusal()) {
                throw e;
            }
            LOG.debug("expired version stays space={} problem={}", scan.space(), e.problem());
            return false;
        }
    }

    private static boolean isInForce(Change change, LifecycleScan scan) throws SQLException {
        return Sql.first(change.connection(), SCAN, LifecycleJob::scan, scan.id()).equals(Optional.of(scan));
    }

    private static LifecycleScan scan(ResultSet row) throws SQLException {
        return new LifecycleScan(row.getObject(1, UUID.class), row.getString(2), row.getString(3),
                new Bucket(row.getInt(4), row.getLong(5), Bucket.Versioning.valueOf(row.getString(6)), true),
                Instants.instant(row, 7), row.getString(8));
    }
}
