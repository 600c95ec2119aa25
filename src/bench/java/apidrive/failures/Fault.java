package apidrive.failures;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** A failure that a test can inject into a cluster. */
interface Fault {
    /** Returns a short description. */
    String name();

    /**
     * Injects the fault into random nodes for the time {@code hold}, then repairs it as an operator would, so that all
     * nodes run again. Returns a description of the affected nodes.
     */
    String inject(Cluster cluster, RandomGenerator random, Duration hold) throws Exception;

    /** Whether the fault destroys copies; if so, every chunk must be fully replicated first. */
    default boolean destroysCopies() {
        return false;
    }

    static ClusterNode randomNode(Cluster cluster, RandomGenerator random) {
        return cluster.nodes().get(random.nextInt(cluster.nodes().size()));
    }
}
