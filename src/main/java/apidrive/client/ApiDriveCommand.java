package apidrive.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.GroupedHelp;
import apidrive.client.cli.GroupedHelp.Group;
import apidrive.client.cli.Suggestions;
import apidrive.client.cli.Table;
import apidrive.client.cli.Version;
import apidrive.client.crypto.EncryptionCommand;
import apidrive.client.desktop.DesktopCommand;
import apidrive.client.files.AccessKeyCommand;
import apidrive.client.files.CatCommand;
import apidrive.client.files.DrivePath;
import apidrive.client.files.LsCommand;
import apidrive.client.files.MkdirCommand;
import apidrive.client.files.MvCommand;
import apidrive.client.files.RestoreCommand;
import apidrive.client.files.RmCommand;
import apidrive.client.files.SpacesCommand;
import apidrive.client.files.copy.CpCommand;
import apidrive.client.files.find.FindCommand;
import apidrive.client.files.rewind.RewindCommand;
import apidrive.client.files.rewind.UndoCommand;
import apidrive.client.files.share.EditShareCommand;
import apidrive.client.files.share.ShareCommand;
import apidrive.client.files.share.SharesCommand;
import apidrive.client.files.share.UnshareCommand;
import apidrive.client.files.sync.SyncCommand;
import apidrive.client.http.ServerUrl;
import apidrive.client.login.LoginCommand;
import apidrive.client.login.LogoutCommand;
import apidrive.client.storage.StorageCommand;
import apidrive.client.storage.WebhookCommand;
import apidrive.common.wire.Durations;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line of API Drive. */
@Command(name = "apidrive", description = {"Copies, syncs and shares the files of your drive.",
        "Paths on the drive look like drive:/photos, or drive:@team/plans for a group."},
        mixinStandardHelpOptions = true, versionProvider = Version.class, exitCodeListHeading = "%nExit codes:%n",
        synopsisSubcommandLabel = "COMMAND",
        footer = "%n'apidrive help COMMAND' explains one command, 'apidrive commands -l' all.",
        subcommands = {LoginCommand.class, LogoutCommand.class, CpCommand.class, SyncCommand.class, LsCommand.class,
            MvCommand.class, RmCommand.class, RestoreCommand.class, RewindCommand.class, MkdirCommand.class,
            CatCommand.class, SpacesCommand.class, ShareCommand.class, SharesCommand.class, UnshareCommand.class,
            EditShareCommand.class, FindCommand.class, UndoCommand.class,
            AccessKeyCommand.class, StorageCommand.class, WebhookCommand.class, EncryptionCommand.class,
            PutCommand.class, GetCommand.class, VerifyCommand.class, RenewCommand.class, ReplicateCommand.class,
            StatusCommand.class, BringBackCommand.class,
            SlotsCommand.class, ServersCommand.class, JoinCommand.class, StateCommand.class,
            SyncReplicasCommand.class, FsckCommand.class, VersionCommand.class, CommandsCommand.class,
            FlagsCommand.class, DesktopCommand.class, GenerateCompletion.class, HelpCommand.class})
public final class ApiDriveCommand {
    /** The ten commands that the help describes. The launcher adds some of them, and some of the others. */
    public static final Group EVERYDAY_COMMANDS = new Group("Everyday commands",
            "login", "ls", "cp", "sync", "rm", "share", "serve", "admin-link", "status", "backup");
    /** All other commands, which the help only names. */
    public static final List<Group> MORE_COMMANDS = List.of(
            new Group("Files", "mv", "mkdir", "cat", "find", "get", "restore", "rewind", "undo", "spaces", "logout"),
            new Group("Sharing and keys", "shares", "edit-share", "unshare", "access-key", "webhook", "encryption"),
            new Group("Servers", "demo", "migrate", "servers", "join-token", "join", "state", "keys", "sql"),
            new Group("Storage and repair", "storage", "member", "slots", "fsck", "sync-replicas"),
            new Group("Recovery and moving", "bring-back", "restore-backup", "export", "import", "directory"),
            new Group("Chunks and manifests", "put", "renew", "verify", "replicate"),
            new Group("This program", "help", "commands", "flags", "version", "generate-completion"));
    private static final List<Group> OPTIONS = List.of(
            new Group("Options"),
            new Group("Connection", "server", "token-file", "writer-token-file", "connections", "timeout",
                    "retry-timeout"),
            new Group("Output", "json", "quiet", "verbose", "help"));

    private ApiDriveCommand() {
    }

    /** Returns all commands of the client. */
    public static CommandLine commandLine() {
        return commandLine(_ -> { });
    }

    /** Lets the caller add commands first: picocli gives converters only to those that exist. */
    public static CommandLine commandLine(Consumer<CommandLine> addMore) {
        CommandLine commands = new CommandLine(new ApiDriveCommand());
        groupOptions(commands);
        addMore.accept(commands);
        addHelp(commands);
        commands.registerConverter(ServerUrl.class, text -> convert(text, ServerUrl::parseArgument));
        commands.registerConverter(OutputPath.class, text -> convert(text, OutputPath::parse));
        commands.registerConverter(DrivePath.class, text -> convert(text, DrivePath::parse));
        commands.registerConverter(Duration.class, text -> Durations.parseOrSeconds(text).orElseThrow(() ->
                new TypeConversionException("'" + text + "' is not a duration such as " + Durations.EXAMPLES)));
        commands.getCommandSpec().usageMessage().exitCodeList(exitCodes());
        GroupedHelp.groupCommands(commands.getCommandSpec(), EVERYDAY_COMMANDS, MORE_COMMANDS);
        commands.setParameterExceptionHandler(ApiDriveCommand::usageError);
        return commands.setExecutionExceptionHandler(ApiDriveCommand::failure);
    }

    private static int failure(Exception failure, CommandLine command, ParseResult parsed) {
        command.getErr().println("apidrive: "
                + Table.printable(failure.getMessage() == null ? failure.toString() : failure.getMessage()));
        return failure instanceof CommandFailure known ? known.exitCode() : ExitCode.FAILED;
    }

    private static int usageError(ParameterException error, String[] arguments) {
        CommandLine command = error.getCommandLine();
        if (arguments.length == 0) {
            command.usage(command.getErr());
            return ExitCode.USAGE;
        }
        String message = error.getMessage();
        if (error instanceof UnmatchedArgumentException unmatched) {
            if (unmatched.isUnknownOption()) {
                unmatched.printSuggestions(command.getErr());
            } else if (!command.getSubcommands().isEmpty()) {
                String word = unmatched.getUnmatched().get(0);
                List<String> meant = Suggestions.of(word, command.getSubcommands().keySet());
                message = "there is no command '" + word + "'"
                        + (meant.isEmpty() ? "" : "; did you mean " + String.join(" or ", meant) + "?");
            }
        }
        command.getErr().println("apidrive: " + Table.printable(message) + " (see '"
                + command.getCommandSpec().qualifiedName() + " --help')");
        return ExitCode.USAGE;
    }

    private static void addHelp(CommandLine parent) {
        for (CommandLine command : parent.getSubcommands().values()) {
            if (command.getCommandSpec().findOption("help") == null) {
                command.getCommandSpec().addOption(OptionSpec.builder("-h", "--help").usageHelp(true)
                        .description("Show this help message and exit.").build());
            }
            addHelp(command);
        }
    }

    private static void groupOptions(CommandLine parent) {
        for (CommandLine command : parent.getSubcommands().values()) {
            GroupedHelp.groupOptions(command.getCommandSpec(), OPTIONS);
            groupOptions(command);
        }
    }

    private static <T> T convert(String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    private static Map<String, String> exitCodes() {
        Map<String, String> codes = new LinkedHashMap<>();
        codes.put(" " + ExitCode.DONE, "done");
        codes.put(" " + ExitCode.FAILED, "failed");
        codes.put(" " + ExitCode.USAGE, "the command line is wrong");
        codes.put(" " + ExitCode.INCOMPLETE, "not everything is done; run the same command again");
        codes.put(" " + ExitCode.COPIES_MISSING, "copies or bytes are missing, or status has a warning");
        return codes;
    }
}
