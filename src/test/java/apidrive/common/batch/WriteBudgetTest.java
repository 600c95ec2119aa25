package apidrive.common.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.stream.IntStream;

import apidrive.common.problem.ProblemException;
import org.junit.jupiter.api.Test;

class WriteBudgetTest {
    private final WriteBudget budget = new WriteBudget();

    @Test
    void ordinary_writes_cost_nothing() {
        assertThat(waitAfter(1_000_000, 4_096)).isZero();
    }

    @Test
    void five_large_copies_need_no_wait() {
        assertThat(waitAfter(5, 12_000_000)).isZero();
    }

    @Test
    void many_rewrites_of_a_large_row_are_refused() {
        assertThatThrownBy(() -> waitAfter(100_000, 65_536)).isInstanceOf(ProblemException.class);
    }

    @Test
    void one_large_refusal_needs_no_wait_but_many_small_ones_do() {
        assertThat(waitAfterRefusals(1, 1L << 30)).isZero();
        assertThatThrownBy(() -> waitAfterRefusals(200, 50_000)).isInstanceOf(ProblemException.class);
    }

    @Test
    void jobs_are_not_limited() {
        budget.add("ada", 1L << 40);

        assertThat(waitAfter(0, 0)).isZero();
    }

    private Duration waitAfterRefusals(int refusals, long bytes) {
        return new FixedClient("a", "").serve(() -> {
            IntStream.range(0, refusals).forEach(number -> budget.addRefusal("ada", bytes));
            return budget.requireShortWait("ada");
        });
    }

    private Duration waitAfter(int writes, long bytes) {
        return new FixedClient("a", "").serve(() -> {
            IntStream.range(0, writes).forEach(number -> budget.add("ada", bytes));
            return budget.requireShortWait("ada");
        });
    }
}
