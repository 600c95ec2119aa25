package apidrive.bench.race;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

import apidrive.bench.measure.Cpu;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Statistics;
import apidrive.bench.measure.Turn;

/** The tables of a finished race. Ratios are those of the first entrant to each other one. */
record Results(List<Entrant> entrants, List<Lane> lanes, Memory memory) {
    /** Returns the rates of a workload, one for each round; none if the entrant did not run it. */
    List<Double> rates(String entrant, String workload) {
        return lane(entrant, workload).map(Lane::rates).orElse(List.of());
    }

    String rateTable() {
        return "### Rates\n\n" + table(entrants, (workload, entrant) -> lane(entrant.name(), workload.name())
                .map(lane -> Markdown.spread(lane.rates(), "%,.0f") + (workload.mebibytes() > 0 ? " MiB/s" : ""))
                .orElse(""));
    }

    String ratioTable() {
        String first = entrants.get(0).name();
        return "### The rate of " + first + " divided by that of\n\n"
                + table(entrants.subList(1, entrants.size()), (workload, other) -> {
                    String same = other instanceof ApiDrive ? workload.name() : workload.baseline();
                    return Markdown.spread(
                            Statistics.ratios(rates(first, workload.name()), rates(other.name(), same)), "%.2f");
                });
    }

    String cpuTable() {
        return "### CPU time per file or listing, ms: server + PostgreSQL (and the client)\n\n"
                + table(entrants, (workload, entrant) -> lane(entrant.name(), workload.name()).map(lane ->
                        millis(lane, Cpu::server) + (entrant instanceof ApiDrive ? " + " + millis(lane, Cpu::database)
                                : "") + " (" + millis(lane, Cpu::client) + ")").orElse(""));
    }

    /** {@code flushes} has the measured flushes per PUT, by the entrant's name. */
    String serverTable(Map<String, String> flushes) {
        Markdown table = new Markdown("server", "on disk when a PUT is answered", "flushes per PUT of 4 KiB",
                "highest PSS after a turn, MiB", "of which PostgreSQL", "JIT's share of the server's CPU time");
        for (Entrant entrant : entrants) {
            Optional<Memory.Sample> peak = memory.peak(entrant.name());
            table.row(entrant.name(), entrant.flushes(), flushes.getOrDefault(entrant.name(), ""),
                    peak.map(sample -> Markdown.format("%.0f", sample.total())).orElse(""),
                    peak.filter(_ -> entrant instanceof ApiDrive)
                            .map(sample -> Markdown.format("%.0f", sample.total() - sample.servers())).orElse(""),
                    entrant instanceof ApiDrive && peak.isPresent() ? compilerShare(entrant) : "");
        }
        return "### Servers\n\n" + table;
    }

    private String compilerShare(Entrant entrant) {
        List<Cpu> times = lanes.stream().filter(lane -> lane.entrant() == entrant)
                .flatMap(lane -> lane.turns().stream()).map(Turn::cpu).toList();
        return Markdown.format("%.0f %%", 100.0 * times.stream().mapToLong(Cpu::compilers).sum()
                / times.stream().mapToLong(Cpu::server).sum());
    }

    private Optional<Lane> lane(String entrant, String workload) {
        return lanes.stream()
                .filter(lane -> lane.entrant().name().equals(entrant) && lane.workload().name().equals(workload))
                .findFirst();
    }

    private Markdown table(List<Entrant> columns, BiFunction<Workload, Entrant, String> cell) {
        Markdown table = new Markdown(row("workload", columns.stream().map(Entrant::name)));
        lanes.stream().map(Lane::workload).distinct().forEach(workload ->
                table.row(row(workload.name(), columns.stream().map(entrant -> cell.apply(workload, entrant)))));
        return table;
    }

    private static String[] row(String first, Stream<String> rest) {
        return Stream.concat(Stream.of(first), rest).toArray(String[]::new);
    }

    private static String millis(Lane lane, ToLongFunction<Cpu> part) {
        double millis = lane.cpuMillis(part);
        return Markdown.format(millis < 100 ? "%.2f" : "%.0f", millis);
    }
}
