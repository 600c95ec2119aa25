package apidrive.cluster.membership.swim;

import static org.assertj.core.api.Assertions.assertThat;

import apidrive.cluster.membership.MemberGenerator;
import apidrive.cluster.membership.SimKeys;
import apidrive.cluster.membership.SimNode;
import apidrive.cluster.membership.member.Announcement;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.Test;

class RumoursTest {
    private static final NodeId BY = SimKeys.get(9).id();
    private final Rumours rumours = new Rumours();

    @Test
    void prefers_the_least_sent_then_the_newest_rumours() {
        Rumour old = suspected(0);
        Rumour middle = suspected(1);
        rumours.add(old);
        rumours.add(middle);
        int one = MessageCodec.size(old);

        assertThat(rumours.select(one, 5)).containsExactly(middle);
        assertThat(rumours.select(one, 5)).containsExactly(old);
        Rumour young = suspected(2);
        rumours.add(young);
        assertThat(rumours.select(3 * one, 5)).containsExactly(young, middle, old);
    }

    @Test
    void drops_a_rumour_after_its_retransmission_limit() {
        rumours.add(suspected(0));
        for (int i = 0; i < 4; i++) {
            assertThat(rumours.select(1_000, 4)).hasSize(1);
        }
        assertThat(rumours.select(1_000, 4)).isEmpty();
        assertThat(rumours.size()).isZero();
    }

    @Test
    void never_exceeds_the_byte_limit() {
        for (int key = 0; key < 8; key++) {
            rumours.add(key % 2 == 0 ? suspected(key) : new Rumour.Announced(Announcement.sign(SimKeys.get(key), "net",
                    SimNode.profile(key), 1)));
        }
        for (int bytes = 0; bytes < 600; bytes += 7) {
            assertThat(rumours.select(bytes, 1_000).stream().mapToInt(MessageCodec::size).sum())
                    .isLessThanOrEqualTo(bytes);
        }
    }

    @Test
    void replaces_an_older_rumour_about_the_same_node() {
        rumours.add(suspected(0));
        Rumour newer = new Rumour.Died(SimKeys.get(0).id(), 1, BY);
        rumours.add(newer);

        assertThat(rumours.select(1_000, 5)).containsExactly(newer);
    }

    @Test
    void a_flood_evicts_the_most_sent_rumours() {
        rumours.add(suspected(0));
        rumours.select(1_000, 5);
        MemberGenerator generator = new MemberGenerator(1);
        for (int i = 0; i < 5_000; i++) {
            rumours.add(new Rumour.Died(generator.next().id(), 1, BY));
        }

        assertThat(rumours.size()).isEqualTo(4_096);
        assertThat(rumours.select(1 << 20, 5)).doesNotContain(suspected(0));
    }

    private static Rumour suspected(int key) {
        return new Rumour.Suspected(SimKeys.get(key).id(), 1, BY);
    }
}
