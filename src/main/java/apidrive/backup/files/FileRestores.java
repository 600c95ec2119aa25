package apidrive.backup.files;

import static apidrive.common.problem.Problem.BUSY;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import apidrive.backup.Backups;
import apidrive.backup.PointReader;
import apidrive.backup.RestorePoint;
import apidrive.backup.RestorePoints;
import apidrive.backup.plan.BackupPlans;
import apidrive.common.job.Threads;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.dumps.catalog.BackupStatus;
import apidrive.directory.dumps.catalog.FileIndex;
import apidrive.directory.dumps.catalog.IndexedEntry;
import apidrive.directory.files.version.Precondition;
import apidrive.drive.Drive;
import apidrive.http.Drives;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs this node's {@link FileRestore}s, and records their progress where every node can show it. Thread-safe. */
public final class FileRestores implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FileRestores.class);
    private static final int MAX_RUNNING = 2;  // each holds some segments of 4 MiB
    private static final long REPORT_SECONDS = 2;
    private static final String FORGET_OLD =
            "DELETE FROM directory.file_restore WHERE alive_at < now() - interval '7 days'";
    private static final String BEGIN = "INSERT INTO directory.file_restore (id, point, destination) VALUES (?, ?, ?)";
    private static final String REPORT = """
            UPDATE directory.file_restore
               SET alive_at = now(), done_files = ?, done_bytes = ?, total_bytes = ?, has_ended = ?, failure = ?
             WHERE id = ? AND NOT has_ended""";
    private static final String RECENT = """
            SELECT id, point, destination, done_files, done_bytes, total_bytes, NOT has_ended AND %1$s,
                   CASE WHEN has_ended OR %1$s THEN failure ELSE 'Its server has stopped.' END
              FROM directory.file_restore WHERE alive_at > now() - interval '7 days'
             ORDER BY alive_at DESC LIMIT 20""".formatted(BackupStatus.IS_ALIVE);

    private final BackupPlans plans;
    private final Drives drives;
    private final Semaphore places = new Semaphore(MAX_RUNNING);
    private final ScheduledExecutorService threads =
            Executors.newScheduledThreadPool(MAX_RUNNING + 1, Threads.named("apidrive-bring-back"));

    public FileRestores(BackupPlans plans, Drives drives) {
        this.plans = plans;
        this.drives = drives;
    }

    /** Starts a restore and returns its id. Throws like {@link Destinations#choose}, QUOTA_EXCEEDED and BUSY. */
    UUID start(int number, String path, Optional<String> into, Caller caller) {
        Drive drive = drives.withoutRateLimit(caller);
        FilePath to = plans.withTarget(target -> {
            RestorePoint point = new RestorePoints(target).finished(Optional.of(number));
            IndexedEntry entry = point.fileIndex(plans.masterKey().get()).find(path);
            FilePath chosen = new Destinations(plans.database(), caller)
                    .choose(entry, path, into, point.summary().orElseThrow().time());
            if (!entry.isFolder()) {
                drive.requireWritable(chosen, entry.size(), Precondition.NONE);
            }
            return chosen;
        });
        if (!places.tryAcquire()) {
            throw BUSY.because("this server is bringing back other files; wait until they are done");
        }
        try {
            UUID id = UUID.randomUUID();
            plans.database().run(connection -> {
                Sql.run(connection, FORGET_OLD);
                Sql.run(connection, BEGIN, id, number, to.space() + "/" + to);
                Audit.recordSuccess(connection, caller.actor(), "bring-back",
                        path + " of restore point " + number + " as " + to.space() + "/" + to);
            });
            threads.execute(() -> run(id, number, path, new FileRestore(drive, to)));
            return id;
        } catch (RuntimeException e) {
            places.release();
            throw e;
        }
    }

    /** Returns the running and the last restores of all nodes. */
    List<Document> recent() {
        return plans.database().rows(RECENT, row -> new Document().with("Id", row.getString(1))
                .with("Point", row.getInt(2)).with("Destination", row.getString(3)).with("Files", row.getLong(4))
                .with("Bytes", row.getLong(5)).with("TotalBytes", row.getLong(6)).with("IsRunning", row.getBoolean(7))
                .with("Failure", row.getString(8)));
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private void run(UUID id, int number, String path, FileRestore restore) {
        Future<?> reports = threads.scheduleWithFixedDelay(() -> report(id, restore, false, Optional.empty()),
                REPORT_SECONDS, REPORT_SECONDS, TimeUnit.SECONDS);
        Optional<String> failure;
        try {
            failure = plans.withTarget(target -> {
                try (PointReader point = new PointReader(target, Optional.of(number))) {
                    FileIndex index = point.point().fileIndex(plans.masterKey().get());
                    return restore.run(index, index.find(path), point);
                }
            });
        } catch (RuntimeException e) {
            failure = Optional.of(Backups.explain(e));
        } finally {
            reports.cancel(false);
            places.release();
        }
        report(id, restore, true, failure);
    }

    private void report(UUID id, FileRestore restore, boolean hasEnded, Optional<String> failure) {
        try {
            plans.database().update(REPORT, restore.files.get(), restore.bytes.get(), restore.totalBytes.get(),
                    hasEnded, failure.orElse(null), id);
        } catch (RuntimeException e) {
            LOG.debug("the progress of bringing back files was not recorded", e);
        }
    }
}
