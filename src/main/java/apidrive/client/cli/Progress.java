package apidrive.client.cli;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleFunction;

import apidrive.common.job.Threads;
import apidrive.common.text.Formats;

/** Shows the progress of a transfer on stderr: a bar on a terminal, otherwise a line every ten seconds. */
public final class Progress implements Closeable {
    private static final Path STDERR = Path.of("/proc/self/fd/2");
    private static final long BAR_PERIOD_MILLIS = 200;
    private static final long LINE_PERIOD_MILLIS = 10_000;
    private static final int BAR_WIDTH = 24;
    private static final double SMOOTHING_SECONDS = 5;  // the rate is averaged over about this time
    private static final String CLEAR_LINE = "\r\u001b[K";

    /** Formats a number without a unit. */
    public static final DoubleFunction<String> PLAIN_COUNT = count -> String.format(Locale.ROOT, "%.0f", count);

    private final PrintWriter out;
    private final boolean isQuiet;
    private final boolean isTerminal;
    private final String label;
    private final long total;
    private final DoubleFunction<String> unit;
    private final Thread ticker;
    private long done;
    private long doneBefore;
    private long lastTick = System.nanoTime();
    private double rate;
    private boolean shown;

    /** Counts bytes, from {@code done} up to {@code total}. */
    public Progress(PrintWriter out, boolean isQuiet, boolean isTerminal, String label, long total, long done) {
        this(out, isQuiet, isTerminal, label, total, done, bytes -> Formats.bytes(Math.round(bytes)));
    }

    /** Counts up to {@code total} items, formatted by {@code unit}. */
    public Progress(PrintWriter out, boolean isQuiet, boolean isTerminal, String label, long total,
            DoubleFunction<String> unit) {
        this(out, isQuiet, isTerminal, label, total, 0, unit);
    }

    private Progress(PrintWriter out, boolean isQuiet, boolean isTerminal, String label, long total, long done,
            DoubleFunction<String> unit) {
        this.unit = unit;
        this.out = out;
        this.isQuiet = isQuiet;
        this.isTerminal = isTerminal;
        this.label = Table.printable(label);
        this.total = total;
        this.done = done;
        this.doneBefore = done;
        this.ticker = Threads.named("apidrive-progress").newThread(this::tick);
        if (!isQuiet) {
            ticker.start();
        }
    }

    /** Whether stderr is a terminal. */
    @SuppressWarnings("SystemConsoleNull")  // without a terminal, only Java 22 to 24 had a console
    public static boolean isTerminal() {
        try {
            String target = Files.readSymbolicLink(STDERR).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty");
        } catch (IOException | UnsupportedOperationException _) {
            return System.console() != null && System.getenv("TERM") != null;
        }
    }

    public synchronized void advance(long bytes) {
        done += bytes;
    }

    /** Prints a note for the user on a line of its own. */
    public synchronized void printNote(String note) {
        if (!isQuiet) {
            clear();
            out.println(Table.printable(note));
            out.flush();
        }
    }

    /** Clears the bar for other output. The next update draws it again. */
    public synchronized void hide() {
        clear();
    }

    @Override
    public synchronized void close() {
        ticker.interrupt();
        clear();
    }

    /** Updates the rate and returns the current line; {@code sinceLast} is the time since the previous call. */
    public synchronized String line(Duration sinceLast) {
        double seconds = Math.max(1e-3, sinceLast.toNanos() / 1e9);
        double now = (done - doneBefore) / seconds;
        double weight = rate == 0 ? 1 : 1 - Math.exp(-seconds / SMOOTHING_SECONDS);
        rate += weight * (now - rate);
        doneBefore = done;
        if (done > total) {  // the total is unknown, or was an estimate
            return label + ": " + unit.apply(done) + ", " + unit.apply(rate) + "/s";
        }
        double fraction = total == 0 ? 1 : Math.min(1, (double) done / total);
        int filled = (int) (fraction * BAR_WIDTH);
        String bar = isTerminal ? " [" + "#".repeat(filled) + ".".repeat(BAR_WIDTH - filled) + "]" : ":";
        return label + bar + String.format(Locale.ROOT, " %3.0f %% ", Math.floor(fraction * 100)) + unit.apply(done)
                + " of " + unit.apply(total) + ", " + unit.apply(rate) + "/s"
                + (rate < 1 ? "" : ", " + formatClock((total - done) / rate) + " left");
    }

    /** Formats 90 seconds as "1:30", and 2.5 seconds as "2.5 s". */
    public static String duration(Duration duration) {
        double seconds = duration.toNanos() / 1e9;
        return seconds < 60 ? String.format(Locale.ROOT, "%.1f s", seconds) : formatClock(seconds);
    }

    private static String formatClock(double seconds) {
        long whole = Math.max(0, Math.round(seconds));
        return whole >= 3600 ? String.format(Locale.ROOT, "%d:%02d:%02d", whole / 3600, whole / 60 % 60, whole % 60)
                : String.format(Locale.ROOT, "%d:%02d", whole / 60, whole % 60);
    }

    private void tick() {
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(isTerminal ? BAR_PERIOD_MILLIS : LINE_PERIOD_MILLIS);
                show();
            }
        } catch (InterruptedException _) {
            // closed
        }
    }

    private synchronized void show() {
        if (ticker.isInterrupted()) {
            return;
        }
        long now = System.nanoTime();
        String line = line(Duration.ofNanos(now - lastTick));
        lastTick = now;
        out.print(isTerminal ? CLEAR_LINE + line : line + System.lineSeparator());
        out.flush();
        shown = isTerminal;
    }

    private void clear() {
        if (shown) {
            out.print(CLEAR_LINE);
            out.flush();
            shown = false;
        }
    }
}
