package apidrive.app.launch;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;

import apidrive.app.jetty.JettyServer;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.common.config.ConfigException;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.ProtocolName;
import apidrive.common.config.SettingGroup;
import apidrive.common.job.JobRunner;
import apidrive.common.job.Threads;
import apidrive.common.os.IdleMemory;
import apidrive.common.problem.HelpPage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** {@code serve}: starts a node and runs it until the process is stopped. Every setting is an option. */
@Command(name = "serve", description = {
    "Starts a server, which runs until you stop it.",
    "It needs no options. For example: apidrive serve --slots 500GiB --port 8081",
    "Each option can also be set in the environment (APIDRIVE_JDBC_URL for --jdbc-url) or in the properties file "
            + "(jdbc-url = ...); an option overrides both."}, footer = {
    "%n'apidrive flags serve' explains them, as does /docs/reference/settings.html.",
    "That page also links to the settings of older systems and consumer clouds."})
final class ServeCommand extends Subcommand {
    static final String END_WITH_INPUT = "--end-with-input";
    /** Libraries that log every step at INFO. The strong references preserve their levels. */
    private static final List<Logger> NOISY_LOGGERS =
            List.of(Logger.getLogger("org.eclipse.jetty"), Logger.getLogger("com.zaxxer.hikari"));

    /** Silenced because it logs the paths of aborted requests, which contain ids. The node logs the cause itself. */
    private static final Logger PATHS = Logger.getLogger("org.eclipse.jetty.ee10.servlet.ServletChannel");
    /** Silenced because they log each invalid Host header or long invalid URL in full, which could fill the disk. */
    private static final List<Logger> HEADERS = List.of(Logger.getLogger("org.eclipse.jetty.http.HttpParser"),
            Logger.getLogger("org.eclipse.jetty.util.HostPort"),
            Logger.getLogger("org.eclipse.jetty.server.handler.ErrorHandler"));
    /** Silenced because it logs a failed start with a stack trace. This command prints the reason. */
    private static final Logger DEPLOYMENT = Logger.getLogger("org.eclipse.jetty.ee10.webapp.WebAppContext");

    private final Path war;
    private final Path unpacked;

    /** Hidden, because the program exits at once and seems broken if standard input is already closed. */
    @Option(names = END_WITH_INPUT, hidden = true)
    private boolean endsWithInput;

    ServeCommand(Path war, Path unpacked) {
        this.war = war;
        this.unpacked = unpacked;
    }

    @Override
    public Integer call() {
        ParseResult parsed = spec.commandLine().getParseResult();
        if ("".equals(parsed.matchedOptionValue("--join", (String) null))) {  // as from a shell variable that is unset
            err().println("--join is empty; give it a token or URL, or leave it out to start a new drive");
            return ExitCode.USAGE;
        }
        SettingOptions.apply(parsed);
        if (endsWithInput) {
            Threads.start("apidrive-input", ServeCommand::exitAtEndOfInput);
        }
        NOISY_LOGGERS.forEach(logger -> logger.setLevel(Level.WARNING));
        DEPLOYMENT.setLevel(Level.SEVERE);
        PATHS.setLevel(Level.SEVERE);
        HEADERS.forEach(logger -> logger.setLevel(Level.SEVERE));
        try (JobRunner jobs = new JobRunner(InstantSource.system())) {
            NodeConfig config = ConfigReader.ofProcess();
            JettyServer server = new JettyServer(war, unpacked, config, jobs);
            server.start();
            IdleMemory.release();
            jobs.start(new IdleMemory());
            out().println("API Drive serves at " + server.url());
            config.protocols().ports().forEach((port, protocols) -> out().println("Port " + port + ": "
                    + protocols.stream().map(ProtocolName::text).collect(Collectors.joining(", "))));
            server.join();
            return ExitCode.DONE;
        } catch (ConfigException e) {
            printFailure(e.getMessage(), SettingGroup.GENERAL_PAGE);
            return ExitCode.USAGE;
        } catch (Exception e) {
            printFailure("The server did not start: " + rootMessage(e), HelpPage.FAILED_START);
            return ExitCode.FAILED;
        }
    }

    /** The parent process owns the write end of the pipe, which the system closes even after kill -9. */
    private static void exitAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException _) {
            // a read error counts as the end of input
        }
        System.exit(ExitCode.DONE);
    }

    private void printFailure(String message, String page) {
        err().println(message);
        err().println(HelpPage.hint(page));
    }

    private static String rootMessage(Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null && cause.getMessage() != null
                && cause.getMessage().contains(cause.getCause().toString())) {
            cause = cause.getCause();
        }
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }
}
