package apidrive.app.launch;

import apidrive.backup.keys.AdminAccess;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.login.ServerOptions;
import apidrive.client.login.SessionOptions;
import apidrive.common.config.ConfigReader;
import apidrive.common.wire.Document;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code join-token}: prints a token with which one further node joins the drive. */
@Command(name = "join-token", description = {
    "Prints a token with which one further node joins, within an hour: apidrive serve --join TOKEN.",
    "Run it on a full node, with the same settings as that node; or anywhere with --server, as an administrator."})
final class JoinTokenCommand extends Subcommand {
    @Mixin
    private ServerOptions server;

    @Mixin
    private SessionOptions session;

    @Option(names = "--storage", description = "The new node only stores data, and gets no master key.")
    private boolean isForStorage;

    @Override
    public Integer call() throws InterruptedException {
        if (spec.commandLine().getParseResult().hasMatchedOption("--server")) {
            Document role = new Document().with("Role", isForStorage ? "storage" : "full");
            session.run(server.authenticated(), query -> out().println(
                    query.send("POST", server.server().admin("join-tokens"), role).text("Token").orElse("")));
        } else {
            out().println(AdminAccess.joinToken(ConfigReader.ofProcess(), isForStorage));
        }
        return ExitCode.DONE;
    }
}
