package apidrive.client.transfer;

import java.io.PrintWriter;
import java.time.Duration;

import apidrive.client.cli.Progress;
import apidrive.client.http.Http;
import apidrive.client.http.Tokens;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that transfers share. */
public final class TransferOptions {
    static final int MOST_CONNECTIONS = 512;
    private static final int LEAST_CONNECTIONS = 16;
    private static final int CONNECTIONS_PER_SERVER = 8;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--connections", paramLabel = "N", description = "Requests at the same time, 1 to 512. "
            + "Default: 8 for each server, at least 16.")
    private Integer connections;

    @Option(names = "--patience", paramLabel = "SECONDS", defaultValue = "600", description = "How long to try "
            + "again while a server is busy or cannot be reached. Default: ${DEFAULT-VALUE}.")
    private long patienceSeconds;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "60", description = "How long one request may "
            + "take. Default: ${DEFAULT-VALUE}.")
    private long timeoutSeconds;

    @Option(names = "--json", description = "Print the result as one JSON object.")
    private boolean isJson;

    @Option(names = {"-q", "--quiet"}, description = "No progress and no notes on stderr, only errors.")
    private boolean isQuiet;

    private Progress progress;

    /** Throws for options that are out of their range, before anything is done. */
    public void requireLawful() {
        connections(1);
    }

    /** How many exchanges may be under way with so many servers. */
    public int connections(int servers) {
        if (connections != null && (connections < 1 || connections > MOST_CONNECTIONS)) {
            throw new ParameterException(spec.commandLine(), "--connections is 1 to " + MOST_CONNECTIONS);
        }
        return connections != null ? connections
                : (int) Math.min(MOST_CONNECTIONS, Math.max(LEAST_CONNECTIONS, (long) CONNECTIONS_PER_SERVER * servers));
    }

    public Duration patience() {
        return Duration.ofSeconds(Math.max(0, Math.min(patienceSeconds, Duration.ofDays(30).toSeconds())));
    }

    public Http http(Tokens tokens) {
        if (timeoutSeconds < 1) {
            throw new ParameterException(spec.commandLine(), "--timeout is at least 1");
        }
        return new Http(Duration.ofSeconds(Math.min(timeoutSeconds, Duration.ofDays(1).toSeconds())), tokens);
    }

    public boolean isJson() {
        return isJson;
    }

    public PrintWriter out() {
        return spec.commandLine().getOut();
    }

    PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** For what is not part of one transfer's progress. */
    public void note(String text) {
        if (!isQuiet) {
            err().println(text);
            err().flush();
        }
    }

    /** Prints an error on a line of its own, also while a progress is shown. */
    public void error(String text) {
        if (progress != null) {
            progress.hide();
        }
        err().println("apidrive: " + text);
        err().flush();
    }

    public Progress progress(String what, long total, long done) {
        progress = new Progress(err(), isQuiet, Progress.isTerminal(), what, total, done);
        return progress;
    }

    /** Of {@code total} things instead of bytes. */
    public Progress counting(String what, long total) {
        return new Progress(err(), isQuiet, Progress.isTerminal(), what, total, Progress.THINGS);
    }
}
