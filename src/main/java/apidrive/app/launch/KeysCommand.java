package apidrive.app.launch;

import java.util.ArrayList;
import java.util.List;

import apidrive.backup.keys.KeyReplacement;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.common.config.ConfigReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code keys}: replaces the network key and the master key of a running drive, step by step. */
@Command(name = "keys", synopsisSubcommandLabel = "COMMAND", description = {
    "Replaces the network key and the master key while the servers run.",
    "Run all steps on one full node, with its settings. After each, copy the key files to the others."},
        subcommands = {KeysCommand.Status.class, KeysCommand.Add.class, KeysCommand.Use.class,
            KeysCommand.Retire.class})
final class KeysCommand {
    /** Steps are classes, because the help would sort methods by name. */
    abstract static sealed class Step extends Subcommand {
        @Option(names = "--without", paramLabel = "URL",
                description = "A server that gets no new keys, because it is lost or expelled.")
        private List<String> without = new ArrayList<>();

        @Override
        public Integer call() {
            KeyReplacement keys = new KeyReplacement(ConfigReader.ofProcess(), without);
            out().println(switch (this) {
                case Status _ -> keys.status();
                case Add _ -> keys.add();
                case Use _ -> keys.use();
                case Retire _ -> keys.retire();
            });
            return ExitCode.DONE;
        }
    }

    @Command(name = "status", description = "Lists the keys of all servers, and names the next step.")
    static final class Status extends Step {
    }

    @Command(name = "add", description = "Step 1: adds new keys, which servers accept but do not use yet.")
    static final class Add extends Step {
    }

    @Command(name = "use", description = "Step 2: uses the new keys, once all servers have them.")
    static final class Use extends Step {
    }

    @Command(name = "retire", description = "Step 3: removes the old keys, once nothing uses them.")
    static final class Retire extends Step {
    }
}
