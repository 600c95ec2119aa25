package apidrive;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps code, pages and documentation to the words in {@code src/site/markdown/glossary.md}. */
class PlainWordsTest {
    private static final int MAX_LINE_LENGTH = 119;
    private static final List<String> SOURCES =
            List.of("src", "webapp", "db-migrations", "ops", ".ci", "README.md", "pom.xml");
    private static final Pattern SKIPPED = Pattern.compile("PlainWordsTest\\.java|.*\\.(png|pyc)|\\..*");
    /** Finds the borders of words in {@code camelCase} and {@code snake_case}. */
    private static final Pattern WORD_BORDER = Pattern.compile("(?<=[a-z])(?=[A-Z])|_");
    private static final String JETTY_CLASS = "ServletHolder";
    private static final Map<String, String> REPLACEMENTS = Map.ofEntries(
            entry("whoever|somebody|nobody|anybody|he|his|him", "the client, node, job or user that is meant"),
            entry("doors?", "protocol"),
            entry("shelf|shelves", "replica store"),
            entry("holders?", "replica"),
            entry("couriers?", "batcher"),
            entry("wish|wishes|wished", "write concern"),
            entry("turnstiles?", "bulkhead"),
            entry("leftovers?", "deferred delete"),
            entry("surveys?|surveyed|surveyor", "replication status"),
            entry("handovers?", "handoff"),
            entry("mends?|mended", "repair"),
            entry("deeds?", "action"),
            entry("threads (may )?share it", "Thread-safe"));
    /** A word in double quotes is a value, such as the name of a Unix user. */
    private static final Pattern REPLACED =
            Pattern.compile("\\b(?!(?<=\")\\w+\")(" + String.join("|", REPLACEMENTS.keySet()) + ")\\b");

    @Test
    void no_text_uses_a_word_that_the_glossary_replaces() throws IOException {
        assertThat(faults("", line -> REPLACED.matcher(words(line)).results().findFirst()
                .map(word -> "instead of '" + word.group() + "', write " + replacement(word.group())))).isEmpty();
    }

    @Test
    void no_comment_only_points_to_another_one() throws IOException {
        assertThat(faults("", line -> Optional.of("write a first sentence that stands alone")
                .filter(advice -> line.contains("As the other") || line.contains("As {@link")))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {".java", ".js", ".mjs"})
    void lines_of_code_end_before_column_120(String suffix) throws IOException {
        assertThat(faults(suffix, line -> Optional.of("the line is too long")
                .filter(advice -> line.length() > MAX_LINE_LENGTH))).isEmpty();
    }

    private static String words(String line) {
        return WORD_BORDER.matcher(line.replace(JETTY_CLASS, "")).replaceAll(" ").toLowerCase(Locale.ROOT);
    }

    private static String replacement(String word) {
        return REPLACEMENTS.get(REPLACEMENTS.keySet().stream().filter(word::matches).findFirst().orElseThrow());
    }

    /** Checks each line of the files whose names end in {@code suffix}; returns {@code file:line: advice}. */
    private static List<String> faults(String suffix, Function<String, Optional<String>> check) throws IOException {
        List<String> faults = new ArrayList<>();
        for (Path file : files(suffix)) {
            List<String> lines = Files.readAllLines(file);
            IntStream.range(0, lines.size()).forEach(index -> check.apply(lines.get(index))
                    .ifPresent(advice -> faults.add(file + ":" + (index + 1) + ": " + advice)));
        }
        return faults;
    }

    private static List<Path> files(String suffix) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String source : SOURCES) {
            try (Stream<Path> all = Files.walk(Path.of(source))) {
                all.filter(Files::isRegularFile).filter(file -> file.toString().endsWith(suffix))
                        .filter(file -> !SKIPPED.matcher(file.getFileName().toString()).matches()).forEach(files::add);
            }
        }
        return files;
    }
}
