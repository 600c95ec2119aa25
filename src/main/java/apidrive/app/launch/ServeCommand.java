package apidrive.app.launch;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;

import apidrive.app.jetty.JettyServer;
import apidrive.common.config.ConfigException;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.ProtocolName;
import apidrive.common.config.SettingGroup;
import apidrive.common.job.JobRunner;
import apidrive.common.os.IdleMemory;
import apidrive.common.problem.HelpPage;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code serve}: starts a node and runs it until the process is stopped. Every setting is an option. */
final class ServeCommand {
    private static final int FAILED = 1;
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

    ServeCommand(Path war, Path unpacked) {
        this.war = war;
        this.unpacked = unpacked;
    }

    /** The command. Each setting of a node is an option. */
    CommandSpec spec() {
        CommandSpec spec = SettingOptions.commandThatListsSettings("serve",
                "Starts a server, which runs until you stop it.",
                "It needs no options. For example: apidrive serve --slots 500GiB --port 8081",
                "Each option can also be set in the environment (APIDRIVE_JDBC_URL for --jdbc-url) or in the "
                        + "properties file (jdbc-url = ...); an option overrides both.");
        spec.usageMessage().footer("%n'apidrive flags serve' explains them, as does /docs/reference/settings.html.",
                "That page also links to the settings of older systems and consumer clouds.");
        ExitOnEndOfInput.addTo(spec);
        return spec;
    }

    /** Runs the parsed command; returns its exit code. */
    int run(ParseResult parsed) {
        if ("".equals(parsed.matchedOptionValue("--join", (String) null))) {  // as from a shell variable that is unset
            parsed.commandSpec().commandLine().getErr()
                    .println("--join is empty; give it a token or URL, or leave it out to start a new drive");
            return CommandLine.ExitCode.USAGE;
        }
        SettingOptions.apply(parsed);
        ExitOnEndOfInput.watchIfRequested(parsed);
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
            PrintWriter out = parsed.commandSpec().commandLine().getOut();
            out.println("API Drive serves at " + server.url());
            config.protocols().ports().forEach((port, protocols) -> out.println("Port " + port + ": "
                    + protocols.stream().map(ProtocolName::text).collect(Collectors.joining(", "))));
            server.join();
            return CommandLine.ExitCode.OK;
        } catch (ConfigException e) {
            printFailure(parsed, e.getMessage(), SettingGroup.GENERAL_PAGE);
            return CommandLine.ExitCode.USAGE;
        } catch (Exception e) {
            printFailure(parsed, "The server did not start: " + rootMessage(e), HelpPage.FAILED_START);
            return FAILED;
        }
    }

    private static void printFailure(ParseResult parsed, String message, String page) {
        PrintWriter err = parsed.commandSpec().commandLine().getErr();
        err.println(message);
        err.println(HelpPage.hint(page));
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
