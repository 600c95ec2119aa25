package apidrive.bench;

import static apidrive.bench.measure.Markdown.format;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

import apidrive.bench.client.RandomBlock;
import apidrive.bench.contender.BackgroundLoad;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.server.Databases;
import apidrive.bench.server.NodeHost;
import apidrive.bench.server.NodeProcess;
import apidrive.bench.server.SmallDisk;
import apidrive.bench.server.Testbed;

/** Measures expiry on a completely full disk, where freeing space matters most. */
final class FullDisk implements Section {
    private static final int DIVISOR = 10;  // uses a tenth of --expiry-chunks
    private static final int LIVE = 1_024;  // chunks that are retrieved meanwhile
    private static final long EXTRA_BYTES = 4L << 30;  // bytes for WAL and programs

    private final Testbed testbed;
    private final int count;
    private final Plan plan;

    FullDisk(Testbed testbed, Plan plan) {
        this.testbed = testbed;
        this.plan = plan;
        this.count = plan.expiryChunks() / DIVISOR;
    }

    @Override
    public List<String> names() {
        return List.of("full disk: expiry without free space");
    }

    @Override
    public String measure() throws Exception {
        String title = "### Expiry of " + count + " chunks on a full disk\n\n";
        if (SmallDisk.missing().isPresent()) {
            return title + "Left out: " + SmallDisk.missing().get() + ".\n";
        }
        Path folder = testbed.folder().resolve("full");
        SmallDisk disk = testbed.push(new SmallDisk(testbed.folder(), 3L * count * RandomBlock.BYTES + EXTRA_BYTES));
        Databases databases = testbed.push(new Databases(disk.folder().resolve("postgresql")));
        try (ExpiringChunks expiring = new ExpiringChunks(testbed, databases, folder, count);
             NodeProcess node = expiring.node(folder.resolve("node"))) {
            return title + measure(disk, expiring, new NodeHost("node", new Lazy<>(() -> node)));
        }
    }

    private String measure(SmallDisk disk, ExpiringChunks expiring, NodeHost node) throws Exception {
        BackgroundLoad background = new BackgroundLoad(node, node.fill(LIVE), false);
        background.during(() -> Thread.sleep(plan.warmUp().toMillis()));
        expiring.expire();
        disk.fill();
        String stores = trial(() -> node.fill(1));
        double[] seconds = new double[1];
        BackgroundLoad.Latencies latencies = background.during(() -> seconds[0] = Seconds.of(expiring::sweep));
        double free = disk.freeBytes() / 1e6;
        String storesAfter = trial(() -> node.fill(1));
        disk.fill();
        String deleted = trial(expiring::deleteAndVacuum);
        return new Markdown("what", "outcome", "target")
                .row("a store on the full disk", stores, "")
                .row("dropping expiry partitions, s", format("%.2f", seconds[0]), "")
                .row("p99 of a retrieval meanwhile, ms", format("%.1f", latencies.retrieve()), "")
                .row("free afterwards, MB", format("%.0f", free),
                        Markdown.atLeast(0.9 * count * RandomBlock.BYTES / 1e6, free, "%.0f"))
                .row("a store afterwards", storesAfter, "")
                .row("DELETE and VACUUM of a plain table, the disk full again", deleted, "").toString();
    }

    /** Runs the work and returns its duration or its error, in one line. */
    private static String trial(BackgroundLoad.Work work) throws Exception {
        try {
            return format("done in %.2f s", Seconds.of(work));
        } catch (IOException | SQLException | IllegalStateException e) {
            return "refused: " + String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        }
    }
}
