package apidrive.failures;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Pauses a node with SIGSTOP until its peers declare it dead, then resumes it with SIGCONT. */
final class NodePaused implements Fault {
    @Override
    public String name() {
        return "SIGSTOP of a node";
    }

    @Override
    public String inject(Cluster cluster, RandomGenerator random, Duration hold) throws Exception {
        ClusterNode node = Fault.randomNode(cluster, random);
        Duration stopped = Cluster.untilDetected(hold);
        node.pause();
        Thread.sleep(stopped.toMillis());
        node.resume();
        return "node " + node.number() + " for " + stopped.toSeconds() + " s";
    }
}
