package apidrive.client;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import picocli.CommandLine.Command;

/** {@code commands}: lists all commands. */
@Command(name = "commands", description = "Lists all commands, one per line.", mixinStandardHelpOptions = true)
final class CommandsCommand extends Subcommand {
    @Override
    public Integer call() {
        spec.root().subcommands().keySet().stream().sorted().forEach(out()::println);
        out().flush();
        return ExitCode.DONE;
    }
}
