package apidrive.docs;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.app.launch.Program;
import apidrive.client.ApiDriveCommand;
import apidrive.client.cli.GroupedHelp.Group;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the page Commands from picocli's model, in the groups of the help. */
final class CommandsPage {
    /** An option that this many commands describe in the same words is described only once. */
    private static final int COMMON = 8;
    private static final String INTRODUCTION = """
            # Commands

            One program is both the server and its command line. Where no `apidrive` is on your PATH, write
            `java -jar apidrive.war` instead. [Use the command line](../use/command-line.md) shows the first steps.

            ```text
            apidrive login https://drive.example.org
            apidrive cp report.pdf drive:/reports/
            ```

            A path on the drive looks like `drive:/photos`, or `drive:@team/plans` for a group.

            This page is generated from the program's own help, which `apidrive help COMMAND` prints.
            """;

    private final CommandSpec root = Program.commandLine(Path.of("apidrive.war"), Path.of("unused")).getCommandSpec();
    private final List<Group> groups =
            Stream.concat(Stream.of(ApiDriveCommand.EVERYDAY_COMMANDS), ApiDriveCommand.MORE_COMMANDS.stream())
                    .toList();
    private final List<String> common = commonOptions();
    private final Markdown page = new Markdown();

    private CommandsPage() {
    }

    static String generate() {
        return new CommandsPage().write();
    }

    private String write() {
        page.add(INTRODUCTION).list(groups.stream().map(group -> group.heading() + ": " + group.names().stream()
                .map(name -> "[" + name + "](#apidrive-" + name + ")").collect(Collectors.joining(", "))).toList());
        page.add("## Exit codes").table("Code | Meaning", root.usageMessage().exitCodeList().entrySet().stream()
                .map(code -> code.getKey().strip() + " | " + code.getValue()).toList());
        page.add("## Common options").add("Each command below says which of these it has.").list(common);
        for (Group group : groups) {
            page.add("## " + group.heading());
            group.names().stream().flatMap(name -> withSubcommands(root.subcommands().get(name)))
                    .forEach(this::addCommand);
        }
        return page.toString();
    }

    private void addCommand(CommandSpec command) {
        page.add("### " + command.qualifiedName()).add("`" + synopsis(command) + "`");
        Stream.of(command.usageMessage().description()).forEach(paragraph -> page.paragraph(text(paragraph)));
        if (command.name().equals("serve")) {
            page.add("Its options are the [settings](settings.md).");
            return;
        }
        page.list(Stream.concat(command.positionalParameters().stream(), options(command))
                .map(CommandsPage::item).filter(item -> !common.contains(item)).toList());
        List<String> shared = options(command).filter(option -> common.contains(item(option)))
                .map(OptionSpec::longestName).toList();
        if (!shared.isEmpty()) {
            page.paragraph("[Common options](#common-options): " + Markdown.codes(shared) + ".");
        }
        String examples = String.join("\n", command.usageMessage().footer()).formatted().stripIndent();
        if (!examples.isBlank()) {
            page.add("```text\n" + examples + "\n```");
        }
    }

    private List<String> commonOptions() {
        Map<String, Long> uses = withSubcommands(root.commandLine()).flatMap(CommandsPage::options)
                .map(CommandsPage::item).collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        return uses.keySet().stream().filter(item -> uses.get(item) >= COMMON).sorted().toList();
    }

    private static Stream<CommandSpec> withSubcommands(CommandLine command) {
        return Stream.concat(Stream.of(command.getCommandSpec()),
                command.getSubcommands().values().stream().distinct().flatMap(CommandsPage::withSubcommands));
    }

    /** Sorted, because the order in which reflection finds fields and methods is not specified. */
    private static Stream<OptionSpec> options(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                .sorted(Comparator.comparing(OptionSpec::longestName));
    }

    private static String synopsis(CommandSpec command) {
        command.usageMessage().abbreviateSynopsis(true);
        return command.commandLine().getHelp().synopsis(0).strip().replaceAll("\\s+", " ");
    }

    private static String item(ArgSpec argument) {
        String label = argument instanceof OptionSpec option
                ? String.join(", ", option.names()) + (option.arity().max() == 0 ? "" : "=" + option.paramLabel())
                : argument.paramLabel();
        return "`" + label + "`: " + text(argument.description());
    }

    /** picocli's texts are format strings, which may have line breaks. */
    private static String text(String... lines) {
        return Markdown.escape(String.join(" ", lines).replace("%n", " ").replace("%%", "%").replaceAll("\\s+", " ")
                .strip());
    }
}
