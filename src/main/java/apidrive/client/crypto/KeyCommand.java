package apidrive.client.crypto;

import java.io.IOException;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import picocli.CommandLine.Mixin;

/** A subcommand of {@code encryption} that calls the server. */
abstract class KeyCommand extends Subcommand {
    static final String SPACE = "drive:/ for your own space, or drive:@NAME/ for that of a group.";

    @Mixin
    KeyOptions options;

    /** Throws a {@link apidrive.client.cli.CommandFailure} if the command fails. */
    abstract void run() throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        run();
        return ExitCode.DONE;
    }
}
