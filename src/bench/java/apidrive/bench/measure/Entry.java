package apidrive.bench.measure;

import java.util.ArrayList;
import java.util.List;

import apidrive.bench.Plan;
import apidrive.bench.contender.Contender;

/**
 * A row in the table of rates.
 *
 * @param contender   what is measured
 * @param comparisons what it is compared with
 * @param turns       the result of each round
 */
public record Entry(Contender contender, List<Comparison> comparisons, List<Turn> turns) {
    /** A baseline and the minimum ratio to it; 0 if there is no target. */
    public record Comparison(Entry reference, double target) {
    }

    public Entry(Contender contender, Comparison... comparisons) {
        this(contender, List.of(comparisons), new ArrayList<>());
    }

    public static Comparison atLeast(double target, Entry reference) {
        return new Comparison(reference, target);
    }

    public static Comparison comparedWith(Entry reference) {
        return new Comparison(reference, 0);
    }

    /** Runs and records one turn. Round 0 is the warm-up, which is not recorded. */
    public void run(int round, Plan plan, long postmaster) throws Exception {
        if (round == 0) {
            WarmUp.run(contender, plan.warmUp(), postmaster);
            return;
        }
        Turn turn = Turn.run(contender, plan.turn(), postmaster);
        System.err.printf("round %d of %d: %s: %.0f/s%n", round, plan.rounds(), name(), turn.perSecond());
        turns.add(turn);
    }

    public String name() {
        return contender.name();
    }

    public List<Double> rates() {
        return turns.stream().map(Turn::perSecond).toList();
    }

    /** Returns one ratio per round, so that other load on the machine affects both sides alike. */
    public List<Double> ratios(Comparison comparison) {
        return Statistics.ratios(rates(), comparison.reference.rates());
    }

    double fairness() {
        return Statistics.median(turns.stream().map(turn -> Statistics.fairness(turn.shares())).toList());
    }
}
