package apidrive.app.launch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import apidrive.backup.Console;
import apidrive.backup.ConsoleCommand;
import apidrive.backup.restore.Export;
import apidrive.backup.storage.BackupLocation;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.config.ConfigReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code export}: writes a space as plain folders, without a running node. */
@Command(name = "export", description = {
    "Writes the current files of a space as plain folders, without a running node.",
    "With --backup it reads a backup, and needs --master-key-file. Otherwise it reads the databases in the settings "
        + "of a node (see serve --help), such as --data, or --jdbc-url and --directory-jdbc-url.",
    "Exit code 0: all files are there and verified; 3: the named files are not."})
final class ExportCommand extends ConsoleCommand {
    @Parameters(index = "0", paramLabel = "SPACE", description = "The name of an account or group, or public.")
    private String space;

    @Parameters(index = "1", paramLabel = "FOLDER", description = "Where to write. No file there is ever replaced.")
    private Path target;

    @Option(names = "--backup", paramLabel = "BACKUP", description = BackupLocation.HELP)
    private String backup;

    @Option(names = "--point", paramLabel = "POINT",
            description = "A restore point from backup --list. Default: the newest.")
    private Integer point;

    @Option(names = "--node", paramLabel = "FOLDER|URL",
            description = "The data folder or JDBC URL of a further node that has chunks. May be repeated.")
    private List<String> nodes = new ArrayList<>();

    @Override
    protected int run(Console console) throws IOException {
        if (backup == null ? point != null : !nodes.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "--point needs --backup, and --node excludes it");
        }
        Export export = new Export(ConfigReader.ofProcess(), space, target, console);
        boolean isComplete = backup == null ? export.fromDatabases(nodes)
                : export.fromBackup(BackupLocation.ofArgument(backup), Optional.ofNullable(point));
        return isComplete ? ExitCode.DONE : ExitCode.INCOMPLETE;
    }
}
