package apidrive.app.launch;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Scanner;

import apidrive.backup.recovery.DirectoryRestore;
import apidrive.backup.recovery.DirectoryTool;
import apidrive.backup.recovery.NewPasswords;
import apidrive.backup.recovery.TakeOver;
import apidrive.common.config.ConfigReader;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code directory} and its subcommands, such as {@code restore} and {@code take-over}. */
final class DirectoryCommand {
    static final String NAME = "directory";
    private static final String DUMPS = "dumps";
    private static final String RESTORE = "restore";
    private static final String TAKE_OVER = "take-over";
    private static final String ADOPT = "adopt";
    private static final String NEW_PASSWORDS = "new-passwords";
    private static final String DUMP = "--dump";
    private static final String YES = "--yes";

    /** The command with its subcommands. Each setting of a node is an option. */
    CommandSpec spec() {
        CommandSpec restore = SettingOptions.command(RESTORE,
                "Brings back all accounts, folders and files from a dump. Says first what will be lost, and asks.",
                "The dump replaces the present directory, which is dumped first. If no directory answers, the dump "
                + "goes into the configured database, or else onto this machine. A new machine needs the two key "
                + "files and --join URL.");
        restore.addOption(OptionSpec.builder(DUMP).paramLabel("ID").type(String.class)
                .description("The dump, as 'directory dumps' lists it. Default: the newest.").build());
        restore.addOption(OptionSpec.builder(YES).description("Does not ask.").build());
        CommandSpec takeOver = SettingOptions.command(TAKE_OVER,
                "Makes this server's copy the directory, after the other servers of an embedded one are lost.",
                "Says first what can be lost, and asks. Replaces the network key and the database passwords, and "
                + "forgets the servers that do not answer.");
        takeOver.addOption(OptionSpec.builder(YES).description("Confirms that the others are off for good.").build());
        CommandSpec directory = CommandSpec.create();  // not runnable, so picocli requires a subcommand
        directory.name(NAME).mixinStandardHelpOptions(true);
        directory.usageMessage().description("Restores or secures the accounts, folders and files of a drive.",
                "Run it on the machine of a server that has the master key, with that server's settings. The servers "
                + "may be running.");
        directory.addSubcommand(DUMPS, SettingOptions.command(DUMPS,
                "Lists the dumps of the directory on all servers."));
        directory.addSubcommand(RESTORE, restore);
        directory.addSubcommand(TAKE_OVER, takeOver);
        directory.addSubcommand(NEW_PASSWORDS, SettingOptions.command(NEW_PASSWORDS,
                "Replaces the database passwords of the embedded directory.",
                "Servers with the current keys fetch the new passwords by themselves. All others are locked out."));
        directory.addSubcommand(ADOPT, SettingOptions.command(ADOPT,
                "Lets the servers use a directory that was restored from a backup of its database."));
        return directory;
    }

    void run(ParseResult parsed, PrintWriter out) {
        CommandLogs.silence();
        DirectoryTool.run(ConfigReader.ofProcess(), out, switch (parsed.commandSpec().name()) {
            case DUMPS -> DirectoryTool::listDumps;
            case ADOPT -> DirectoryTool::adopt;
            case NEW_PASSWORDS -> tool -> new NewPasswords(tool).run();
            case TAKE_OVER -> tool -> new TakeOver(tool).run(() -> confirms(parsed, "Are they off for good?"));
            default -> tool -> new DirectoryRestore(tool).run(
                    Optional.ofNullable(parsed.matchedOptionValue(DUMP, null)), () -> confirms(parsed, "Restore it?"));
        });
    }

    private static boolean confirms(ParseResult parsed, String question) {
        if (parsed.hasMatchedOption(YES)) {
            return true;
        }
        PrintWriter out = parsed.commandSpec().commandLine().getOut();
        out.print(question + " Type yes: ");
        out.flush();
        Scanner in = new Scanner(System.in, StandardCharsets.UTF_8);
        return in.hasNextLine() && in.nextLine().strip().equalsIgnoreCase("yes");
    }
}
