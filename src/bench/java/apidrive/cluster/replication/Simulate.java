package apidrive.cluster.replication;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * {@code Simulate N [seed]} runs N simulations and prints those that fail. The first seed defaults to the current
 * time. {@code Simulate replay SEED} runs one simulation and prints its events.
 */
final class Simulate {
    private static final Logger PRODUCT = Logger.getLogger("apidrive");

    private Simulate() {
    }

    public static void main(String[] arguments) {
        PRODUCT.setLevel(Level.OFF);
        if (arguments[0].equals("replay")) {
            printNodeLog();
            long seed = Long.parseLong(arguments[1]);
            System.out.println(describe(arguments.length > 2 ? Simulation.run(seed, false, System.out::println)
                    : Simulation.run(seed, System.out::println)));
            return;
        }
        long first = arguments.length > 1 ? Long.parseLong(arguments[1]) : System.nanoTime();
        Tally tally = run(Integer.parseInt(arguments[0]), first, outcome -> System.out.println(describe(outcome)),
                System.out::println);
        System.exit(tally.failed() == 0 ? 0 : 1);
    }

    /** The number of failed runs, and the count of each kind of event in all runs. */
    record Tally(int failed, Map<String, Integer> counts) {
    }

    /** Runs consecutive seeds from {@code first} on, and passes one line of totals to {@code summary}. */
    static Tally run(int runs, long first, Consumer<Simulation.Outcome> failures, Consumer<String> summary) {
        long began = System.nanoTime();
        Map<String, Integer> counts = new TreeMap<>();
        int failed = 0;
        long quiet = 0;
        for (long seed = first; seed < first + runs; seed++) {
            Simulation.Outcome outcome = Simulation.run(seed, null);
            outcome.counts().forEach((what, count) -> counts.merge(what, count, Integer::sum));
            quiet += outcome.quietMillis();
            if (outcome.failure().isPresent()) {
                failed++;
                failures.accept(outcome);
            }
        }
        summary.accept(String.format("%,d simulated runs from seed %d in %.1f s, %d failed; mean quiet time needed %d "
                + "min; %s", runs, first,
                (System.nanoTime() - began) / 1e9, failed, quiet / 60_000 / runs, counts));
        return new Tally(failed, counts);
    }

    /** Prints the log of the nodes between the events of the simulation. */
    private static void printNodeLog() {
        PRODUCT.setUseParentHandlers(false);
        PRODUCT.setLevel(Level.FINE);
        PRODUCT.addHandler(new Handler() {
            @Override
            public void publish(LogRecord line) {
                System.out.println("                   " + line.getLoggerName() + ": " + line.getMessage());
            }

            @Override
            public void flush() {
            }

            @Override
            public void close() {
            }
        });
    }

    static String describe(Simulation.Outcome outcome) {
        return "seed " + outcome.seed() + ": " + outcome.failure().orElse("passed") + (outcome.cause() == null ? ""
                : "\n" + Objects.toString(stack(outcome.cause()))) + "  (history " + Long.toHexString(outcome.hash())
                + ")";
    }

    private static String stack(Throwable cause) {
        StringBuilder lines = new StringBuilder();
        for (StackTraceElement element : cause.getStackTrace()) {
            lines.append("    at ").append(element).append('\n');
        }
        return lines.toString();
    }
}
