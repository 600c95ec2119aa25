package apidrive.app.launch;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Scanner;
import java.util.function.Consumer;

import apidrive.backup.recovery.DirectoryRestore;
import apidrive.backup.recovery.DirectoryTool;
import apidrive.backup.recovery.NewPasswords;
import apidrive.backup.recovery.TakeOver;
import apidrive.common.config.ConfigReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code directory} and its subcommands, such as {@code restore} and {@code take-over}. */
@Command(name = "directory", synopsisSubcommandLabel = "COMMAND", description = {
    "Restores or secures the accounts, folders and files of a drive.",
    "Run it on the machine of a server that has the master key, with that server's settings. The servers may be "
            + "running."})
final class DirectoryCommand {
    @Spec
    private CommandSpec spec;

    @Command(description = "Lists the dumps of the directory on all servers.")
    void dumps() {
        run(DirectoryTool::listDumps);
    }

    @Command(description = {
        "Brings back all accounts, folders and files from a dump. Says first what will be lost, and asks.",
        "The dump replaces the present directory, which is dumped first. If no directory answers, the dump goes into "
                + "the configured database, or else onto this machine. A new machine needs the two key files and "
                + "--join URL."})
    void restore(@Option(names = "--dump", paramLabel = "ID",
                    description = "The dump, as 'directory dumps' lists it. Default: the newest.") String dump,
            @Option(names = "--yes", description = "Does not ask.") boolean isSure) {
        run(tool -> new DirectoryRestore(tool).run(Optional.ofNullable(dump), () -> isSure || ask("Restore it?")));
    }

    @Command(name = "take-over", description = {
        "Makes this server's copy the directory, after the other servers of an embedded one are lost.",
        "Says first what can be lost, and asks. Replaces the network key and the database passwords, and forgets the "
                + "servers that do not answer."})
    void takeOver(
            @Option(names = "--yes", description = "Confirms that the others are off for good.") boolean isSure) {
        run(tool -> new TakeOver(tool).run(() -> isSure || ask("Are they off for good?")));
    }

    @Command(name = "new-passwords", description = {
        "Replaces the database passwords of the embedded directory.",
        "Servers with the current keys fetch the new passwords by themselves. All others are locked out."})
    void newPasswords() {
        run(tool -> new NewPasswords(tool).run());
    }

    @Command(description = "Lets the servers use a directory that was restored from a backup of its database.")
    void adopt() {
        run(DirectoryTool::adopt);
    }

    private void run(Consumer<DirectoryTool> command) {
        DirectoryTool.run(ConfigReader.ofProcess(), spec.commandLine().getOut(), command);
    }

    private boolean ask(String question) {
        spec.commandLine().getOut().printf("%s Type yes: ", question);
        Scanner in = new Scanner(System.in, StandardCharsets.UTF_8);
        return in.hasNextLine() && in.nextLine().strip().equalsIgnoreCase("yes");
    }
}
