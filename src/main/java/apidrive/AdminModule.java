package apidrive;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

import apidrive.access.Audit;
import apidrive.access.ClientLimits;
import apidrive.access.LoginThrottle;
import apidrive.access.StoreQuota;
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
import apidrive.admin.auth.AdminAuthFilter;
import apidrive.admin.auth.AdminLink;
import apidrive.admin.auth.NoStoreFilter;
import apidrive.admin.auth.SessionResource;
import apidrive.admin.auth.TokenResource;
import apidrive.api.auth.Authenticator;
import apidrive.api.drive.NodeResource;
import apidrive.api.dtfc.Purge;
import apidrive.chunk.ChunkService;
import apidrive.chunk.Inventory;
import apidrive.chunk.Lease;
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
import apidrive.replication.replica.MemberClusterView;
import apidrive.sql.Database;
import io.micrometer.core.instrument.MeterRegistry;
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
    private final InstantSource clock;
    private final Instant startedAt;
    private final LoginThrottle throttle;
    private final Audit audit;
    private final MetricHistory history;

    AdminModule(NodeConfig config, NodeResource.Identity identity, Database database, InstantSource clock,
            MeterRegistry metrics) {
        this.config = config;
        this.identity = identity;
        this.database = database;
        this.clock = clock;
        this.startedAt = clock.instant();
        this.throttle = new LoginThrottle(database, clock);
        this.audit = new Audit(database);
        this.history = new MetricHistory(metrics);
    }

    /** The resources and providers of {@code /api/admin}. */
    List<Object> resources(ChunkService chunks, ReplicationModule copies, StoreQuota quota, ClientLimits limits,
            Authenticator authenticator, JobRunner jobs, MembershipModule network, Database directory) {
        ChunkTable table = new ChunkTable(database);
        boolean isDirectoryHere = config.directory().node().isEmpty() && config.directory().jdbc().isEmpty();
        BooleanSupplier hasFiles = () -> isDirectoryHere && !new Listing(directory).isEmpty();
        return List.of(new AdminAuthFilter(authenticator), new NoStoreFilter(), new DocumentReader(),
                new SessionResource(authenticator, new Sessions(database), throttle, audit),
                new TokenResource(database, config.url(), clock),
                new NodeAdminResource(identity, startedAt, config.settings(), chunks, table,
                        network.membership()), new HistoryResource(history),
                new JobResource(jobs, audit), new ClientResource(database, quota, limits, audit, clock),
                new ChunkAdminResource(table, copies.chunks(), audit), new BlockResource(table, copies.blocker(), audit),
                new DatabaseResource(database), new AuditResource(audit),
                new NetworkResource(config.network().name(), network.isClosed(), network.membership(), hasFiles,
                        audit));
    }

    /** The resources that show the state of replication. */
    List<Object> repair(MemberClusterView network, ReplicationModule copies, ObjectModule objects, Inventory inventory, JobRunner jobs,
            LeaseClock leaseClock) {
        return List.of(new RepairResource(network, copies.repair(), objects.pins()::unsettled, copies.statusCollector(),
                inventory, jobs, audit, leaseClock, config.network().copies()),
                new HealResource(new HealTable(database), copies.statusCollector(), leaseClock));
    }

    /** The resources of files. {@code directory} is the database that has the directory. */
    List<Object> drive(DriveModule drive, Database directory) {
        return List.of(new FileAdminResource(directory, drive.directory(), drive.listing(), audit),
                new ReleaseResource(database, new PostgresReleases(directory), clock, audit),
                new HifadhiResource(directory),
                new SosResource(drive.blobs(), audit),
                new DtfcResource(database, drive.dtfc().switches(), drive.dtfc().tombstones(), audit),
                new DtfcPurgeResource(new Purge(drive.dtfc().contents(), clock), audit));
    }

    /** The resource of objects of the whole network. */
    Object objects(ObjectModule objects, ReplicationModule copies) {
        return new ObjectAdminResource(objects.reader(), objects.peers(), copies.locator(),
                config.network().copies(), audit);
    }

    /** The resource of {@code fsck}. */
    Object fsck(ObjectModule objects, DriveModule drive, ReplicationModule copies, LeaseClock leaseClock) {
        TreeFindings findings = new TreeFindings(copies.chunks(), copies.repairRequests(), new PostgresPins(database));
        ObjectReader reader = objects.reader(copies.chunks()::look);
        return new FsckResource(Map.of(
                "files", new TreeCheck(drive.contents(), reader, copies.locator(), findings, clock),
                "objects", new TreeCheck(objects.pins(), reader, copies.locator(), findings, clock),
                "chunks", new PinCheck(database, new Lease(config.lifetime()), leaseClock),
                "slots", new SlotCheck(database)), audit);
    }

    /** Starts the jobs. At the first start on a database, logs a link to the admin page. */
    void start(JobRunner jobs) {
        jobs.start(new SessionExpiry(database, throttle));
        jobs.start(history);
        if (audit.isEmpty()) {
            LOG.info("the admin page opens once, within {} hours, at {} ; 'apidrive admin-link' makes another link",
                    AdminLink.LIFETIME.toHours(), AdminLink.make(database, config.url(), "first start", clock));
        }
    }

    /** Ends the live streams of open admin pages. */
    @Override
    public void close() {
        history.close();
    }
}
