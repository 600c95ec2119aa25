package apidrive.app.launch;

import apidrive.backup.keys.AdminAccess;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code admin-link}: prints a single-use link to the admin page. Needs the same settings as the node. */
@Command(name = "admin-link", description = {
    "Prints a link that opens the admin page once, within 24 hours.",
    "Needs the same settings as the node (options, environment or properties file), since it works on the node's "
            + "database; the node may be running."})
final class AdminLinkCommand extends Subcommand {
    @Option(names = "--as-token", description = "Print a token for the command line instead. It works on this node "
            + "for 12 hours, also without the directory.")
    private boolean isToken;

    @Override
    public Integer call() {
        NodeConfig config = ConfigReader.ofProcess();
        out().println(isToken ? AdminAccess.token(config) : AdminAccess.link(config));
        return ExitCode.DONE;
    }
}
