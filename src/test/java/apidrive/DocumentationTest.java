package apidrive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.common.config.Setting;
import apidrive.common.config.SettingGroup;
import apidrive.common.problem.Problem;
import org.junit.jupiter.api.Test;

/** The documentation agrees with the code, and its links lead somewhere. */
class DocumentationTest {
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#]+)");
    /** Commands that install or start a node. Their tests and the scripts in {@code ops} choose other ports. */
    private static final Pattern STARTS_A_NODE =
            Pattern.compile("\\.war (serve|demo|admin-link)|podman run|mvn jetty:run|systemctl|tomcat/install");

    @Test
    void lists_every_setting_with_its_default_and_meaning() throws IOException {
        List<String> rows = Arrays.stream(Setting.values()).map(setting -> "| `" + setting.environmentKey() + "` | "
                + (setting.defaultValue().isEmpty() ? "" : "`" + setting.defaultValue() + "`") + " | "
                + setting.meaning()
                + " |").toList();

        assertThat(DocumentedCommands.page("settings.md").lines()
                .filter(line -> line.startsWith("| `APIDRIVE_")).toList())
                .isEqualTo(rows);
    }

    @Test
    void each_setting_is_under_the_heading_of_its_group() throws IOException {
        List<SettingGroup> groups = List.of(SettingGroup.values());

        assertThat(groups).flatMap(SettingGroup::settings).containsExactly(Setting.values());
        assertThat(DocumentedCommands.page("settings.md")).containsSubsequence(groups.stream()
                .flatMap(group -> Stream.concat(Stream.of("## " + group.title()),
                        group.settings().stream().map(setting -> "| `" + setting.environmentKey() + "`"))).toList());
    }

    @Test
    void explains_every_problem() throws IOException {
        String page = DocumentedCommands.page("api.md");
        for (Problem problem : Problem.values()) {
            assertThat(page).contains("`" + problem.type().substring("urn:apidrive:problem:".length()) + "`");
        }
    }

    @Test
    void links_lead_to_files_that_exist() throws IOException {
        for (String page : DocumentedCommands.pages()) {
            assertThat(LINK.matcher(DocumentedCommands.page(page)).results().map(link -> link.group(1))).as(page)
                    .allSatisfy(link -> assertThat(DocumentedCommands.path(page).resolveSibling(link)).exists());
        }
    }

    @Test
    void the_install_page_and_the_readme_have_the_same_tomcat_steps() throws IOException {
        assertThat(DocumentedCommands.blocks(DocumentedCommands.README))
                .contains(DocumentedCommands.blocks("install.md").get(1));
    }

    @Test
    void a_test_takes_every_block_of_commands_from_its_page() throws IOException {
        StringBuilder tests = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                tests.append(Files.readString(file).replaceAll("\\s", ""));
            }
        }
        for (String page : DocumentedCommands.pages()) {
            String name = page.equals(DocumentedCommands.README) ? "DocumentedCommands.README" : '"' + page + '"';
            List<String> blocks = DocumentedCommands.blocks(page);
            boolean areJoined = tests.indexOf("\",DocumentedCommands.blocks(" + name + "))") >= 0;

            assertThat(IntStream.range(0, blocks.size())
                    .filter(index -> !areJoined && tests.indexOf("blocks(" + name + ").get(" + index + ")") < 0)
                    .mapToObj(blocks::get)).as("blocks of %s that no test runs", page)
                    .allMatch(STARTS_A_NODE.asPredicate());
        }
    }

    @Test
    void the_classes_named_in_the_guides_exist() throws IOException {
        String guides = DocumentedCommands.page("how-it-works.md") + DocumentedCommands.page("development.md");

        assertThat(Pattern.compile("`(?!apidrive)([a-z.]+\\.[A-Z]\\w+)`").matcher(guides).results()
                .map(name -> Path.of("src/main/java/apidrive", name.group(1).replace('.', '/') + ".java")))
                .isNotEmpty().allSatisfy(file -> assertThat(file).exists());
    }

    @Test
    void the_index_links_to_every_page() throws IOException {
        String index = DocumentedCommands.page("index.md");

        assertThat(DocumentedCommands.pages())
                .filteredOn(page -> !Set.of(DocumentedCommands.README, "index.md").contains(page))
                .allSatisfy(page -> assertThat(index).contains("](" + page + ")"));
    }
}
