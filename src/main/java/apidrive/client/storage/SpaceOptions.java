package apidrive.client.storage;

import java.net.URI;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.http.ServerUrl;
import apidrive.client.login.ServerOptions;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that name a server and a space. */
class SpaceOptions extends ServerOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--space", paramLabel = "NAME", description = "The space of a group. Default: your own.")
    private String space;

    /** Refuses options before the subcommand. Ignoring them could change another space than the user has named. */
    @Override
    public ServerUrl server() {
        CommandLine parent = spec.commandLine().getParent();
        if (parent.getCommand() instanceof Subcommand && !parent.getParseResult().matchedOptions().isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "write the options after '" + spec.name() + "'");
        }
        return super.server();
    }

    boolean isSpaceGiven() {
        return space != null;
    }

    /** Returns the name of the space. Throws a {@link CommandFailure} if there is no default. */
    String space() throws InterruptedException {
        return isSpaceGiven() ? space : authenticated().get(server().api("session")).text("Account")
                .orElseThrow(() -> new CommandFailure(ExitCode.USAGE,
                        server() + " knows no account for your token; log in, or use --space"));
    }

    /** Returns the URL of the space's status, followed by {@code suffix}. */
    URI spaceUrl(String suffix) throws InterruptedException {
        return server().api("storage/spaces/" + ServerUrl.encoded(space()) + suffix);
    }
}
