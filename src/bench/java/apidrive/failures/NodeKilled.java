package apidrive.failures;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Kills a node with SIGKILL. Its PostgreSQL keeps running, and the restarted node finds it. */
final class NodeKilled implements Fault {
    @Override
    public String name() {
        return "kill -9 of a node";
    }

    @Override
    public String inject(Cluster cluster, RandomGenerator random, Duration hold) throws Exception {
        ClusterNode node = Fault.randomNode(cluster, random);
        node.kill();
        Thread.sleep(Cluster.untilDetected(hold).toMillis());
        node.start();
        cluster.awaitStarted(node);
        return "node " + node.number();
    }
}
