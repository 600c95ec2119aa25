package apidrive.bench;

import static apidrive.bench.measure.Markdown.atLeast;
import static apidrive.bench.measure.Markdown.format;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.contender.Contender;
import apidrive.bench.contender.NodeStore;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Turn;
import apidrive.bench.server.LiveHeap;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.NodeProcess;
import apidrive.bench.server.Server;
import apidrive.bench.server.Testbed;

/** Measures the memory that idle connections use, and whether they slow other clients down. */
final class IdleConnections implements Section {
    private static final byte[] LIVE = HttpConnection.get("/health/live");
    // shorter than Jetty's idle timeout of 30 s
    private static final Duration HELD = Duration.ofSeconds(20);
    private static final double AS_FAST = 0.9;

    private final Testbed testbed;
    private final Plan plan;

    IdleConnections(Testbed testbed, Plan plan) {
        this.testbed = testbed;
        this.plan = plan;
    }

    @Override
    public List<String> names() {
        return List.of("idle: memory of keep-alive connections, and their effect on stores");
    }

    @Override
    public String measure() throws Exception {
        try (NodeProcess node = new NodeProcess(testbed.folder().resolve("idle"),
                testbed.databases().with(Testbed.STORED),
                Testbed.STORED, testbed.options())) {
            NodeHost host = new NodeHost("node", new Lazy<>(() -> node));
            Contender stores = new NodeStore(NodeStore.Encoding.RAW, host, plan.clients());
            turn(stores, plan.warmUp());
            double withoutIdle = turn(stores, plan.turn());
            double heapBefore = LiveHeap.bytes(node);
            double residentBefore = node.residentBytes();
            return measure(node, stores, withoutIdle, heapBefore, residentBefore);
        }
    }

    private String measure(Server node, Contender stores, double withoutIdle, double heapBefore, double residentBefore)
            throws Exception {
        List<HttpConnection> connections = new ArrayList<>();
        try {
            long began = System.nanoTime();
            for (int i = 0; i < plan.idleConnections(); i++) {
                HttpConnection connection = new HttpConnection(node.port(), HttpConnection.SMALL);
                connections.add(connection);
                connection.exchange(LIVE);
            }
            long opened = System.nanoTime();
            double heap = LiveHeap.bytes(node) - heapBefore;
            double resident = node.residentBytes() - residentBefore;
            double withIdle = turn(stores, min(plan.turn(), HELD.dividedBy(2)));
            Thread.sleep(Math.max(0, HELD.minusNanos(System.nanoTime() - began).toMillis()));
            int held = 0;
            for (HttpConnection connection : connections) {
                held += answers(connection) ? 1 : 0;
            }
            int count = Math.max(1, connections.size());
            return "### Idle connections\n\n" + new Markdown("what", "value", "target")
                    .row("connections that still answer after up to " + HELD.toSeconds() + " s idle",
                            Integer.toString(held),
                            atLeast(plan.idleConnections(), held, "%.0f"))
                    .row("opened per second, each with one request", format("%.0f", count / ((opened - began) / 1e9)),
                            "")
                    .row("live heap for each, KiB", format("%.1f", heap / count / 1024), "")
                    .row("resident memory for each, KiB", format("%.1f", resident / count / 1024), "")
                    .row("store rate relative to no idle connections", format("%.2f", withIdle / withoutIdle),
                            atLeast(AS_FAST, withIdle / withoutIdle, "%.2f"));
        } finally {
            for (HttpConnection connection : connections) {
                connection.close();
            }
        }
    }

    private double turn(Contender contender, Duration time) throws Exception {
        testbed.databases().checkpoint();
        return Turn.run(contender, time, testbed.databases().pid()).perSecond();
    }

    private static boolean answers(HttpConnection connection) {
        try {
            connection.exchange(LIVE);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
