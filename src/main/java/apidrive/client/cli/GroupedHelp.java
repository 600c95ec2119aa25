package apidrive.client.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists commands and options under headings. Unlike picocli's argument groups, it does not affect parsing. */
public final class GroupedHelp {
    /** A heading and the names below it, in order. Options are named without their dashes. */
    public record Group(String heading, List<String> names) {
        public Group(String heading, String... names) {
            this(heading, List.of(names));
        }
    }

    private static final int INDENT = 2;

    private GroupedHelp() {
    }

    /** Describes the subcommands in {@code described}, only names those in {@code named}, and lists no options. */
    public static void groupCommands(CommandSpec spec, Group described, List<Group> named) {
        UsageMessageSpec usage = spec.usageMessage().commandListHeading("");
        usage.sectionMap().remove(UsageMessageSpec.SECTION_KEY_OPTION_LIST);
        usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                help -> render(List.of(described), help.subcommands(), help::commandList)
                        + names("More commands", named, help.subcommands().keySet(), help));
    }

    /** Describes the options in {@code described}, and only names those in {@code named}. */
    public static void groupOptions(CommandSpec spec, Group described, List<Group> named) {
        groupOptions(spec, List.of(described));
        spec.usageMessage().sectionMap().compute(UsageMessageSpec.SECTION_KEY_OPTION_LIST, (key, list) ->
                help -> list.render(help) + names("More options", named, options(help).keySet(), help));
    }

    /** Groups the options. The group without names gets those that are in no other group. */
    public static void groupOptions(CommandSpec spec, List<Group> groups) {
        spec.usageMessage().abbreviateSynopsis(true).sortOptions(false).sectionMap()
                .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> render(groups, options(help),
                        members -> help.optionListExcludingGroups(List.copyOf(members.values()))));
    }

    /** Returns a paragraph for each group, with those of its names that exist. */
    private static String names(String heading, List<Group> groups, Set<String> existing, Help help) {
        int width = help.commandSpec().usageMessage().width();
        TextTable table = TextTable.forColumns(help.colorScheme(), new Column(width, INDENT, Column.Overflow.WRAP));
        for (Group group : groups) {
            List<String> names = group.names().stream().filter(existing::contains).toList();
            if (!names.isEmpty()) {
                table.addRowValues(group.heading() + ": " + String.join(", ", names));
            }
        }
        return String.format("%n%s:%n%s", heading, table);
    }

    private static Map<String, OptionSpec> options(Help help) {
        Map<String, OptionSpec> options = new LinkedHashMap<>();
        help.commandSpec().options().stream().filter(option -> !option.hidden())
                .forEach(option -> options.put(option.longestName().replaceFirst("^-+", ""), option));
        return options;
    }

    private static <T> String render(List<Group> groups, Map<String, T> all, Function<Map<String, T>, String> table) {
        List<String> rest = new ArrayList<>(all.keySet());
        groups.forEach(group -> rest.removeAll(group.names()));
        StringBuilder text = new StringBuilder();
        for (Group group : groups) {
            List<String> names = group.names().isEmpty() ? rest : group.names();
            Map<String, T> members = new LinkedHashMap<>();
            names.stream().filter(all::containsKey).forEach(name -> members.put(name, all.get(name)));
            if (!members.isEmpty()) {
                text.append(String.format("%n%s:%n%s", group.heading(), table.apply(members)));
            }
        }
        return text.toString();
    }
}
