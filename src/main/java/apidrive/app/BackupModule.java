package apidrive.app;

import java.util.List;
import java.util.Optional;

import apidrive.backup.files.FileRestores;
import apidrive.backup.files.RestorePointResource;
import apidrive.backup.intake.PeopleImportResource;
import apidrive.backup.intake.SharingImportResource;
import apidrive.backup.plan.BackupJob;
import apidrive.backup.plan.BackupMailJob;
import apidrive.backup.plan.BackupPlanResource;
import apidrive.backup.plan.BackupPlans;
import apidrive.backup.plan.BackupWatch;
import apidrive.backup.plan.LocalSource;
import apidrive.backup.restore.RestoreRoute;
import apidrive.backup.source.BackupResource;
import apidrive.backup.source.SegmentReader;
import apidrive.cluster.status.NetworkCapacity;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.health.Topic;
import apidrive.common.job.JobRunner;
import apidrive.common.mail.Mailer;
import apidrive.directory.base.identity.Audit;
import io.micrometer.core.instrument.Gauge;

/** The part of a node that makes and watches backups, brings back files, and serves the commands for backups. */
final class BackupModule implements AutoCloseable {
    private final NodeContext context;
    private final StorageModules storage;
    private final DriveModule drive;
    private final SegmentReader segments;
    private final BackupPlans plans;
    private final BackupWatch watch;
    private final BackupJob job;
    private final FileRestores restores;

    BackupModule(NodeContext context, StorageModules storage, PieceModule pieces, DriveModule drive) {
        this.context = context;
        this.storage = storage;
        this.drive = drive;
        this.segments = new SegmentReader(storage.objects().reader(), storage.replication().chunks(), pieces.reader());
        this.plans = new BackupPlans(context.directoryDatabase(), () -> context.keys().master().orElseThrow(),
                storage.network().view().self(), context.config().url(), context.config().backupFolders());
        this.watch = new BackupWatch(plans);
        this.job = new BackupJob(plans, new LocalSource(plans.database(), plans.masterKey(), segments),
                context.directory().connection()::isUp);
        this.restores = new FileRestores(plans, drive.drives());
    }

    List<Object> resources(JobRunner jobs) {
        Audit audit = new Audit(context.directory().connection(), context.config().url());
        return List.of(new BackupResource(plans.database(), plans.masterKey(), segments, audit),
                new BackupPlanResource(plans, watch, jobs, audit), new RestorePointResource(plans, restores),
                new PeopleImportResource(plans.database(), plans.masterKey()),
                new SharingImportResource(drive.directory(), plans.database(), plans.masterKey(), audit));
    }

    /** For a full node only. */
    void start(JobRunner jobs, Mailer mailer) {
        jobs.start(job);
        jobs.start(new BackupMailJob(plans.database(), context.directory().connection()::isUp, watch, mailer,
                context.config().publicUrl()));
        context.health().poll(Topic.BACKUP, watch::check);
        Gauge.builder("apidrive.backup.last.good.timestamp", watch::lastGoodSeconds).baseUnit("seconds")
                .description("Time of the last good backup in seconds since 1970, or 0 if there is none")
                .register(context.metrics());
    }

    /** See {@link BackupWatch#describeLastGood}. */
    Optional<String> describeLastGood() {
        return watch.describeLastGood();
    }

    @Override
    public void close() {
        job.close();
        restores.close();
    }

    /** None in an open network, where strangers can sign calls too. */
    List<PeerRoute> peerRoutes() {
        MembershipModule network = storage.network();
        NetworkCapacity capacity = storage.objects().owners().networkCapacity();
        return !network.isClosed() ? List.of() : List.of(new RestoreRoute(storage.replication().chunks(),
                network.view(), capacity, context.directory().connection()::state).route());
    }
}
