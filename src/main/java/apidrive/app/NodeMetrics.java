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
 * Registers the gauges and counters of {@code GET /metrics}. To add a metric, add a call here and a row to
 * {@code src/site/markdown/metrics.md}; a test compares the two.
 *
 * <p>The metrics here are read at scrape time. Event-driven metrics are defined where they are updated: in
 * {@link ChunkService} (which also registers its queue and cache metrics), {@link RequestMetrics},
 * {@code PeerMetrics} and {@link ReplicationMetrics}.
 */
final class NodeMetrics implements AutoCloseable {
    private static final Duration QUERY_WAIT = Duration.ofSeconds(1);
    private static final Duration ONE_SCRAPE = Duration.ofMillis(100);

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
        gauge("apidrive.ready", "1 if GET /health/ready succeeds, otherwise 0", () -> readiness.isReady() ? 1 : 0);
    }

    void registerSlots(long offered, ChunkService chunks) {
        gauge("apidrive.slots.offered", "Capacity of this node in slots of 64 KiB", () -> offered);
        databaseGauge("apidrive.slots.used", "Slots used by chunks and pieces", () -> chunks.slots().used());
    }

    void registerDisk(Disk disk) {
        Gauge.builder("apidrive.disk.room", () -> disk.room().map(Long::doubleValue).orElse(Double.NaN))
                .baseUnit("bytes").description("Disk space that uploads may still use").register(registry);
        gauge("apidrive.disk.low", "1 if the disk of the database is full or nearly full, otherwise 0",
                () -> disk.state().isLowOrFull() ? 1 : 0);
    }

    void registerMembership(Membership membership) {
        for (ObservedState state : List.of(ObservedState.ALIVE, ObservedState.SUSPECT, ObservedState.DEAD)) {
            Gauge.builder("apidrive.peers", () -> membership.table().count(state))
                    .tag("observed", LowerCase.of(state.name()))
                    .description("Servers in the network, including this one").register(registry);
        }
        gauge("apidrive.peer.health", "Extra periods between probes, up to 8; 0 while peers answer in time",
                membership::localHealth);
        for (RejectionReason reason : RejectionReason.values()) {
            FunctionCounter.builder("apidrive.peer.refused", membership, source -> source.rejections().of(reason))
                    .tag("reason", LowerCase.of(reason.name()))
                    .description("Refused calls and announcements of peers").register(registry);
        }
    }

    void registerReplication(ReplicationModule replication, LeaseClock clock) {
        RepairJobs repair = replication.repair();
        gauge("apidrive.replication.queue", "Chunks waiting to be sent to peers", replication.writer()::waiting);
        FunctionCounter.builder("apidrive.fallback.copies", replication.writer(), ReplicatedWriter::fallbackCopies)
                .description("Copies sent to a fallback node instead of a replica").register(registry);
        databaseGauge("apidrive.heal.copies", "Copies in this node's heal queue",
                () -> repair.backlog(clock.instant()).hints());
        databaseGauge("apidrive.heal.chunks", "Chunks in this node's heal queue",
                () -> repair.backlog(clock.instant()).chunks());
        Gauge.builder("apidrive.repair.rate", () -> repair.throttle().rate()).baseUnit("bytes")
                .description("Current limit of heal and scrub, in bytes per second").register(registry);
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
        gauge("apidrive.stores.failing", "Stores whose last health check failed",
                () -> job.latest().map(problems -> (double) problems.stores().size()).orElse(Double.NaN));
        gauge("apidrive.stripes.degraded", "Stripes that lack a piece, but can be read",
                () -> job.latest().map(problems -> (double) problems.degraded()).orElse(Double.NaN));
        gauge("apidrive.stripes.unreadable", "Stripes that lack too many pieces to be read",
                () -> job.latest().map(problems -> (double) problems.unreadable()).orElse(Double.NaN));
    }

    /** Registers gauges that never ask the directory. Those from {@code job} are NaN while it is away. */
    void registerDirectory(DirectoryConnection directory, DirectoryStatusJob job, JobLock lock) {
        for (DirectoryState state : DirectoryState.values()) {
            Gauge.builder("apidrive.directory.state", () -> directory.state() == state ? 1 : 0)
                    .tag("state", state.text()).description("1 for the current state of the directory, otherwise 0")
                    .register(registry);
        }
        gauge("apidrive.directory.jobs", "1 if this node runs the jobs of the directory", () -> lock.isHeld() ? 1 : 0);
        statusGauge(job, "apidrive.directory.epoch", "Epoch of the directory", Status::epoch);
        statusGauge(job, "apidrive.directory.copies", "Database servers that have the directory",
                status -> status.copies().total());
        statusGauge(job, "apidrive.directory.synchronous", "1 if each commit waits for a standby, otherwise 0",
                status -> status.copies().isSynchronous() ? 1 : 0);
        statusGauge(job, "apidrive.directory.dump.copies", "Nodes that have the last dump; 0 if there is none",
                status -> status.dump().copies());
        statusGauge(job, "apidrive.directory.undumped.seconds", "Age of the oldest change that is in no dump",
                status -> status.undumpedFor().toSeconds());
    }

    void registerFailover(SafetyMonitor safety, InstantSource clock) {
        gauge("apidrive.machines.may.fail", "Machines that may fail now without a loss or an operator",
                () -> safety.tolerance().mayFail());
        gauge("apidrive.directory.failovers", "Unplanned changes of the embedded primary in the last 24 hours",
                () -> safety.group().map(group -> group.failuresSince(clock.instant().minus(Duration.ofDays(1))))
                        .orElse(0L));
        gauge("apidrive.directory.lag.bytes", "Log that the slowest embedded standby has yet to replay",
                () -> safety.group().flatMap(GroupStatus::maxLag).map(Long::doubleValue).orElse(Double.NaN));
    }

    /** Registers the health, and each check. The labels are fixed, because anybody may read the metrics. */
    void registerHealth(HealthChecks checks) {
        String results = ": 0 ok, 1 warning, 2 unknown, 3 critical";
        Supplier<Health> health = Suppliers.memoizeWithExpiration(checks::health, ONE_SCRAPE);
        gauge("apidrive.health", "Worst result of all checks" + results, () -> health.get().result().ordinal());
        for (Topic topic : Topic.values()) {
            Gauge.builder("apidrive.health.check", () -> health.get().worst(topic)
                            .map(finding -> (double) finding.result().ordinal()).orElse(Double.NaN))
                    .tag("check", topic.text()).tag("problem", topic.problem())
                    .description("Worst result of a check on any server" + results).register(registry);
        }
    }

    /** Registers counters for the jobs that have been started so far. */
    void registerJobs(JobRunner jobs) {
        for (JobRunner.Status job : jobs.statuses()) {
            FunctionCounter.builder("apidrive.job.steps", jobs, runner -> status(runner, job.name()).steps())
                    .tag("job", job.name()).description("Successful job steps").register(registry);
            FunctionCounter.builder("apidrive.job.failures", jobs, runner -> status(runner, job.name()).failures())
                    .tag("job", job.name()).description("Failed job steps").register(registry);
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
        gauge(name, description, () -> job.current().map(status -> (double) value.applyAsLong(status))
                .orElse(Double.NaN));
    }

    private static JobRunner.Status status(JobRunner jobs, String name) {
        return jobs.statuses().stream().filter(job -> job.name().equals(name)).findFirst().orElseThrow();
    }
}
