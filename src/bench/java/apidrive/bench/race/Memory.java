package apidrive.bench.race;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Samples the memory of entrants as proportional set size (PSS), which counts PostgreSQL's shared buffers once. */
final class Memory {
    private static final Pattern PSS = Pattern.compile("^Pss: +(\\d+) kB", Pattern.MULTILINE);

    /** In MiB; {@code servers} is the part of {@code total} outside PostgreSQL. */
    record Sample(double total, double servers) {
    }

    private final Map<String, Sample> peaks = new HashMap<>();

    void sample(Entrant entrant) throws IOException {
        Map<Long, Double> sizes = entrant.processIds().stream().collect(Collectors.toMap(id -> id, Memory::mebibytes));
        Sample sample = new Sample(sizes.values().stream().mapToDouble(Double::doubleValue).sum(),
                entrant.servers().stream().mapToDouble(server -> sizes.get(server.pid())).sum());
        peaks.merge(entrant.name(), sample, BinaryOperator.maxBy(Comparator.comparingDouble(Sample::total)));
    }

    /** Returns the highest sample of the entrant with this name. */
    Optional<Sample> peak(String entrant) {
        return Optional.ofNullable(peaks.get(entrant));
    }

    private static double mebibytes(long process) {
        try {
            Matcher line = PSS.matcher(Files.readString(Path.of("/proc", Long.toString(process), "smaps_rollup")));
            return line.find() ? Long.parseLong(line.group(1)) / 1024.0 : 0;
        } catch (IOException _) {
            return 0;  // the process has exited
        }
    }
}
