package apidrive.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import apidrive.common.config.Setting;
import apidrive.common.config.SettingGroup;
import org.junit.jupiter.api.Test;

/** The generated pages agree with the code. {@link #RENEW} writes them anew. */
class ReferencePagesTest {
    private static final String WRITE = "apidrive-test.write";
    private static final String RENEW = "mvn test -Dtest=ReferencePagesTest -D" + WRITE + "=true";
    private static final Path PAGES = Path.of("src/site/markdown/reference");

    @Test
    void no_generated_page_is_stale() throws IOException {
        List<Path> stale = new ArrayList<>();
        for (Map.Entry<String, String> page : generate().entrySet()) {
            Path file = PAGES.resolve(page.getKey());
            if (Boolean.getBoolean(WRITE)) {
                Files.writeString(file, page.getValue());
            } else if (!Files.readString(file).equals(page.getValue())) {
                stale.add(file);
            }
        }

        assertThat(stale).as("stale pages; renew them with: " + RENEW).isEmpty();
    }

    @Test
    void each_setting_is_in_exactly_one_group() {
        assertThat(List.of(SettingGroup.values())).flatMap(SettingGroup::settings).containsExactly(Setting.values());
    }

    @Test
    void texts_from_the_code_cannot_become_markup() {
        assertThat(Markdown.escape("<b> a|b *.log `x*y`")).isEqualTo("\\<b> a\\|b \\*.log `x*y`");
    }

    /** Returns the text of each page by its file name. */
    private static Map<String, String> generate() throws IOException {
        Map<String, String> pages = new TreeMap<>(Map.of(
                "settings.md", SettingsPage.generate(),
                "commands.md", CommandsPage.generate(),
                "errors.md", ErrorsPage.generate(Files.readString(PAGES.resolveSibling("index.md"))),
                "metrics.md", MetricsPage.generate(),
                "sql-views.md", SqlViewsPage.generate(),
                "routes.md", RoutesPage.generate()));
        for (SettingGroup group : SettingsPage.withOwnPage()) {
            String name = group.page().replaceFirst(".*/(.*)\\.html", "$1.md");
            String byHand = Files.readString(PAGES.resolve(name)).split("\n" + SettingsPage.SECTION, 2)[0];
            pages.put(name, byHand.stripTrailing() + "\n\n" + SettingsPage.section(group));
        }
        return pages;
    }
}
