package apidrive.cluster.membership.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import apidrive.cluster.membership.MemberGenerator;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProbeOrderTest {
    private final MemberTable table = new MemberTable(Duration.ofMinutes(10), Duration.ofDays(7));
    private final MemberGenerator generator = new MemberGenerator(1);

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5, 16, 17, 100, 1_000})
    void probes_each_peer_once_per_round(int size) {
        NodeId self = fill(size).get(0);
        ProbeOrder order = new ProbeOrder(table, new SplittableRandom(1));
        for (int round = 0; round < 3; round++) {
            assertThat(draw(order, self, size - 1)).doesNotHaveDuplicates().doesNotContain(self);
        }
    }

    @Test
    void the_order_differs_between_rounds_and_nodes() {
        List<NodeId> ids = fill(50);
        ProbeOrder order = new ProbeOrder(table, new SplittableRandom(1));
        List<NodeId> first = draw(order, ids.get(0), 49);

        assertThat(draw(order, ids.get(0), 49)).isNotEqualTo(first);
        assertThat(draw(new ProbeOrder(table, new SplittableRandom(2)), ids.get(0), 49)).isNotEqualTo(first);
    }

    @Test
    void skips_dead_members_even_if_none_remain() {
        List<NodeId> ids = fill(3);
        ProbeOrder order = new ProbeOrder(table, new SplittableRandom(1));
        table.observe(ids.get(1), ObservedState.DEAD);
        assertThat(draw(order, ids.get(0), 4)).containsOnly(ids.get(2));

        table.observe(ids.get(2), ObservedState.DEAD);
        assertThat(order.next(ids.get(0))).isEmpty();
    }

    @Test
    void probes_a_new_member_within_two_rounds() {
        NodeId self = fill(40).get(0);
        ProbeOrder order = new ProbeOrder(table, new SplittableRandom(1));
        draw(order, self, 20);
        NodeId newcomer = fill(60).get(59);

        assertThat(draw(order, self, 40 + 100)).contains(newcomer);
    }

    private List<NodeId> fill(int members) {
        List<NodeId> ids = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            Announcement announcement = generator.next();
            table.putAlive(announcement);
            ids.add(announcement.id());
        }
        return ids;
    }

    private static List<NodeId> draw(ProbeOrder order, NodeId self, int count) {
        List<NodeId> drawn = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            drawn.add(order.next(self).orElseThrow());
        }
        return drawn;
    }
}
