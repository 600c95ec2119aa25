package apidrive.cluster.replication.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.Test;

class WriteQuorumTest {
    private static final NodeId A = node(1);
    private static final NodeId B = node(2);
    private static final NodeId C = node(3);
    private static final NodeId D = node(4);

    private final List<NodeId> sent = new ArrayList<>();

    @Test
    void succeeds_once_the_required_copies_are_durable() {
        WriteQuorum quorum = begin(2, List.of(A, B, C), D);
        quorum.onStored(B);
        assertThat(quorum.acknowledged()).isNotDone();
        quorum.onStored(A);

        assertThat(quorum.acknowledged()).isCompletedWithValue(List.of(B, A));
        assertThat(sent).containsExactly(A, B, C);
    }

    @Test
    void uses_a_fallback_only_if_too_few_copies_remain() {
        WriteQuorum quorum = begin(2, List.of(A, B, C), D);
        quorum.onRefused(A, Problem.NO_FREE_SLOT);
        sendToFallbacks(quorum);
        assertThat(sent).containsExactly(A, B, C);
        quorum.onFailed(B, new RuntimeException());
        sendToFallbacks(quorum);

        assertThat(sent).containsExactly(A, B, C, D);
    }

    @Test
    void uses_fallbacks_at_once_if_targets_are_too_few() {
        begin(2, List.of(A), C, D);

        assertThat(sent).containsExactly(A, C);
    }

    @Test
    void hedges_slow_nodes_and_counts_their_late_answers() {
        WriteQuorum quorum = begin(2, List.of(A, B), D);
        quorum.onStored(A);
        sent.addAll(quorum.hedge());
        assertThat(sent).containsExactly(A, B, D);
        quorum.onStored(B);

        assertThat(quorum.acknowledged()).isCompletedWithValue(List.of(A, B));
    }

    @Test
    void waits_for_slow_nodes_if_there_is_no_fallback() {
        WriteQuorum quorum = begin(2, List.of(A, B));
        sent.addAll(quorum.hedge());
        assertThat(quorum.acknowledged()).isNotDone();
        quorum.onStored(B);
        quorum.onStored(A);

        assertThat(quorum.acknowledged()).isCompletedWithValue(List.of(B, A));
    }

    @Test
    void reports_no_free_slot_if_all_nodes_are_full() {
        WriteQuorum quorum = begin(1, List.of(A, B));
        quorum.onRefused(A, Problem.NO_FREE_SLOT);
        sendToFallbacks(quorum);
        quorum.onRefused(B, Problem.NO_FREE_SLOT);
        sendToFallbacks(quorum);

        assertThat(problem(quorum)).isEqualTo(Problem.NO_FREE_SLOT);
    }

    @Test
    void reports_refusals_as_such_and_failed_calls_as_busy() {
        WriteQuorum taken = begin(2, List.of(A, B));
        taken.onRefused(A, Problem.ID_TAKEN);
        sendToFallbacks(taken);
        assertThat(problem(taken)).isEqualTo(Problem.ID_TAKEN);

        WriteQuorum away = begin(2, List.of(A, B));
        away.onRefused(A, Problem.NO_FREE_SLOT);
        sendToFallbacks(away);
        assertThat(problem(away)).as("one is full, and there is no other").isEqualTo(Problem.NO_FREE_SLOT);

        WriteQuorum silent = begin(1, List.of(A));
        silent.onFailed(A, new RuntimeException("gone"));
        sendToFallbacks(silent);
        assertThat(problem(silent)).isEqualTo(Problem.BUSY);
    }

    @Test
    void reports_a_deletion_in_preference_to_other_failures() {
        WriteQuorum quorum = begin(2, List.of(A, B, C));
        quorum.onRefused(A, Problem.OBJECT_DELETED);
        sendToFallbacks(quorum);
        quorum.onFailed(B, new RuntimeException("gone"));
        sendToFallbacks(quorum);

        assertThat(problem(quorum)).isEqualTo(Problem.OBJECT_DELETED);
    }

    private WriteQuorum begin(int required, List<NodeId> targets, NodeId... fallbacks) {
        WriteQuorum quorum = new WriteQuorum(required, targets, List.of(fallbacks));
        sent.addAll(targets);
        sendToFallbacks(quorum);
        return quorum;
    }

    private void sendToFallbacks(WriteQuorum quorum) {
        for (Optional<NodeId> node = quorum.nextFallback(); node.isPresent(); node = quorum.nextFallback()) {
            sent.add(node.get());
        }
    }

    private static Problem problem(WriteQuorum quorum) {
        assertThat(quorum.acknowledged()).isCompletedExceptionally();
        try {
            quorum.acknowledged().get();
        } catch (ExecutionException e) {
            return ((ProblemException) e.getCause()).problem();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        throw new IllegalStateException("it did not fail");
    }

    private static NodeId node(int number) {
        return new NodeId(new UUID(number, 0));
    }
}
