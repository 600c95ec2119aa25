package apidrive.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;

import org.junit.jupiter.api.Test;

class MomentTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-12-28T00:00+01:00[Europe/Berlin]");

    @Test
    void reads_times_dates_and_durations_as_the_same_moment() {
        assertThat(List.of("2026-12-26T23:00:00Z", "2026-12-26t18:00:00.000-05:00", "2026-12-26 23:00Z",
                "2026-12-27 00:00", "2026-12-27T00:00:00", "2026-12-27", "1d", "24h", "1440m", "86400s", "P1D",
                "27 Dec 2026, 00:00"))
                .allSatisfy(text -> assertThat(Moment.parse(text, NOW)).as(text)
                        .contains(Instant.parse("2026-12-26T23:00:00Z")));
    }

    @Test
    void refuses_what_could_mean_several_moments_or_none() {
        assertThat(List.of("", "2", "14:00", "12/11/2026", "2026-02-30", "-2h", "1M", "P1M", "P99999999999999D"))
                .allSatisfy(text -> assertThat(Moment.parse(text, NOW)).as(text).isEmpty());
    }
}
