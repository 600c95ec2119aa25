package apidrive.bench.network;

import static apidrive.bench.measure.Entry.atLeast;

import java.util.ArrayList;
import java.util.List;

import apidrive.bench.Plan;
import apidrive.bench.Section;
import apidrive.bench.contender.Contender;
import apidrive.bench.contender.DirectStore;
import apidrive.bench.contender.NodeStore;
import apidrive.bench.contender.RoundRobin;
import apidrive.bench.measure.Entry;
import apidrive.bench.measure.RateTables;
import apidrive.bench.measure.Rounds;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.NodeNetwork;
import apidrive.bench.server.Testbed;

/** Compares writes to five local nodes, with three copies, to writes to a single node. */
public final class NetworkStores implements Section {
    private static final String PREFIX = "network: stores: ";
    private static final String ALONE = "bench_alone";
    private static final int NODES = 5;
    private static final int ACK = 2;
    private static final double TARGET = 0.28;  // the same cores do three times the work, plus the peer calls

    private final Testbed testbed;
    private final Plan plan;
    private final NodeNetwork network;
    private final NodeHost alone;
    private final List<Entry> entries = new ArrayList<>();

    public NetworkStores(Testbed testbed, Plan plan) {
        this.testbed = testbed;
        this.plan = plan;
        this.network = new NodeNetwork(testbed, "bench_network", NODES, ACK);
        this.alone = new NodeHost("a single node", testbed.jetty("network-alone", ALONE, "--cache-bytes=0"));
        for (int clients : List.of(plan.clients(), plan.clients() * NODES)) {
            Entry listed = list(new DirectStore("PUT at a single node, " + clients + " clients that know it",
                    List.of(alone), clients));
            list(new DirectStore("PUT at a replica, " + clients + " clients that know the list", network.hosts(),
                    clients), atLeast(TARGET, listed));
            listEach("PUT", NodeStore.Encoding.RAW, clients);
        }
        listEach("batches of " + NodeStore.Encoding.BATCH.chunks, NodeStore.Encoding.BATCH, plan.clients());
    }

    @Override
    public List<String> names() {
        return entries.stream().map(entry -> PREFIX + entry.name()).toList();
    }

    @Override
    public String measure() throws Exception {
        network.start();
        List<Entry> chosen = Rounds.chosen(entries, entry -> plan.wants(PREFIX + entry.name()));
        for (Entry entry : chosen) {
            entry.contender().prepare();
        }
        network.warmUp(plan);
        new Rounds(testbed, plan, this::clear).run(chosen);
        return RateTables.of(chosen, List.of()).replaceFirst("Rates", "Stores in a network of " + NODES + " nodes, "
                + NodeNetwork.COPIES + " copies, " + ACK + " acknowledged");
    }

    /** Waits for pending copies and deletes all chunks, so that a turn does not affect the next or fill the disk. */
    private void clear() throws Exception {
        network.clear();
        testbed.databases().clear(ALONE);
    }

    private void listEach(String what, NodeStore.Encoding encoding, int clients) {
        Entry single = list(roundRobin(what + " at a single node", encoding, clients, List.of(alone)));
        list(roundRobin(what + " at every node", encoding, clients, network.hosts()), atLeast(TARGET, single));
    }

    private static Contender roundRobin(String what, NodeStore.Encoding encoding, int clients, List<NodeHost> hosts) {
        return new RoundRobin(what + ", " + clients + " clients", clients,
                hosts.stream().map(host -> new NodeStore(encoding, host, clients)).toList());
    }

    private Entry list(Contender contender, Entry.Comparison... comparisons) {
        Entry entry = new Entry(contender, comparisons);
        entries.add(entry);
        return entry;
    }
}
