package apidrive.app.launch;

import java.io.PrintWriter;
import java.util.List;
import java.util.function.Function;

import apidrive.backup.keys.KeyReplacement;
import apidrive.common.config.ConfigReader;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code keys}: replaces the network key and the master key of a running drive, step by step. */
final class KeysCommand {
    static final String NAME = "keys";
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
            CommandSpec spec = SettingOptions.command(step.name(), step.description());
            spec.addOption(OptionSpec.builder(WITHOUT).type(String[].class).paramLabel("URL")
                    .description("A server that gets no new keys, because it is lost or expelled.").build());
            keys.addSubcommand(step.name(), spec);
        }
        return keys;
    }

    void run(ParseResult parsed, PrintWriter out) {
        Step step = STEPS.stream().filter(one -> one.name().equals(parsed.commandSpec().name())).findFirst()
                .orElseThrow();
        List<String> without = List.of(parsed.matchedOptionValue(WITHOUT, new String[0]));
        out.println(step.action().apply(new KeyReplacement(ConfigReader.ofProcess(), without)));
    }
}
