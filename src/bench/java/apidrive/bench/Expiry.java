package apidrive.bench;

import static apidrive.bench.measure.Markdown.format;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import apidrive.bench.contender.BackgroundLoad;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.NodeProcess;
import apidrive.bench.server.Testbed;

/**
 * Compares dropping expiry partitions with {@code DELETE} and {@code VACUUM} of a plain table that has the same bytes.
 * A node stores and retrieves chunks during both.
 */
final class Expiry implements Section {
    private static final int LIVE = 1_024;  // chunks that are retrieved meanwhile
    private static final double TARGET = 8;  // minimum speed-up over DELETE and VACUUM
    private static final Duration QUIET = Duration.ofSeconds(10);

    private record Result(double seconds, double walBytes, double freedBytes, BackgroundLoad.Latencies latencies) {
    }

    private final Testbed testbed;
    private final Plan plan;

    Expiry(Testbed testbed, Plan plan) {
        this.testbed = testbed;
        this.plan = plan;
    }

    @Override
    public List<String> names() {
        return List.of("expiry: many chunks at once, compared with DELETE and VACUUM");
    }

    @Override
    public String measure() throws Exception {
        Path folder = testbed.folder().resolve("expiry");
        try (ExpiringChunks expiring = new ExpiringChunks(testbed, testbed.databases(), folder, plan.expiryChunks());
             NodeProcess node = expiring.node(folder.resolve("node"))) {
            NodeHost host = new NodeHost("node", new Lazy<>(() -> node));
            BackgroundLoad background = new BackgroundLoad(host, host.fill(LIVE), true);
            background.during(() -> Thread.sleep(plan.warmUp().toMillis()));
            BackgroundLoad.Latencies quiet = background.during(() -> Thread.sleep(QUIET.toMillis()));
            expiring.expire();
            return table(quiet, run(expiring, background, expiring::sweep),
                    run(expiring, background, expiring::deleteAndVacuum));
        } finally {
            testbed.databases().drop(ExpiringChunks.NAME);
        }
    }

    private String table(BackgroundLoad.Latencies quiet, Result swept, Result deleted) {
        double faster = deleted.seconds() / swept.seconds();
        Markdown table = new Markdown("what", "s", "WAL MB", "MB freed", "p99 of a store, ms",
                "p99 of a retrieval, ms",
                "times as fast", "target");
        table.row("nothing expires", "", "", "", format("%.1f", quiet.store()), format("%.1f", quiet.retrieve()), "",
                "");
        row(table, "dropping expiry partitions", swept, format("%.1f", faster),
                Markdown.atLeast(TARGET, faster, "%.0f"));
        row(table, "DELETE and VACUUM of a plain table", deleted, "", "");
        return "### Expiry of " + plan.expiryChunks() + " chunks\n\n" + table
                + format("%nMeanwhile %.0f stores and %.0f "
                + "retrievals per second arrive at a node on the same database; their WAL is in the figures.%n",
                BackgroundLoad.STORES, BackgroundLoad.RETRIEVALS);
    }

    private static Result run(ExpiringChunks expiring, BackgroundLoad background, BackgroundLoad.Work work)
            throws Exception {
        double before = expiring.databaseBytes();
        double wal = expiring.walBytes();
        double[] seconds = new double[1];
        BackgroundLoad.Latencies latencies = background.during(() -> seconds[0] = Seconds.of(work));
        double written = expiring.walBytes() - wal;
        return new Result(seconds[0], written, before - expiring.databaseBytes(), latencies);
    }

    private static void row(Markdown table, String what, Result result, String... verdict) {
        table.row(what, format("%.2f", result.seconds), format("%.1f", result.walBytes / 1e6),
                format("%.0f", result.freedBytes / 1e6), format("%.1f", result.latencies.store()),
                format("%.1f", result.latencies.retrieve()), verdict[0], verdict[1]);
    }
}
