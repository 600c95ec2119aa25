package apidrive.common.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.stream.IntStream;

import apidrive.common.owner.Owner;
import apidrive.common.problem.ProblemException;
import org.junit.jupiter.api.Test;

class WriteBudgetTest {
    private static final RowWriter ADA = RowWriter.ofAccount("ada");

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
    void many_addresses_delay_only_the_strangers_of_the_same_space() {
        new FixedClient("a", "").serve(() -> {
            IntStream.range(0, 100).forEach(host -> budget.add(stranger(host, "abused"), 10_000_000));

            assertThatThrownBy(() -> budget.await(stranger(200, "abused"))).isInstanceOf(ProblemException.class);
            return assertThat(budget.requireShortWait(stranger(200, "other"))).isZero();
        });
    }

    @Test
    void jobs_are_not_limited() {
        budget.add(ADA, 1L << 40);

        assertThat(waitAfter(0, 0)).isZero();
    }

    private static RowWriter stranger(int host, String space) {
        return RowWriter.inSpace(Owner.ofAddress("192.0.2." + host + "/32", false), space);
    }

    private Duration waitAfterRefusals(int refusals, long bytes) {
        return new FixedClient("a", "").serve(() -> {
            IntStream.range(0, refusals).forEach(number -> budget.addRefusal(ADA, bytes));
            return budget.requireShortWait(ADA);
        });
    }

    private Duration waitAfter(int writes, long bytes) {
        return new FixedClient("a", "").serve(() -> {
            IntStream.range(0, writes).forEach(number -> budget.add(ADA, bytes));
            return budget.requireShortWait(ADA);
        });
    }
}
