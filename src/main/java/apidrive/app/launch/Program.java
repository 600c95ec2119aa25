package apidrive.app.launch;

import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;

import apidrive.backup.nextcloud.ImportCommand;
import apidrive.client.ApiDriveCommand;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.config.ConfigException;
import apidrive.common.os.QuickCompiler;
import apidrive.common.tls.HelloExtensions;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Runs the command line after {@link Main} has unpacked its libraries. */
public final class Program {
    private static final String SERVE = "serve";
    private static final String ADMIN_LINK = "admin-link";
    private static final String JOIN_TOKEN = "join-token";
    private static final Set<String> TRANSFERS = Set.of("put", "get", "verify");

    /** A command that throws if it fails. */
    private interface Action {
        void run(ParseResult parsed, PrintWriter out) throws InterruptedException;
    }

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
        ServeCommand serve = new ServeCommand(war, unpacked);
        AdminLinkCommand adminLink = new AdminLinkCommand();
        JoinTokenCommand joinToken = new JoinTokenCommand();
        DirectoryCommand directory = new DirectoryCommand();
        KeysCommand keys = new KeysCommand();
        CommandLine commands = ApiDriveCommand.commandLine(all -> {
            all.addSubcommand(SERVE, serve.spec());
            all.addSubcommand(ADMIN_LINK, adminLink.spec());
            all.addSubcommand(JOIN_TOKEN, joinToken.spec());
            all.addSubcommand(DirectoryCommand.NAME, directory.spec());
            all.addSubcommand(KeysCommand.NAME, keys.spec());
            all.addSubcommand(new DemoCommand(war));
            all.addSubcommand(new ImportCommand());
            Stream.of(new BackupCommand(), new RestoreBackupCommand(), new ExportCommand(), new MigrateCommand(),
                    new SqlCommand()).forEach(command -> all.addSubcommand(command.withSettings()));
        });
        return commands.setExecutionStrategy(parsed -> {
            ParseResult last = last(parsed);
            String name = last.commandSpec().name();
            if (TRANSFERS.contains(name)) {
                QuickCompiler.use(unpacked);
            }
            if (last.isUsageHelpRequested() || last.isVersionHelpRequested()) {
                return new CommandLine.RunLast().execute(parsed);
            }
            var parent = last.commandSpec().parent();
            if (parent != null && parent.name().equals(DirectoryCommand.NAME)) {
                return runWithSettings(directory::run, last, "");
            }
            if (parent != null && parent.name().equals(KeysCommand.NAME)) {
                return runWithSettings(keys::run, last, "");
            }
            return switch (name) {
                case SERVE -> serve.run(last);
                case ADMIN_LINK -> runWithSettings(adminLink::run, last, "No link was made. ");
                case JOIN_TOKEN -> runWithSettings(joinToken::run, last, "No token was made. ");
                default -> new CommandLine.RunLast().execute(parsed);
            };
        });
    }

    /** Applies the settings among the options, and returns the exit code. An error begins with {@code prefix}. */
    private static int runWithSettings(Action action, ParseResult parsed, String prefix) {
        SettingOptions.apply(parsed);
        CommandLine command = parsed.commandSpec().commandLine();
        try {
            action.run(parsed, command.getOut());
            return ExitCode.DONE;
        } catch (ConfigException e) {
            command.getErr().println(e.getMessage());
            return ExitCode.USAGE;
        } catch (IllegalStateException | UncheckedIOException | CommandFailure e) {
            command.getErr().println(prefix + e.getMessage());
            return ExitCode.FAILED;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED;
        }
    }

    private static ParseResult last(ParseResult parsed) {
        ParseResult last = parsed;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        return last;
    }
}
