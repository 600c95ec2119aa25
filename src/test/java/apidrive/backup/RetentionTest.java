package apidrive.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

class RetentionTest {
    private static final LocalDate MONDAY = LocalDate.of(2027, 2, 1);

    private final NavigableMap<Integer, LocalDate> days = new TreeMap<>();

    @Test
    void keeps_the_first_point_of_the_last_days_weeks_and_months() {
        backUpOn(new Retention(3, 2, 2), IntStream.range(0, 75));

        assertThat(days.values()).map(LocalDate::toString).containsExactly("2027-03-01", "2027-04-01", "2027-04-05",
                "2027-04-12", "2027-04-14", "2027-04-15", "2027-04-16");
    }

    @Test
    void further_backups_of_a_day_displace_no_earlier_point() {
        backUpOn(new Retention(2, 0, 0), IntStream.of(0, 0, 1, 1));

        assertThat(days).containsOnlyKeys(1, 2, 3, 4);
    }

    @Test
    void a_clock_that_is_years_wrong_costs_one_point() {
        backUpOn(new Retention(4, 0, 0), IntStream.of(0, 1, 2, 3, 4_000, -4_000));

        assertThat(days).containsOnlyKeys(3, 4, 5, 6);
    }

    private void backUpOn(Retention retention, IntStream offsets) {
        offsets.forEach(offset -> {
            days.put(days.isEmpty() ? 1 : days.lastKey() + 1, MONDAY.plusDays(offset));
            days.keySet().retainAll(retention.select(days));
        });
    }
}
