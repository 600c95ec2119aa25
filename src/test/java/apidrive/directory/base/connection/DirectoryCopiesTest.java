package apidrive.directory.base.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectoryCopiesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"''|0", "*|1", "b, c|1", "2|1", "any2|1", "2 (a, b, c)|2", "FIRST 1 (b)|1",
        "any 2(a, b, c)|2"})
    void counts_the_standbys_that_a_commit_waits_for(String names, int standbys) {
        assertThat(DirectoryCopies.standbysIn(names)).isEqualTo(standbys);
    }
}
