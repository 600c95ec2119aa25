package apidrive.app.launch;

import java.net.URI;
import java.util.Optional;

import apidrive.app.NodeKeys;
import apidrive.common.config.ConfigException;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.JoinToken;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.SharedKey;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code join-token}: prints a token with which another node joins the network of this node. */
final class JoinTokenCommand {
    private static final int FAILED = 1;

    /** The command. Each setting of a node is an option. */
    CommandSpec spec() {
        CommandSpec spec = CommandSpec.wrapWithoutInspection((Runnable) () -> { });
        spec.name("join-token").mixinStandardHelpOptions(true);
        spec.usageMessage().description(
                "Prints a token with which another node joins the network of this node and shows the same files: "
                        + "apidrive serve --join TOKEN.",
                "Give it the same settings as this node. Keep the token secret: it contains the key of the network.");
        SettingOptions.addTo(spec);
        return spec;
    }

    /** Runs the parsed command; returns its exit code. */
    int run(ParseResult parsed) {
        SettingOptions.apply(parsed);
        CommandLine command = parsed.commandSpec().commandLine();
        try {
            NodeConfig config = ConfigReader.ofProcess();
            Optional<SharedKey> key = NodeKeys.read(config).network().map(ring -> new SharedKey(ring.current()));
            if (key.isEmpty()) {
                command.getErr()
                        .println("The network of this node is open: nodes join it without a token.");
                return FAILED;
            }
            URI directory = config.url();
            command.getOut().println(new JoinToken(config.url(), directory, key.get()).text());
            return CommandLine.ExitCode.OK;
        } catch (ConfigException e) {
            command.getErr().println(e.getMessage());
            return CommandLine.ExitCode.USAGE;
        }
    }
}
