package apidrive.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import apidrive.testing.Rounds;
import org.junit.jupiter.api.Test;

/** Simulates small networks, each with its own seed; {@code -Dapidrive-test.seed=N} replays one. */
class RandomRunsTest {
    private static final int RUNS = Rounds.of(10, 200);

    @Test
    void the_network_converges_after_random_failures() {
        Long replayed = Long.getLong("apidrive-test.seed");
        long first = replayed != null ? replayed : 1;
        long last = replayed != null ? replayed : RUNS;
        for (long seed = first; seed <= last; seed++) {
            assertThat(new RandomRun(seed).run()).as("seed %d", seed).isEmpty();
        }
    }
}
