package apidrive.bench;

import static apidrive.bench.measure.Markdown.atMost;
import static apidrive.bench.measure.Markdown.format;
import static apidrive.bench.measure.Markdown.spread;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Statistics;
import apidrive.bench.server.Hosts;
import apidrive.bench.server.NodeProcess;
import apidrive.bench.server.Server;
import apidrive.bench.server.Testbed;

/** Measures a node's database size, start time and memory. */
final class Sizes implements Section {
    private static final Duration QUIET = Duration.ofSeconds(10);
    private static final int STARTS = 3;
    private static final double DATABASE_RATIO = 1.06;  // this and the next two are targets (upper limits)
    private static final double START_SECONDS = 6;
    private static final double RESIDENT_MEGABYTES = 250;

    private final Testbed testbed;
    private final Hosts hosts;

    Sizes(Testbed testbed, Hosts hosts) {
        this.testbed = testbed;
        this.hosts = hosts;
    }

    @Override
    public List<String> names() {
        return List.of("sizes: database, start, memory");
    }

    /** Starts nodes one after another on a migrated database. The storing node was under load and is idle now. */
    @Override
    public String measure() throws Exception {
        double databaseRatio = hosts.preloaded.get().databaseRatio();
        Server busy = hosts.storing.server().get();
        List<Double> seconds = new ArrayList<>();
        double idle = 0;
        for (int i = 0; i < STARTS; i++) {
            Path folder = testbed.folder().resolve("start-" + i);
            try (NodeProcess node = new NodeProcess(folder, testbed.databases(), Testbed.PRELOADED, List.of())) {
                seconds.add(node.startTime().toMillis() / 1e3);
                if (i == STARTS - 1) {
                    Thread.sleep(QUIET.toMillis());
                    idle = node.residentBytes() / 1e6;
                }
            }
        }
        return "### Sizes\n\n" + new Markdown("what", "value", "target")
                .row("database bytes per stored byte", format("%.3f", databaseRatio),
                        atMost(DATABASE_RATIO, databaseRatio, "%.2f"))
                .row("start to first answer, external database, s", spread(seconds, "%.1f"),
                        atMost(START_SECONDS, Statistics.median(seconds), "%.0f"))
                .row("resident, fresh, after " + QUIET.toSeconds() + " s idle, MB", format("%.0f", idle),
                        atMost(RESIDENT_MEGABYTES, idle, "%.0f"))
                .row("resident, after load and the same idle time, MB", format("%.0f", busy.residentBytes() / 1e6),
                        "");
    }
}
