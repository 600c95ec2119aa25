package apidrive.failures;

import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** Stops and restarts the nodes one by one, once with each of the given builds. */
final class RollingRestart implements Fault {
    private final List<Build> next;
    private final String name;

    private RollingRestart(String name, Build... next) {
        this.next = List.of(next);
        this.name = name;
    }

    /** Restarts the nodes with the running build. */
    static RollingRestart of(Build build) {
        return new RollingRestart("rolling restart", build);
    }

    /** Upgrades the nodes to {@code build}; for a while, the network runs both builds. */
    static RollingRestart to(Build build) {
        return new RollingRestart("rolling upgrade", build);
    }

    /** Downgrades each node to the previous build, then upgrades it again. */
    static RollingRestart backTo(Build previous, Build build) {
        return new RollingRestart("rolling downgrade", previous, build);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String inject(Cluster cluster, RandomGenerator random, Duration hold) throws Exception {
        for (ClusterNode node : cluster.nodes()) {
            for (Build build : next) {
                node.stop();
                node.use(build);
                node.start();
                cluster.awaitStarted(node);
            }
        }
        return "all " + cluster.nodes().size();
    }
}
