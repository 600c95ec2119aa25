package apidrive;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import apidrive.access.Audit;
import apidrive.access.LoginThrottle;
import apidrive.admin.AuditResource;
import apidrive.admin.BlockResource;
import apidrive.admin.ChunkAdminResource;
import apidrive.admin.ChunkTable;
import apidrive.admin.ClientResource;
import apidrive.admin.DatabaseResource;
import apidrive.admin.DocumentReader;
import apidrive.admin.DtfcPurgeResource;
import apidrive.admin.DtfcResource;
import apidrive.admin.FileAdminResource;
import apidrive.admin.FsckResource;
import apidrive.admin.HealResource;
import apidrive.admin.HealTable;
import apidrive.admin.HifadhiResource;
import apidrive.admin.HistoryResource;
import apidrive.admin.JobResource;
import apidrive.admin.MetricHistory;
import apidrive.admin.NetworkResource;
import apidrive.admin.NodeAdminResource;
import apidrive.admin.ObjectAdminResource;
import apidrive.admin.ReleaseResource;
import apidrive.admin.RepairResource;
import apidrive.admin.SosResource;
import apidrive.admin.StorageResource;
import apidrive.admin.auth.AdminAuthFilter;
import apidrive.admin.auth.AdminLink;
import apidrive.admin.auth.NoStoreFilter;
import apidrive.admin.auth.SessionResource;
import apidrive.admin.auth.TokenResource;
import apidrive.api.auth.Authenticator;
import apidrive.api.drive.NodeResource;
import apidrive.api.dtfc.Purge;
import apidrive.chunk.LeaseClock;
import apidrive.chunk.postgres.PinCheck;
import apidrive.chunk.postgres.PostgresPins;
import apidrive.chunk.postgres.PostgresReleases;
import apidrive.chunk.postgres.SlotCheck;
import apidrive.config.NodeConfig;
import apidrive.directory.Listing;
import apidrive.directory.account.SessionExpiry;
import apidrive.directory.account.Sessions;
import apidrive.job.JobRunner;
import apidrive.object.check.TreeCheck;
import apidrive.object.check.TreeFindings;
import apidrive.object.read.ObjectReader;
import apidrive.sql.Database;
import apidrive.sql.Disk;
import apidrive.store.server.PieceTable;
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
    private final LoginThrottle throttle;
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
        this.throttle = new LoginThrottle(database, clock);
        this.audit = new Audit(database);
        this.history = new MetricHistory(context.metrics());
    }

    /** The resources and providers of {@code /api/admin}. */
    List<Object> resources(Authenticator authenticator, ClientTraffic traffic, DriveModule drive) {
        return Stream.of(authResources(authenticator), nodeResources(traffic), networkResources(),
                fileResources(drive)).flatMap(List::stream).toList();
    }

    /** Starts the jobs. At the first start on a database, logs a link to the admin page. */
    void start() {
        jobs.start(new SessionExpiry(database, throttle));
        jobs.start(history);
        if (audit.isEmpty()) {
            LOG.info("the admin page opens once, within {} hours, at {} ; 'apidrive admin-link' makes another link",
                    AdminLink.LIFETIME.toHours(), AdminLink.create(database, config.url(), "first start", clock));
        }
    }

    /** Ends the live streams of open admin pages. */
    @Override
    public void close() {
        history.close();
    }

    private List<Object> authResources(Authenticator authenticator) {
        return List.of(new AdminAuthFilter(authenticator), new NoStoreFilter(), new DocumentReader(),
                new SessionResource(authenticator, new Sessions(database), throttle, audit),
                new TokenResource(database, config.url(), clock));
    }

    private List<Object> nodeResources(ClientTraffic traffic) {
        ChunkTable table = new ChunkTable(database);
        return List.of(
                new NodeAdminResource(identity, startedAt, config.settings(), storage.local().service(), table,
                        storage.network().membership()),
                new StorageResource(new NetworkCapacity(storage.network().membership(), storage.local().service(),
                        config.network().copies()), database, storage.objects().pins(), storage.network().dumps(),
                        disk),
                new HistoryResource(history),
                new JobResource(jobs, audit),
                new ClientResource(database, traffic.quota(), traffic.limits(), audit, clock),
                new ChunkAdminResource(table, storage.replication().chunks(), audit),
                new BlockResource(table, storage.replication().blocker(), audit),
                new DatabaseResource(database),
                new AuditResource(audit));
    }

    private List<Object> networkResources() {
        MembershipModule network = storage.network();
        ReplicationModule replication = storage.replication();
        ObjectModule objects = storage.objects();
        int copies = config.network().copies();
        BooleanSupplier hasFiles = () -> config.directory().isLocal() && !new Listing(directory).isEmpty();
        return List.of(
                new NetworkResource(config.network().name(), network.isClosed(), network.membership(), hasFiles,
                        audit),
                new RepairResource(network.view(), replication.repair(), objects.pins()::unsettled, pieces::count,
                        replication.statusCollector(), storage.local().inventory(), jobs, audit, leaseClock, copies),
                new HealResource(new HealTable(database), replication.statusCollector(), leaseClock),
                new ObjectAdminResource(objects.reader(), objects.peers(), objects.pins(), replication.locator(),
                        copies, audit));
    }

    private List<Object> fileResources(DriveModule drive) {
        return List.of(
                fsckResource(drive),
                new FileAdminResource(directory, drive.directory(), drive.listing(), audit),
                new ReleaseResource(database, new PostgresReleases(directory), clock, audit),
                new HifadhiResource(directory),
                new SosResource(drive.blobs(), audit),
                new DtfcResource(database, drive.dtfc().switches(), drive.dtfc().tombstones(), audit),
                new DtfcPurgeResource(new Purge(drive.dtfc().contents(), clock), audit));
    }

    private FsckResource fsckResource(DriveModule drive) {
        ReplicationModule replication = storage.replication();
        TreeFindings findings =
                new TreeFindings(replication.chunks(), replication.repairRequests(), new PostgresPins(database));
        ObjectReader reader = storage.objects().reader(replication.chunks()::peek);
        return new FsckResource(Map.of(
                "files", new TreeCheck(drive.contents(), reader, replication.locator(), findings, clock),
                "objects", new TreeCheck(storage.objects().pins(), reader, replication.locator(), findings, clock),
                "chunks", new PinCheck(database, storage.local().lease(), leaseClock),
                "slots", new SlotCheck(database)), audit);
    }
}
