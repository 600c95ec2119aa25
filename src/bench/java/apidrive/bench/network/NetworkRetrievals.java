package apidrive.bench.network;

import static apidrive.bench.measure.Entry.atLeast;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

import apidrive.bench.Lazy;
import apidrive.bench.Plan;
import apidrive.bench.Section;
import apidrive.bench.contender.Contender;
import apidrive.bench.contender.FileTransfer;
import apidrive.bench.contender.NodeRetrieve;
import apidrive.bench.contender.RoundRobin;
import apidrive.bench.contender.SmallChunks;
import apidrive.bench.measure.Entry;
import apidrive.bench.measure.RateTables;
import apidrive.bench.measure.Rounds;
import apidrive.bench.measure.WarmUp;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.NodeNetwork;
import apidrive.bench.server.Testbed;
import apidrive.common.wire.ChunkId;

/**
 * Measures reads from five local nodes: chunks from a replica and from another node, and a file from five nodes and
 * from one.
 */
public final class NetworkRetrievals implements Section {
    private static final String PREFIX = "network: retrievals: ";
    private static final int NODES = 5;
    private static final double REMOTE_READ_TARGET = 0.4;
    private static final double AS_FAST = 0.95;
    private static final int SMALL_CHUNKS = 4_096;
    private static final int MAX_WARM_UP_TURNS = 24;  // about four minutes

    private final Testbed testbed;
    private final Plan plan;
    private final NodeNetwork network;
    private final NodeHost alone;
    private final Lazy<List<Set<ChunkId>>> storedIds;
    private final List<Entry> entries = new ArrayList<>();

    public NetworkRetrievals(Testbed testbed, Plan plan) {
        this.testbed = testbed;
        this.plan = plan;
        this.network = new NodeNetwork(testbed, "bench_retrievals", NODES, 2);
        this.alone = new NodeHost("a single node",
                testbed.jetty("retrievals-alone", "bench_retrievals_alone", "--cache-bytes=0"));
        this.storedIds = new Lazy<>(this::fill);
        listRetrievals();
        if (plan.networkFileMebibytes() > 0) {
            listFiles();
        }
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
        warmUp(chosen.stream().map(Entry::contender).filter(Contender::isSingleExchange).toList());
        new Rounds(testbed, plan, network::settle).run(chosen);
        return RateTables.of(chosen, List.of())
                .replaceFirst("Rates", "Retrievals from a network of " + NODES + " nodes, "
                + NodeNetwork.COPIES + " copies");
    }

    /** Warms up with small chunks first: many requests let the JIT compilers, which share the cores, finish sooner. */
    private void warmUp(List<Contender> files) throws Exception {
        network.warmUp(plan);
        List<NodeHost> hosts = new ArrayList<>(network.hosts());
        if (!files.isEmpty()) {
            hosts.add(alone);
        }
        List<Contender> small = new ArrayList<>();
        for (NodeHost host : hosts) {
            SmallChunks chunks = new SmallChunks(host, plan.clients(), SMALL_CHUNKS);
            chunks.fill();
            small.add(chunks.retrieveMany());
        }
        network.settle();
        WarmUp.run(new RoundRobin("small chunks, many at once", plan.clients(), small),
                plan.warmUp().multipliedBy(hosts.size()),
                testbed.databases().pid());
        for (Contender file : files) {
            WarmUp.run(file, plan.warmUp(), MAX_WARM_UP_TURNS, testbed.databases().pid());
        }
    }

    private void listRetrievals() {
        Entry replicas = add(new Entry(retrieve("GET at a replica", Set::contains)));
        add(new Entry(retrieve("GET at a node without a copy", (stored, id) -> !stored.contains(id)),
                atLeast(REMOTE_READ_TARGET, replicas)));
    }

    private void listFiles() {
        Entry one = add(new Entry(named("client: get from one server",
                FileTransfer.get(plan.networkFileMebibytes(), List.of(alone),
                        testbed.folder().resolve("network-one")))));
        add(new Entry(named("client: get from " + NODES + " servers",
                FileTransfer.get(plan.networkFileMebibytes(), network.hosts(),
                        testbed.folder().resolve("network-five"))),
                atLeast(AS_FAST, one)));
    }

    private Entry add(Entry entry) {
        entries.add(entry);
        return entry;
    }

    /** Reads from each node the ids that {@code wanted} accepts, given the chunks stored on that node. */
    private Contender retrieve(String name, BiPredicate<Set<ChunkId>, ChunkId> wanted) {
        return new RoundRobin(name, plan.clients(),
                IntStream.range(0, network.size()).mapToObj(number -> new NodeRetrieve(
                NodeRetrieve.Encoding.RAW, "cold", network.host(number), plan.clients(), new Lazy<>(() -> {
                    List<Set<ChunkId>> each = storedIds.get();
                    Set<ChunkId> all = new HashSet<>();
                    each.forEach(all::addAll);
                    return all.stream().filter(id -> wanted.test(each.get(number), id)).toList();
                }))).toList());
    }

    /** Gives a contender another name. */
    private static Contender named(String name, Contender contender) {
        return new RoundRobin(name, contender.clients(), List.of(contender));
    }

    /** Stores the planned number of chunks, and returns the ids on each node. */
    private List<Set<ChunkId>> fill() throws Exception {
        network.host(0).fill(plan.networkChunks());
        network.settle();
        List<Set<ChunkId>> all = new ArrayList<>();
        for (int number = 0; number < network.size(); number++) {
            all.add(network.storedIds(number));
        }
        return all;
    }
}
