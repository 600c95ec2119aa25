package apidrive.app.launch;

import java.io.PrintWriter;

import apidrive.backup.keys.AdminAccess;
import apidrive.client.login.AdminOptions;
import apidrive.client.login.SessionOptions;
import apidrive.common.config.ConfigReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code join-token}: prints a token with which one further node joins the drive. */
@Command(name = "join-token")
final class JoinTokenCommand {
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

    void run(ParseResult parsed, PrintWriter out) throws InterruptedException {
        CommandLogs.silence();
        boolean isForStorage = parsed.hasMatchedOption(STORAGE);
        out.println(parsed.hasMatchedOption("--server") ? admin.joinToken(isForStorage, session)
                : AdminAccess.joinToken(ConfigReader.ofProcess(), isForStorage));
    }
}
