package apidrive.app;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

import apidrive.api.node.DirectoryStatusJob;
import apidrive.api.node.DirectoryStatusJob.Status;
import apidrive.api.node.Readiness;
import apidrive.chunk.ChunkService;
import apidrive.chunk.LeaseClock;
import apidrive.cluster.membership.Membership;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.RejectionReason;
import apidrive.cluster.repair.RepairJobs;
import apidrive.cluster.replication.write.ReplicatedWriter;
import apidrive.cluster.status.ReplicationMetrics;
import apidrive.common.health.Health;
import apidrive.common.health.HealthChecks;
import apidrive.common.health.Topic;
import apidrive.common.job.JobRunner;
import apidrive.common.job.SharedRun;
import apidrive.common.sql.Disk;
import apidrive.common.text.LowerCase;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.connection.DirectoryState;
import apidrive.directory.base.connection.JobLock;
import apidrive.directory.features.store.StoreProblemsJob;
import apidrive.http.RequestMetrics;
import apidrive.postgres.admin.GroupStatus;
import apidrive.postgres.admin.SafetyMonitor;
import com.google.common.base.Suppliers;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;

/**
 * Registers the gauges and counters of {@code GET /metrics}. To add a metric, add a call here. Its description
 * becomes Prometheus's HELP, and its entry in {@code docs/reference/metrics.html}.
 *
 * <p>The metrics here are read at scrape time. Event-driven metrics are defined where they are updated: in
 * {@link ChunkService} (which also registers its queue and cache metrics), {@link RequestMetrics},
 * {@code PeerMetrics} and {@link ReplicationMetrics}.
 */
final class NodeMetrics implements AutoCloseable {
    private static final Duration QUERY_WAIT = Duration.ofSeconds(1);
    private static final Duration ONE_SCRAPE = Duration.ofMillis(100);
    private static final String NEEDS_DIRECTORY = ". NaN unless this node can use the directory";

    private final MeterRegistry registry;
    private final Readiness readiness;
    private final JvmGcMetrics gcMetrics = new JvmGcMetrics();

    NodeMetrics(MeterRegistry registry, Readiness readiness) {
        this.registry = registry;
        this.readiness = readiness;
    }

    void registerProcess() {
        new JvmMemoryMetrics().bindTo(registry);
        gcMetrics.bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        gauge("apidrive.ready", "1 if the node can do its work, as GET /health/ready says, otherwise 0",
                () -> readiness.isReady() ? 1 : 0);
    }

    void registerSlots(long offered, ChunkService chunks) {
        gauge("apidrive.slots.offered", "Capacity of this node in slots of 64 KiB", () -> offered);
        databaseGauge("apidrive.slots.used", "Slots of 64 KiB that chunks and pieces use",
                () -> chunks.slots().used());
    }

    void registerDisk(Disk disk) {
        Gauge.builder("apidrive.disk.room", () -> disk.room().map(Long::doubleValue).orElse(Double.NaN))
                .baseUnit("bytes")
                .description("Disk space that uploads may still use. NaN with an external PostgreSQL")
                .register(registry);
        gauge("apidrive.disk.low", "1 if the disk of the database is full or nearly full, otherwise 0",
                () -> disk.state().isLowOrFull() ? 1 : 0);
    }

    void registerMembership(Membership membership) {
        for (ObservedState state : List.of(ObservedState.ALIVE, ObservedState.SUSPECT, ObservedState.DEAD)) {
            Gauge.builder("apidrive.peers", () -> membership.table().count(state))
                    .tag("observed", LowerCase.of(state.name()))
                    .description("Servers in the network, including this one, that are alive, suspect or dead")
                    .register(registry);
        }
        gauge("apidrive.peer.health", "0 while peers answer in time, and up to 8 if not. The higher it is, the longer "
                + "this node waits before it suspects a peer", membership::localHealth);
        for (RejectionReason reason : RejectionReason.values()) {
            FunctionCounter.builder("apidrive.peer.refused", membership, source -> source.rejections().of(reason))
                    .tag("reason", LowerCase.of(reason.name()))
                    .description("Calls and announcements of peers that this node refused").register(registry);
        }
    }

    void registerReplication(ReplicationModule replication, LeaseClock clock) {
        RepairJobs repair = replication.repair();
        gauge("apidrive.replication.queue", "Chunks waiting to be sent to peers", replication.writer()::waiting);
        FunctionCounter.builder("apidrive.fallback.copies", replication.writer(), ReplicatedWriter::fallbackCopies)
                .description("Copies that went to another server because their own was slow, full or down")
                .register(registry);
        databaseGauge("apidrive.heal.copies",
                "Copies in this node's heal queue. Those of a lost server enter it after "
                + "APIDRIVE_HEAL_DELAY, and apidrive_copies_chunks shows them earlier",
                () -> repair.backlog(clock.instant()).hints());
        databaseGauge("apidrive.heal.chunks", "Chunks in this node's heal queue",
                () -> repair.backlog(clock.instant()).chunks());
        Gauge.builder("apidrive.repair.rate", () -> repair.throttle().rate()).baseUnit("bytes")
                .description("Bytes per second that heal and scrub may read and copy at most").register(registry);
        FunctionCounter.builder("apidrive.healed.copies", repair, jobs -> jobs.heal().healed())
                .description("Copies that the heal job created, on this node or on peers").register(registry);
        FunctionCounter.builder("apidrive.healed", repair, jobs -> jobs.heal().healedBytes()).baseUnit("bytes")
                .description("Bytes that the heal job copied").register(registry);
        FunctionCounter.builder("apidrive.scrub.checked", repair, jobs -> jobs.scrub().checked())
                .description("Chunks that the scrub has read").register(registry);
        FunctionCounter.builder("apidrive.scrub.damaged", repair, jobs -> jobs.scrub().damaged())
                .description("Chunks that the scrub found damaged").register(registry);
    }

    /** Registers gauges that are NaN on a node without the directory, and while the job fails. */
    void registerStores(StoreProblemsJob job) {
        gauge("apidrive.stores.failing", "Stores whose last health check failed. A server counts only if it has "
                + "pieces, the object store never" + NEEDS_DIRECTORY,
                () -> job.latest().map(problems -> (double) problems.stores().size()).orElse(Double.NaN));
        gauge("apidrive.stripes.degraded", "Stripes that lack a piece, but can be read" + NEEDS_DIRECTORY,
                () -> job.latest().map(problems -> (double) problems.degraded()).orElse(Double.NaN));
        gauge("apidrive.stripes.unreadable", "Stripes that lack too many pieces to be read" + NEEDS_DIRECTORY,
                () -> job.latest().map(problems -> (double) problems.unreadable()).orElse(Double.NaN));
    }

    /** Registers gauges that never ask the directory. Those from {@code job} are NaN while it is away. */
    void registerDirectory(DirectoryConnection directory, DirectoryStatusJob job, JobLock lock) {
        for (DirectoryState state : DirectoryState.values()) {
            Gauge.builder("apidrive.directory.state", () -> directory.state() == state ? 1 : 0)
                    .tag("state", state.text())
                    .description("1 for the current state of the directory, such as up or unreachable, otherwise 0")
                    .register(registry);
        }
        gauge("apidrive.directory.jobs", "1 if this node runs the jobs of the directory, otherwise 0",
                () -> lock.isHeld() ? 1 : 0);
        statusGauge(job, "apidrive.directory.epoch", "A number that rises when the directory is restored or adopted",
                Status::epoch);
        statusGauge(job, "apidrive.directory.copies", "Database servers that have the directory. Without the "
                + "privilege pg_read_all_stats, only those that confirm each commit count",
                status -> status.copies().total());
        statusGauge(job, "apidrive.directory.synchronous", "1 if each commit waits for a standby, otherwise 0",
                status -> status.copies().isSynchronous() ? 1 : 0);
        statusGauge(job, "apidrive.directory.dump.copies", "Nodes that have the last dump, or 0 if there is none",
                status -> status.dump().copies());
        statusGauge(job, "apidrive.directory.undumped.seconds", "Age of the oldest change that is in no dump, or 0",
                status -> status.undumpedFor().toSeconds());
    }

    void registerFailover(SafetyMonitor safety, InstantSource clock) {
        gauge("apidrive.machines.may.fail", "1 if any one machine may fail now without a loss or an operator, "
                + "otherwise 0. Always 0 on a storage node, which cannot know", () -> safety.tolerance().mayFail());
        gauge("apidrive.directory.failovers", "Unplanned changes of the embedded directory's primary in the last "
                + "24 hours, at most 20",
                () -> safety.group().map(group -> group.failuresSince(clock.instant().minus(Duration.ofDays(1))))
                        .orElse(0L));
        gauge("apidrive.directory.lag.bytes", "Write-ahead log that the slowest standby of the embedded directory "
                + "has yet to replay. NaN if no standby streams",
                () -> safety.group().flatMap(GroupStatus::maxLag).map(Long::doubleValue).orElse(Double.NaN));
    }

    /** Registers the health, and each check. The labels are fixed, because anybody may read the metrics. */
    void registerHealth(HealthChecks checks) {
        String results = ": 0 ok, 1 warning, 2 unknown, 3 critical";
        Supplier<Health> health = Suppliers.memoizeWithExpiration(checks::health, ONE_SCRAPE);
        gauge("apidrive.health", "Worst result of all checks" + results
                + ". At least 2 on a storage node, which knows only itself", () -> health.get().result().ordinal());
        for (Topic topic : Topic.values()) {
            Gauge.builder("apidrive.health.check", () -> health.get().worst(topic)
                            .map(finding -> (double) finding.result().ordinal()).orElse(Double.NaN))
                    .tag("check", topic.text()).tag("problem", topic.problem())
                    .description("Worst result of a check on any server" + results + ". The label problem says in "
                            + "words what a warning means. NaN if this node does not make the check now")
                    .register(registry);
        }
    }

    /** Registers counters for the jobs that have been started so far. */
    void registerJobs(JobRunner jobs) {
        for (JobRunner.Status job : jobs.statuses()) {
            FunctionCounter.builder("apidrive.job.steps", jobs, runner -> status(runner, job.name()).steps())
                    .tag("job", job.name()).description("Successful steps of each background job").register(registry);
            FunctionCounter.builder("apidrive.job.failures", jobs, runner -> status(runner, job.name()).failures())
                    .tag("job", job.name()).description("Failed steps of each background job").register(registry);
        }
    }

    @Override
    public void close() {
        gcMetrics.close();
    }

    private void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder(name, value).description(description).register(registry);
    }

    /** Registers a gauge that runs a query. It is NaN while the database fails; a slow query keeps its value. */
    private void databaseGauge(String name, String description, Supplier<Number> query) {
        SharedRun<Number> run = new SharedRun<>("apidrive-metrics", query, QUERY_WAIT);
        gauge(name, description, () -> readiness.hasDatabase() ? run.latest().orElse(Double.NaN) : Double.NaN);
    }

    private void statusGauge(DirectoryStatusJob job, String name, String description, ToLongFunction<Status> value) {
        gauge(name, description + NEEDS_DIRECTORY,
                () -> job.current().map(status -> (double) value.applyAsLong(status)).orElse(Double.NaN));
    }

    private static JobRunner.Status status(JobRunner jobs, String name) {
        return jobs.statuses().stream().filter(job -> job.name().equals(name)).findFirst().orElseThrow();
    }
}
