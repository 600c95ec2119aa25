package apidrive.bench;

import java.util.ArrayList;
import java.util.List;

/**
 * A row in the table of rates.
 *
 * @param contender   what is measured
 * @param comparisons what it is compared with
 * @param turns       the result of each round
 */
record Entry(Contender contender, List<Comparison> comparisons, List<Turn> turns) {
    /** A baseline and the minimum ratio to it; 0 if there is no target. */
    record Comparison(Entry reference, double target) {
    }

    Entry(Contender contender, Comparison... comparisons) {
        this(contender, List.of(comparisons), new ArrayList<>());
    }

    static Comparison atLeast(double target, Entry reference) {
        return new Comparison(reference, target);
    }

    static Comparison comparedWith(Entry reference) {
        return new Comparison(reference, 0);
    }

    /** Runs and records one turn. Round 0 is the warm-up, which is not recorded. */
    void run(int round, Plan plan, long postmaster) throws Exception {
        if (round == 0) {
            WarmUp.run(contender, plan.warmUp(), postmaster);
            return;
        }
        Turn turn = Turn.run(contender, plan.turn(), postmaster);
        System.err.printf("round %d of %d: %s: %.0f/s%n", round, plan.rounds(), name(), turn.perSecond());
        turns.add(turn);
    }

    String name() {
        return contender.name();
    }

    List<Double> rates() {
        return turns.stream().map(Turn::perSecond).toList();
    }

    /** Returns one ratio per round, so that other load on the machine affects both sides alike. */
    List<Double> ratios(Comparison comparison) {
        return Statistics.ratios(rates(), comparison.reference.rates());
    }

    double fairness() {
        return Statistics.median(turns.stream().map(turn -> Statistics.fairness(turn.shares())).toList());
    }
}
