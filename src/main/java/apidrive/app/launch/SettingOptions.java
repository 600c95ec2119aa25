package apidrive.app.launch;

import java.util.List;
import java.util.stream.Stream;

import apidrive.client.cli.GroupedHelp;
import apidrive.client.cli.GroupedHelp.Group;
import apidrive.common.config.Setting;
import apidrive.common.config.SettingGroup;
import apidrive.common.config.SettingName;
import apidrive.common.config.Settings;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The settings of a node as options of a command. */
final class SettingOptions {
    private SettingOptions() {
    }

    /** Returns the command with each setting as an option. Its help describes the basic ones, and names others. */
    static CommandLine listedIn(Object command) {
        CommandLine line = new CommandLine(command);
        CommandSpec spec = line.getCommandSpec();
        List<SettingGroup> general = Stream.of(SettingGroup.values()).filter(SettingGroup::isGeneral).toList();
        general.forEach(group -> group.settings().forEach(setting -> add(spec, setting, setting.meaning())));
        hideTheRest(spec);
        GroupedHelp.groupOptions(spec, optionsOf(SettingGroup.BASICS), general.stream()
                .filter(group -> group != SettingGroup.BASICS).map(SettingOptions::optionsOf).toList());
        return line;
    }

    /**
     * Returns the command with each setting as an option of it, or of its subcommands. The help lists only one, so
     * that the command's own options stand out.
     */
    static CommandLine addedTo(Object command) {
        CommandLine line = new CommandLine(command);
        for (CommandLine last : line.getSubcommands().isEmpty() ? List.of(line) : line.getSubcommands().values()) {
            CommandSpec spec = last.getCommandSpec();
            add(spec, Setting.DATA, "The folder of the server. All other settings of serve are options too");
            hideTheRest(spec);
            GroupedHelp.groupOptions(spec, List.of(new Group("Options")));
        }
        return line;
    }

    static boolean areOptionsOf(CommandSpec spec) {
        return spec.findOption(Setting.JDBC_URL.key()) != null;
    }

    /** Sets a system property for each given option. A node reads these before other sources. */
    static void apply(ParseResult parsed) {
        for (SettingName setting : Settings.names()) {
            String value = parsed.matchedOptionValue("--" + setting.key(), (String) null);
            if (value != null) {
                System.setProperty(setting.systemProperty(), value);
            }
        }
    }

    private static void add(CommandSpec spec, Setting setting, String meaning) {
        String defaultValue = setting.defaultValue().isEmpty() ? "" : ". Default: " + setting.defaultValue();
        spec.addOption(OptionSpec.builder("--" + setting.key()).type(String.class)
                .paramLabel(setting.name().substring(setting.name().lastIndexOf('_') + 1))
                .description(meaning.replace("%", "%%") + defaultValue).build());
    }

    /** Adds the settings that the command does not have yet, including removed ones, as hidden options. */
    private static void hideTheRest(CommandSpec spec) {
        for (SettingName setting : Settings.names()) {
            if (spec.findOption(setting.key()) == null) {
                spec.addOption(OptionSpec.builder("--" + setting.key()).type(String.class).hidden(true).build());
            }
        }
    }

    private static Group optionsOf(SettingGroup group) {
        return new Group(group.title(), group.settings().stream().map(Setting::key).toList());
    }
}
