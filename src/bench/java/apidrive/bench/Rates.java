package apidrive.bench;

import java.util.List;

import apidrive.bench.measure.Entry;
import apidrive.bench.measure.RateTables;
import apidrive.bench.measure.Rounds;
import apidrive.bench.server.Testbed;

/** Measures peak throughput: each client sends its next request as soon as the last one is answered. */
final class Rates implements Section {
    private static final String PREFIX = "rates: ";

    private final Testbed testbed;
    private final Plan plan;
    private final Catalogue catalogue;

    Rates(Testbed testbed, Plan plan, Catalogue catalogue) {
        this.testbed = testbed;
        this.plan = plan;
        this.catalogue = catalogue;
    }

    @Override
    public List<String> names() {
        return catalogue.entries().stream().map(entry -> PREFIX + entry.name()).toList();
    }

    @Override
    public String measure() throws Exception {
        List<Entry> entries = Rounds.chosen(catalogue.entries(), entry -> plan.wants(PREFIX + entry.name()));
        for (Entry entry : entries) {
            entry.contender().prepare();
        }
        new Rounds(testbed, plan, () -> { }).run(entries);
        return RateTables.of(entries, catalogue.skipped());
    }
}
