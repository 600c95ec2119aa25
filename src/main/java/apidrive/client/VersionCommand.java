package apidrive.client;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.client.cli.Version;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code version}: prints the version of this build. */
@Command(name = "version", description = "Prints the version of this build.")
final class VersionCommand extends Subcommand {
    @Option(names = {"-v", "--verbose", "-verbose"}, description = "Also print the Java version and the system.")
    private boolean isVerbose;

    @Override
    public Integer call() {
        out().println("apidrive " + Version.ofBuild());
        if (isVerbose) {
            out()
                    .println("Runs with Java " + Runtime.version() + " on " + System.getProperty("os.name") + " "
                    + System.getProperty("os.arch"));
        }
        return ExitCode.DONE;
    }
}
