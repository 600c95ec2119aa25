package apidrive.client;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.login.AdminOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code drain}: makes a server move its chunks to other servers. */
@Command(name = "drain", description = "Moves the chunks of a server to other servers, so that it can be switched "
        + "off. Same as: state " + StateCommand.DRAINING + ".")
final class DrainCommand extends Subcommand {
    @Mixin
    private AdminOptions admin;

    @Override
    public Integer call() throws InterruptedException {
        StateCommand.setState(admin, StateCommand.DRAINING, spec);
        return ExitCode.DONE;
    }
}
