package apidrive.docs;

import java.util.List;
import java.util.stream.Stream;

import apidrive.common.config.Setting;
import apidrive.common.config.SettingGroup;

/** Generates the page Settings, and the last section of each page that has settings of its own. */
final class SettingsPage {
    /** Begins the generated part of a page that is otherwise written by hand. */
    static final String SECTION = "## Settings\n";
    private static final String INTRODUCTION = """
            # Settings

            A server starts without any setting, and most drives need only some of the [basics](#basics).
            You can give a setting in three ways. If you use several, the first in this list wins:

            1. As an option: `apidrive serve --jdbc-url URL`. In Tomcat, use the system property `apidrive.jdbc-url`.
            2. In the environment: `APIDRIVE_JDBC_URL=URL`.
            3. In the file `apidrive.properties` in the server's data folder: `jdbc-url = URL`.

            Restart the server after a change. An unknown or invalid setting prevents the start, and the server lists
            all mistakes at once. In the environment, an unknown name is only a warning, unless it resembles a setting.
            The admin page shows the values in force under **Settings**, **This server**.

            A duration is a whole number with `ms`, `s`, `m`, `h`, `d` or `w`, such as `12h` or `1h30m`. A size has
            `KiB`, `MiB`, `GiB` or `TiB`. A node is a server, and the [glossary](glossary.md) explains the other words.

            This page is generated from the list of settings in the code, `Setting.java`.
            """;

    private SettingsPage() {
    }

    static String generate() {
        Markdown page = new Markdown().add(INTRODUCTION);
        Stream.of(SettingGroup.values()).filter(SettingGroup::isGeneral)
                .forEach(group -> addTable(page.add("## " + group.title()), group));
        return page.add("## Consumer clouds and older systems").add("Their settings are on their own pages:")
                .list(withOwnPage().stream().map(group -> Markdown.link(group.title(), group.page() + "#settings"))
                        .toList()).toString();
    }

    static List<SettingGroup> withOwnPage() {
        return Stream.of(SettingGroup.values()).filter(group -> !group.isGeneral()).toList();
    }

    /** Generates the section for a group that has its own page. */
    static String section(SettingGroup group) {
        return addTable(new Markdown().add(SECTION)
                .add("You give these like all [settings](settings.md). This list is generated from `Setting.java`."),
                group).toString();
    }

    private static Markdown addTable(Markdown page, SettingGroup group) {
        return page.table("Setting | Meaning", group.settings().stream().map(SettingsPage::row).toList());
    }

    /** {@code ops/tomcat/install} recognises a setting by the first cell. */
    private static String row(Setting setting) {
        return "`" + setting.environmentKey() + "` | "
                + Markdown.sentence(setting.meaning().replace("; empty: ", ". If empty: "))
                + (setting.defaultValue().isEmpty() ? "" : " Default: `" + setting.defaultValue() + "`.");
    }
}
