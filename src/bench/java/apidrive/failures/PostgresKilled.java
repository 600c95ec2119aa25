package apidrive.failures;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Kills the PostgreSQL for a node's chunks. The node may start a new server, and is restarted at the end. */
final class PostgresKilled implements Fault {
    @Override
    public String name() {
        return "kill -9 of a PostgreSQL";
    }

    @Override
    public String inject(Cluster cluster, RandomGenerator random, Duration hold) throws Exception {
        ClusterNode node = Fault.randomNode(cluster, random);
        node.killPostgres();
        Thread.sleep(hold.toMillis());
        if (node.isReady() && !node.runsPostgres()) {
            throw new IllegalStateException("node " + node.number() + " says that it is ready, without a database");
        }
        node.stop();
        node.start();
        cluster.awaitStarted(node);
        return "database of node " + node.number();
    }
}
