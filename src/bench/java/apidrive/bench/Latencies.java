package apidrive.bench;

import static apidrive.bench.measure.Markdown.format;
import static apidrive.bench.measure.Markdown.spread;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import apidrive.bench.measure.Arrivals;
import apidrive.bench.measure.Entry;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.OpenLoop;
import apidrive.bench.measure.Statistics;
import apidrive.bench.measure.Turn;
import apidrive.bench.measure.WarmUp;
import apidrive.bench.server.Testbed;
import org.HdrHistogram.Histogram;

/** Measures the latency of requests at arrival rates below a contender's peak. */
final class Latencies implements Section {
    private static final String PREFIX = "latency: ";
    private static final double HALF = 0.5;
    private static final double STORE_MILLIS = 25;  // target for p99 at half the peak rate
    private static final double HOT_MILLIS = 8;
    private static final double SUSTAINED = 0.97;  // share of the offered rate; below it, a queue was growing

    private final Testbed testbed;
    private final Plan plan;
    private final Catalogue catalogue;

    Latencies(Testbed testbed, Plan plan, Catalogue catalogue) {
        this.testbed = testbed;
        this.plan = plan;
        this.catalogue = catalogue;
    }

    @Override
    public List<String> names() {
        return catalogue.timed().stream().map(entry -> PREFIX + entry.name()).toList();
    }

    @Override
    public String measure() throws Exception {
        List<Entry> entries = catalogue.timed().stream().filter(entry -> plan.wants(PREFIX + entry.name())).toList();
        Map<Entry, Map<Double, List<OpenLoop>>> results = new LinkedHashMap<>();
        for (Entry entry : entries) {
            entry.contender().prepare();
            WarmUp.run(entry.contender(), plan.warmUp(), testbed.databases().pid());
            results.put(entry, new LinkedHashMap<>());
        }
        for (int round = 1; round <= plan.rounds(); round++) {
            for (Entry entry : entries) {
                for (Map.Entry<Double, Double> load : loads(entry).entrySet()) {
                    testbed.databases().checkpoint();
                    OpenLoop result = OpenLoop.run(entry.contender(),
                            Arrivals.within(plan.turn(), load.getValue()));
                    System.err.printf("round %d of %d: %s at %.0f/s: p99 %.1f ms%n", round, plan.rounds(),
                            entry.name(),
                            load.getValue(), result.millis(99));
                    results.get(entry).computeIfAbsent(load.getKey(), _ -> new ArrayList<>()).add(result);
                }
            }
        }
        return table(results);
    }

    /** Returns arrivals per second by table label: the given rates, or fractions of a peak measured now. */
    private Map<Double, Double> loads(Entry entry) throws Exception {
        Map<Double, Double> loads = new LinkedHashMap<>();
        if (!plan.arrivals().isEmpty()) {
            plan.arrivals().forEach(rate -> loads.put(rate, rate));
            return loads;
        }
        testbed.databases().checkpoint();
        double peak = Turn.run(entry.contender(), plan.turn(), testbed.databases().pid()).perSecond();
        plan.loads().forEach(fraction -> loads.put(fraction, fraction * peak));
        return loads;
    }

    private String table(Map<Entry, Map<Double, List<OpenLoop>>> results) {
        Markdown table = new Markdown("what", "arrivals/s", "of the peak", "p50 ms", "p90 ms", "p99 ms", "p99.9 ms",
                "max ms",
                "target of p99");
        results.forEach((entry, loads) -> loads.forEach((load, rounds) -> {
            Histogram all = new Histogram(OpenLoop.DIGITS);
            rounds.forEach(round -> all.add(round.latencies()));
            List<Double> p99 = rounds.stream().map(round -> round.millis(99)).toList();
            boolean isSustained = rounds.stream().allMatch(round -> round.achieved() >= SUSTAINED * round.offered());
            table.row(entry.name(), spread(rounds.stream().map(OpenLoop::offered).toList(), "%.0f")
                    + (isSustained ? "" : ", **not sustained**"), plan.arrivals().isEmpty() ? format("%.2f", load)
                    : "",
                    millis(all, 50), millis(all, 90), spread(p99, "%.1f"), millis(all, 99.9), millis(all, 100),
                    target(entry, load, Statistics.median(p99)));
        }));
        return "### Latencies\n\nRequests arrive at a fixed rate over the clients' connections; latency counts "
                + "from the scheduled time.\np99 is the median of the rounds (min–max); the other percentiles "
                + "cover all rounds together.\n\n" + table;
    }

    private String target(Entry entry, double load, double p99) {
        if (!plan.arrivals().isEmpty() || load != HALF) {
            return "";
        }
        if (entry == catalogue.store()) {
            return Markdown.atMost(STORE_MILLIS, p99, "%.0f");
        }
        return entry == catalogue.retrieveHot() ? Markdown.atMost(HOT_MILLIS, p99, "%.0f") : "";
    }

    private static String millis(Histogram latencies, double percentile) {
        return format("%.1f", latencies.getValueAtPercentile(percentile) / 1e6);
    }
}
