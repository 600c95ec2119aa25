package apidrive.app.launch;

import java.io.IOException;

import apidrive.backup.Console;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.LocalArguments;
import apidrive.client.cli.Report;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Table;
import apidrive.common.config.ConfigException;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** A command that has each setting of a node as an option. */
abstract class NodeCommand extends Subcommand {
    @Option(names = {"-q", "--quiet"}, description = "No progress on stderr, only errors.")
    private boolean isQuiet;

    /** Returns this command with the options for the settings, which its help does not list one by one. */
    final CommandLine withSettings() {
        CommandLine command = new CommandLine(this);
        SettingOptions.addTo(command.getCommandSpec());
        return command;
    }

    @Override
    public final Integer call() throws InterruptedException {
        LocalArguments.require(spec, "its folders are on this computer, and a space is given by its name");
        SettingOptions.apply(spec.commandLine().getParseResult());
        CommandLogs.silence();
        try {
            return run(new Console(out(), err(), isQuiet));
        } catch (ConfigException e) {
            err().println("apidrive: " + e.getMessage());  // one line for each setting
            return ExitCode.USAGE;
        } catch (CommandFailure e) {
            return fail(e.exitCode(), e.getMessage());
        } catch (IOException e) {
            return fail(ExitCode.INCOMPLETE, Report.describe(e) + ". Remove the cause, and run this again.");
        } catch (RuntimeException e) {
            return fail(ExitCode.FAILED, e.getMessage() == null ? e.toString() : e.getMessage());
        }
    }

    /** Returns an {@link ExitCode}. */
    abstract int run(Console console) throws IOException, InterruptedException;

    private int fail(int exitCode, String message) {
        err().println("apidrive: " + Table.printable(message));
        return exitCode;
    }
}
