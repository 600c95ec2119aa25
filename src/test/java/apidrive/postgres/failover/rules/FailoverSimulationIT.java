package apidrive.postgres.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

import apidrive.postgres.failover.rules.Simulation.Outcome;
import apidrive.testing.Rounds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The real supervisor in simulated histories, which must do no {@link Harm}. The seeds are the same in every build;
 * {@code -Dapidrive-test.seed=N} sets the first. A failure prints the history.
 */
@Timeout(value = 2, unit = TimeUnit.HOURS)  // for apidrive-test.thorough
class FailoverSimulationIT {
    private static final int HISTORIES = Rounds.of(2_000, 200_000);
    private static final int MAX_SEARCH = 10_000;

    @Test
    void no_history_loses_a_commit_or_fails_to_recover() {
        long first = Long.getLong("apidrive-test.seed", 0);
        Map<String, Integer> counts = new TreeMap<>();
        for (long seed = first; seed < first + HISTORIES; seed++) {
            Outcome outcome = Simulation.run(seed, null, null);
            assertThat(outcome.harm()).as(() -> String.join("\n", trace(outcome.seed()))).isEmpty();
            outcome.counts().forEach((event, count) -> counts.merge(event, count, Integer::sum));
        }

        assertThat(counts).containsKeys("epoch closed by FAILURE", "epoch closed by RESTART", "epoch closed by SWITCH",
                "epoch closed by STOP", "epoch closed by DRAIN", "voter removed", "last standby removed",
                "bearable loss", "unbearable loss", "epoch closed by DAMAGE", "damaged copy cloned again");
    }

    @ParameterizedTest
    @EnumSource(Rule.class)
    void some_history_does_harm_without_the_rule(Rule rule) {
        Optional<String> harm = LongStream.range(0, MAX_SEARCH)
                .mapToObj(seed -> Simulation.run(seed, rule, null).harm()).flatMap(Optional::stream).findFirst();

        assertThat(harm).get().asString().startsWith(rule.prevents.name());
    }

    @Test
    void the_same_seed_gives_the_same_history() {
        for (long seed = 0; seed < 10; seed++) {
            assertThat(trace(seed)).isEqualTo(trace(seed));
        }
    }

    private static List<String> trace(long seed) {
        List<String> lines = new ArrayList<>(List.of("seed " + seed));
        Simulation.run(seed, null, lines::add);
        return lines;
    }
}
