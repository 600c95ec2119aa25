package apidrive.bench.measure;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import apidrive.bench.Plan;
import apidrive.bench.server.Testbed;
import apidrive.postgres.embedded.EmbeddedDatabase;

/** Gives each contender one turn per round, and a last turn under the profiler if profiling is on. */
public final class Rounds {
    /** A condition to wait for before each turn. */
    @FunctionalInterface
    public interface Precondition {
        void await() throws Exception;
    }

    private final Testbed testbed;
    private final Plan plan;
    private final Precondition precondition;

    public Rounds(Testbed testbed, Plan plan, Precondition precondition) {
        this.testbed = testbed;
        this.plan = plan;
        this.precondition = precondition;
    }

    /** Returns the {@code wanted} entries and their baselines, in the original order. */
    public static List<Entry> chosen(List<Entry> entries, Predicate<Entry> wanted) {
        Set<Entry> chosen = new LinkedHashSet<>();
        entries.stream().filter(wanted).forEach(entry -> {
            chosen.add(entry);
            entry.comparisons().forEach(comparison -> chosen.add(comparison.reference()));
        });
        return entries.stream().filter(chosen::contains).toList();
    }

    /** Runs all rounds, in alternating order, so that no contender always follows the same one. */
    public void run(List<Entry> entries) throws Exception {
        for (int round = 0; round <= plan.rounds(); round++) {
            List<Entry> order = new ArrayList<>(entries);
            if (round % 2 == 1) {
                Collections.reverse(order);
            }
            for (Entry entry : order) {
                if (round == 0 && entry.contender().isSingleExchange()) {
                    continue;  // it starts a new JVM each time, and its node is already warm
                }
                prepareTurn();
                entry.run(round, plan, testbed.databases().pid());
            }
        }
        if (plan.profile() != null) {
            Profiler profiler = new Profiler(plan.profile());
            for (Entry entry : entries) {
                prepareTurn();
                try (Connection superuser = testbed.databases().superuser(EmbeddedDatabase.NAME)) {
                    profiler.run(entry.contender(), plan.turn(), List.of(superuser), testbed.databases().pid());
                }
            }
        }
    }

    private void prepareTurn() throws Exception {
        precondition.await();
        testbed.databases().checkpoint();
    }
}
