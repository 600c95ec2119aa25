package apidrive.client.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import picocli.CommandLine.Help;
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

    private GroupedHelp() {
    }

    /** Groups the subcommands, above the options. The group without names gets those that are in no other group. */
    public static void groupCommands(CommandSpec spec, List<Group> groups) {
        List<String> sections = new ArrayList<>(spec.usageMessage().sectionKeys());
        sections.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        sections.add(sections.indexOf(UsageMessageSpec.SECTION_KEY_DESCRIPTION) + 1,
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        spec.usageMessage().sectionKeys(sections).optionListHeading("%nOptions:%n");
        spec.usageMessage().commandListHeading("").sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                help -> render(groups, help.subcommands(), help::commandList));
    }

    /** Groups the options. The group without names gets those that are in no other group. */
    public static void groupOptions(CommandSpec spec, List<Group> groups) {
        spec.usageMessage().abbreviateSynopsis(true).sortOptions(false).sectionMap()
                .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> render(groups, options(help),
                        members -> help.optionListExcludingGroups(List.copyOf(members.values()))));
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
