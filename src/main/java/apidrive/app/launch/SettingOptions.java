package apidrive.app.launch;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;

import apidrive.client.cli.GroupedHelp;
import apidrive.client.cli.GroupedHelp.Group;
import apidrive.common.config.Setting;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The settings of a node as options of a command. */
final class SettingOptions {
    private static final List<Group> GROUPS = List.of(
            new Group("Basics", "host", "port", "url", "data", "slots", "config", "access-log", "help", "version"),
            new Group("Database", keys(Setting.JDBC_URL, Setting.POOL)),
            new Group("Access and e-mail", keys(Setting.PUBLIC_ACCESS, Setting.TRUSTED_PROXIES)),
            new Group("Network", keys(Setting.NETWORK, Setting.GOSSIP_PERIOD)),
            new Group("Copies and repair", "copies", "ack", "zone", "partitions", "heal-delay", "repair-rate"),
            new Group("Limits and other options"),
            new Group("Protocols of other systems", keys(Setting.PROTOCOLS, Setting.HIFADHI_HOME_PAGE)));

    private SettingOptions() {
    }

    static void addTo(CommandSpec spec) {
        GroupedHelp.groupOptions(spec, GROUPS);
        for (Setting setting : Setting.values()) {
            spec.addOption(OptionSpec.builder("--" + setting.key()).type(String.class)
                    .paramLabel(setting.key().toUpperCase(Locale.ROOT).replace('-', '_'))
                    .description(setting.meaning().replace("%", "%%") + (setting.defaultValue().isEmpty() ? ""
                            : ". Default: " + setting.defaultValue())).build());
        }
    }

    /** Adds the options without listing them in the help, for a command whose own options would be lost among them. */
    static void addHiddenTo(CommandSpec spec) {
        for (Setting setting : Setting.values()) {
            spec.addOption(OptionSpec.builder("--" + setting.key()).type(String.class).hidden(true).build());
        }
    }

    /** Sets a system property for each given option. A node reads these before other sources. */
    static void apply(ParseResult parsed) {
        for (Setting setting : Setting.values()) {
            String value = parsed.matchedOptionValue("--" + setting.key(), (String) null);
            if (value != null) {
                System.setProperty(setting.systemProperty(), value);
            }
        }
    }

    private static List<String> keys(Setting first, Setting last) {
        return EnumSet.range(first, last).stream().map(Setting::key).toList();
    }
}
