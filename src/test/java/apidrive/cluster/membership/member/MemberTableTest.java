package apidrive.cluster.membership.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

import apidrive.cluster.membership.MemberGenerator;
import apidrive.cluster.membership.MemberScale;
import apidrive.cluster.membership.SimKeys;
import apidrive.cluster.membership.SimNode;
import apidrive.common.wire.NodeId;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;

class MemberTableTest {
    private static final Duration HEAL = Duration.ofMinutes(10);
    private static final Duration FORGET = Duration.ofDays(7);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final NodeId A = SimKeys.get(0).id();

    private final MemberTable table = new MemberTable(HEAL, FORGET);

    @Test
    void finds_an_announced_member() {
        table.putAlive(announcement(0, 5));

        Member member = table.find(A).orElseThrow();
        assertThat(member.announcement()).isEqualTo(announcement(0, 5));
        assertThat(member.observed()).isEqualTo(ObservedState.ALIVE);
        assertThat(member.placed()).isTrue();
        assertThat(table.find(SimKeys.get(1).id())).isEmpty();
    }

    @Test
    void the_higher_sequence_wins_in_any_order() {
        assertThat(table.putAlive(announcement(0, 5))).isTrue();
        assertThat(table.putAlive(announcement(0, 5))).isFalse();
        assertThat(table.putAlive(announcement(0, 4))).isFalse();
        assertThat(table.putAlive(announcement(0, 6))).isTrue();

        assertThat(table.sequence(A)).isEqualTo(6);
        assertThat(table.size()).isEqualTo(1);
    }

    @Test
    void measures_ages_with_its_own_clock() {
        table.putAlive(announcement(0, 1));
        advanceTo(Duration.ofSeconds(90));
        table.recordLoad(A, new LoadReport(17, 0.5f, 0, true));
        advanceTo(Duration.ofSeconds(100));

        Member member = table.find(A).orElseThrow();
        assertThat(member.since()).isEqualTo(Duration.ofSeconds(100));
        assertThat(member.heard()).contains(Duration.ofSeconds(10));
        assertThat(member.loadReport()).contains(new LoadReport(17, 0.5f, 0, true));
    }

    @Test
    void sums_the_under_replicated_chunks_that_reachable_nodes_report() {
        for (int i = 0; i < 3; i++) {
            table.putAlive(announcement(i, 1));
            table.recordLoad(SimKeys.get(i).id(), new LoadReport(0, 0, 1.5f, false));
        }
        assertThat(table.lacking()).isEqualTo(4.5);

        assertThat(table.allReportedSinceDeath(SECOND)).isTrue();

        table.observe(A, ObservedState.DEAD);
        assertThat(table.lacking()).isEqualTo(3);
        assertThat(table.allReportedSinceDeath(SECOND)).isFalse();

        advanceTo(SECOND);
        table.recordLoad(SimKeys.get(1).id(), new LoadReport(0, 0, 2, false));
        assertThat(table.allReportedSinceDeath(SECOND)).as("one of two").isFalse();
        table.recordLoad(SimKeys.get(2).id(), new LoadReport(0, 0, 2, false));
        assertThat(table.allReportedSinceDeath(SECOND)).isTrue();
    }

    @Test
    void forgets_a_dead_member_when_another_answers_at_its_url() {
        NodeId self = SimKeys.get(1).id();
        table.putAlive(announcement(0, 1));
        table.putAlive(announcement(1, 1));
        table.observe(A, ObservedState.DEAD);
        table.putAlive(announcement(2, 1));
        table.recordLoad(SimKeys.get(2).id(), new LoadReport(0, 0, 0, false));
        table.putAlive(Announcement.sign(SimKeys.get(2), "net", SimNode.profile(0), 2));
        table.forgetReplaced(self);
        assertThat(table.find(A)).as("after a mere announcement").isPresent();

        table.recordLoad(SimKeys.get(2).id(), new LoadReport(0, 0, 0, false));
        table.forgetReplaced(self);
        assertThat(table.find(A)).isEmpty();

        table.putAlive(Announcement.sign(SimKeys.get(0), "net", SimNode.profile(3), 2));
        assertThat(table.find(A).orElseThrow().placed()).as("after it returned at another URL").isTrue();
    }

    @Test
    void forgets_the_dead_member_at_its_own_url() {
        table.putAlive(announcement(0, 1));
        table.observe(A, ObservedState.DEAD);
        table.putAlive(Announcement.sign(SimKeys.get(1), "net", SimNode.profile(0), 1));

        table.forgetReplaced(SimKeys.get(1).id());

        assertThat(table.find(A)).isEmpty();
    }

    @Test
    void dead_members_leave_the_placement_after_the_heal_delay() {
        table.putAlive(announcement(0, 1));
        long version = table.version();
        table.observe(A, ObservedState.SUSPECT);
        table.observe(A, ObservedState.DEAD);
        assertThat(table.untilReplaced()).contains(HEAL);
        advanceTo(HEAL);
        assertThat(table.untilReplaced()).contains(Duration.ZERO);
        assertThat(table.find(A).orElseThrow().placed()).isTrue();
        assertThat(table.version()).isEqualTo(version);

        advanceTo(HEAL.plusSeconds(1));
        assertThat(table.find(A).orElseThrow().placed()).isFalse();
        assertThat(table.untilReplaced()).isEmpty();
        assertThat(table.version()).isGreaterThan(version);

        version = table.version();
        table.putAlive(announcement(0, 2));
        assertThat(table.find(A).orElseThrow().placed()).isTrue();
        assertThat(table.version()).isGreaterThan(version);
    }

    @Test
    void places_only_active_members_with_a_weight() {
        for (AnnouncedState declared
                : List.of(AnnouncedState.READ_ONLY, AnnouncedState.DRAINING, AnnouncedState.LEFT)) {
            MemberTable one = new MemberTable(HEAL, FORGET);
            one.putAlive(announcement(0, 1));
            long version = one.version();
            one.putAlive(Announcement.sign(SimKeys.get(0), "net", SimNode.profile(0).withState(declared), 2));

            assertThat(one.find(A).orElseThrow().placed()).as("%s", declared).isFalse();
            assertThat(one.version()).isGreaterThan(version);
        }
        Profile profile = SimNode.profile(1);
        table.putAlive(Announcement.sign(SimKeys.get(1), "net", new Profile(profile.url(), "", "", 9, 0, false,
                AnnouncedState.ACTIVE, ""), 1));
        assertThat(table.find(SimKeys.get(1).id()).orElseThrow().placed()).isFalse();
    }

    @Test
    void a_refutation_does_not_change_the_placement() {
        table.putAlive(announcement(0, 1));
        long version = table.version();
        long revision = table.revision();
        table.putAlive(announcement(0, 2));

        assertThat(table.version()).isEqualTo(version);
        assertThat(table.revision()).isGreaterThan(revision);
    }

    @Test
    void only_a_higher_sequence_revives_a_forgotten_member() {
        table.putAlive(announcement(0, 3));
        table.observe(A, ObservedState.DEAD);
        advanceTo(FORGET.plusSeconds(1));

        assertThat(table.find(A)).isEmpty();
        assertThat(table.size()).isZero();
        assertThat(table.page(NodeId.LOWEST, 10)).isEmpty();
        assertThat(table.putAlive(announcement(0, 3))).isFalse();
        assertThat(table.putAlive(announcement(0, 4))).isTrue();
        assertThat(table.find(A)).isPresent();
    }

    @Test
    void eventually_drops_forgotten_members() {
        List<String> changes = new ArrayList<>();
        table.onChange((id, member) -> changes.add(member.map(m -> m.observed().name()).orElse("none")));
        table.putAlive(announcement(0, 3));
        table.observe(A, ObservedState.DEAD);
        assertThat(table.forget(A)).isTrue();
        assertThat(table.forget(A)).isFalse();
        advanceTo(FORGET.plusSeconds(1));

        assertThat(changes).containsExactly("ALIVE", "DEAD", "FORGOTTEN", "none");
        assertThat(table.putAlive(announcement(0, 1))).isTrue();
    }

    @Test
    void only_dead_or_departed_members_can_be_forgotten_manually() {
        table.putAlive(announcement(0, 1));
        table.putAlive(Announcement.sign(SimKeys.get(1), "net", SimNode.profile(1).withState(AnnouncedState.LEFT),
                1));

        assertThat(table.forget(A)).isFalse();
        assertThat(table.forget(SimKeys.get(2).id())).isFalse();
        assertThat(table.forget(SimKeys.get(1).id())).isTrue();
        assertThat(table.size()).isEqualTo(1);
    }

    @Test
    void restored_members_retain_the_age_of_their_state() {
        table.restore(announcement(0, 1).toBytes(), ObservedState.DEAD, HEAL.minusSeconds(1));
        table.restore(announcement(1, 1).toBytes(), ObservedState.SUSPECT, Duration.ZERO);
        assertThat(table.find(A).orElseThrow().placed()).isTrue();
        advanceTo(Duration.ofSeconds(2));

        assertThat(table.find(A).orElseThrow().placed()).isFalse();
        assertThat(table.find(SimKeys.get(1).id()).orElseThrow().observed()).isEqualTo(ObservedState.ALIVE);
    }

    @Test
    void agrees_with_a_sorted_map_after_thousands_of_changes() {
        SplittableRandom random = new SplittableRandom(1);
        MemberGenerator generator = new MemberGenerator(1);
        TreeMap<NodeId, ObservedState> model = new TreeMap<>();
        Map<NodeId, Announcement> announcements = new HashMap<>();
        List<NodeId> ids = new ArrayList<>();
        for (int i = 0; i < 6_000; i++) {
            if (ids.isEmpty() || random.nextInt(3) > 0) {
                Announcement announcement = generator.next();
                table.putAlive(announcement);
                ids.add(announcement.id());
                announcements.put(announcement.id(), announcement);
                model.put(announcement.id(), ObservedState.ALIVE);
            } else {
                NodeId id = ids.get(random.nextInt(ids.size()));
                ObservedState next = ObservedState.values()[random.nextInt(3)];
                table.observe(id, next);
                model.put(id, next);
            }
        }

        List<NodeId> listed = new ArrayList<>();
        for (List<Member> page = table.page(NodeId.LOWEST, 77); !page.isEmpty();
                page = table.page(listed.getLast(), 77)) {
            page.forEach(member -> listed.add(member.id()));
        }
        assertThat(listed).containsExactlyElementsOf(model.keySet());
        assertThat(model).allSatisfy((id, observed) -> {
            assertThat(table.find(id).map(Member::observed)).contains(observed);
            assertThat(table.find(id).map(Member::announcement)).contains(announcements.get(id));
        });
        for (ObservedState observed : ObservedState.values()) {
            assertThat((long) table.count(observed))
                    .isEqualTo(model.values().stream().filter(observed::equals).count());
        }
    }

    @Test
    void reuses_slots_without_mixing_up_ids() {
        MemberGenerator generator = new MemberGenerator(2);
        for (int round = 0; round < 5; round++) {
            List<NodeId> ids = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                Announcement announcement = generator.next();
                table.put(announcement, ObservedState.DEAD, FORGET);
                ids.add(announcement.id());
            }
            assertThat(ids).allSatisfy(id -> assertThat(table.find(id)).isPresent());
            ids.forEach(table::forget);
            advanceTo(FORGET.multipliedBy(2 * round + 2));
            assertThat(ids).allSatisfy(id -> assertThat(table.sequence(id)).isEqualTo(-1));
        }
        assertThat(table.slots()).isEqualTo(500);
    }

    @Test
    void digests_do_not_depend_on_the_order_of_changes() {
        MemberTable other = new MemberTable(HEAL, FORGET);
        for (int key = 0; key < 5; key++) {
            table.putAlive(announcement(key, 1));
            other.putAlive(announcement(4 - key, 1));
        }
        assertThat(table.digests()).isEqualTo(other.digests());

        table.observe(A, ObservedState.DEAD);
        assertThat(table.digests()).isNotEqualTo(other.digests());
        other.observe(A, ObservedState.SUSPECT);
        other.observe(A, ObservedState.DEAD);
        assertThat(table.digests()).isEqualTo(other.digests());

        table.forget(A);
        other.forget(A);
        assertThat(table.digests()).isEqualTo(other.digests());
    }

    @Thorough
    @Test
    void a_member_costs_under_300_heap_and_120_transfer_bytes() {
        long before = MemberScale.heap();
        MemberScale.fill(table, 100_000, 1);

        assertThat(MemberScale.heap() - before).isLessThan(300 * 100_000L);
        assertThat(MemberScale.transfer(table)).isLessThan(120 * 100_000L);
    }

    private void advanceTo(Duration duration) {
        table.advance(duration.toNanos());
        table.sweep();
    }

    private static Announcement announcement(int key, long sequence) {
        return Announcement.sign(SimKeys.get(key), "net", SimNode.profile(key), sequence);
    }
}
