package apidrive.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import apidrive.testing.Rounds;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Simulated networks with failures of every kind. The seed of a network decides all that happens in it, and the seeds
 * are the same in every build. {@code -Dapidrive-test.seed=N} sets the first seed. {@code Simulate replay N} prints
 * what happens with seed N.
 */
@Timeout(value = 2, unit = TimeUnit.HOURS)  // for apidrive-test.thorough
class SimulationIT {
    private static final Logger PRODUCT = Logger.getLogger("apidrive");
    private static final int RUNS = Rounds.of(25, 2_000);
    /** Seeds that once exposed a bug in the product or in the oracle. They run without objects. */
    private static final long[] ONCE_FAILED = {1_635, 2_573, 7_513, 11_754, 30_385, 50_563, 60_351, 60_939, 61_976,
            62_967, 63_390,
        63_985, 72_451, 77_955, 79_374, 300_348, 300_685, 310_567, 619_560, 1_000_692, 1_001_084,
        52_281_088_738_308L};
    private static final long[] ONCE_FAILED_WITH_OBJECTS = {1_004_731, 1_005_967, 1_007_379, 1_011_867};
    private static Level before;

    @BeforeAll
    static void disableLogging() {
        before = PRODUCT.getLevel();
        PRODUCT.setLevel(Level.OFF);
    }

    @AfterAll
    static void restoreLogging() {
        PRODUCT.setLevel(before);
    }

    @Test
    void invariants_hold_under_node_disk_clock_and_network_faults() {
        long first = Long.getLong("apidrive-test.seed", 618_033);
        System.out.println("simulated networks from seed " + first);
        List<String> failures = new ArrayList<>();
        Simulate.Tally tally = Simulate.run(RUNS, first, outcome -> failures.add(Simulate.describe(outcome)),
                System.out::println);

        assertThat(failures).as("replay each with apidrive.cluster.replication.Simulate replay SEED")
                .hasSize(tally.failed()).isEmpty();
        List.of("objects kept", "objects deleted").forEach(what ->
                assertThat(tally.counts().getOrDefault(what, 0)).as(what + ", and therefore checked")
                .isGreaterThan(RUNS));
    }

    @Thorough
    @Test
    void invariants_hold_for_seeds_that_once_failed() {
        assertThat(Stream.concat(LongStream.of(ONCE_FAILED).mapToObj(seed -> Simulation.run(seed, false, null)),
                LongStream.of(ONCE_FAILED_WITH_OBJECTS).mapToObj(seed -> Simulation.run(seed, true, null)))
                .filter(outcome -> outcome.failure().isPresent()).map(Simulate::describe)).isEmpty();
    }

    @Test
    void the_same_seed_gives_the_same_run() {
        for (long seed = 1; seed <= Rounds.of(2, 5); seed++) {
            assertThat(Simulation.run(seed, null).hash()).isEqualTo(Simulation.run(seed, _ -> { }).hash());
        }
    }
}
