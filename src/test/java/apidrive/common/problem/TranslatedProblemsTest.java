package apidrive.common.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

/** The tables with which the pages translate errors. */
class TranslatedProblemsTest {
    @Test
    void the_pages_translate_only_types_that_exist() throws IOException {
        assertThat(keysOf("BY_TYPE")).isNotEmpty()
                .isSubsetOf(Stream.of(Problem.values()).map(Problem::text).toList());
    }

    @Test
    void the_pages_translate_exactly_the_reasons_that_the_server_gives() throws IOException {
        List<String> given = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                find("\\.withReason\\(([^)]*)", Files.readString(file))
                        .forEach(arguments -> given.addAll(find("\"([a-z-]+)\"", arguments)));
            }
        }

        assertThat(keysOf("BY_REASON")).hasSameElementsAs(given);
    }

    private static List<String> keysOf(String table) throws IOException {
        String script = Files.readString(Path.of("webapp/shared/problems.js"));
        return find("(?m)^  '?([a-z-]+)'?:", find("(?s)const " + table + " = \\{(.*?)\n};", script).getFirst());
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)).toList();
    }
}
