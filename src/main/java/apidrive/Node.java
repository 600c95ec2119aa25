package apidrive;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import apidrive.access.ClientAddresses;
import apidrive.access.ClientLimits;
import apidrive.access.StoreQuota;
import apidrive.api.auth.AccessFilter;
import apidrive.api.auth.Authenticator;
import apidrive.api.drive.ApiPathFilter;
import apidrive.api.drive.BatchResource;
import apidrive.api.drive.HealthResource;
import apidrive.api.drive.NetworkInfoResource;
import apidrive.api.drive.NodeLoad;
import apidrive.api.drive.NodeResource;
import apidrive.api.drive.RawChunkServlet;
import apidrive.api.drive.Readiness;
import apidrive.api.drive.ServersResource;
import apidrive.api.drive.StoreRetrieveServlet;
import apidrive.api.forward.ForwardingFilter;
import apidrive.api.http.AbortedResponseFilter;
import apidrive.api.http.ApiServlet;
import apidrive.api.http.ContentNegotiation;
import apidrive.api.http.DocumentWriter;
import apidrive.api.http.ProblemMapper;
import apidrive.api.http.RequestDrainer;
import apidrive.api.http.RequestMetrics;
import apidrive.api.http.StoreRateLimit;
import apidrive.api.route.ProtocolFilter;
import apidrive.api.web.PageFilter;
import apidrive.chunk.ChunkService;
import apidrive.chunk.Lease;
import apidrive.chunk.LeaseClock;
import apidrive.chunk.postgres.DeferredDeleteJob;
import apidrive.chunk.postgres.DeferredDeletes;
import apidrive.chunk.postgres.PartitionSweepJob;
import apidrive.chunk.postgres.PostgresBlockList;
import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.chunk.postgres.PostgresInventory;
import apidrive.config.NodeConfig;
import apidrive.directory.dump.DumpList;
import apidrive.job.Job;
import apidrive.job.JobRunner;
import apidrive.object.read.LocalObjects;
import apidrive.peer.member.LoadReport;
import apidrive.peer.transport.PeerRoute;
import apidrive.replication.replica.MemberClusterView;
import apidrive.sql.Database;
import apidrive.sql.DatabaseClock;
import apidrive.sql.Schema;
import apidrive.sql.Sql;
import apidrive.sql.SqlFailure;
import apidrive.wire.Digest;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import jakarta.servlet.Filter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running node. Creates and starts all parts in order, and stops them in the reverse order. */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final String BUILD = "/apidrive/build.properties";
    private static final String NODE_ID = "SELECT id FROM apidrive.node";
    private static final Duration CLOCK_INTERVAL = Duration.ofSeconds(30);

    private final NodeDatabase nodeDatabase;
    private final JobRunner jobs;
    private final ChunkService chunks;
    private final ReplicationModule copies;
    private final ObjectModule objects;
    private final DriveModule drive;
    private final StoreQuota quota;
    private final InstantSource clock;
    private final LeaseClock leaseClock;
    private final MembershipModule network;
    private final AdminModule administration;
    private final NodeMetrics nodeMetrics;
    private final List<ApiServlet> servlets;
    private final AccessModule access;
    private final List<Filter> filters = new ArrayList<>();
    private final Set<Object> resources = new LinkedHashSet<>();
    private final Thread atExit = new Thread(this::stop, "apidrive-exit");
    private boolean stopped;

    /**
     * Starts a node, which serves requests when this returns. Throws {@link IllegalStateException} with a message for
     * the operator if the database does not answer within {@code databaseWait}, is newer than this build, or cannot be
     * migrated.
     */
    static Node start(NodeConfig config, Duration databaseWait) {
        NodeDatabase database = NodeDatabase.open(config, databaseWait);
        try {
            Schema.migrate(database.owner(), database.runner());
            database.closeOwner();
            return new Node(config, database);
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private Node(NodeConfig config, NodeDatabase nodeDatabase) {
        this.nodeDatabase = nodeDatabase;
        Database database = new Database(nodeDatabase.runner());
        Database directory = new Database(nodeDatabase.directory());
        DatabaseClock databaseClock = new DatabaseClock(database);
        this.clock = databaseClock;
        this.leaseClock = new LeaseClock(database);
        Lease lease = new Lease(config.lifetime());
        PostgresChunkStore store = new PostgresChunkStore(database, config.slots(), lease);
        store.openAhead(leaseClock.instant());
        PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        PostgresInventory inventory = new PostgresInventory(database);
        PostgresBlockList blocks = new PostgresBlockList(database);
        this.chunks = new ChunkService(store, inventory, blocks, leaseClock, lease,
                new ChunkService.Bounds(config.store().writers(), config.store().queue(), config.store().patience(),
                config.read().readers(), config.pool() - config.store().writers() - config.read().readers(), config.read().queue(),
                config.cacheBytes() * 3 / 4), metrics);
        ClientLimits limits = new ClientLimits(database, config.rateChunks());
        this.quota = new StoreQuota(database, clock, limits, config.ratePeriod());
        this.jobs = new JobRunner(clock);

        ClientAddresses addresses = new ClientAddresses(config.trustedProxies());
        StoreRateLimit admission = new StoreRateLimit(addresses, quota);
        RequestMetrics traffic = new RequestMetrics(metrics);
        String version = version();
        NodeLoad load = new NodeLoad(chunks, traffic);
        this.network = new MembershipModule(config, database, version, clock, () -> vitals(load), metrics);
        NodeResource.Identity identity =
                new NodeResource.Identity(network.membership().id(), config.url(), config.zone(), version);
        this.administration = new AdminModule(config, identity, database, clock, metrics);
        Map<String, BooleanSupplier> checks = new LinkedHashMap<>();
        checks.put("Database",
                () -> database.autocommit(connection -> Sql.first(connection, NODE_ID, row -> true)).isPresent());
        checks.put("Partitions", () -> store.isReady(lease.from(leaseClock.instant())));
        checks.put("Identity", network::hasUniqueIdentity);
        Readiness readiness = new Readiness(checks);
        resources.add(new ContentNegotiation());
        resources.add(new ProblemMapper());
        resources.add(new DocumentWriter());
        resources.add(new RequestDrainer());
        resources.add(admission);
        resources.add(traffic);
        MemberClusterView seen = new MemberClusterView(network.membership().id(), network.membership().table(),
                config.network().partitionBits(), network.isClosed(),
                () -> network.membership().self().profile().declared(), () -> !network.hasUniqueIdentity());
        this.access = new AccessModule(config, database, directory, seen, addresses, clock);
        Authenticator authenticator = access.authenticator();
        DumpList dumps = new DumpList(database, seen, network.client());
        this.copies = new ReplicationModule(config, database, store, chunks, lease, leaseClock, clock, seen, network.client(),
                peer -> network.requireNoSuccessor(dumps, peer), metrics);
        resources.add(new BatchResource(copies.chunks(), admission));
        resources.add(new NodeResource(chunks, load, traffic, metrics));
        resources.add(new ServersResource(network.membership(), chunks, load, clock));
        resources.add(new NetworkInfoResource(config.network().name(), config.network().partitionBits(), config.network().copies(),
                config.network().ack(), network.isClosed()));
        resources.add(new HealthResource(readiness, metrics));
        resources.addAll(administration.resources(chunks, copies, quota, limits, authenticator, jobs, network, directory));
        this.objects = new ObjectModule(config, database, copies.chunks(), seen, network.client(), clock, admission,
                addresses, authenticator, metrics);
        resources.addAll(objects.resources());
        resources.addAll(administration.repair(seen, copies, objects, inventory, jobs, leaseClock));
        this.drive = new DriveModule(config, directory, database, clock, objects, copies.chunks(),
                new LocalObjects(objects.reader(chunks::retrieve), inventory, leaseClock), access, addresses, traffic,
                admission, network, readiness::isReady, dumps,
                new NetworkCapacity(network.membership(), chunks, config.network().copies()));
        List<PeerRoute> routes = new ArrayList<>(copies.routes());
        routes.addAll(objects.routes());
        if (network.isClosed()) {
            routes.add(dumps);
        }
        this.servlets = Stream.concat(drive.servlets().stream(), Stream.of(
                new StoreRetrieveServlet(copies.chunks(), traffic, admission),
                new RawChunkServlet(copies.chunks(), traffic, admission),
                network.servlet(routes, traffic, admission))).toList();
        resources.add(administration.objects(objects, copies));
        resources.add(administration.fsck(objects, drive, copies, leaseClock));
        resources.addAll(administration.drive(drive, directory));
        resources.addAll(access.resources(directory, drive.directory()));
        filters.add(new AbortedResponseFilter());
        filters.add(access.forwardedVerifier());
        filters.add(new ProtocolFilter(drive.protocols(), config.protocols(), PageFilter::isOurs, authenticator, traffic));
        filters.add(new PageFilter());
        access.proxy().ifPresent(proxy -> filters.add(new ForwardingFilter(proxy, traffic)));
        filters.add(new AccessFilter(authenticator, traffic));
        filters.add(new ApiPathFilter());
        jobs.start(new PartitionSweepJob(store, lease), leaseClock);
        jobs.start(blocks, leaseClock);
        jobs.start(new DeferredDeleteJob(new DeferredDeletes(database)));
        jobs.start(chunks.renewals(), leaseClock);
        jobs.start(quota);
        jobs.start(clockJob(databaseClock, leaseClock));
        jobs.start(network.membership().keeping());
        copies.start(jobs);
        objects.start(jobs);
        drive.start(jobs);
        administration.start(jobs);
        this.nodeMetrics = new NodeMetrics(metrics, readiness);
        nodeMetrics.registerProcess();
        nodeMetrics.registerSlots(config.slots(), chunks);
        nodeMetrics.registerMembership(network.membership());
        nodeMetrics.registerReplication(copies, leaseClock);
        nodeMetrics.registerObjects(objects);
        nodeMetrics.registerJobs(jobs);
        network.membership().start();
        Thread warmUp = new Thread(Digest::warmUp, "apidrive-warm-up");
        warmUp.setDaemon(true);
        warmUp.start();
        Runtime.getRuntime().addShutdownHook(atExit);
        LOG.info("node started version={} url={} slots={} lifetime={}", version, config.url(), config.slots(),
                config.lifetime());
    }

    /** The servlets of the routes that are not JAX-RS resources. */
    List<ApiServlet> servlets() {
        return servlets;
    }

    /** The filters that a request passes, in order, before it reaches a servlet or resource. */
    List<Filter> filters() {
        return filters;
    }

    /** The JAX-RS resources and providers. */
    Set<Object> resources() {
        return resources;
    }

    /** Stores waiting data, stops the jobs, and closes the database; does nothing the second time. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            LOG.debug("the process is ending; its hook stops the node as well");
        }
        stop();
    }

    private synchronized void stop() {
        if (!stopped) {
            stopped = true;
            administration.close();
            network.close();
            jobs.close();
            access.close();
            drive.close();
            objects.close();
            copies.close();
            try {
                chunks.close();
                quota.step(clock.instant());
            } catch (SqlFailure failure) {
                LOG.warn("renewed leases and request counts are lost because the database failed cause={}",
                        failure.getMessage());
            } finally {
                nodeMetrics.close();
                nodeDatabase.close();
                LOG.info("node stopped");
            }
        }
    }

    private LoadReport vitals(NodeLoad load) {
        return new LoadReport(chunks.slots().used(), (float) load.score(), (float) copies.statusCollector().share());
    }

    private static Job clockJob(DatabaseClock clock, LeaseClock leaseClock) {
        return new Job() {
            @Override
            public String name() {
                return "clock";
            }

            @Override
            public String description() {
                return "Counts how long the node runs, and compares this host's clock with the database's";
            }

            @Override
            public Duration step(Instant now) {
                leaseClock.tick();
                Duration drift = clock.measure();
                if (drift.abs().compareTo(Duration.ofSeconds(1)) > 0) {
                    LOG.warn("the database's clock moved against this host's by={}", drift.negated());
                }
                return CLOCK_INTERVAL;
            }
        };
    }

    private static String version() {
        Properties build = new Properties();
        try (InputStream file = Node.class.getResourceAsStream(BUILD)) {
            build.load(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return build.getProperty("version");
    }
}
