package apidrive.bench.server;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import apidrive.bench.Lazy;
import apidrive.bench.Plan;
import apidrive.bench.client.HttpConnection;
import apidrive.bench.contender.Contender;
import apidrive.bench.contender.RoundRobin;
import apidrive.bench.contender.SmallChunks;
import apidrive.bench.measure.WarmUp;
import apidrive.common.wire.ChunkId;
import apidrive.testing.Ports;

/** A network with three copies of each chunk. Each node has its own zone, and a database on the shared server. */
public final class NodeNetwork {
    public static final int COPIES = 3;
    /** The same options as {@code apidrive demo} uses. */
    private static final List<String> JAVA_OPTIONS = List.of("-XX:+UseSerialGC", "-Xmx256m", "-Xmn128m",
            "-XX:SurvivorRatio=3");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long POLL_MILLIS = 200;  // each poll counts rows, on the cores being measured
    public static final byte[] SERVERS = HttpConnection.get("/api/drive/servers");
    private static final Pattern ACTIVE = Pattern.compile("\"State\" *: *\"active\"");
    private static final String IDS = "SELECT id FROM apidrive.chunk";
    private static final String COUNT_CHUNKS = "SELECT count(*) FROM apidrive.chunk";
    private static final int MAX_WARM_UP_CHUNKS = 100_000_000;  // per node
    private static final String COUNT_HINTS = "SELECT count(*) FROM apidrive.heal";

    private final Testbed testbed;
    private final String name;
    private final int ack;
    private final List<String> databases = new ArrayList<>();
    private final List<Lazy<Server>> nodes = new ArrayList<>();
    private final List<Integer> ports;

    /**
     * Defines {@code size} nodes without starting them. They confirm a write after {@code ack} copies; {@code name} is
     * the prefix of their database names.
     */
    public NodeNetwork(Testbed testbed, String name, int size, int ack) {
        this.testbed = testbed;
        this.name = name;
        this.ack = ack;
        this.ports = IntStream.range(0, size).map(_ -> Ports.next()).boxed().toList();
        for (int number = 0; number < size; number++) {
            databases.add(name + "_" + number);
            nodes.add(node(number));
        }
    }

    public NodeHost host(int number) {
        return new NodeHost(name + " " + number, nodes.get(number));
    }

    public List<NodeHost> hosts() {
        return IntStream.range(0, size()).mapToObj(this::host).toList();
    }

    public int size() {
        return nodes.size();
    }

    /** Starts the stopped nodes, and waits until all nodes know each other. */
    public void start() throws Exception {
        for (Lazy<Server> node : nodes) {
            node.get();
        }
        await("every node knows every other", () -> {
            for (Lazy<Server> node : nodes) {
                try (HttpConnection connection = new HttpConnection(node.get().port())) {
                    connection.exchange(SERVERS);
                    if (ACTIVE.matcher(new String(connection.body(), StandardCharsets.UTF_8)).results()
                            .count() < nodes.size()) {
                        return false;
                    }
                }
            }
            return true;
        });
    }

    /** Warms up with small chunks: many requests let the JIT compilers, which share the cores, finish sooner. */
    public void warmUp(Plan plan) throws Exception {
        Contender small = new RoundRobin("small chunks", plan.clients(), IntStream.range(0, size()).mapToObj(number ->
                new SmallChunks(host(number), plan.clients(), number * MAX_WARM_UP_CHUNKS).store()).toList());
        WarmUp.run(small, plan.warmUp().multipliedBy(size()), testbed.databases().pid());
    }

    /** Stops a node; it starts again on its next use. */
    public void stop(int number) throws Exception {
        nodes.get(number).get().close();
        nodes.set(number, node(number));
    }

    /** Waits until no node has hints left. */
    public void settle() throws Exception {
        await("every chunk has its copies", () -> total(COUNT_HINTS, nodes.size()) == 0);
    }

    /** Waits for pending copies, then deletes the chunks of all nodes. */
    public void clear() throws Exception {
        settle();
        for (String database : databases) {
            testbed.databases().clear(database);
        }
    }

    /** The chunks that a node keeps. */
    public Set<ChunkId> storedIds(int number) throws Exception {
        Set<ChunkId> ids = new HashSet<>();
        try (Connection connection = testbed.databases().superuser(databases.get(number));
             Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(IDS)) {
            while (rows.next()) {
                ids.add(new ChunkId(rows.getObject(1, UUID.class)));
            }
        }
        return ids;
    }

    /** Stops the last node permanently. */
    public void loseLast() throws Exception {
        nodes.getLast().get().close();
    }

    /** Copies on all nodes but the last. */
    public long copiesWithoutLast() throws Exception {
        return total(COUNT_CHUNKS, nodes.size() - 1);
    }

    /** Counts the hints on all nodes but the last. */
    public long hintsWithoutLast() throws Exception {
        return total(COUNT_HINTS, nodes.size() - 1);
    }

    /** The database of a node. */
    public String database(int number) {
        return databases.get(number);
    }

    public interface Condition {
        boolean holds() throws Exception;
    }

    public static void await(String what, Condition condition) throws Exception {
        long until = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() > until) {
                throw new IllegalStateException("timed out waiting until " + what);
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private Lazy<Server> node(int number) {
        String database = databases.get(number);
        return testbed.lazy(database,
                directory -> new NodeProcess(directory, ports.get(number), testbed.databases().with(database),
                database, JAVA_OPTIONS, options(number)));
    }

    private long total(String query, int nodeCount) throws Exception {
        long total = 0;
        for (String database : databases.subList(0, nodeCount)) {
            total += testbed.databases().number(database, query);
        }
        return total;
    }

    private List<String> options(int own) {
        List<String> urls = ports.stream().map(port -> "http://127.0.0.1:" + port).toList();
        return testbed.options("--network=" + name, "--url=" + urls.get(own), "--zone=zone-" + own,
                "--join=" + String.join(",", urls.stream().filter(url -> !url.equals(urls.get(own))).toList()),
                "--open-network=true", "--allow-private-peers=true", "--heal-delay=PT1S", "--repair-rate=64GiB",
                "--copies=" + COPIES, "--ack=" + ack, "--cache-bytes=0");
    }
}
