package apidrive.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import apidrive.testing.MaxProcessorTime;
import org.junit.jupiter.api.Test;

class UpperCaseTest {
    @Test
    @MaxProcessorTime(seconds = 30)
    void converts_a_million_letters_that_become_two() {
        assertThat(UpperCase.of("aß𐐨".repeat(1_000_000))).isEqualTo("ASS𐐀".repeat(1_000_000));
    }
}
