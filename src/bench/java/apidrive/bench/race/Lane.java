package apidrive.bench.race;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

import apidrive.bench.measure.Cpu;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Turn;

/** A workload on one entrant, with the turns that were recorded: one for each round. */
record Lane(Workload workload, Entrant entrant, Load load, List<Turn> turns) {
    private static final long QUIET_MILLIS = 50;
    private static final long QUIET_MICROS = 10_000;  // of CPU time in that period: one tick of the kernel's counter
    private static final int MAX_QUIET_CHECKS = 20;

    Lane(Workload workload, Entrant entrant) {
        this(workload, entrant, workload.load().apply(entrant), new ArrayList<>());
    }

    /** Runs a turn without recording it, and prints its outcome to standard error. */
    Turn run(String label, Duration length) throws Exception {
        load.prepareTurn(length);
        Turn turn = Turn.run(load, length, entrant.postmasters());
        double perFile = 1e3 * turn.chunks();
        Cpu cpu = turn.cpu();
        System.err.println(Markdown.format(
                "%s: %s: %.0f %s; CPU ms per file: server %.2f (of which JIT %.2f), PostgreSQL %.2f, client %.2f",
                label, load.name(), rate(turn), unit(), cpu.server() / perFile, cpu.compilers() / perFile,
                cpu.database() / perFile, cpu.client() / perFile));
        return turn;
    }

    /** Waits up to a second until the entrant is idle, so that its background work does not slow the next one. */
    void awaitQuiet() throws IOException, InterruptedException {
        Cpu.Meter meter = new Cpu.Meter(entrant.servers(), entrant.postmasters());
        Cpu before = meter.read();
        for (int check = 0; check < MAX_QUIET_CHECKS; check++) {
            Thread.sleep(QUIET_MILLIS);
            Cpu after = meter.read();
            if (after.server() + after.database() - before.server() - before.database() <= QUIET_MICROS) {
                return;
            }
            before = after;
        }
    }

    /** Returns the rate of each round, in {@link #unit}. */
    List<Double> rates() {
        return turns.stream().map(this::rate).toList();
    }

    String unit() {
        return workload.mebibytes() > 0 ? "MiB/s" : "per s";
    }

    /** Returns a part of the CPU time over all rounds, in milliseconds per file. */
    double cpuMillis(ToLongFunction<Cpu> part) {
        return turns.stream().map(Turn::cpu).mapToLong(part).sum() / 1e3
                / turns.stream().mapToLong(Turn::chunks).sum();
    }

    private double rate(Turn turn) {
        return turn.perSecond() * Math.max(1, workload.mebibytes());
    }
}
