package apidrive.app.launch;

import java.util.List;
import java.util.stream.Stream;

import apidrive.client.cli.GroupedHelp;
import apidrive.client.cli.GroupedHelp.Group;
import apidrive.common.config.RemovedSetting;
import apidrive.common.config.Setting;
import apidrive.common.config.SettingGroup;
import apidrive.common.config.SettingName;
import apidrive.common.config.Settings;
import apidrive.common.text.UpperCase;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The settings of a node as options of a command. */
final class SettingOptions {
    private static final List<Group> GROUPS = Stream.concat(
            Stream.of(SettingGroup.values()).map(SettingOptions::optionsOf), Stream.of(new Group("Other"))).toList();

    private SettingOptions() {
    }

    /** Returns a command that has each setting as an option. {@link Program} runs it, not picocli. */
    static CommandSpec command(String name, String... description) {
        CommandSpec spec = CommandSpec.wrapWithoutInspection((Runnable) () -> { });
        spec.name(name).mixinStandardHelpOptions(true).usageMessage().description(description);
        addTo(spec);
        return spec;
    }

    static void addTo(CommandSpec spec) {
        GroupedHelp.groupOptions(spec, GROUPS);
        for (Setting setting : Setting.values()) {
            spec.addOption(OptionSpec.builder("--" + setting.key()).type(String.class)
                    .paramLabel(UpperCase.of(setting.key()).replace('-', '_'))
                    .description(setting.meaning().replace("%", "%%") + (setting.defaultValue().isEmpty() ? ""
                            : ". Default: " + setting.defaultValue())).build());
        }
        addHidden(spec, List.of(RemovedSetting.values()));
    }

    /** Adds the options without listing them in the help, for a command whose own options would be lost among them. */
    static void addHiddenTo(CommandSpec spec) {
        addHidden(spec, Settings.names());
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

    private static void addHidden(CommandSpec spec, List<SettingName> settings) {
        for (SettingName setting : settings) {
            spec.addOption(OptionSpec.builder("--" + setting.key()).type(String.class).hidden(true).build());
        }
    }

    private static Group optionsOf(SettingGroup group) {
        return new Group(group.title(), group.settings().stream().map(Setting::key).toList());
    }
}
