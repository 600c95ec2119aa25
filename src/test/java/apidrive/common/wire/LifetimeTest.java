package apidrive.common.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LifetimeTest {
    @ParameterizedTest
    @CsvSource({"1,PT1S", "86400,PT24H", "P30D,PT720H", "pt12h,PT12H", "PT0.5S,", "P36500D,PT876000H", " 60 ,PT1M",
        "2w,P14D"})
    void parses_seconds_or_a_duration(String text, String duration) {
        if (duration == null) {
            assertThatThrownBy(() -> Lifetime.parse(text)).isInstanceOf(ProblemException.class);
        } else {
            assertThat(Lifetime.parse(text)).isEqualTo(Duration.parse(duration));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "1.5", "P36501D", "3153600001", "9999999999999999999999", "P1Y", "P1M",
            "forever", "PT", "P-1D", "PT99999999999999999999S"})
    void invalid_or_out_of_range_lifetimes_are_malformed(String text) {
        assertThatThrownBy(() -> Lifetime.parse(text)).isInstanceOf(ProblemException.class)
                .satisfies(refused -> assertThat(((ProblemException) refused).problem()).isEqualTo(Problem.MALFORMED))
                .hasMessageContaining("lifetime");
    }
}
