package apidrive.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.stream.IntStream;

import apidrive.testing.MaxProcessorTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LowerCaseTest {
    @Test
    void converts_each_character_like_java_except_the_final_sigma() {
        assertThat(IntStream.rangeClosed(0, Character.MAX_CODE_POINT).mapToObj(Character::toString)
                .filter(text -> !LowerCase.of(text).equals(text.toLowerCase(Locale.ROOT)))).containsExactly("ς");
    }

    @ParameterizedTest
    @CsvSource({"Σ, σ", "İ, i\u0307"})
    @MaxProcessorTime(seconds = 30)
    void converts_a_million_of_the_letters_that_are_slow_in_java(String upper, String lower) {
        assertThat(LowerCase.of(upper.repeat(1_000_000))).isEqualTo(lower.repeat(1_000_000));
    }
}
