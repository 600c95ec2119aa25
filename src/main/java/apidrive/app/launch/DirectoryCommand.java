package apidrive.app.launch;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

import apidrive.app.DirectoryRestore;
import apidrive.common.config.ConfigException;
import apidrive.common.config.ConfigReader;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code directory restore}: restores the directory of a lost node on a new node. */
final class DirectoryCommand {
    static final String NAME = "directory";
    private static final int FAILED = 1;
    /** Silenced, so that only errors appear. The strong references preserve their levels. */
    private static final List<Logger> NOISY_LOGGERS = List.of(Logger.getLogger("apidrive"),
            Logger.getLogger("com.zaxxer.hikari"));

    /** The command with its subcommand. Each setting of a node is an option. */
    CommandSpec spec() {
        CommandSpec restore = CommandSpec.wrapWithoutInspection((Runnable) () -> { });
        restore.name("restore").mixinStandardHelpOptions(true);
        restore.usageMessage().description(
                "Restores all folders and files from the newest dump in the network, after the server that had them "
                + "is lost: apidrive directory restore --url URL --join TOKEN. URL is the address of the lost server; "
                + "another server of the network prints TOKEN with the command join-token.",
                "Then start the server with the same options: apidrive serve --url URL --join TOKEN. It takes the "
                + "place of the lost one. The network makes a dump every hour; newer files are not restored.");
        SettingOptions.addTo(restore);
        CommandSpec directory = CommandSpec.create();  // not runnable, so picocli requires a subcommand
        directory.name(NAME).mixinStandardHelpOptions(true);
        directory.usageMessage().description("Restores the folders and files of a network.");
        directory.addSubcommand("restore", restore);
        return directory;
    }

    /** Runs the parsed subcommand; returns its exit code. */
    int run(ParseResult parsed) {
        SettingOptions.apply(parsed);
        NOISY_LOGGERS.forEach(logger -> logger.setLevel(Level.WARNING));
        CommandLine command = parsed.commandSpec().commandLine();
        try {
            command.getOut().println(DirectoryRestore.run(ConfigReader.ofProcess()));
            return CommandLine.ExitCode.OK;
        } catch (ConfigException e) {
            command.getErr().println(e.getMessage());
            return CommandLine.ExitCode.USAGE;
        } catch (IllegalStateException e) {
            command.getErr().println("Nothing was restored. " + e.getMessage());
            return FAILED;
        }
    }
}
