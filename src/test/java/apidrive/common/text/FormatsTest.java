package apidrive.common.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormatsTest {
    @ParameterizedTest
    @CsvSource({"0, 0 B", "999, 999 B", "1000, 1 kB", "1530, 1.5 kB", "9960, 10 kB", "65536, 66 kB", "999499, 999 kB",
        "999500, 1 MB", "200000000, 200 MB", "21474836480, 21 GB", "9223372036854775807, 9223 PB"})
    void writes_sizes_in_thousands(long bytes, String text) {
        assertThat(Formats.bytes(bytes)).isEqualTo(text);
    }

    @Test
    void writes_a_time_in_the_readers_zone_or_names_utc() {
        Instant at = Instant.parse("2026-09-04T23:05:59Z");

        assertThat(Formats.time(at, ZoneId.of("Europe/Berlin"))).isEqualTo("5 Sep 2026, 01:05");
        assertThat(Formats.utc(at)).isEqualTo("4 Sep 2026, 23:05 UTC");
    }
}
