package apidrive.failures;

import java.time.Duration;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Leaves a node without free slots for a while, although its weight in the network stays the same. */
final class NodeFull implements Fault {
    @Override
    public String name() {
        return "node without free slots";
    }

    @Override
    public String inject(Cluster cluster, RandomGenerator random, Duration hold) throws Exception {
        ClusterNode node = Fault.randomNode(cluster, random);
        node.stop();
        node.start(Map.of("--slots", "1"));
        cluster.awaitStarted(node);
        Thread.sleep(hold.toMillis());
        node.stop();
        node.start();
        cluster.awaitStarted(node);
        return "node " + node.number();
    }
}
