package apidrive.common.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {
    @ParameterizedTest
    @CsvSource({"7d, P7D, 7d", "12h, PT12H, 12h", "2w, P14D, 14d", "90m, PT1H30M, 1h30m", "1h 30m, PT1H30M, 1h30m",
        "50ms, PT0.05S, 50ms", "30 s, PT30S, 30s", "0, PT0S, 0s", "P1DT1S, PT24H1S, 1d1s", "pt0.5s, PT0.5S, 500ms"})
    void reads_units_and_iso_8601_and_writes_units(String typed, Duration duration, String written) {
        assertThat(Durations.parse(typed)).contains(duration);
        assertThat(Durations.text(duration)).isEqualTo(written);
        assertThat(Durations.parse(written)).contains(duration);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "d", "1M", "1y", "1.5h", "-7d", "-P1D", "P1M", "7 days", "1h30", "9999999999999999w"})
    void refuses_what_is_ambiguous_negative_or_too_large(String text) {
        assertThat(Durations.parseOrSeconds(text)).isEmpty();
    }

    @Test
    void a_bare_number_means_seconds_only_on_request() {
        assertThat(Durations.parse("60")).isEmpty();
        assertThat(Durations.parseOrSeconds("60")).contains(Duration.ofMinutes(1));
    }
}
