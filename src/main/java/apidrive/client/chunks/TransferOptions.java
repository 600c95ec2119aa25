package apidrive.client.chunks;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

import apidrive.client.cli.Progress;
import apidrive.client.cli.Table;
import apidrive.client.http.DriveNodes;
import apidrive.client.http.Http;
import apidrive.client.http.ServerUrl;
import apidrive.client.http.Tokens;
import apidrive.client.login.Login;
import apidrive.client.login.ServerOptions;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that transfers share. */
public final class TransferOptions {
    static final int MAX_CONNECTIONS = 512;
    private static final int MIN_CONNECTIONS = 16;
    private static final int CONNECTIONS_PER_SERVER = 8;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--connections", paramLabel = "N", description = "Concurrent requests, 1 to 512. "
            + "Default: 8 for each server, at least 16.")
    private Integer connections;

    @Option(names = "--retry-timeout", paramLabel = "DURATION", defaultValue = "10m", description = "How long to try "
            + "again while a server is busy or cannot be reached. Default: ${DEFAULT-VALUE}.")
    private Duration retryTimeout;

    @Option(names = "--timeout", paramLabel = "DURATION", defaultValue = "1m", description = "How long one request "
            + "may take. Default: ${DEFAULT-VALUE}.")
    private Duration timeout;

    @Option(names = "--json", description = "Print the result as one JSON object.")
    private boolean isJson;

    @Option(names = {"-q", "--quiet"}, description = "No progress and no notes on stderr, only errors.")
    private boolean isQuiet;

    private Progress progress;

    /** Throws if an option is out of range. Call it before any work. */
    public void validate() {
        connections(1);
    }

    /** Returns how many requests may be in flight to this number of servers. */
    public int connections(int servers) {
        if (connections != null && (connections < 1 || connections > MAX_CONNECTIONS)) {
            throw new ParameterException(spec.commandLine(), "--connections must be 1 to " + MAX_CONNECTIONS);
        }
        return connections != null ? connections
                : Math.clamp((long) CONNECTIONS_PER_SERVER * servers, MIN_CONNECTIONS, MAX_CONNECTIONS);
    }

    public Duration retryTimeout() {
        return Collections.min(List.of(retryTimeout, Duration.ofDays(30)));
    }

    /** Returns a client like {@link ServerOptions#http(Duration)}, with the timeouts of the transfer. */
    public Http http(ServerOptions drive) {
        drive.setPatience(patience());
        return drive.http(timeout());
    }

    /** Returns a client that goes on with the nodes that an earlier command has saved, if this server fails. */
    public Http http(Tokens tokens, ServerUrl server) {
        return new Http(timeout(), tokens, Optional.of(Login.nodes(server, patience())));
    }

    public Http http(Tokens tokens) {
        return new Http(timeout(), tokens);
    }

    /** A transfer waits for a drive that is not ready no longer than for a busy server. */
    private DriveNodes.Patience patience() {
        return new DriveNodes.Patience(Collections.min(List.of(DriveNodes.MAX_WAIT, retryTimeout())), this::note);
    }

    private Duration timeout() {
        if (timeout.toSeconds() < 1) {
            throw new ParameterException(spec.commandLine(), "--timeout must be at least 1s");
        }
        return Collections.min(List.of(timeout, Duration.ofDays(1)));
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

    /** Prints a note on stderr, unless {@code --quiet} is set. */
    public void note(String text) {
        if (!isQuiet) {
            err().println(Table.printable(text));
        }
    }

    /** Prints an error on a line of its own, even while a progress bar is shown. */
    public void error(String text) {
        if (progress != null) {
            progress.hide();
        }
        err().println("apidrive: " + Table.printable(text));
    }

    public Progress progress(String label, long total, long done) {
        progress = new Progress(err(), isQuiet, Progress.isTerminal(), label, total, done);
        return progress;
    }

    /** Returns a progress bar that counts items instead of bytes. */
    public Progress itemProgress(String label, long total) {
        return new Progress(err(), isQuiet, Progress.isTerminal(), label, total, Progress.PLAIN_COUNT);
    }
}
