package apidrive.app.launch;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.backup.Backups;
import apidrive.backup.Console;
import apidrive.backup.ConsoleCommand;
import apidrive.backup.keys.AdminAccess;
import apidrive.backup.storage.BackupLocation;
import apidrive.backup.storage.BackupTarget;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.client.login.ServerOptions;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code backup}: adds a restore point to a folder or bucket, or lists or drops restore points. */
@Command(name = "backup", description = {
    "Backs up a running drive into a folder or bucket.",
    "Each run adds a restore point, and copies only what is new.",
    "Name any full node with --server, as an administrator. Without --server, the command needs the settings of a "
            + "node on this machine (see serve --help), such as --data and --url.",
    "The backup does not contain the master key, and cannot be restored without it.",
    "Exit code 0: the backup is complete; 3: it is not, run the same command again."})
final class BackupCommand extends ConsoleCommand {
    @Parameters(paramLabel = "BACKUP", description = BackupLocation.HELP + " It is empty, or has earlier backups.")
    private String backup;

    @Mixin
    private ServerOptions server;

    @Option(names = "--verify", description = "Also read what earlier runs copied, and copy damaged bytes again.")
    private boolean verifies;

    @Option(names = "--keep", paramLabel = "N",
            description = "After a complete backup, drop all but the newest N complete restore points.")
    private Integer keep;

    @Option(names = "--list", description = "Only list the restore points.")
    private boolean lists;

    @Option(names = "--drop", paramLabel = "POINT", split = ",",
            description = "Only drop these restore points, with the bytes that no other one needs.")
    private Set<Integer> dropped = new HashSet<>();

    @Override
    protected int run(Console console) throws IOException, InterruptedException {
        if (keep != null && keep < 1 || Stream.of(keep != null || verifies, lists, !dropped.isEmpty())
                .filter(isChosen -> isChosen).count() > 1) {
            throw new CommandFailure(ExitCode.USAGE, "--list and --drop stand alone, and --keep is at least 1");
        }
        try (BackupTarget target = BackupLocation.ofArgument(backup).open()) {
            Backups backups = new Backups(target, console);
            if (lists) {
                backups.list();
            } else if (!dropped.isEmpty()) {
                backups.drop(dropped);
            } else if (!backups.add(node(), verifies)) {
                return ExitCode.INCOMPLETE;
            } else if (keep != null) {
                backups.keepNewest(keep);
            }
        }
        return ExitCode.DONE;
    }

    private NodeQuery node() {
        ParseResult parsed = spec.commandLine().getParseResult();
        if (parsed.hasMatchedOption("--server") || parsed.hasMatchedOption("--token-file")) {
            return server.authenticated();
        }
        NodeConfig config = ConfigReader.ofProcess();
        return new NodeQuery(ServerUrl.parse(config.url().toString()), AdminAccess.token(config));
    }
}
