package apidrive.backup.plan;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.backup.BackupRun;
import apidrive.backup.BackupSource;
import apidrive.backup.Backups;
import apidrive.backup.Console;
import apidrive.backup.RestorePoints;
import apidrive.backup.source.BackupResource;
import apidrive.backup.storage.BackupTarget;
import apidrive.client.cli.CommandFailure;
import apidrive.cluster.release.DeletionPause;
import apidrive.common.job.Job;
import apidrive.common.job.Progress;
import apidrive.common.job.Threads;
import apidrive.common.name.Printable;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.directory.base.connection.GuardedClock;
import apidrive.directory.dumps.catalog.BackupStatus;
import apidrive.directory.dumps.catalog.GoodBackup;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the scheduled backup in a thread of its own when it is due, and keeps its lease. Every full node runs it. */
public final class BackupJob implements Job, AutoCloseable {
    public static final String NAME = "backup";

    private static final Logger LOG = LoggerFactory.getLogger(BackupJob.class);
    private static final Duration IDLE = Duration.ofSeconds(20);
    private static final Duration BUSY = Duration.ofSeconds(2);
    private static final Progress NOT_BEGUN = new Progress(0, 0, "bytes");
    private static final Console SILENT =
            new Console(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()), true);

    private final BackupPlans plans;
    private final BackupSource source;
    private final BooleanSupplier isDirectoryUp;
    private final BackupStatus status;
    private final DeletionPause pause;
    private volatile Run current;  // null before the first backup
    private volatile boolean isClosed;

    public BackupJob(BackupPlans plans, BackupSource source, BooleanSupplier isDirectoryUp) {
        this.plans = plans;
        this.source = source;
        this.isDirectoryUp = isDirectoryUp;
        this.status = new BackupStatus(plans.database());
        this.pause = new DeletionPause(plans.database());
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String description() {
        return "Makes the scheduled backups, drops old restore points, and reads back a sample each month";
    }

    @Override
    public Duration step(Instant now) {
        if (isClosed || !isDirectoryUp.getAsBoolean()) {
            return BUSY;
        }
        BackupPlan plan = plans.read();
        if (current != null && current.thread.isAlive()) {
            current.renew(plan);
            return BUSY;
        }
        UUID id = UUID.randomUUID();
        if (!plan.isScheduled() || !plans.isReachable(plan) || !status.claim(id, plan.lastDue(status.read().now()))) {
            return IDLE;
        }
        current = new Run(id, plan);
        current.thread.start();
        return BUSY;
    }

    /** Stops a running backup. Its lease then ends, and the next run resumes it. */
    @Override
    public void close() {
        isClosed = true;
        Optional.ofNullable(current).ifPresent(Run::stop);
    }

    private final class Run {
        private final UUID id;
        private final BackupPlan plan;
        private final UUID hold = pause.beginBackup(BackupResource.LEASE);
        private final Thread thread = Threads.named("apidrive-backup-run").newThread(this::run);
        private volatile Supplier<Progress> progress = () -> NOT_BEGUN;
        private volatile boolean isStopped;

        Run(UUID id, BackupPlan plan) {
            this.id = id;
            this.plan = plan;
        }

        /** Stops the backup if its plan has changed, or it has lost its lease or its hold. */
        synchronized void renew(BackupPlan present) {
            try {
                if (!isStopped && present.equals(plan) && status.renew(id, progress.get())) {
                    pause.renew(hold, BackupResource.LEASE);
                    return;
                }
            } catch (ProblemException e) {
                if (e.problem() != Problem.NOT_READY) {
                    throw e;
                }
            }
            stop();
        }

        void stop() {
            isStopped = true;
            thread.interrupt();
        }

        private void run() {
            try (BackupTarget target = plans.open(plan.location().orElseThrow());
                 BackupRun backup = begin(target)) {
                progress = backup::progress;
                BackupStatus.State before = status.read();
                GoodBackup point = backup.addPoint(before.isDamaged());
                if (before.needsSample()) {
                    requireEqualSample(backup);
                }
                Optional<String> notDropped = dropOldPoints(target);
                end(() -> {
                    backup.shortfall().ifPresentOrElse(this::fail, () -> succeed(point));
                    notDropped.ifPresent(this::fail);
                }, false);
            } catch (IOException | InterruptedException | RuntimeException | Error e) {
                end(() -> fail(Backups.explain(e)), true);
            }
        }

        /** Refuses a target that has lost its restore points, such as the mount point of a share that is away. */
        private BackupRun begin(BackupTarget target) throws IOException {
            boolean wasUsed = status.read().lastGood().filter(good -> good.location().equals(target.toString()))
                    .isPresent();
            if (wasUsed && !new RestorePoints(target).hasFinished()) {
                throw new IOException("The restore points in " + target + " are gone. If it is a mounted folder, "
                        + "mount it. To begin there anew, save the settings of backups again.");
            }
            return new BackupRun(target, source, SILENT);
        }

        /** Returns why this has failed. The new point is good all the same, so the backup is not repeated. */
        private Optional<String> dropOldPoints(BackupTarget target) {
            try {
                Instant now = new GuardedClock(plans.database(), status.read()::now).instant();
                new Backups(target, SILENT).keep(plan.retention(), plan.zone(), now);
                return Optional.empty();
            } catch (IOException | CommandFailure e) {
                return Optional.of("It has added its restore point, but not dropped old ones: " + Backups.explain(e));
            }
        }

        private void requireEqualSample(BackupRun backup) throws IOException, InterruptedException {
            Optional<String> difference = backup.compareSample();
            status.recordSample(difference.isEmpty());
            if (difference.isPresent()) {
                throw new IOException("A sample differs from the drive: " + difference.get() + ". The next backup "
                        + "verifies every byte, and copies damaged ones again.");
            }
        }

        private void succeed(GoodBackup point) {
            LOG.info("backup made point={} location={}", point.point(), point.location());
            status.recordSuccess(point);
        }

        private void fail(String reason) {
            LOG.warn("backup failed cause={}", Printable.of(reason));
            status.recordFailure(reason);
        }

        /** A backup that was stopped or taken over has no result. */
        private synchronized void end(Runnable recordResult, boolean mustRepeat) {
            Thread.interrupted();  // would refuse the connection
            try {
                pause.end(hold);
                if (!isStopped && status.renew(id, progress.get())) {
                    recordResult.run();
                    status.end(id, mustRepeat);
                }
            } catch (RuntimeException e) {
                LOG.info("the end of a backup was not recorded, so it is repeated cause={}", e.getMessage());
            }
        }
    }
}
