package apidrive.app.launch;

import apidrive.backup.keys.AdminAccess;
import apidrive.common.config.ConfigException;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code admin-link}: prints a single-use link to the admin page. Needs the same settings as the node. */
final class AdminLinkCommand {
    private static final int FAILED = 1;
    private static final String AS_TOKEN = "--as-token";

    /** The command. Each setting of a node is an option. */
    CommandSpec spec() {
        CommandSpec spec = CommandSpec.wrapWithoutInspection((Runnable) () -> { });
        spec.name("admin-link").mixinStandardHelpOptions(true);
        spec.usageMessage().description("Prints a link that opens the admin page once, within 24 hours.",
                "Needs the same settings as the node (options, environment or properties file), since it "
                        + "works on the node's database; the node may be running.");
        spec.addOption(OptionSpec.builder(AS_TOKEN).description("Print a token for the command line instead. It works "
                + "on this node for 12 hours, also without the directory.").build());
        SettingOptions.addTo(spec);
        return spec;
    }

    /** Runs the parsed command; returns its exit code. */
    int run(ParseResult parsed) {
        SettingOptions.apply(parsed);
        CommandLogs.silence();
        try {
            NodeConfig config = ConfigReader.ofProcess();
            parsed.commandSpec().commandLine().getOut()
                    .println(parsed.hasMatchedOption(AS_TOKEN) ? AdminAccess.token(config) : AdminAccess.link(config));
            return CommandLine.ExitCode.OK;
        } catch (ConfigException e) {
            parsed.commandSpec().commandLine().getErr().println(e.getMessage());
            return CommandLine.ExitCode.USAGE;
        } catch (IllegalStateException e) {
            parsed.commandSpec().commandLine().getErr().println("No link was made. " + e.getMessage());
            return FAILED;
        }
    }
}
