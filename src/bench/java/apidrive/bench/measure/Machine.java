package apidrive.bench.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the heading of a report: date, machine and command. */
public final class Machine {
    private static final double KIB_PER_GIB = 1 << 20;

    private Machine() {
    }

    /** {@code conditions} begins a sentence on what is measured. */
    public static String heading(List<String> command, String conditions) throws IOException {
        String processor = Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
                .filter(line -> line.startsWith("model name"))
                .map(line -> line.substring(line.indexOf(':') + 1).strip()).findFirst()
                .orElse(System.getProperty("os.arch"));
        String memory = Files.readAllLines(Path.of("/proc/meminfo")).get(0).replaceAll("\\D", "");
        return Markdown.format(
                "%s, %d cores of %s, %.0f GiB, Java %s: `%s`%n%n%s; client, servers and PostgreSQL on "
                + "the same cores. Medians of the rounds (min–max); ratios are taken within each round.%n",
                LocalDate.now(ZoneOffset.UTC), Runtime.getRuntime().availableProcessors(), processor,
                Long.parseLong(memory) / KIB_PER_GIB, System.getProperty("java.version"), commandLine(command),
                conditions);
    }

    private static String commandLine(List<String> words) {
        return words.stream().map(word -> word.matches("[\\w./:=,@+-]+") ? word : "'" + word + "'")
                .collect(Collectors.joining(" ", "ops/bench/run ", "")).strip();
    }
}
