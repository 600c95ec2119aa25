package apidrive.client;

import java.io.PrintWriter;

import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code flags}: lists the options of a command. */
@Command(name = "flags", description = "Lists the options of a command, or the global options, one per line.")
final class FlagsCommand extends Subcommand {
    @Parameters(paramLabel = "COMMAND", arity = "0..1", description = "The command.")
    private String command;

    @Override
    public Integer call() {
        PrintWriter out = out();
        for (OptionSpec option : selectedCommand().options().stream().filter(one -> !one.hidden()).toList()) {
            out.println(String.join(", ", option.names())
                    + (option.arity().max() == 0 ? "" : "=" + option.paramLabel()) + "\t"
                    + String.join(" ", option.description()).replace("%%", "%"));
        }
        return ExitCode.DONE;
    }

    private CommandSpec selectedCommand() {
        if (command == null) {
            return spec.root();
        }
        CommandLine subcommand = spec.root().subcommands().get(command);
        if (subcommand == null) {
            throw new ParameterException(spec.commandLine(), "there is no command '" + command + "'");
        }
        return subcommand.getCommandSpec();
    }
}
