package apidrive.app;

import java.util.List;

import apidrive.api.admin.MetricHistory;
import apidrive.api.admin.health.DriveChecks;
import apidrive.api.admin.health.ServerChecks;
import apidrive.api.admin.health.TestedSize;
import apidrive.api.admin.node.ChunkTable;
import apidrive.api.admin.node.DatabaseStatistics;
import apidrive.chunk.ChunkService;
import apidrive.cluster.membership.Membership;
import apidrive.cluster.status.PeerHealth;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.health.Check;
import apidrive.common.health.HealthChecks;
import apidrive.common.health.Topic;
import apidrive.common.job.JobRunner;
import apidrive.common.sql.Database;
import apidrive.directory.dumps.LocalDumps;
import apidrive.directory.dumps.RevivedPins;
import apidrive.directory.people.ldap.LdapRun;
import apidrive.directory.people.mail.MailServers;
import apidrive.directory.people.mail.MailStatus;
import apidrive.postgres.admin.SafetyMonitor;
import apidrive.postgres.failover.PageReport;

/** The part of a node that checks the health of the drive. Other modules add the checks of their own jobs. */
final class HealthModule {
    private final NodeContext context;
    private final HealthChecks health;
    private final MembershipModule network;
    private final PeerHealth peers;

    HealthModule(NodeContext context, StorageModules storage, AdminModule admin, BackupModule backup, JobRunner jobs) {
        this.context = context;
        this.health = context.health();
        this.network = storage.network();
        this.peers = new PeerHealth(health, network.view(), network.client());
        addServerChecks(storage.local(), admin.history(), jobs);
        addDriveChecks(admin.safety(), backup);
    }

    /** Strangers in an open network get no report. */
    List<PeerRoute> routes() {
        return network.isClosed() ? List.of(peers.route()) : List.of();
    }

    void start(JobRunner jobs) {
        health.jobs().forEach(jobs::start);
        if (network.isClosed() && context.directory().isFullNode()) {
            health.setPeers(peers::findings);
            jobs.start(peers);
        }
    }

    private void addServerChecks(ChunkModule local, MetricHistory history, JobRunner jobs) {
        ServerChecks server = new ServerChecks(context.config().url().getAuthority());
        ChunkService chunks = local.service();
        Membership membership = network.membership();
        Database database = context.database();
        health.poll(Topic.DISK, () -> server.disk(context.disk().state()));
        health.poll(Topic.SLOTS, () -> server.slots(chunks.slots(), membership.self().profile().offersRoom()));
        health.poll(Topic.DATABASE, () -> server.database(new DatabaseStatistics(database).unsafeSettings()));
        health.poll(Topic.CHUNKS, () -> server.chunks(new ChunkTable(database).countDamaged()));
        health.poll(Topic.SERVER_SIZE,
                () -> TestedSize.ofServer(server.server(), local.inventory(), context.leaseClock().instant()));
        health.add(Topic.JOBS, () -> server.jobs(jobs.statuses()));
        health.add(Topic.REQUESTS, () -> server.requests(history.all()));
        health.add(Topic.MEMBERSHIP,
                () -> server.membership(membership.self().profile().declared(), membership.rejections().mismatch()));
        health.add(Topic.DIRECTORY_SERVER, () -> server.directoryServer(context.directory().group().localProblem()));
    }

    private void addDriveChecks(SafetyMonitor safety, BackupModule backup) {
        Database directory = context.directoryDatabase();
        int copies = context.config().network().copies();
        PageReport pages = new PageReport(new LocalDumps(context.database())::newestTime, backup::describeLastGood);
        health.add(Topic.DIRECTORY, () -> DriveChecks.directory(context.directory().connection().state()));
        health.add(Topic.SERVERS, () -> DriveChecks.servers(network.view(), network.membership().table(), copies));
        health.add(Topic.NAMES, safety::checkNames);
        health.poll(Topic.DIRECTORY_PAGES, () -> context.directory().pages().check(pages));
        health.poll(Topic.RESTORED_FILES, () -> DriveChecks.restoredFiles(new RevivedPins(directory).count()));
        health.poll(Topic.DRIVE_SIZE, () -> TestedSize.ofDrive(directory));
        health.poll(Topic.LDAP, () -> LdapRun.check(directory));
        MailServers mail = new MailServers(directory, context.directory().masterKey(),
                context.config().access().smtp());
        health.poll(Topic.MAIL, () -> mail.current().isPresent() ? new MailStatus(directory).check()
                : Check.ok("No mail server is set"));
    }
}
