package apidrive.app.launch;

import java.nio.file.Path;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

import apidrive.backup.nextcloud.ImportCommand;
import apidrive.client.ApiDriveCommand;
import apidrive.client.cli.ExitCode;
import apidrive.common.config.ConfigException;
import apidrive.common.os.QuickCompiler;
import apidrive.common.tls.HelloExtensions;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;

/** Runs the command line after {@link Main} has unpacked its libraries. */
public final class Program {
    private static final Set<String> TRANSFERS = Set.of("put", "get", "verify");

    private Program() {
    }

    /** Runs a command and returns its exit code; {@code unpacked} is a folder that is deleted at exit. */
    public static int run(Path war, Path unpacked, String[] args) {
        HelloExtensions.disable();
        TrustedCertificates.addFromEnvironment(unpacked);
        return commandLine(war, unpacked).execute(args);
    }

    /** Returns all commands: those of the client, and those that need the code of a node. */
    public static CommandLine commandLine(Path war, Path unpacked) {
        CommandLine commands = ApiDriveCommand.commandLine(all -> {
            all.addSubcommand(SettingOptions.listedIn(new ServeCommand(war, unpacked)));
            all.addSubcommand(new DemoCommand(war));
            all.addSubcommand(new ImportCommand());
            Stream.of(new AdminLinkCommand(), new JoinTokenCommand(), new DirectoryCommand(), new KeysCommand(),
                    new BackupCommand(), new RestoreBackupCommand(), new ExportCommand(), new MigrateCommand(),
                    new SqlCommand()).forEach(command -> all.addSubcommand(SettingOptions.addedTo(command)));
        });
        IExecutionExceptionHandler others = commands.getExecutionExceptionHandler();
        commands.setExecutionExceptionHandler((failure, command, parsed) -> {
            if (!(failure instanceof ConfigException)) {
                return others.handleExecutionException(failure, command, parsed);
            }
            command.getErr().println("apidrive: " + failure.getMessage());  // one line for each setting
            return ExitCode.USAGE;
        });
        return commands.setExecutionStrategy(parsed -> {
            CommandLine last = parsed.asCommandLineList().getLast();
            if (TRANSFERS.contains(last.getCommandName())) {
                QuickCompiler.use(unpacked);
            } else if (SettingOptions.areOptionsOf(last.getCommandSpec()) && !last.getCommandName().equals("serve")) {
                SettingOptions.apply(last.getParseResult());
                Logs.NODE.setLevel(Level.WARNING);
                Logs.POOLS.setLevel(Level.SEVERE);  // a command itself says which database does not answer
            }
            return new CommandLine.RunLast().execute(parsed);
        });
    }

    /** Without a strong reference a logger would lose its level. Other commands start faster without logging. */
    private static final class Logs {
        static final Logger NODE = Logger.getLogger("apidrive");
        static final Logger POOLS = Logger.getLogger("com.zaxxer.hikari");
    }
}
