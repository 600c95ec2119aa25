package apidrive.bench.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;

import org.junit.jupiter.api.Test;

class StatisticsIT {
    @Test
    void the_median_is_the_middle_one_whatever_the_order() {
        assertThat(Statistics.median(List.of(9.0, 1.0, 4.0))).isEqualTo(4);
    }

    @Test
    void the_median_of_an_even_count_averages_the_middle_values() {
        assertThat(Statistics.median(List.of(8.0, 1.0, 2.0, 100.0))).isEqualTo(5);
    }

    @Test
    void ratios_are_taken_round_by_round() {
        assertThat(Statistics.ratios(List.of(10.0, 30.0), List.of(20.0, 10.0))).containsExactly(0.5, 3.0);
    }

    @Test
    void a_reference_that_was_not_measured_gives_no_ratio() {
        assertThat(Statistics.ratios(List.of(10.0, 30.0), List.of())).isEmpty();
    }

    @Test
    void equal_shares_have_a_fairness_of_one() {
        assertThat(Statistics.fairness(List.of(7L, 7L, 7L))).isEqualTo(1, within(1e-9));
    }

    @Test
    void fairness_is_lowest_if_one_client_gets_everything() {
        assertThat(Statistics.fairness(List.of(0L, 12L, 0L, 0L))).isEqualTo(0.25, within(1e-9));
    }

    @Test
    void fairness_is_one_if_all_shares_are_zero() {
        assertThat(Statistics.fairness(List.of(0L, 0L))).isEqualTo(1);
    }
}
