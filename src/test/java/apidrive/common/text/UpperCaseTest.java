package apidrive.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class UpperCaseTest {
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void converts_a_million_letters_that_become_two() {
        assertThat(UpperCase.of("aß𐐨".repeat(1_000_000))).isEqualTo("ASS𐐀".repeat(1_000_000));
    }
}
