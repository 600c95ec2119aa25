package apidrive.cluster.membership.swim;

import static apidrive.cluster.membership.swim.SingleNode.announcement;
import static apidrive.cluster.membership.swim.SingleNode.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import apidrive.cluster.membership.SimKeys;
import apidrive.cluster.membership.SimNode;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.Profile;
import apidrive.cluster.membership.member.RejectionReason;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import org.junit.jupiter.api.Test;

class SwimTest {
    @Test
    void refutes_a_suspicion_about_itself_at_once() {
        SingleNode node = new SingleNode(0, 1, 2);
        Message.Ack ack = node.receivePing(1, new Rumour.Suspected(node.key.id(), 1, id(2)));

        assertThat(ack.sequence()).isEqualTo(2);
        assertThat(ack.rumours()).contains(new Rumour.Announced(node.self()));
        assertThat(node.self().sequence()).isEqualTo(2);
        assertThat(node.persisted).last().isEqualTo(node.self());
        assertThat(node.sees(0)).isEqualTo(ObservedState.ALIVE);
    }

    @Test
    void refutes_at_most_once_per_period() {
        SingleNode node = new SingleNode(0, 1, 2);
        node.receivePing(1, new Rumour.Died(node.key.id(), 1, id(2)));
        for (int i = 0; i < 10; i++) {
            node.receivePing(1, new Rumour.Died(node.key.id(), node.self().sequence(), id(2)));
        }
        assertThat(node.self().sequence()).isEqualTo(2);

        node.advance(1.1);
        assertThat(node.self().sequence()).isEqualTo(3);
        node.advance(3);
        assertThat(node.self().sequence()).isEqualTo(3);
    }

    @Test
    void a_refutation_revives_a_dead_member() {
        SingleNode node = new SingleNode(0, 1, 2);
        node.receivePing(1, new Rumour.Died(id(2), 1, id(1)));
        assertThat(node.sees(2)).isEqualTo(ObservedState.DEAD);

        node.receivePing(1, new Rumour.Announced(announcement(2, 2)), new Rumour.Died(id(2), 1, id(1)));
        assertThat(node.sees(2)).isEqualTo(ObservedState.ALIVE);
        assertThat(node.receivePing(1).rumours()).contains(new Rumour.Announced(announcement(2, 2)));
    }

    @Test
    void rejects_and_counts_unknown_and_outdated_rumours() {
        SingleNode node = new SingleNode(0, 1);
        node.receivePing(1, new Rumour.Announced(announcement(1, 5)));
        node.receivePing(1, new Rumour.Died(id(1), 4, id(2)), new Rumour.Announced(announcement(1, 3)));
        assertThat(node.rejections.of(RejectionReason.OLDER_SEQUENCE)).isEqualTo(2);

        node.receivePing(1, new Rumour.Died(id(1), 6, id(2)), new Rumour.Suspected(id(7), 1, id(2)));
        assertThat(node.rejections.of(RejectionReason.UNKNOWN_NODE)).isEqualTo(2);
        assertThat(node.sees(1)).isEqualTo(ObservedState.ALIVE);
        assertThat(node.table.size()).isEqualTo(2);
    }

    @Test
    void rejects_announcements_with_a_foreign_network_or_forbidden_address() {
        SingleNode node = new SingleNode(0, SimNode.profile(0), 0, url -> !url.getHost().startsWith("n3."), 1);
        node.receivePing(1, new Rumour.Announced(Announcement.sign(SimKeys.get(2), "other", SimNode.profile(2), 9)),
                new Rumour.Announced(announcement(3, 1)));

        assertThat(node.rejections.of(RejectionReason.WRONG_SIGNATURE)).isEqualTo(1);
        assertThat(node.rejections.of(RejectionReason.FORBIDDEN_ADDRESS)).isEqualTo(1);
        assertThat(node.table.size()).isEqualTo(2);
    }

    @Test
    void rejects_misdirected_and_malformed_pings() {
        SingleNode node = new SingleNode(0, 1);
        byte[] misdirected = MessageCodec.encode(new Message.Ping(id(1), 1, id(2), 1, List.of()));
        byte[] noPing = MessageCodec.encode(new Message.Nack(id(1), id(2), List.of()));

        assertProblem(Problem.NOT_FOUND, () -> node.swim.answer(misdirected, 0));
        assertProblem(Problem.MALFORMED, () -> node.swim.answer(noPing, 0));
        assertProblem(Problem.MALFORMED, () -> node.swim.startRelay(noPing, 0));
        assertProblem(Problem.MALFORMED, () -> node.swim.answer(new byte[] {1, 2, 3}, 0));
        assertProblem(Problem.MALFORMED, () -> node.swim.answer(new byte[Message.MAX_BYTES + 1], 0));
        assertThat(node.rejections.of(RejectionReason.MALFORMED)).isEqualTo(4);
    }

    @Test
    void a_silent_member_becomes_suspect_and_then_dead() {
        SingleNode node = new SingleNode(0, 1);
        Call ping = node.nextCalls().get(0);
        assertThat(ping.to()).isEqualTo(id(1));
        assertThat(ping.url()).isEqualTo(SimNode.profile(1).url());
        assertThat(node.swim.onFailure(ping, node.now)).isEmpty();

        node.advance(0.9);
        assertThat(node.sees(1)).isEqualTo(ObservedState.ALIVE);
        node.advance(0.2);
        assertThat(node.sees(1)).isEqualTo(ObservedState.SUSPECT);
        node.advance(6);
        assertThat(node.sees(1)).isEqualTo(ObservedState.DEAD);
    }

    @Test
    void a_local_pause_does_not_expire_a_suspicion() {
        SingleNode node = new SingleNode(0, 1, 2, 3, 4, 5);
        node.advance(0.5);
        node.receivePing(1, new Rumour.Suspected(id(2), 1, id(1)));
        node.swim.tick(node.now + 86_400_000_000_000L);

        assertThat(node.sees(2)).isEqualTo(ObservedState.SUSPECT);
    }

    @Test
    void a_late_ack_within_the_period_prevents_suspicion() {
        SingleNode node = new SingleNode(0, 1);
        Call ping = node.nextCalls().get(0);
        node.advance(0.9);
        node.receiveAck(ping);
        node.advance(0.05);

        assertThat(node.sees(1)).isEqualTo(ObservedState.ALIVE);
        assertThat(node.table.find(id(1)).orElseThrow().loadReport()).contains(new LoadReport(5, 0.5f, 0, false));
    }

    @Test
    void an_ack_through_a_helper_prevents_suspicion() {
        SingleNode node = new SingleNode(0, 1, 2, 3, 4, 5);
        Call ping = node.nextCalls().get(0);
        List<Call> requests = node.swim.onFailure(ping, node.now);

        assertThat(requests).hasSize(3).allSatisfy(call -> assertThat(call.kind()).isEqualTo(Call.Kind.PING_REQUEST));
        assertThat(requests).extracting(Call::to).doesNotHaveDuplicates().doesNotContain(ping.to(), node.key.id());
        node.receiveAck(requests.get(1), ping.to());
        node.advance(1.1);
        assertThat(node.table.observed(ping.to())).isEqualTo(ObservedState.ALIVE);
        assertThat(node.table.find(ping.to()).orElseThrow().loadReport()).isEmpty();
    }

    @Test
    void asks_helpers_after_the_ping_times_out() {
        SingleNode node = new SingleNode(0, 1, 2, 3);
        node.nextCalls();
        assertThat(node.advance(0.4)).isEmpty();

        assertThat(node.advance(0.1)).hasSize(2);
    }

    @Test
    void an_ack_from_the_wrong_node_is_a_failure() {
        SingleNode node = new SingleNode(0, 1, 2, 3);
        Call ping = node.nextCalls().get(0);

        assertThat(node.receiveAck(ping, id(9))).hasSize(2);
    }

    @Test
    void a_malformed_answer_is_a_failure() {
        SingleNode node = new SingleNode(0, 1, 2, 3);
        Call ping = node.nextCalls().get(0);

        assertThat(node.swim.onReply(ping, new byte[] {1, 9, 9}, node.now)).hasSize(2);
        assertThat(node.rejections.of(RejectionReason.MALFORMED)).isEqualTo(1);
    }

    @Test
    void only_missing_nacks_worsen_local_health() {
        assertThat(healthAfterFailedProbe(true)).isZero();
        assertThat(healthAfterFailedProbe(false)).isEqualTo(3);
    }

    @Test
    void a_helper_relays_the_ack_or_nacks_and_probes() {
        SingleNode helper = new SingleNode(0, 1, 2);
        byte[] request = MessageCodec.encode(new Message.PingRequest(id(1), id(2), 1, 500, List.of()));
        Relay relay = helper.swim.startRelay(request, 0);
        assertThat(relay.call().orElseThrow().to()).isEqualTo(id(2));

        byte[] ack = MessageCodec.encode(new Message.Ack(id(2), 1, LoadReport.NONE, List.of()));
        assertThat(MessageCodec.decode(helper.swim.finishRelay(relay, Optional.of(ack), 0)))
                .isInstanceOfSatisfying(Message.Ack.class, relayed -> assertThat(relayed.from()).isEqualTo(id(2)));
        byte[] another = MessageCodec.encode(new Message.Ack(id(1), 1, LoadReport.NONE, List.of()));
        assertThat(MessageCodec.decode(helper.swim.finishRelay(relay, Optional.of(another), 0)))
                .isInstanceOf(Message.Nack.class);
        assertThat(MessageCodec.decode(helper.swim.finishRelay(relay, Optional.empty(), 0)))
                .isInstanceOf(Message.Nack.class);
        assertThat(helper.nextCalls().get(0).to()).isEqualTo(id(2));
    }

    @Test
    void a_helper_does_not_ping_an_unknown_target() {
        SingleNode helper = new SingleNode(0, 1);
        byte[] request = MessageCodec.encode(new Message.PingRequest(id(1), id(7), 1, 500, List.of()));

        Relay relay = helper.swim.startRelay(request, 0);
        assertThat(relay.call()).isEmpty();
        assertThat(MessageCodec.decode(helper.swim.finishRelay(relay, Optional.empty(), 0)))
                .isInstanceOf(Message.Nack.class);
    }

    @Test
    void a_ping_request_cannot_make_a_helper_probe_itself() {
        SingleNode helper = new SingleNode(0, 1);
        byte[] request = MessageCodec.encode(new Message.PingRequest(id(1), id(0), 1, 500, List.of()));

        helper.swim.finishRelay(helper.swim.startRelay(request, 0), Optional.empty(), 0);

        assertThat(helper.nextCalls()).extracting(Call::to).containsExactly(id(1));
    }

    @Test
    void messages_to_a_suspect_start_with_the_suspicion() {
        SingleNode node = new SingleNode(0, 1);
        node.receivePing(1, new Rumour.Suspected(id(1), 1, id(1)));
        Rumour warning = new Rumour.Suspected(id(1), 1, node.key.id());

        assertThat(node.receivePing(1).rumours().get(0)).isEqualTo(warning);
        assertThat(MessageCodec.decode(node.nextCalls().get(0).body()).rumours().get(0)).isEqualTo(warning);
    }

    @Test
    void an_ack_updates_the_senders_outdated_announcements() {
        SingleNode node = new SingleNode(0, 1);
        node.receivePing(1, new Rumour.Announced(announcement(1, 5)));
        node.swim.announce(SimNode.profile(0).withState(AnnouncedState.DRAINING));
        byte[] ping = MessageCodec.encode(new Message.Ping(id(1), 4, node.key.id(), 1, List.of()));
        for (int i = 0; i < 20; i++) {
            Message ack = MessageCodec.decode(node.swim.answer(ping, 0));
            assertThat(ack.rumours())
                    .contains(new Rumour.Announced(node.self()), new Rumour.Announced(announcement(1, 5)));
        }
    }

    @Test
    void messages_stay_small_during_a_flood_of_rumours() {
        SingleNode node = new SingleNode(0, 1);
        node.receivePing(1, IntStream.range(2, 60).mapToObj(key -> new Rumour.Announced(announcement(key, 1)))
                .toArray(Rumour[]::new));

        byte[] ping = MessageCodec.encode(new Message.Ping(id(1), 1, node.key.id(), 1, List.of()));
        assertThat(node.swim.answer(ping, 0).length).isBetween(2_000, SwimSettings.DEFAULT.rumourBytes() + 100);
    }

    @Test
    void announces_again_only_if_the_profile_changed() {
        SingleNode node = new SingleNode(0);
        node.swim.announce(SimNode.profile(0));
        assertThat(node.self().sequence()).isEqualTo(1);

        node.swim.announce(SimNode.profile(0).withState(AnnouncedState.READ_ONLY));
        assertThat(node.self().sequence()).isEqualTo(2);
        assertThat(node.table.find(node.key.id()).orElseThrow().profile().declared())
                .isEqualTo(AnnouncedState.READ_ONLY);
    }

    @Test
    void a_restart_reuses_an_unchanged_announcement() {
        assertThat(new SingleNode(0, SimNode.profile(0), 1, _ -> true, 0).self()).isEqualTo(announcement(0, 1));
        assertThat(new SingleNode(0, SimNode.profile(0), 8, _ -> true, 0).self().sequence()).isEqualTo(9);
        assertThat(new SingleNode(0, SimNode.profile(0).withState(AnnouncedState.READ_ONLY), 1, _ -> true, 0)
                .self().sequence()).isEqualTo(2);
    }

    @Test
    void adopts_or_supersedes_its_own_newer_announcement() {
        SingleNode same = new SingleNode(0, 1);
        same.receivePing(1, new Rumour.Announced(announcement(0, 50)));
        assertThat(same.self()).isEqualTo(announcement(0, 50));
        assertThat(same.persisted).last().isEqualTo(announcement(0, 50));

        Profile moved = new Profile(URI.create("http://elsewhere.example/"), "", "", 1, 1, false,
                AnnouncedState.ACTIVE, "");
        SingleNode other = new SingleNode(0, moved, 0, _ -> true, 1);
        other.receivePing(1, new Rumour.Announced(announcement(0, 50)));
        assertThat(other.self().sequence()).isEqualTo(51);
        assertThat(other.self().profile()).isEqualTo(moved);
    }

    private static int healthAfterFailedProbe(boolean nacks) {
        SingleNode node = new SingleNode(0, 1, 2, 3, 4, 5);
        Call ping = node.nextCalls().get(0);
        for (Call request : node.swim.onFailure(ping, node.now)) {
            if (nacks) {
                byte[] nack = MessageCodec.encode(new Message.Nack(request.to(), ping.to(), List.of()));
                node.swim.onReply(request, nack, node.now);
            } else {
                node.swim.onFailure(request, node.now);
            }
        }
        node.advance(1.05);
        assertThat(node.table.observed(ping.to())).isEqualTo(ObservedState.SUSPECT);
        return node.swim.localHealth();
    }

    private static void assertProblem(Problem problem, Runnable action) {
        assertThatThrownBy(action::run).isInstanceOfSatisfying(ProblemException.class,
                e -> assertThat(e.problem()).isEqualTo(problem));
    }
}
