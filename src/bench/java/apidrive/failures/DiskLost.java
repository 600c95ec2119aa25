package apidrive.failures;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Destroys a node with its key and all its chunks, and later starts an empty one at the same address. */
final class DiskLost implements Fault {
    @Override
    public String name() {
        return "node lost with its disk";
    }

    @Override
    public boolean destroysCopies() {
        return true;
    }

    @Override
    public String inject(Cluster cluster, RandomGenerator random, Duration hold) throws Exception {
        ClusterNode node = Fault.randomNode(cluster, random);
        node.kill();
        node.wipe();
        Thread.sleep(hold.plus(Cluster.DETECTION_TIME).plus(Cluster.HEAL_DELAY).toMillis());
        node.start();
        cluster.awaitStarted(node);
        return "node " + node.number() + ", then a fresh one in its place";
    }
}
