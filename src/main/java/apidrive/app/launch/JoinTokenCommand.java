package apidrive.app.launch;

import apidrive.backup.keys.AdminAccess;
import apidrive.client.cli.CommandFailure;
import apidrive.client.login.AdminOptions;
import apidrive.client.login.SessionOptions;
import apidrive.common.config.ConfigException;
import apidrive.common.config.ConfigReader;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code join-token}: prints a token with which one further node joins the drive. */
@Command(name = "join-token")
final class JoinTokenCommand {
    private static final int FAILED = 1;
    private static final String STORAGE = "--storage";

    @Mixin
    private AdminOptions admin;

    @Mixin
    private SessionOptions session;

    /** The command. Each setting of a node is an option. */
    CommandSpec spec() {
        CommandSpec spec = CommandSpec.forAnnotatedObject(this);
        spec.mixinStandardHelpOptions(true);
        spec.usageMessage().description(
                "Prints a token with which one further node joins, within an hour: apidrive serve --join TOKEN.",
                "Run it on a full node, with the same settings as that node; or anywhere with --server, as an "
                        + "administrator.");
        spec.addOption(OptionSpec.builder(STORAGE).type(boolean.class)
                .description("The new node only stores data, and gets no master key.").build());
        SettingOptions.addTo(spec);
        return spec;
    }

    /** Runs the parsed command; returns its exit code. */
    int run(ParseResult parsed) {
        SettingOptions.apply(parsed);
        CommandLogs.silence();
        CommandLine command = parsed.commandSpec().commandLine();
        boolean isForStorage = parsed.hasMatchedOption(STORAGE);
        try {
            command.getOut().println(parsed.hasMatchedOption("--server") ? admin.joinToken(isForStorage, session)
                    : AdminAccess.joinToken(ConfigReader.ofProcess(), isForStorage));
            return CommandLine.ExitCode.OK;
        } catch (ConfigException e) {
            command.getErr().println(e.getMessage());
            return CommandLine.ExitCode.USAGE;
        } catch (IllegalStateException | CommandFailure e) {
            command.getErr().println("No token was made. " + e.getMessage());
            return FAILED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }
}
