package apidrive.app;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import apidrive.api.admin.AuditResource;
import apidrive.api.admin.ClientResource;
import apidrive.api.admin.DocumentReader;
import apidrive.api.admin.HistoryResource;
import apidrive.api.admin.JobResource;
import apidrive.api.admin.MetricHistory;
import apidrive.api.admin.auth.FirstLink;
import apidrive.api.admin.auth.SessionResource;
import apidrive.api.admin.auth.TokenResource;
import apidrive.api.admin.drive.ClockResource;
import apidrive.api.admin.drive.FsckResource;
import apidrive.api.admin.drive.ReleaseResource;
import apidrive.api.admin.health.DriveHealthResource;
import apidrive.api.admin.network.HealResource;
import apidrive.api.admin.network.HealTable;
import apidrive.api.admin.network.NetworkResource;
import apidrive.api.admin.network.RepairResource;
import apidrive.api.admin.node.BlockResource;
import apidrive.api.admin.node.ChunkAdminResource;
import apidrive.api.admin.node.ChunkTable;
import apidrive.api.admin.node.DatabaseResource;
import apidrive.api.admin.node.NodeAdminResource;
import apidrive.api.admin.node.ObjectAdminResource;
import apidrive.api.admin.node.StorageResource;
import apidrive.api.node.DirectoryStatusJob;
import apidrive.api.node.NodeResource;
import apidrive.chunk.LeaseClock;
import apidrive.chunk.postgres.PinCheck;
import apidrive.chunk.postgres.PostgresPins;
import apidrive.chunk.postgres.SlotCheck;
import apidrive.common.config.NodeConfig;
import apidrive.common.fsck.Check;
import apidrive.common.health.HealthChecks;
import apidrive.common.job.JobRunner;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.connection.GuardedClock;
import apidrive.directory.base.connection.JobLock;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.files.content.Contents;
import apidrive.directory.files.content.InlineCheck;
import apidrive.directory.files.content.InlineUsageJob;
import apidrive.directory.people.credential.SessionExpiry;
import apidrive.directory.people.signin.LoginThrottle;
import apidrive.http.auth.Authenticator;
import apidrive.http.auth.NodeSessions;
import apidrive.object.check.TreeCheck;
import apidrive.object.check.TreeFindings;
import apidrive.object.read.ObjectReader;
import apidrive.piece.server.PieceTable;
import apidrive.postgres.admin.DirectoryResource;
import apidrive.postgres.admin.SafetyMonitor;
import apidrive.postgres.admin.SwitchResource;
import apidrive.postgres.database.EmptyDrive;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of a node that serves administrators: its resources, its jobs, and the link to the admin page at the first
 * start.
 */
final class AdminModule implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AdminModule.class);

    private final NodeConfig config;
    private final NodeResource.Identity identity;
    private final Database database;
    private final Disk disk;
    private final Database directory;
    private final StorageModules storage;
    private final PieceTable pieces;
    private final JobRunner jobs;
    private final InstantSource clock;
    private final LeaseClock leaseClock;
    private final Instant startedAt;
    private final DirectoryModule directoryModule;
    private final DirectoryConnection connection;
    private final DirectoryStatusJob directoryStatus;
    private final SafetyMonitor safety;
    private final HealthChecks health;
    private final JobLock lock;
    private final Audit audit;
    private final MetricHistory history;

    AdminModule(NodeContext context, StorageModules storage, PieceTable pieces, JobRunner jobs, String version) {
        this.config = context.config();
        this.identity =
                new NodeResource.Identity(storage.network().membership().id(), config.url(), config.zone(), version);
        this.database = context.database();
        this.disk = context.disk();
        this.directory = context.directoryDatabase();
        this.storage = storage;
        this.pieces = pieces;
        this.jobs = jobs;
        this.clock = context.clock();
        this.leaseClock = context.leaseClock();
        this.startedAt = clock.instant();
        this.connection = context.directory().connection();
        this.directoryModule = context.directory();
        this.directoryStatus = new DirectoryStatusJob(connection);
        this.safety = new SafetyMonitor(connection, directoryModule.group(), storage.network().view(),
                storage.network().membership().table(), config.network(),
                () -> directoryModule.place(this::url), context.health());
        this.health = context.health();
        this.lock = context.jobLock();
        this.audit = new Audit(connection, config.url());
        this.history = new MetricHistory(context.metrics());
    }

    /** The resources and providers of {@code /api/admin}. */
    List<Object> resources(Authenticator authenticator, ClientTraffic traffic, DriveModule drive, PieceModule stored) {
        return Stream.of(authResources(authenticator), nodeResources(traffic, drive.inline()),
                networkResources(stored), maintenanceResources(stored), drive.adminResources(audit))
                .flatMap(List::stream).toList();
    }

    DirectoryStatusJob directoryStatus() {
        return directoryStatus;
    }

    SafetyMonitor safety() {
        return safety;
    }

    MetricHistory history() {
        return history;
    }

    void start() {
        jobs.start(history);
    }

    /** Starts the jobs of a full node. For a new drive, logs a link to the admin page. */
    void startWithDirectory() {
        jobs.start(lock.guard(new SessionExpiry(lock.database(), new LoginThrottle(lock.database(), clock))));
        jobs.start(directoryStatus);
        FirstLink link = new FirstLink(connection, config.url());
        try {
            link.step(clock.instant());  // so that the link is in the log when the node has started
        } catch (SqlFailure | ProblemException e) {
            LOG.debug("the directory failed during the start; a job will try again", e);
        }
        if (!link.isDone()) {
            jobs.start(link);
        }
    }

    /** Ends the live streams of open admin pages. */
    @Override
    public void close() {
        history.close();
    }

    private List<Object> authResources(Authenticator authenticator) {
        return List.of(new DocumentReader(),
                new SessionResource(authenticator, connection, new NodeSessions(database),
                        new LoginThrottle(directory, clock), audit),
                new TokenResource(directory, config.publicUrl(), clock));
    }

    private List<Object> nodeResources(ClientTraffic traffic, InlineUsageJob inline) {
        ChunkTable table = new ChunkTable(database);
        return List.of(
                new NodeAdminResource(identity, startedAt, config, storage.local().service(), table,
                        storage.network().membership()),
                new StorageResource(inline, storage.objects().pins(), connection, disk),
                new HistoryResource(history),
                new JobResource(jobs, connection, lock, this::url, audit),
                new DirectoryResource(connection, directoryStatus, lock, safety),
                new DriveHealthResource(() -> safety.tolerance().safety()),
                new SwitchResource(directoryModule.group(), safety::group, audit),
                new ClientResource(database, traffic.quota(), traffic.limits(), clock, audit),
                new ChunkAdminResource(table, storage.replication().chunks(), audit),
                new BlockResource(table, storage.replication().blocker(), audit),
                new DatabaseResource(database),
                new AuditResource(audit));
    }

    private List<Object> networkResources(PieceModule stored) {
        MembershipModule network = storage.network();
        ReplicationModule replication = storage.replication();
        ObjectModule objects = storage.objects();
        int copies = config.network().copies();
        // A directory that is away may have data.
        BooleanSupplier hostsData = () -> (directoryModule.isHere() || directoryModule.group().isLastServer())
                && (!connection.isUp() || EmptyDrive.hasData(directory));
        BooleanSupplier isNeeded = () -> hostsData.getAsBoolean() || directoryModule.group().isNeeded()
                || directoryModule.isHere() && objects.pins().unsettled() > 0;
        return List.of(
                new NetworkResource(config.network().name(), network.isClosed(), network.membership(), hostsData,
                        audit),
                new RepairResource(network.view(), replication.repair(), isNeeded, pieces::count,
                        stored::scrubServers, replication.statusCollector(), storage.local().inventory(), jobs,
                        audit, leaseClock, copies, health),
                new HealResource(new HealTable(database), replication.statusCollector(), leaseClock),
                new ObjectAdminResource(objects.reader(), objects.peers(), objects.pins(), replication.locator(),
                        copies, audit));
    }

    private List<Object> maintenanceResources(PieceModule stored) {
        return List.of(fsckResource(stored), new ReleaseResource(database, directory, clock, audit),
                new ClockResource(new GuardedClock(directory, clock), audit));
    }

    private String url(NodeId node) {
        return storage.network().membership().table().find(node).map(member -> member.profile().url().toString())
                .orElse("the server " + node);
    }

    private FsckResource fsckResource(PieceModule stored) {
        ReplicationModule replication = storage.replication();
        TreeFindings findings =
                new TreeFindings(replication.chunks(), replication.repairRequests(), new PostgresPins(database));
        ObjectReader reader = storage.objects().reader(replication.chunks()::peek);
        return new FsckResource(Map.of(
                "files", ofDirectory(
                        new TreeCheck(new Contents(directory), reader, replication.locator(), findings, clock)),
                "inline", ofDirectory(new InlineCheck(directory)),
                "objects", ofDirectory(
                        new TreeCheck(storage.objects().pins(), reader, replication.locator(), findings, clock)),
                "pieces", ofDirectory(stored.check()),
                "chunks", new PinCheck(database, storage.local().lease(), leaseClock),
                "slots", new SlotCheck(database)), audit);
    }

    /** Returns a check that fails at once while the directory is away. */
    private Check ofDirectory(Check check) {
        return after -> {
            connection.requireUp();
            return check.check(after);
        };
    }
}
