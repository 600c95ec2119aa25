package apidrive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineLengthTest {
    private static final int MAX_LINE_LENGTH = 119;

    @ParameterizedTest
    @ValueSource(strings = {"src", "webapp", "ops", ".ci"})
    void lines_of_java_and_javascript_end_before_column_120(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(folder))) {
            for (Path file : files.filter(path -> path.toString().matches(".*\\.(java|js|mjs)")).toList()) {
                assertThat(Files.readAllLines(file).stream().filter(line -> line.length() > MAX_LINE_LENGTH))
                        .as("long lines in %s", file).isEmpty();
            }
        }
    }
}
