package apidrive.app.launch;

import java.io.IOException;
import java.util.Optional;

import apidrive.backup.Console;
import apidrive.backup.ConsoleCommand;
import apidrive.backup.restore.BackupRestore;
import apidrive.backup.storage.BackupLocation;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.config.ConfigReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code restore-backup}: builds a new drive from a backup. */
@Command(name = "restore-backup", description = {
    "Builds a new drive from a backup. Needs the settings of a node that has never started (see serve --help), such "
        + "as --data and --slots, and the drive's master key in DATA/master.key or --master-key-file.",
    "The drive serves no file until the restore has ended.",
    "Exit code 0: all is restored; 3: run the same command again; 4: the drive is open, but lacks the named files."})
final class RestoreBackupCommand extends ConsoleCommand {
    @Parameters(paramLabel = "BACKUP", description = BackupLocation.HELP + " It may be read-only.")
    private String backup;

    @Option(names = "--point", paramLabel = "POINT",
            description = "A restore point from backup --list. Default: the newest.")
    private Integer point;

    @Option(names = "--nodes", paramLabel = "N", description = "Spread a backup that is too large for one node over N "
            + "nodes. The first run loads the directory; start the nodes, and run the command again.")
    private int nodes = 1;

    @Option(names = "--rehearsal", description = "Forget the drive's object store, clouds and desktop members. Use it "
            + "while the real drive still runs: otherwise the copy deletes the pieces that the real drive has there.")
    private boolean isRehearsal;

    @Option(names = "--onto-servers", description = "Forget the drive's object store, and restore its files onto the "
            + "servers, which need the slots for them.")
    private boolean isOntoServers;

    @Option(names = "--accept-missing", description = "Open the drive even if the backup lacks the bytes of files.")
    private boolean acceptsMissing;

    @Override
    protected int run(Console console) throws IOException, InterruptedException {
        if (nodes < 1) {
            throw new CommandFailure(ExitCode.USAGE, "--nodes is at least 1");
        }
        return new BackupRestore(ConfigReader.ofProcess(), new BackupRestore.Plan(BackupLocation.ofArgument(backup),
                Optional.ofNullable(point), nodes, isRehearsal, isOntoServers, acceptsMissing), console).run();
    }
}
