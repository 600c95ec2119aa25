package apidrive.backup.nextcloud;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

import apidrive.backup.Console;
import apidrive.backup.ConsoleCommand;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Target;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.login.ServerOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code import}: brings the people, files and shares of a Nextcloud into a running drive. */
@Command(name = "import", description = {
    "Brings a whole Nextcloud into the drive, and changes nothing in Nextcloud.",
    "Run it on Nextcloud's machine, as the user of its web server, with an administrator's token of the drive.",
    "Begin with --dry-run. Then run it while Nextcloud is in use, and once more in maintenance mode: each run brings "
            + "what has changed since the last.",
    "An environment variable such as NC_dbhost or NC_datadirectory replaces that value of config.php.",
    "Exit code 0: the drive has all that the report counts; 3: it has not, run the same command again."})
public final class ImportCommand extends ConsoleCommand {
    @Parameters(index = "0", paramLabel = "nextcloud", description = "The kind of server.")
    private String kind;

    @Parameters(index = "1", paramLabel = "FOLDER", description = "Where Nextcloud is installed. It contains config/.")
    private Path folder;

    @Mixin
    private ServerOptions server;

    @Option(names = {"-n", "--dry-run"}, description = "Only print what will arrive and what will not.")
    private boolean isDryRun;

    @Option(names = "--driver", paramLabel = "JAR", description = "The JDBC driver, for MariaDB or MySQL.")
    private Path driver;

    @Option(names = "--force", description = "Also import from a version other than 30, 31 and 32.")
    private boolean isForced;

    @Override
    protected int run(Console console) throws IOException, InterruptedException {
        if (!kind.equals("nextcloud")) {
            throw new CommandFailure(ExitCode.USAGE, "this must be: apidrive import nextcloud FOLDER");
        }
        try (Nextcloud nextcloud = new Nextcloud(folder, Optional.ofNullable(driver), System.getenv());
             Target target = new Target(server.authenticated())) {
            NextcloudImport run = new NextcloudImport(nextcloud, target, console, isForced);
            if (isDryRun) {
                run.dryRun();
                return ExitCode.DONE;
            }
            return run.run() ? ExitCode.DONE : ExitCode.INCOMPLETE;
        }
    }
}
