package apidrive.backup;

import java.io.PrintWriter;
import java.time.Duration;

import apidrive.client.cli.Progress;
import apidrive.client.cli.Table;
import apidrive.common.text.Formats;

/** Where a command prints: results to {@code out}; progress and faults to {@code err}. */
public record Console(PrintWriter out, PrintWriter err, boolean isQuiet) {
    public void print(String line) {
        out.println(line);
    }

    /** Says what the command is doing, unless it is quiet. */
    public void note(String line) {
        if (!isQuiet) {
            warn(line);
        }
    }

    /** Prints a fault or warning, which may contain the name of a file. */
    public void warn(String line) {
        err.println(Table.printable(line));
    }

    /** Shows progress in bytes; {@code total} is 0 if it is not known. */
    public Progress progress(String label, long total) {
        return new Progress(err, isQuiet, Progress.isTerminal(), label, total, 0);
    }

    /** Formats an amount that was transferred since {@code startNanos}: "2.0 GiB in 20.0 s (102.4 MiB/s)". */
    public static String transferred(long bytes, long startNanos) {
        Duration took = Duration.ofNanos(Math.max(1, System.nanoTime() - startNanos));
        return Formats.bytes(bytes) + " in " + Progress.duration(took) + " ("
                + Formats.bytes(Math.round(bytes * 1e9 / took.toNanos())) + "/s)";
    }
}
