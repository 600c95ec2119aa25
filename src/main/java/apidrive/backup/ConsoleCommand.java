package apidrive.backup;

import java.io.IOException;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.LocalArguments;
import apidrive.client.cli.Report;
import apidrive.client.cli.Subcommand;
import picocli.CommandLine.Option;

/** A command that copies a whole drive or space, and resumes when it is run again. */
public abstract class ConsoleCommand extends Subcommand {
    @Option(names = {"-q", "--quiet"}, description = "No progress on stderr, only errors.")
    private boolean isQuiet;

    @Override
    public final Integer call() throws InterruptedException {
        LocalArguments.require(spec, "its folders are on this computer, and a space is given by its name");
        try {
            return run(new Console(out(), err(), isQuiet));
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.INCOMPLETE,
                    Report.describe(e) + ". Remove the cause, and run this again.");
        }
    }

    /** Returns an {@link ExitCode}. */
    protected abstract int run(Console console) throws IOException, InterruptedException;
}
