package apidrive.client;

import java.util.Map;
import java.util.TreeMap;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Option;

/** {@code commands}: lists all commands. Without an option it prints only their names, like the command of SOS. */
@Command(name = "commands", description = "Lists all commands, one per line.")
final class CommandsCommand extends Subcommand {
    @Option(names = {"-l", "--long"}, description = "Also say what each command does.")
    private boolean isLong;

    @Override
    public Integer call() {
        Help help = spec.root().commandLine().getHelp();
        Map<String, Help> commands = new TreeMap<>(help.subcommands());
        if (isLong) {
            out().print(help.commandList(commands));
        } else {
            commands.keySet().forEach(out()::println);
        }
        out().flush();
        return ExitCode.DONE;
    }
}
