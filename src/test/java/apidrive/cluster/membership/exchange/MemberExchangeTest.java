package apidrive.cluster.membership.exchange;

import static apidrive.cluster.membership.swim.SingleNode.announcement;
import static apidrive.cluster.membership.swim.SingleNode.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import apidrive.cluster.membership.MemberGenerator;
import apidrive.cluster.membership.MemberScale;
import apidrive.cluster.membership.SimKeys;
import apidrive.cluster.membership.SimNetwork;
import apidrive.cluster.membership.SimNode;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.Packer;
import apidrive.cluster.membership.member.RejectionReason;
import apidrive.cluster.membership.swim.Call;
import apidrive.cluster.membership.swim.MessageCodec;
import apidrive.cluster.membership.swim.Rumour;
import apidrive.cluster.membership.swim.SingleNode;
import apidrive.cluster.membership.swim.SwimSettings;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import org.junit.jupiter.api.Test;

class MemberExchangeTest {
    private static final Duration HEAL = Duration.ofMinutes(10);
    private static final Duration FORGET = Duration.ofDays(7);

    @Test
    void equal_lists_cost_one_small_call() {
        SingleNode a = new SingleNode(0, 1, 2, 3);
        SingleNode b = new SingleNode(1, 0, 2, 3);

        assertThat(a.exchangeWith(b)).isLessThan(400);
        assertThat(a.exchange.begin().partner()).isEmpty();
    }

    @Test
    void a_new_node_learns_all_members_and_becomes_known() {
        SingleNode newcomer = new SingleNode(0);
        int[] known = IntStream.range(2, 80).toArray();
        SingleNode host = new SingleNode(1, known);
        newcomer.exchangeWith(host);

        assertThat(newcomer.table.size()).isEqualTo(80);
        assertThat(host.sees(0)).isEqualTo(ObservedState.ALIVE);
        assertThat(newcomer.table.digests()).isEqualTo(host.table.digests());
    }

    @Test
    void each_side_receives_the_newer_entries() {
        SingleNode a = new SingleNode(0, 1, 2, 3, 4);
        SingleNode b = new SingleNode(1, 0, 2, 3, 5);
        a.table.putAlive(announcement(2, 7));
        b.table.putAlive(announcement(3, 8));
        a.exchangeWith(b);

        for (SingleNode node : List.of(a, b)) {
            assertThat(node.table.sequence(id(2))).isEqualTo(7);
            assertThat(node.table.sequence(id(3))).isEqualTo(8);
            assertThat(node.table.size()).isEqualTo(6);
        }
        assertThat(a.receivePing(1).rumours()).contains(new Rumour.Announced(announcement(3, 8)));
    }

    @Test
    void probes_a_member_that_a_peer_lists_as_dead() {
        SingleNode a = new SingleNode(0, 1, 2, 3, 4, 5, 6, 7, 8);
        SingleNode b = new SingleNode(1, 0, 2, 3, 4, 5, 6, 7, 8);
        b.table.observe(id(5), ObservedState.DEAD);
        a.exchangeWith(b);

        assertThat(a.sees(5)).isEqualTo(ObservedState.ALIVE);
        Call first = a.nextCalls().get(0);
        assertThat(first.to()).isEqualTo(id(5));
        assertThat(MessageCodec.decode(first.body()).rumours().get(0))
                .isEqualTo(new Rumour.Died(id(5), 1, a.key.id()));
    }

    @Test
    void a_node_listed_as_dead_refutes_it() {
        SingleNode a = new SingleNode(0, 1);
        SingleNode b = new SingleNode(1, 0);
        b.table.observe(id(0), ObservedState.DEAD);
        a.exchangeWith(b);
        assertThat(a.self().sequence()).isEqualTo(2);

        a.exchangeWith(b);
        assertThat(b.sees(0)).isEqualTo(ObservedState.ALIVE);
    }

    @Test
    void a_new_node_learns_how_long_members_have_been_dead() {
        SingleNode host = new SingleNode(1);
        host.table.put(announcement(2, 1), ObservedState.DEAD, HEAL.plusMinutes(1));
        SingleNode newcomer = new SingleNode(0);
        newcomer.exchangeWith(host);

        Member dead = newcomer.table.find(id(2)).orElseThrow();
        assertThat(dead.observed()).isEqualTo(ObservedState.DEAD);
        assertThat(dead.since()).isGreaterThan(HEAL);
        assertThat(dead.placed()).isFalse();
    }

    @Test
    void peers_forget_a_forgotten_member_after_the_heal_delay() {
        SingleNode a = new SingleNode(0, 1, 2);
        SingleNode b = new SingleNode(1, 0, 2);
        for (SingleNode node : List.of(a, b)) {
            node.table.observe(id(2), ObservedState.DEAD);
        }
        a.table.forget(id(2));
        a.exchangeWith(b);
        assertThat(b.table.find(id(2))).as("still in the placement").isPresent();

        b.table.advance(HEAL.plusMinutes(1).toNanos());
        b.table.sweep();
        b.exchangeWith(a);
        assertThat(b.table.find(id(2))).isEmpty();
        assertThat(a.table.find(id(2))).isEmpty();
        assertThat(a.exchangeWith(b)).isLessThan(400);
    }

    @Test
    void repairs_few_differences_in_a_large_list_cheaply() {
        SingleNode a = new SingleNode(0, 1);
        SingleNode b = new SingleNode(1, 0);
        MemberGenerator generator = new MemberGenerator(1);
        for (int i = 0; i < 20_000; i++) {
            Announcement announcement = generator.next();
            a.table.putAlive(announcement);
            b.table.putAlive(announcement);
        }
        for (int key = 2; key < 8; key++) {
            (key % 2 == 0 ? a : b).table.putAlive(announcement(key, 1));
        }
        long bytes = a.exchangeWith(b);

        assertThat(bytes).isLessThan(60_000);
        assertThat(a.table.digests()).isEqualTo(b.table.digests());
    }

    @Test
    void repairs_large_differences_over_several_exchanges() {
        SimNetwork unsigned = new SimNetwork(1, SwimSettings.DEFAULT);
        MemberTable left = new MemberTable(HEAL, FORGET);
        MemberTable right = new MemberTable(HEAL, FORGET);
        MemberScale.fill(left, 12_000, 1);
        MemberScale.fill(right, 12_000, 2);
        MemberExchange a = MemberScale.exchange(unsigned, left, 0);
        MemberExchange b = MemberScale.exchange(unsigned, right, 1);
        int conversations = 0;
        while (!Arrays.equals(left.digests(), right.digests()) && conversations++ < 60) {
            MemberListComparison conversation = (conversations % 2 == 0 ? a : b).begin();
            MemberExchange other = conversations % 2 == 0 ? b : a;
            for (Optional<byte[]> request = conversation.request(); request.isPresent();
                    request = conversation.request()) {
                byte[] answer = other.answer(request.get(), 0);
                assertThat(Math.max(request.get().length, answer.length))
                        .isLessThanOrEqualTo(ExchangeFormat.MAX_BYTES);
                conversation.receive(answer, 0);
            }
        }

        assertThat(left.size()).isEqualTo(24_002).isEqualTo(right.size());
    }

    @Test
    void rejects_entries_not_signed_for_this_network() {
        SingleNode host = new SingleNode(1);
        host.table.putAlive(Announcement.sign(SimKeys.get(2), "other", SimNode.profile(2), 1));
        host.table.putAlive(new MemberGenerator(1).next());
        SingleNode newcomer = new SingleNode(0);
        newcomer.exchangeWith(host);

        assertThat(newcomer.table.size()).isEqualTo(2);
        assertThat(newcomer.rejections.of(RejectionReason.WRONG_SIGNATURE)).isEqualTo(2);
    }

    @Test
    void rejects_a_node_of_another_network() {
        SingleNode host = new SingleNode(1, 2, 3);
        byte[] greeting = ExchangeFormat.newRequest(ExchangeFormat.GREET)
                .putBytes(Announcement.sign(SimKeys.get(0), "other",
                SimNode.profile(0), 1).toBytes()).putCount(1).put64(0).toBytes();

        assertThatThrownBy(() -> host.exchange.answer(greeting, 0)).isInstanceOfSatisfying(ProblemException.class,
                e -> assertThat(e.problem()).isEqualTo(Problem.FORBIDDEN));
        assertThat(host.table.size()).isEqualTo(3);
        assertThat(host.rejections.of(RejectionReason.WRONG_SIGNATURE)).isEqualTo(1);
    }

    @Test
    void both_sides_survive_corrupt_messages() {
        List<byte[]> bodies = new ArrayList<>();
        SingleNode a = new SingleNode(0, 1, 2, 3);
        SingleNode b = new SingleNode(1, 0, 4, 5);
        MemberListComparison conversation = a.exchange.begin();
        for (Optional<byte[]> request = conversation.request(); request.isPresent();
                request = conversation.request()) {
            bodies.add(request.get());
            byte[] answer = b.exchange.answer(request.get(), 0);
            bodies.add(answer);
            conversation.receive(answer, 0);
        }
        bodies.add(ExchangeFormat.newRequest(ExchangeFormat.SPLIT).putCount(2).put8(3).put8(4).toBytes());
        bodies.add(ExchangeFormat.newRequest(ExchangeFormat.PAGE).putId(id(0)).toBytes());
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 5_000; i++) {
            byte[] changed = bodies.get(i % bodies.size()).clone();
            for (int change = random.nextInt(3); change >= 0; change--) {
                changed[random.nextInt(changed.length)] = (byte) random.nextInt(256);
            }
            assertSucceedsOrRejects(() -> b.exchange.answer(changed, 0));
            assertSucceedsOrRejects(() -> a.exchange.begin().receive(changed, 0));
        }

        assertThat(a.table.size()).isEqualTo(6);
        assertThat(b.rejections.of(RejectionReason.MALFORMED)).isPositive();
    }

    @Test
    void rejects_a_decompression_bomb() {
        Packer bomb = ExchangeFormat.newRequest(ExchangeFormat.GIVE).putCount(0).putCount(1L << 40)
                .putBytes(new byte[100]);

        assertThatThrownBy(() -> new SingleNode(1).exchange.answer(bomb.toBytes(), 0)).isInstanceOfSatisfying(
                ProblemException.class, e -> assertThat(e.problem()).isEqualTo(Problem.MALFORMED));
    }

    @Test
    void picks_dead_partners_sometimes_and_always_when_alone() {
        SingleNode node = new SingleNode(0, 1, 2, 3, 4);
        assertThat(new SingleNode(0).exchange.partner()).isEmpty();
        node.table.observe(id(1), ObservedState.DEAD);
        int dead = 0;
        for (int i = 0; i < 400; i++) {
            dead += node.exchange.partner().orElseThrow().id().equals(id(1)) ? 1 : 0;
        }
        assertThat(dead).isBetween(50, 200);

        for (int key = 2; key < 5; key++) {
            node.table.observe(id(key), ObservedState.DEAD);
        }
        assertThat(node.exchange.partner()).isPresent();
    }

    private static void assertSucceedsOrRejects(Runnable action) {
        try {
            action.run();
        } catch (ProblemException e) {
            assertThat(e.problem()).isIn(Problem.MALFORMED, Problem.FORBIDDEN);
        }
    }
}
