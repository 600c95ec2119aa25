package apidrive.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.InstantSource;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import org.junit.jupiter.api.Test;

class ReplayGuardTest {
    private final ReplayGuard calls = new ReplayGuard(InstantSource.system());

    @Test
    void accepts_a_call_only_once_and_within_30_seconds() {
        long time = calls.acceptedTime();

        assertThat(calls.isNew(time, 1)).isTrue();
        assertThat(calls.isNew(time, 1)).isFalse();
        assertThat(calls.isNew(time, 2)).isTrue();
        assertThat(calls.isNew(time + 60_000, 3)).isFalse();
        assertThat(calls.isNew(time - 1, 4)).as("it may have been answered before the start").isFalse();
    }

    @Test
    void refuses_calls_when_too_many_are_remembered() {
        long time = calls.acceptedTime();
        for (int i = 0; i < 500_000; i++) {
            assertThat(calls.isNew(time, i)).isTrue();
        }

        assertThatThrownBy(() -> calls.isNew(time, -1)).isInstanceOfSatisfying(ProblemException.class,
                refused -> assertThat(refused.problem()).isEqualTo(Problem.BUSY));
    }
}
