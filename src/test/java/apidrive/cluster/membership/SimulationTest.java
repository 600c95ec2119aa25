package apidrive.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.swim.SwimSettings;
import apidrive.testing.Rounds;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the guarantees of the whole network in simulated time. Each run's seed is in its name or body. */
class SimulationTest {
    private static final SwimSettings SETTINGS = SwimSettings.DEFAULT;

    @ParameterizedTest(name = "{0} nodes, seed {1}")
    @CsvSource({"10, 1", "10, 2", "10, 3", "10, 4", "10, 5", "100, 1", "100, 2", "100, 3"})
    void all_nodes_detect_a_crash_in_logarithmic_time(int size, long seed) {
        SimNetwork network = SimNetwork.converged(size, seed, SETTINGS);
        network.run(3);
        SimNode victim = network.nodes.get(size / 2);
        victim.crash(true);

        double allowed = 3 * Math.log(size) / Math.log(2);
        assertThat(network.until(() -> network.allSee(victim, ObservedState.DEAD), 2 * allowed)).isLessThan(allowed);
    }

    @Thorough
    @Test
    void a_thousand_nodes_detect_a_crash_in_logarithmic_time() {
        all_nodes_detect_a_crash_in_logarithmic_time(1_000, 1);
    }

    @Test
    void five_percent_loss_causes_almost_no_false_deaths() {
        SimNetwork network = SimNetwork.converged(100, 1, SETTINGS);
        AtomicInteger falseDeaths = countDeaths(network.nodes);
        AtomicInteger suspicions = new AtomicInteger();
        network.loss = 0.05;
        for (int period = 0; period < 200; period++) {
            network.run(1);
            network.nodes.forEach(node -> suspicions.addAndGet(node.table.count(ObservedState.SUSPECT)));
        }

        long probes = network.nodes.stream().mapToLong(node -> node.traffic.probes).sum();
        assertThat(probes).isGreaterThan(15_000);
        assertThat(suspicions.get()).as("the loss causes suspicions").isPositive();
        assertThat((double) falseDeaths.get()).isLessThan(probes / 10_000.0);
    }

    @ParameterizedTest(name = "{0} nodes")
    @CsvSource({"10", "100", "300"})
    void an_idle_node_uses_under_two_kilobytes_per_second(int size) {
        SimNetwork network = SimNetwork.converged(size, 1, SETTINGS);
        network.run(5);
        network.nodes.forEach(node -> node.traffic.reset());
        network.run(30);

        double seconds = 30 * SETTINGS.period().toSeconds();
        assertThat(network.nodes).allSatisfy(node ->
                assertThat(node.traffic.bytes / seconds).isBetween(100.0, 2_000.0));
    }

    @Test
    void new_nodes_join_the_whole_network_through_one_url() {
        SimNetwork network = SimNetwork.converged(50, 1, SETTINGS);
        for (int key = 50; key < 60; key++) {
            SimNode joining = network.add(key);
            joining.start(List.of());
            joining.exchangeWith(network.nodes.get(0).url());
        }

        assertThat(network.until(network::isConverged, 60)).isLessThan(20);
    }

    @Test
    void a_split_network_converges_after_it_reconnects() {
        int half = Rounds.of(8, 30);
        SimNetwork network = SimNetwork.converged(2 * half, 1, SETTINGS);
        network.connected = (from, to) -> from.number % 2 == to.number % 2;
        network.run(120);
        assertThat(network.nodes).allSatisfy(node -> assertThat(node.table.count(ObservedState.DEAD)).isEqualTo(half));

        network.connected = (from, to) -> true;
        assertThat(network.until(network::isConverged, 200)).isLessThan(80);
    }

    @Test
    void an_isolated_node_rejoins_after_it_reconnects() {
        SimNetwork network = SimNetwork.converged(30, 1, SETTINGS);
        SimNode alone = network.nodes.get(7);
        network.connected = (from, to) -> (from == alone) == (to == alone);
        network.run(60);
        assertThat(network.allSee(alone, ObservedState.DEAD)).isTrue();

        network.connected = (from, to) -> true;
        assertThat(network.until(network::isConverged, 200)).isLessThan(80);
    }

    @Test
    void a_paused_node_returns_without_declaring_others_dead() {
        SimNetwork network = SimNetwork.converged(30, 1, SETTINGS);
        SimNode stopped = network.nodes.get(7);
        network.run(2.5);
        stopped.pause();
        network.run(120);
        assertThat(network.allSee(stopped, ObservedState.DEAD)).isTrue();

        AtomicInteger falseDeaths = countDeaths(network.nodes);
        stopped.resume();
        assertThat(network.until(network::isConverged, 100)).isLessThan(40);
        assertThat(falseDeaths.get()).isZero();
    }

    @Test
    void clock_jumps_of_days_cause_no_deaths() {
        SimNetwork network = SimNetwork.converged(20, 1, SETTINGS);
        AtomicInteger deaths = countDeaths(network.nodes);
        network.loss = 0.1;  // ensures there is always a suspect whose timeout a jump could cut short
        for (int i = 0; i < 40; i++) {
            network.run(1);
            network.nodes.get(i % 20).clockAhead += (i % 3 - 1) * 86_400_000_000_000L;
        }
        network.loss = 0;
        network.run(20);

        assertThat(deaths.get()).isZero();
        assertThat(network.isConverged()).isTrue();
    }

    @Test
    void a_slow_node_causes_no_false_deaths() {
        SimNetwork network = SimNetwork.converged(20, 1, SETTINGS);
        SimNode slow = network.nodes.get(3);
        AtomicInteger falseDeaths = countDeaths(network.nodes.stream().filter(node -> node != slow).toList(), slow);
        for (int i = 0; i < 100; i++) {
            slow.pause();
            network.run(0.9);
            slow.resume();
            network.run(0.1);
        }

        assertThat(falseDeaths.get()).isZero();
    }

    @Test
    void survivors_detect_the_crash_of_a_third_of_the_network() {
        SimNetwork network = SimNetwork.converged(90, 1, SETTINGS);
        network.run(2);
        List<SimNode> victims = network.nodes.subList(0, 30);
        victims.forEach(victim -> victim.crash(true));

        assertThat(network.until(() -> victims.stream().allMatch(victim -> network.allSee(victim, ObservedState.DEAD)),
                200))
                .isLessThan(60);
        assertThat(network.isConverged()).isTrue();
    }

    @Test
    void a_restored_node_supersedes_its_earlier_announcements() {
        SimNetwork network = SimNetwork.converged(20, 1, SETTINGS);
        SimNode restored = network.nodes.get(5);
        for (int i = 0; i < 5; i++) {
            restored.swim.announce(SimNode.profile(5)
                    .withState(i % 2 == 0 ? AnnouncedState.READ_ONLY : AnnouncedState.ACTIVE));
        }
        long lastSequence = restored.swim.self().sequence();
        network.run(20);
        restored.crash(false);
        network.run(20);
        restored.restartWithoutState();

        assertThat(restored.swim.self().sequence()).isLessThan(lastSequence);
        assertThat(network.until(network::isConverged, 100)).isLessThan(60);
        assertThat(restored.swim.self().sequence()).isGreaterThan(lastSequence);
    }

    @Test
    void a_node_that_left_is_never_declared_dead() {
        SimNetwork network = SimNetwork.converged(20, 1, SETTINGS);
        AtomicInteger deaths = countDeaths(network.nodes);
        SimNode leaving = network.nodes.get(5);
        leaving.swim.announce(SimNode.profile(5).withState(AnnouncedState.LEFT));
        network.run(15);
        leaving.crash(true);
        network.run(60);

        assertThat(deaths.get()).isZero();
        assertThat(network.nodes.stream().filter(SimNode::running)).allSatisfy(node ->
                assertThat(node.table.find(leaving.key.id()).orElseThrow().profile().declared())
                        .isEqualTo(AnnouncedState.LEFT));
    }

    /** Counts how often the observers mark a node dead from now on. */
    private static AtomicInteger countDeaths(List<SimNode> observers) {
        AtomicInteger deaths = new AtomicInteger();
        observers.forEach(node -> node.table.onChange((id, member) -> member
                .filter(changed -> changed.observed() == ObservedState.DEAD)
                .ifPresent(_ -> deaths.incrementAndGet())));
        return deaths;
    }

    /** Counts how often the observers mark a node other than {@code ignored} dead from now on. */
    private static AtomicInteger countDeaths(List<SimNode> observers, SimNode ignored) {
        AtomicInteger deaths = new AtomicInteger();
        observers.forEach(node -> node.table.onChange((id, member) -> member
                .filter(changed -> changed.observed() == ObservedState.DEAD && !id.equals(ignored.key.id()))
                .ifPresent(_ -> deaths.incrementAndGet())));
        return deaths;
    }
}
