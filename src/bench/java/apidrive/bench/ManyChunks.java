package apidrive.bench;

import static apidrive.bench.measure.Markdown.atLeast;
import static apidrive.bench.measure.Markdown.atMost;
import static apidrive.bench.measure.Markdown.format;
import static apidrive.bench.measure.Markdown.spread;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.contender.BackgroundLoad;
import apidrive.bench.measure.Entry;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.measure.Statistics;
import apidrive.bench.server.LiveHeap;
import apidrive.bench.server.NodeProcess;
import apidrive.bench.server.Testbed;

/** Compares a node that has very many chunks with one that has a tenth of them, to show which costs grow. */
final class ManyChunks implements Section {
    private static final int TIMES = 10;
    private static final int REPETITIONS = 3;  // for measurements that take seconds
    private static final int PAGE = 10_000;  // rows of a listing that are in memory at once
    private static final double SAME_RATE = 1 / 1.15;  // an operation may cost 15 % more
    private static final double SAME_HEAP = 1.15;
    private static final byte[] SLOTS = HttpConnection.get("/api/drive/slots");
    private static final String IDS = "SELECT id FROM apidrive.chunk ORDER BY id";
    private static final String CALENDAR = """
            SELECT ends_at, count(*) FROM apidrive.chunk JOIN apidrive.expiry_partition USING (expiry_partition)
            GROUP BY ends_at
             ORDER BY ends_at""";

    private final Testbed testbed;
    private final Plan plan;

    ManyChunks(Testbed testbed, Plan plan) {
        this.testbed = testbed;
        this.plan = plan;
    }

    @Override
    public List<String> names() {
        return List.of("many: listing, slots, calendar, start, backup, heap and the cost of an operation at ten times "
                + "the rows");
    }

    @Override
    public String measure() throws Exception {
        List<FilledNode> both = List.of(new FilledNode(testbed, "bench_few", plan.clients(), plan.many() / TIMES),
                new FilledNode(testbed, "bench_many", plan.clients(), plan.many()));
        for (FilledNode filled : both) {
            filled.server.get();
            filled.fillSeconds = Seconds.of(filled.chunks::fill);
            System.err.printf("%d chunks loaded in %.0f s%n", filled.count, filled.fillSeconds);
            testbed.databases().execute(filled.database, "VACUUM ANALYZE apidrive.chunk");
        }
        runRounds(both);
        Markdown table = new Markdown("what", both.get(0).count + " chunks", both.get(1).count + " chunks", "target");
        addRow(table, "loaded through one connection, chunks/s", both,
                filled -> format("%.0f", filled.count / filled.fillSeconds));
        addRow(table, "retrievals/s", both, filled -> spread(filled.retrieve.rates(), "%.0f"));
        addRow(table, "stores/s", both, filled -> spread(filled.store.rates(), "%.0f"));
        compare(table, "retrieval", both.get(1).retrieve, both.get(0).retrieve);
        compare(table, "store", both.get(1).store, both.get(0).store);
        double few = LiveHeap.bytes(both.get(0).server.get()) / 1e6;
        double many = LiveHeap.bytes(both.get(1).server.get()) / 1e6;
        table.row("live heap, MB", format("%.1f", few), format("%.1f", many), atMost(SAME_HEAP * few, many, "%.1f"));
        addRow(table, "slots, through the API, ms", both,
                filled -> format("%.1f", 1e3 * fastest(() -> requestSlots(filled))));
        addRow(table, "all ids, with SQL in pages of " + PAGE + ", s", both,
                filled -> format("%.2f", fastest(() -> read(filled, IDS))));
        addRow(table, "chunks by the day they expire, with SQL, s", both,
                filled -> format("%.2f", fastest(() -> read(filled, CALENDAR))));
        for (FilledNode filled : both) {
            filled.server.get().close();
        }
        addRow(table, "start to first answer, s", both, filled -> spread(starts(filled), "%.1f"));
        addRow(table, "backup with pg_dump: s, MB, peak resident MB", both,
                filled -> new Backup(testbed).measure(filled.database));
        return "### Many chunks\n\n" + table;
    }

    private interface Figure {
        String of(FilledNode filled) throws Exception;
    }

    private static void addRow(Markdown table, String what, List<FilledNode> both, Figure figure) throws Exception {
        table.row(what, figure.of(both.get(0)), figure.of(both.get(1)), "");
    }

    private static void compare(Markdown table, String what, Entry many, Entry few) {
        List<Double> ratios = Statistics.ratios(many.rates(), few.rates());
        table.row("rate of a " + what + " at ten times the rows", "", spread(ratios, "%.2f"),
                atLeast(SAME_RATE, Statistics.median(ratios), "%.2f"));
    }

    private void runRounds(List<FilledNode> both) throws Exception {
        for (int round = 0; round <= plan.rounds(); round++) {
            for (Entry entry : both.stream().flatMap(filled -> Stream.of(filled.retrieve, filled.store)).toList()) {
                testbed.databases().checkpoint();
                entry.run(round, plan, testbed.databases().pid());
            }
        }
    }

    private static void requestSlots(FilledNode filled) throws Exception {
        try (HttpConnection connection = new HttpConnection(filled.server.get().port())) {
            connection.exchange(SLOTS);
        }
    }

    private void read(FilledNode filled, String query) throws Exception {
        try (Connection connection = testbed.databases().superuser(filled.database);
             Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.setFetchSize(PAGE);
            try (ResultSet rows = statement.executeQuery(query)) {
                while (rows.next()) {
                    rows.getString(1);
                }
            }
        }
    }

    private List<Double> starts(FilledNode filled) throws Exception {
        List<Double> seconds = new ArrayList<>();
        for (int i = 0; i < REPETITIONS; i++) {
            Path folder = Files.createDirectories(testbed.folder().resolve(filled.database + "-start-" + i));
            try (NodeProcess node = new NodeProcess(folder, testbed.databases(), filled.database, testbed.options())) {
                seconds.add(node.startTime().toMillis() / 1e3);
            }
        }
        return seconds;
    }

    private static double fastest(BackgroundLoad.Work work) throws Exception {
        double best = Double.MAX_VALUE;
        for (int i = 0; i < REPETITIONS; i++) {
            best = Math.min(best, Seconds.of(work));
        }
        return best;
    }
}
