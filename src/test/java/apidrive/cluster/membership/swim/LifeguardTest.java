package apidrive.cluster.membership.swim;

import static org.assertj.core.api.Assertions.assertThat;

import apidrive.cluster.membership.SimKeys;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.Test;

/** The Lifeguard mechanisms that stop a slow node from declaring healthy peers dead. */
class LifeguardTest {
    private static final NodeId[] IDS = {SimKeys.get(0).id(), SimKeys.get(1).id(), SimKeys.get(2).id(),
        SimKeys.get(3).id(), SimKeys.get(4).id()};

    @Test
    void each_new_accuser_shortens_the_suspicion_timeout() {
        Suspicion suspicion = new Suspicion(IDS[0], 1_000, 100, 600, 3);
        assertThat(suspicion.deadline()).isEqualTo(1_600);
        assertThat(suspicion.confirm(IDS[0])).isFalse();
        assertThat(suspicion.deadline()).isEqualTo(1_600);

        assertThat(suspicion.confirm(IDS[1])).isTrue();
        assertThat(suspicion.deadline()).isEqualTo(1_350);
        assertThat(suspicion.confirm(IDS[2])).isTrue();
        assertThat(suspicion.confirm(IDS[3])).isTrue();
        assertThat(suspicion.deadline()).isEqualTo(1_100);
        assertThat(suspicion.confirm(IDS[4])).isFalse();
    }

    @Test
    void tiny_networks_use_the_minimum_suspicion_timeout() {
        assertThat(new Suspicion(IDS[0], 1_000, 100, 600, 0).deadline()).isEqualTo(1_100);
        assertThat(new Suspicion(IDS[0], 1_000, 100, 600, -1).deadline()).isEqualTo(1_100);
    }

    @Test
    void the_health_score_scales_intervals_within_its_limits() {
        LocalHealth health = new LocalHealth();
        assertThat(health.scale(10)).isEqualTo(10);
        health.improve();
        health.worsen(3);
        assertThat(health.scale(10)).isEqualTo(40);
        health.worsen(100);
        assertThat(health.score()).isEqualTo(8);
        health.improve();
        assertThat(health.score()).isEqualTo(7);
    }

    @Test
    void time_skips_pauses_and_never_goes_back() {
        MonotonicTime elapsed = new MonotonicTime(5_000, 100);
        assertThat(elapsed.advance(5_060)).isEqualTo(60);
        assertThat(elapsed.advance(900_000)).isEqualTo(160);
        assertThat(elapsed.advance(-900_000)).isEqualTo(160);
        assertThat(elapsed.advance(-899_990)).isEqualTo(170);
        assertThat(elapsed.now()).isEqualTo(170);
    }
}
