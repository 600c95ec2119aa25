package apidrive.common.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A node refuses a database whose migrations differ from its own, so a released one must never change. Each release
 * adds its migrations to the list, as the page on development says.
 */
class ReleasedMigrationsTest {
    /** The output of sha256sum. */
    private static final Path LIST = Path.of("src/test/resources/released-migrations.sha256");

    @ParameterizedTest
    @ValueSource(strings = {"db-migrations/node", "db-migrations/directory"})
    void released_migrations_are_unchanged(Path folder) throws IOException {
        assertThat(releasedIn(folder)).isNotEmpty().allSatisfy((file, digest) -> assertThat(file)
                .as("%s is released; put the change into a new migration", file).hasDigest("SHA-256", digest));
    }

    @ParameterizedTest
    @ValueSource(strings = {"db-migrations/node", "db-migrations/directory"})
    void a_new_migration_has_a_version_above_all_released_ones(Path folder) throws IOException {
        Map<Path, String> released = releasedIn(folder);
        int last = released.keySet().stream().mapToInt(ReleasedMigrationsTest::version).max().orElseThrow();

        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(file -> file.getFileName().toString().matches("[BV].*")))
                    .allMatch(file -> released.containsKey(file) || version(file) > last);
        }
    }

    private static Map<Path, String> releasedIn(Path folder) throws IOException {
        return Files.readAllLines(LIST).stream().map(line -> line.split("  "))
                .filter(fields -> Path.of(fields[1]).startsWith(folder))
                .collect(Collectors.toMap(fields -> Path.of(fields[1]), fields -> fields[0]));
    }

    private static int version(Path migration) {
        String name = migration.getFileName().toString();
        return Integer.parseInt(name.substring(1, name.indexOf('_')));
    }
}
