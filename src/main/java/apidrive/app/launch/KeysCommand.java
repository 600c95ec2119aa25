package apidrive.app.launch;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import apidrive.backup.keys.KeyReplacement;
import apidrive.common.config.ConfigException;
import apidrive.common.config.ConfigReader;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code keys}: replaces the network key and the master key of a running drive, step by step. */
final class KeysCommand {
    static final String NAME = "keys";
    private static final int FAILED = 1;
    private static final String WITHOUT = "--without";
    private static final List<Step> STEPS = List.of(
            new Step("status", "Lists the keys of all servers, and names the next step.", KeyReplacement::status),
            new Step("add", "Step 1: adds new keys, which servers accept but do not use yet.", KeyReplacement::add),
            new Step("use", "Step 2: uses the new keys, once all servers have them.", KeyReplacement::use),
            new Step("retire", "Step 3: removes the old keys, once nothing uses them.", KeyReplacement::retire));

    private record Step(String name, String description, Function<KeyReplacement, String> action) {
    }

    /** The command with its subcommands. Each setting of a node is an option. */
    CommandSpec spec() {
        CommandSpec keys = CommandSpec.create();  // not runnable, so picocli requires a subcommand
        keys.name(NAME).mixinStandardHelpOptions(true);
        keys.usageMessage().description("Replaces the network key and the master key while the servers run.",
                "Run all steps on one full node, with its settings. After each, copy the key files to the others.");
        for (Step step : STEPS) {
            CommandSpec spec = CommandSpec.wrapWithoutInspection((Runnable) () -> { });
            spec.name(step.name()).mixinStandardHelpOptions(true).usageMessage().description(step.description());
            spec.addOption(OptionSpec.builder(WITHOUT).type(String[].class).paramLabel("URL")
                    .description("A server that gets no new keys, because it is lost or expelled.").build());
            SettingOptions.addTo(spec);
            keys.addSubcommand(step.name(), spec);
        }
        return keys;
    }

    /** Runs the parsed subcommand; returns its exit code. */
    int run(ParseResult parsed) {
        SettingOptions.apply(parsed);
        CommandLine command = parsed.commandSpec().commandLine();
        Step step = STEPS.stream().filter(one -> one.name().equals(command.getCommandName())).findFirst()
                .orElseThrow();
        try {
            List<String> without = Stream.of(parsed.matchedOptionValue(WITHOUT, new String[0])).toList();
            command.getOut().println(step.action().apply(new KeyReplacement(ConfigReader.ofProcess(), without)));
            return CommandLine.ExitCode.OK;
        } catch (ConfigException e) {
            command.getErr().println(e.getMessage());
            return CommandLine.ExitCode.USAGE;
        } catch (IllegalStateException e) {
            command.getErr().println(e.getMessage());
            return FAILED;
        }
    }
}
