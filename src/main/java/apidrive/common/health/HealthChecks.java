package apidrive.common.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.common.health.Topic.Scope;
import apidrive.common.job.Job;

/** Computes the health of the drive from the checks of this node and the reports of its peers. Thread-safe. */
public final class HealthChecks {
    private final String server;
    private final BooleanSupplier isDirectoryUp;
    private final Map<Topic, Supplier<Check>> checks = new ConcurrentHashMap<>();
    private final PollingJob serverJob = new PollingJob("server-health", "this server's database", () -> true);
    private final PollingJob directoryJob;
    private volatile Supplier<List<Finding>> peers = List::of;

    /** {@code server} is the host and port of this node. */
    public HealthChecks(String server, BooleanSupplier isDirectoryUp) {
        this.server = server;
        this.isDirectoryUp = isDirectoryUp;
        this.directoryJob = new PollingJob("directory-health", "the directory", isDirectoryUp);
    }

    /** Adds a check that reads only memory, and runs whenever the health is asked for. */
    public void add(Topic topic, Supplier<Check> check) {
        checks.put(topic, check);
    }

    /** Adds a check that asks a database. It runs in the background: every 5 seconds, or less often if it is slow. */
    public void poll(Topic topic, Supplier<Check> check) {
        PollingJob job = topic.scope() == Scope.DIRECTORY ? directoryJob : serverJob;
        add(topic, job.add(topic, check)::get);
    }

    /** Sets the source of what the other servers have reported. It must read only memory. */
    public void setPeers(Supplier<List<Finding>> reports) {
        peers = reports;
    }

    /** Returns the jobs that run the checks of {@link #poll}. */
    public List<Job> jobs() {
        return List.of(serverJob, directoryJob);
    }

    /** Returns the health of the whole drive. Never waits. */
    public Health health() {
        List<Finding> all = new ArrayList<>(peers.get());
        if (isDirectoryUp.getAsBoolean()) {
            all.addAll(findings(Scope.DIRECTORY));
        }
        all.addAll(findings(Scope.NETWORK));
        all.addAll(findings(Scope.SERVER));
        return new Health(all);
    }

    /** Returns this node's own findings of one scope. Never waits. */
    public List<Finding> findings(Scope scope) {
        return checks.keySet().stream().filter(topic -> topic.scope() == scope)
                .map(topic -> new Finding(topic, server, run(topic))).toList();
    }

    private Check run(Topic topic) {
        try {
            return checks.get(topic).get();
        } catch (RuntimeException e) {
            return LatestCheck.failed(topic, e);
        }
    }
}
