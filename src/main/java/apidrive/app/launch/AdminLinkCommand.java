package apidrive.app.launch;

import java.io.PrintWriter;

import apidrive.backup.keys.AdminAccess;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code admin-link}: prints a single-use link to the admin page. Needs the same settings as the node. */
final class AdminLinkCommand {
    private static final String AS_TOKEN = "--as-token";

    /** The command. Each setting of a node is an option. */
    CommandSpec spec() {
        CommandSpec spec = SettingOptions.command("admin-link",
                "Prints a link that opens the admin page once, within 24 hours.",
                "Needs the same settings as the node (options, environment or properties file), since it "
                        + "works on the node's database; the node may be running.");
        spec.addOption(OptionSpec.builder(AS_TOKEN).description("Print a token for the command line instead. It works "
                + "on this node for 12 hours, also without the directory.").build());
        return spec;
    }

    void run(ParseResult parsed, PrintWriter out) {
        CommandLogs.silence();
        NodeConfig config = ConfigReader.ofProcess();
        out.println(parsed.hasMatchedOption(AS_TOKEN) ? AdminAccess.token(config) : AdminAccess.link(config));
    }
}
