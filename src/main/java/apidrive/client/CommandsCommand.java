package apidrive.client;

import java.util.concurrent.Callable;

import apidrive.client.cli.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code commands}: lists all commands. */
@Command(name = "commands", description = "Lists all commands, one per line.", mixinStandardHelpOptions = true)
final class CommandsCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        spec.root().subcommands().keySet().stream().sorted().forEach(spec.commandLine().getOut()::println);
        spec.commandLine().getOut().flush();
        return ExitCode.DONE;
    }
}
