package apidrive.cluster.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.ToIntFunction;

import apidrive.chunk.Summary;
import apidrive.common.wire.IdPrefix;
import org.junit.jupiter.api.Test;

class SummaryDiffTest {
    private static final IdPrefix ONE = new IdPrefix(10, 1);
    private static final IdPrefix TWO = new IdPrefix(10, 2);

    @Test
    void equal_summaries_of_two_replicas_have_no_difference() {
        List<Summary> both = List.of(new Summary(ONE, 3, 5, 77), new Summary(TWO, 2, 1, 8));

        assertThat(SummaryDiff.between(both, both, at(0), at(1))).isEmpty();
    }

    @Test
    void reports_different_and_missing_summaries_in_order() {
        List<Summary> here = List.of(new Summary(ONE, 3, 5, 77));
        List<Summary> there = List.of(new Summary(TWO, 3, 1, 8), new Summary(ONE, 3, 5, 78));

        assertThat(SummaryDiff.between(here, there, at(0), at(1))).containsExactly(ONE, TWO);
        assertThat(SummaryDiff.between(here, List.of(new Summary(ONE, 3, 6, 77)), at(0), at(1))).containsExactly(ONE);
    }

    @Test
    void ignores_partitions_that_only_this_node_has() {
        assertThat(SummaryDiff.between(List.of(new Summary(ONE, 3, 5, 77)), List.of(), at(0), at(1))).isEmpty();
    }

    @Test
    void ignores_chunks_that_only_one_node_should_have() {
        List<Summary> here = List.of(new Summary(ONE, 1, 9, 5), new Summary(ONE, 3, 5, 77));
        List<Summary> there = List.of(new Summary(ONE, 3, 5, 77));

        assertThat(SummaryDiff.between(here, there, at(0), at(2))).isEmpty();
        assertThat(SummaryDiff.between(here, there, at(0), at(0))).containsExactly(ONE);
    }

    @Test
    void reports_chunks_on_a_non_replica_despite_equal_sums() {
        List<Summary> both = List.of(new Summary(ONE, 3, 5, 77));

        assertThat(SummaryDiff.between(both, both, at(2), at(3))).containsExactly(ONE);
        assertThat(SummaryDiff.between(both, both, at(2), at(-1))).containsExactly(ONE);
        assertThat(SummaryDiff.between(both, both, at(3), at(-1))).isEmpty();
    }

    @Test
    void reports_nothing_if_this_node_is_not_a_replica() {
        List<Summary> there = List.of(new Summary(ONE, 8, 5, 77));

        assertThat(SummaryDiff.between(List.of(), there, at(8), at(0))).isEmpty();
        assertThat(SummaryDiff.between(List.of(), there, at(-1), at(0))).isEmpty();
        assertThat(SummaryDiff.between(List.of(), there, at(7), at(0))).containsExactly(ONE);
    }

    private static ToIntFunction<IdPrefix> at(int rank) {
        return _ -> rank;
    }
}
