package apidrive.app;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

import apidrive.api.chunks.BatchResource;
import apidrive.api.chunks.ClientLeases;
import apidrive.api.chunks.RawChunkHandler;
import apidrive.api.node.HealthResource;
import apidrive.api.node.NetworkInfoResource;
import apidrive.api.node.NodeLoad;
import apidrive.api.node.NodeResource;
import apidrive.api.node.Readiness;
import apidrive.api.node.ServersResource;
import apidrive.api.pages.PageFilter;
import apidrive.api.pages.StorageNodeFilter;
import apidrive.backup.keys.TokenJoin;
import apidrive.chunk.ClockJob;
import apidrive.client.cli.Version;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.config.NodeConfig;
import apidrive.common.gate.Admission;
import apidrive.common.gate.GateLimits;
import apidrive.common.job.Activity;
import apidrive.common.job.JobRunner;
import apidrive.common.job.Threads;
import apidrive.common.sql.DatabaseClock;
import apidrive.common.sql.Schema;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.Digest;
import apidrive.directory.base.connection.DirectoryState;
import apidrive.directory.base.connection.ServingNodes;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.ContentNegotiation;
import apidrive.http.DocumentWriter;
import apidrive.http.KnownParameters;
import apidrive.http.ProblemMapper;
import apidrive.http.RequestScope;
import apidrive.http.auth.AccessCheckFilter;
import apidrive.http.auth.AccessFilter;
import apidrive.http.auth.CorsFilter;
import apidrive.http.connection.Gate;
import apidrive.http.connection.GateFilter;
import apidrive.http.route.ConfirmationFilter;
import apidrive.http.route.Dispatcher;
import apidrive.http.route.ExactPathFilter;
import apidrive.http.route.Handler;
import apidrive.http.route.HostFilter;
import apidrive.http.route.Protocol;
import apidrive.http.route.ProtocolFilter;
import apidrive.http.route.UploadedScriptFilter;
import apidrive.legacy.original.StoreRetrieveHandler;
import apidrive.postgres.database.ChangeWatchFilter;
import apidrive.postgres.database.ChangeWatchJob;
import apidrive.postgres.database.NodeDatabase;
import apidrive.postgres.database.NodeSchemaJob;
import apidrive.postgres.database.WipedDiskFilter;
import jakarta.servlet.Filter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node. Creates its modules from the bottom up, starts their jobs, and stops them. */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final String NODE_ID = "SELECT id FROM apidrive.node";

    private final String version = Version.ofBuild();
    private final NodeDatabase nodeDatabase;
    private final NodeSchemaJob schema;
    private final NodeContext context;
    private final JobRunner jobs;
    private final ClientTraffic traffic;
    private final ChunkModule chunks;
    private final MembershipModule network;
    private final PolicyModule policy;
    private final AccessModule access;
    private final SignOnModule signOn;
    private final ReplicationModule replication;
    private final OwnerModule owners;
    private final ClientLeases leases;
    private final ObjectModule objects;
    private final StoreModule stores;
    private final PieceModule pieces;
    private final DriveModule drive;
    private final DumpModule dumps;
    private final AdminModule admin;
    private final HealthModule health;
    private final KeyModule keys;
    private final WipedDiskFilter wipedDisk;
    private final BackupModule backup;
    private final NodeMetrics metrics;
    private final Set<Object> resources;
    private final List<Handler> handlers;
    private final List<Filter> filters;
    private boolean stopped;

    /**
     * Starts a node, which serves requests when this returns. Throws {@link IllegalStateException} with a message for
     * the operator if the database does not answer within {@code databaseWait}, is newer than this build, or cannot be
     * migrated.
     */
    static Node start(NodeConfig settings, Duration databaseWait) {
        NodeConfig config = TokenJoin.run(settings, databaseWait);
        NodeDatabase database = NodeDatabase.open(config, databaseWait);
        try {
            NodeSchemaJob schema = new NodeSchemaJob(database.runner(), database.migrate(Schema.NODE));
            Node node = new Node(config, database, schema);
            node.startOrClose();
            return node;
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private Node(NodeConfig config, NodeDatabase nodeDatabase, NodeSchemaJob schema) {
        this.schema = schema;
        this.nodeDatabase = nodeDatabase;
        this.context = NodeContext.create(config, nodeDatabase, schema.database());
        this.chunks = new ChunkModule(context);
        this.traffic = ClientTraffic.create(context);
        this.jobs = new JobRunner(context.clock(), context.activity(), config.timings().minJobWait());
        NodeLoad load = new NodeLoad(chunks.service(), traffic.metrics());
        this.network = new MembershipModule(context, version, () -> loadReport(load));
        context.directory().connect(network.membership(), network.client());
        this.keys = new KeyModule(context, network.membership().table());
        this.wipedDisk = new WipedDiskFilter(context.database(), context.directory().connection(),
                context.directory()::isHere, network.client().signer(), traffic.metrics());
        Readiness readiness = createReadiness();
        this.policy = new PolicyModule(context, network);
        this.access = new AccessModule(context, traffic.addresses(), policy, chunks.service().blocks());
        this.signOn = new SignOnModule(context);
        this.replication = new ReplicationModule(context, chunks, network);
        this.owners = new OwnerModule(context, chunks.service(), network, policy.policies(), traffic.limits());
        this.leases = new ClientLeases(replication.chunks(), owners.limits(), access.authenticator());
        this.objects = new ObjectModule(context, replication.chunks(), network, traffic, access.authenticator(),
                owners);
        StorageModules storage = new StorageModules(chunks, network, replication, objects);
        this.stores = new StoreModule(context, access, network);
        this.pieces = new PieceModule(context, storage, stores, access);
        this.drive = new DriveModule(context, storage, pieces, access, traffic, readiness::isReady);
        this.dumps = new DumpModule(context, storage);
        this.admin = new AdminModule(context, storage, stores.localPieces(), jobs, version);
        this.backup = new BackupModule(context, storage, pieces, drive);
        this.health = new HealthModule(context, storage, admin, backup, jobs);
        this.metrics = new NodeMetrics(context.metrics(), readiness);
        this.resources = createResources(load, readiness);
        this.handlers = createHandlers();
        this.filters = createFilters();
    }

    /** The handlers of the routes that are not JAX-RS resources. */
    List<Handler> handlers() {
        return handlers;
    }

    /** The filters that a request passes, in order, before it reaches a JAX-RS resource. */
    List<Filter> filters() {
        return filters;
    }

    /** The protocols besides the native API. */
    List<Protocol> protocols() {
        return drive.protocols();
    }

    /** The node's time, which it takes from its database. */
    DatabaseClock clock() {
        return context.clock();
    }

    Activity activity() {
        return context.activity();
    }

    JobRunner jobs() {
        return jobs;
    }

    /** The JAX-RS resources and providers. */
    Set<Object> resources() {
        return resources;
    }

    /**
     * Stops the jobs, flushes pending data, and closes the database. Further calls do nothing. The container calls
     * this after the last request; a shutdown hook would stop the node while requests still run.
     */
    @Override
    public synchronized void close() {
        if (!stopped) {
            stopped = true;
            admin.close();
            backup.close();
            drive.reads().close();
            dumps.dumpBeforeStop();
            context.directory().group().handOver();
            network.close();
            jobs.close();
            context.directory().close();
            stores.close();
            access.close();
            signOn.close();
            drive.close();
            pieces.close();
            objects.close();
            replication.close();
            try {
                chunks.close();
                traffic.quota().step(context.clock().instant());
            } catch (SqlFailure failure) {
                LOG.warn("renewed leases and request counts are lost because the database failed cause={}",
                        failure.getMessage());
            } finally {
                metrics.close();
                nodeDatabase.close();
                LOG.info("node stopped");
            }
        }
    }

    private void startOrClose() {
        try {
            startBackgroundWork();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private void startBackgroundWork() {
        NodeConfig config = context.config();
        boolean isFullNode = context.directory().isFullNode();
        if (isFullNode) {
            context.directory().start(jobs);
        } else {
            context.directory().connection().startAsStorageNode(new ServingNodes(network.view()));
        }
        policy.start(jobs);
        chunks.start(jobs);
        jobs.start(stores.localPieces().parts());
        jobs.start(traffic.quota());
        jobs.start(schema);
        jobs.start(new ClockJob(context.clock(), context.leaseClock()));
        jobs.start(network.membership().persister());
        replication.start(jobs);
        owners.accessChecks().watch(Admission.NONE, access.authenticator()::forgetRevoked);
        owners.start(jobs);
        keys.start(jobs);
        admin.start();
        if (isFullNode) {
            objects.start(jobs);
            jobs.start(stores.fullNodes());
            jobs.start(stores.objectStore());
            pieces.start(jobs);
            drive.start(jobs);
            dumps.start(jobs);
            signOn.start(jobs);
            backup.start(jobs, access.mailer());
            admin.startWithDirectory();
            jobs.start(new ChangeWatchJob(context.activity(), context.database(), context.directoryDatabase(),
                    this::mayBeIdle));
        }
        health.start(jobs);
        registerMetrics(config);
        network.membership().start();
        if (isFullNode) {
            stores.openMemberPorts(jobs);
        }
        Threads.start("apidrive-warm-up", Digest::warmUp);
        if (config.settings().hasHifadhiDefaults()) {
            LOG.info("SHARD_KEY is set, so the cache size and the start page have Hifadhi's defaults");
        }
        LOG.info("node started version={} url={} role={} slots={} lifetime={}", version, config.url(),
                isFullNode ? "full" : "storage", config.chunks().slots(), config.chunks().lifetime());
    }

    /** Peers can bring work that changes no row here, so only a lone node becomes idle. */
    private boolean mayBeIdle() {
        return context.directory().connection().isUp() && network.view().reachable().isEmpty()
                && network.view().unreachable().isEmpty();
    }

    private Readiness createReadiness() {
        Map<String, BooleanSupplier> checks = new LinkedHashMap<>();
        checks.put(Readiness.DATABASE, () -> context.database().first(NODE_ID, _ -> true).isPresent());
        checks.put("Partitions", chunks::isReady);
        checks.put("Identity", () -> network.hasUniqueIdentity() && !wipedDisk.isRefusing());
        if (context.directory().isFullNode()) {
            checks.put("Directory", () -> context.directory().connection().state() == DirectoryState.UP
                    && policy.policies().isKnown());
        } else {  // a network of storage nodes has only the setting
            checks.put("Policy", () -> policy.policies().isKnown()
                    || context.config().access().publicAccess().isPresent());
        }
        return new Readiness(checks);
    }

    private Set<Object> createResources(NodeLoad load, Readiness readiness) {
        NodeConfig.Network settings = context.config().network();
        Set<Object> all = new LinkedHashSet<>(List.of(
                new ContentNegotiation(), new ProblemMapper(), new DocumentWriter(), new KnownParameters(),
                traffic.rateLimit(), traffic.metrics(),
                new BatchResource(leases, traffic.rateLimit()),
                new NodeResource(chunks.service(), load, traffic.metrics(), context.metrics()),
                new ServersResource(network.membership(), () -> stores.fullNodes().nodes().keySet(), chunks.service(),
                        load, context.clock()),
                new NetworkInfoResource(settings.name(), settings.partitionBits(), settings.copies(), settings.ack(),
                        network.isClosed()),
                new HealthResource(readiness, context.directory().connection(), context.disk(), context.metrics())));
        all.addAll(admin.resources(access.authenticator(), traffic, drive, pieces));
        all.addAll(keys.resources(access.authenticator()));
        all.addAll(signOn.resources(access.authenticator()));
        all.addAll(backup.resources(jobs));
        all.addAll(drive.resources());
        all.addAll(owners.resources(drive.directory()));
        all.addAll(objects.resources());
        all.addAll(stores.resources());
        all.addAll(pieces.resources());
        all.addAll(access.resources(context.directoryDatabase(), drive.directory()));
        return all;
    }

    private List<Handler> createHandlers() {
        List<PeerRoute> peerRoutes = new ArrayList<>(replication.routes());
        peerRoutes.addAll(objects.routes());
        peerRoutes.addAll(owners.routes());
        peerRoutes.addAll(keys.routes());
        peerRoutes.addAll(policy.routes());
        peerRoutes.addAll(health.routes());
        peerRoutes.addAll(stores.peerRoutes());
        if (network.isClosed()) {
            peerRoutes.add(replication.copyReporter().route());
        }
        peerRoutes.addAll(dumps.routes());
        peerRoutes.addAll(backup.peerRoutes());
        peerRoutes.addAll(context.directory().routes());
        List<Handler> all = new ArrayList<>(drive.handlers());
        all.add(new StoreRetrieveHandler(leases, traffic.rateLimit()));
        all.add(new RawChunkHandler(leases, traffic.rateLimit()));
        all.add(network.handler(peerRoutes));
        return all;
    }

    private List<Filter> createFilters() {
        ProtocolFilter protocols = new ProtocolFilter(drive.protocols(), context.config().protocols(),
                PageFilter::wantsPage, access.authenticator(), traffic.metrics());
        List<Filter> all = new ArrayList<>();
        all.add(new GateFilter(new Gate(GateLimits.of(context.config()), context.metrics()),
                context.config().timings(), traffic.addresses(), protocols::routeForGate,
                protocols::refusal));
        all.add(new RequestScope());
        all.add(new AbortedResponseFilter(protocols::refusal));
        all.add(new HostFilter(context.config(), traffic.addresses(), protocols));
        all.add(new ExactPathFilter(protocols));
        all.add(wipedDisk);
        all.add(new CorsFilter(context.config().access().corsOrigins(), protocols::route, traffic.metrics()));
        all.add(new UploadedScriptFilter(protocols::route));
        if (!context.directory().isFullNode()) {
            all.add(new StorageNodeFilter(protocols, new ServingNodes(network.view()), policy.policies().brand(),
                    traffic.metrics()));
        }
        all.add(new ChangeWatchFilter(context.activity()));
        all.add(new ConfirmationFilter(context.directoryDatabase(), protocols));
        all.add(new AccessCheckFilter(owners.accessChecks(), context.directoryDatabase()));
        all.add(protocols);
        all.add(new PageFilter(policy.policies()));
        all.add(new AccessFilter(access.authenticator(), context.directory().connection(), traffic.metrics()));
        all.add(new Dispatcher(handlers, traffic.metrics()));
        return all;
    }

    private void registerMetrics(NodeConfig config) {
        metrics.registerProcess();
        metrics.registerSlots(config.chunks().slots(), chunks.service());
        metrics.registerDisk(context.disk());
        metrics.registerMembership(network.membership());
        metrics.registerReplication(replication, context.leaseClock());
        metrics.registerStores(pieces.problems());
        metrics.registerDirectory(context.directory().connection(), admin.directoryStatus(), context.jobLock());
        metrics.registerFailover(admin.safety(), context.clock());
        metrics.registerHealth(context.health());
        metrics.registerJobs(jobs);
    }

    private LoadReport loadReport(NodeLoad load) {
        return new LoadReport(chunks.service().slots().used(), (float) load.score(),
                (float) replication.statusCollector().share(), replication.release().isLowOnSpaceHere());
    }
}
