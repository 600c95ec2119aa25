package apidrive.bench;

import static apidrive.bench.measure.Markdown.format;
import static apidrive.bench.measure.Markdown.spread;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.measure.Cpu;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.server.LiveHeap;
import apidrive.bench.server.Server;
import apidrive.bench.server.Testbed;

/** Measures computing the replication status of very many chunks: without hints, and with one for each chunk. */
final class ReplicationStatusCost implements Section {
    private static final String NAME = "bench_replication_status";
    private static final String ADD_HINTS = """
            INSERT INTO apidrive.heal (chunk, node, sources, created_at, due_at)
            SELECT id, 'a5a5a5a5-0000-8000-8000-000000000001', '{a5a5a5a5-0000-8000-8000-000000000002}',
                   now(), now() + interval '1 day'
              FROM apidrive.chunk""";
    private static final String SPILLED = "SELECT temp_bytes FROM pg_stat_database WHERE datname = '" + NAME + "'";

    private final Testbed testbed;
    private final Plan plan;

    ReplicationStatusCost(Testbed testbed, Plan plan) {
        this.testbed = testbed;
        this.plan = plan;
    }

    @Override
    public List<String> names() {
        return List.of("replication-status: very many chunks, with and without missing copies");
    }

    @Override
    public String measure() throws Exception {
        FilledNode filled = new FilledNode(testbed, NAME, plan.clients(), plan.many());
        Server node = filled.server.get();
        filled.chunks.fill();
        Markdown table = new Markdown("status of " + filled.count + " chunks", "s", "PostgreSQL CPU s", "node CPU s",
                "spilled to disk MB", "live heap before and after, MB");
        row(table, "none lacks a copy", node);
        testbed.databases().execute(NAME, ADD_HINTS);
        row(table, "each lacks a copy", node);
        return "### Replication status\n\n" + table;
    }

    private void row(Markdown table, String what, Server node) throws Exception {
        testbed.databases().execute(NAME, "VACUUM ANALYZE apidrive.chunk", "VACUUM ANALYZE apidrive.heal");
        testbed.databases().checkpoint();
        byte[] request = ("GET /api/admin/network/risk HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer "
                + testbed.databases().adminToken(NAME) + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
        Cpu.Meter meter = new Cpu.Meter(List.of(node), testbed.databases().pid());
        List<Double> seconds = new ArrayList<>();
        List<Double> database = new ArrayList<>();
        List<Double> server = new ArrayList<>();
        double before = LiveHeap.bytes(node) / 1e6;
        long spilled = testbed.databases().number(NAME, SPILLED);
        for (int round = 0; round <= plan.rounds(); round++) {
            try (HttpConnection connection = new HttpConnection(node.port())) {
                Cpu began = meter.read();
                double took = Seconds.of(() -> connection.exchange(request));
                Cpu used = meter.read().minus(began);
                if (round > 0) {
                    seconds.add(took);
                    database.add(used.database() / 1e6);
                    server.add(used.server() / 1e6);
                }
            }
        }
        double more = (testbed.databases().number(NAME, SPILLED) - spilled) / 1e6 / (plan.rounds() + 1);
        table.row(what, spread(seconds, "%.2f"), spread(database, "%.2f"), spread(server, "%.2f"),
                format("%.0f", more),
                format("%.1f, %.1f", before, LiveHeap.bytes(node) / 1e6));
    }
}
