package apidrive.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.bench.measure.Markdown;
import apidrive.bench.server.Testbed;

/** Measures a dump with Debian's {@code pg_dump}; the embedded PostgreSQL does not include that program. */
final class Backup {
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
    private static final Pattern MAX_RESIDENT = Pattern.compile("VmHWM:\\s+(\\d+) kB");
    private static final long POLL_MILLIS = 20;

    private final Testbed testbed;

    Backup(Testbed testbed) {
        this.testbed = testbed;
    }

    /** Returns a table cell: seconds, size of the dump in MB, and peak memory in MB. */
    String measure(String database) throws Exception {
        Optional<Path> program = program();
        if (program.isEmpty()) {
            return "no pg_dump here (Debian's package postgresql)";
        }
        Path file = testbed.folder().resolve(database + ".dump");
        ProcessBuilder builder = new ProcessBuilder(program.get().toString(), "-Fc", "-Z0", "-f", file.toString())
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(testbed.databases().environment(database));
        long began = System.nanoTime();
        Process dump = builder.start();
        long peak = 0;
        while (!dump.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            peak = Math.max(peak, peakResident(dump.pid()));
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        if (dump.exitValue() != 0) {
            return "pg_dump failed; it must not be older than the embedded PostgreSQL";
        }
        return Markdown.format("%.1f, %.0f, %.0f", seconds, Files.size(file) / 1e6, peak / 1e3);
    }

    private static Optional<Path> program() throws IOException {
        if (!Files.isDirectory(VERSIONS)) {
            return Optional.empty();
        }
        try (Stream<Path> versions = Files.list(VERSIONS)) {
            return versions.map(version -> version.resolve("bin/pg_dump")).filter(Files::isExecutable)
                    .max(Path::compareTo);
        }
    }

    /** Returns the peak resident memory in kB; 0 if the process has exited. */
    private static long peakResident(long pid) {
        try {
            Matcher line = MAX_RESIDENT.matcher(Files.readString(Path.of("/proc", Long.toString(pid), "status")));
            return line.find() ? Long.parseLong(line.group(1)) : 0;
        } catch (IOException _) {
            return 0;
        }
    }
}
