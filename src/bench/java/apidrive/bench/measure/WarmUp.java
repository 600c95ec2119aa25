package apidrive.bench.measure;

import java.time.Duration;

import apidrive.bench.contender.Contender;

/**
 * Runs unrecorded turns until the JIT compilers are nearly idle, as in a long-running server. In the first minute they
 * use half of the CPU time.
 */
public final class WarmUp {
    static final int MAX_TURNS = 8;
    private static final double COMPILED = 0.03;  // of the servers' processor time

    private WarmUp() {
    }

    /** Runs between one and eight turns of {@code length}. */
    public static void run(Contender contender, Duration length, long postmaster) throws Exception {
        run(contender, length, MAX_TURNS, postmaster);
    }

    /** Runs between one and {@code maxTurns} turns of {@code length}. */
    public static void run(Contender contender, Duration length, int maxTurns, long postmaster) throws Exception {
        double compiling = 1;
        for (int number = 1; number <= maxTurns && compiling > COMPILED; number++) {
            Turn turn = Turn.run(contender, length, postmaster);
            compiling = turn.cpu().server() == 0 ? 0 : (double) turn.cpu().compilers() / turn.cpu().server();
            System.err.printf("warm-up %d: %s: %.0f/s, compilers took %.0f %% of the servers' processor time%n",
                    number,
                    contender.name(), turn.perSecond(), 100 * compiling);
        }
    }
}
