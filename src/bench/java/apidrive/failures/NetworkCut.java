package apidrive.failures;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Splits the network until its halves declare each other dead, then reconnects them. Clients reach both halves. */
final class NetworkCut implements Fault {
    @Override
    public String name() {
        return "network cut in two";
    }

    @Override
    public String inject(Cluster cluster, RandomGenerator random, Duration hold) throws Exception {
        List<Integer> order = new ArrayList<>(cluster.nodes().stream().map(ClusterNode::number).toList());
        Collections.shuffle(order, new Random(random.nextLong()));
        Set<Integer> half = new TreeSet<>(order.subList(0, order.size() / 2));
        cluster.links().set(PeerLinks.State.CUT, (from, to) -> half.contains(from) != half.contains(to));
        Thread.sleep(Cluster.untilDetected(hold).toMillis());
        cluster.links().openAll();
        return half + " from the others";
    }
}
