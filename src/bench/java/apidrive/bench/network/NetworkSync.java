package apidrive.bench.network;

import static apidrive.bench.measure.Markdown.atMost;
import static apidrive.bench.measure.Markdown.format;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.bench.Plan;
import apidrive.bench.Section;
import apidrive.bench.client.HttpConnection;
import apidrive.bench.contender.SmallChunks;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.NodeNetwork;
import apidrive.bench.server.Testbed;

/** Measures a sync of two nodes with a million chunks: when they are equal, and when one lacks some. */
public final class NetworkSync implements Section {
    private static final String NAME = "bench_compare";
    private static final int DIFFERING = 1_000;
    private static final int CHUNK_BYTES = 16;
    private static final double EQUAL_KB = 200;
    private static final double EQUAL_SECONDS = 2;
    private static final double DIFFERING_KB = 1_000;
    private static final Duration SETTLING = Duration.ofSeconds(70);  // a sync ignores very recent chunks
    private static final byte[] METRICS = HttpConnection.get("/metrics");
    private static final Pattern BYTES = Pattern.compile(
            "apidrive_peer_bytes_total\\{[^}]*route=\"(?:summaries|list|leases|fetch|blocks)\"[^}]*} (\\S+)");
    private static final Pattern AT = Pattern.compile("\"At\" *: *\"([^\"]*)\"");
    private static final String DELETE_HINTS = "DELETE FROM apidrive.heal";
    private static final String COUNT_CHUNKS = "SELECT count(*) FROM apidrive.chunk";

    private final Testbed testbed;
    private final Plan plan;

    public NetworkSync(Testbed testbed, Plan plan) {
        this.testbed = testbed;
        this.plan = plan;
    }

    @Override
    public List<String> names() {
        return List.of("network: comparing two large nodes that are equal, or differ by 1,000 chunks");
    }

    @Override
    public String measure() throws Exception {
        NodeNetwork pair = new NodeNetwork(testbed, NAME, 2, 1);
        int count = plan.many();
        for (int number = 0; number < pair.size(); number++) {
            fill(pair, number, 0, count);  // while the second node of the pair is stopped
        }
        pair.start();
        Thread.sleep(SETTLING.toMillis());
        testbed.databases().execute(pair.database(0), "VACUUM ANALYZE apidrive.chunk");
        testbed.databases().execute(pair.database(1), "VACUUM ANALYZE apidrive.chunk");
        sync(pair.host(0));
        double before = bytes(pair.host(0));
        double seconds = sync(pair.host(0));
        double equal = bytes(pair.host(0)) - before;
        pair.stop(0);
        pair.stop(1);
        fill(pair, 0, count, DIFFERING);
        testbed.databases().execute(pair.database(0), DELETE_HINTS);  // only the sync can find the difference
        Thread.sleep(SETTLING.toMillis());
        pair.start();
        NodeNetwork.await("the second node has what it lacked",
                () -> testbed.databases().number(pair.database(1), COUNT_CHUNKS) == count + DIFFERING);
        double differing = bytes(pair.host(1)) - DIFFERING * CHUNK_BYTES;
        Markdown table = new Markdown("what", "KB", "s", "target");
        table.row("comparing two nodes of " + count + " equal chunks", format("%.0f", equal / 1e3),
                format("%.2f", seconds),
                atMost(EQUAL_KB, equal / 1e3, "%.0f") + ", " + atMost(EQUAL_SECONDS, seconds, "%.0f"));
        table.row("finding and fetching " + DIFFERING + " more that one lacks, without their bytes",
                format("%.0f", differing / 1e3), "", atMost(DIFFERING_KB, differing / 1e3, "%.0f"));
        return "### Comparing two nodes\n\n" + table;
    }

    private void fill(NodeNetwork pair, int number, int from, int count) throws Exception {
        new SmallChunks(pair.host(number), plan.clients(), from + count).fill(from);
        pair.stop(number);
    }

    /** Starts a sync through the admin API, and returns its duration in seconds. */
    private double sync(NodeHost node) throws Exception {
        String token = testbed.databases().adminToken(node.label().replace(' ', '_'));
        try (HttpConnection connection = node.connect()) {
            String last = lastSyncTime(connection, token);
            return Seconds.of(() -> {
                connection.exchange(call("POST", "sync", token));
                NodeNetwork.await("the sync has finished", () -> !lastSyncTime(connection, token).equals(last));
            });
        }
    }

    private static String lastSyncTime(HttpConnection connection, String token) throws Exception {
        connection.exchange(call("GET", "repair", token));
        Matcher time = AT.matcher(new String(connection.body(), StandardCharsets.UTF_8));
        return time.find() ? time.group(1) : "";
    }

    private static byte[] call(String method, String what, String token) {
        return (method + " /api/admin/network/" + what + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer "
                + token
                + "\r\nContent-Length: 0\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the bytes of all request and response bodies that belong to syncs. */
    private static double bytes(NodeHost node) throws Exception {
        try (HttpConnection connection = node.connect()) {
            connection.exchange(METRICS);
            return BYTES.matcher(new String(connection.body(), StandardCharsets.UTF_8)).results()
                    .mapToDouble(line -> Double.parseDouble(line.group(1))).sum();
        }
    }
}
