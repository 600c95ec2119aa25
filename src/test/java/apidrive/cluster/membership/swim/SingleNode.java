package apidrive.cluster.membership.swim;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;

import apidrive.cluster.membership.SimKeys;
import apidrive.cluster.membership.SimNode;
import apidrive.cluster.membership.exchange.MemberExchange;
import apidrive.cluster.membership.exchange.MemberListComparison;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.AnnouncementPolicy;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.Profile;
import apidrive.cluster.membership.member.RejectionCounts;
import apidrive.cluster.membership.member.SignedAnnouncementPolicy;
import apidrive.common.wire.NodeId;

/** One real node without a network. The test acts as its peers and controls the clock. */
public final class SingleNode {
    static final String NETWORK = "solo";
    static final long PERIOD = SwimSettings.DEFAULT.period().toNanos();

    public final MemberTable table = new MemberTable(Duration.ofMinutes(10), Duration.ofDays(7));
    public final RejectionCounts rejections = new RejectionCounts();
    final List<Announcement> persisted = new ArrayList<>();
    public final NodeKey key;
    final Swim swim;
    public final MemberExchange exchange;
    long now;

    /** Knows the nodes of these keys, at sequence 1. */
    public SingleNode(int key, int... known) {
        this(key, SimNode.profile(key), 0, _ -> true, known);
    }

    SingleNode(int key, Profile profile, long lastSequence, Predicate<URI> mayBeCalled, int... known) {
        this.key = SimKeys.get(key);
        for (int other : known) {
            table.putAlive(announcement(other, 1));
        }
        AnnouncementPolicy policy = new SignedAnnouncementPolicy(NETWORK, mayBeCalled, rejections);
        LocalMember self = new LocalMember(this.key, NETWORK, profile, lastSequence, table, persisted::add);
        swim = new Swim(SwimSettings.DEFAULT, self, table, policy, rejections, new SplittableRandom(key),
                () -> new LoadReport(key, 0.25f, 0, false), 0);
        exchange = new MemberExchange(swim, table, policy, rejections);
    }

    public static Announcement announcement(int key, long sequence) {
        return Announcement.sign(SimKeys.get(key), NETWORK, SimNode.profile(key), sequence);
    }

    public static NodeId id(int key) {
        return SimKeys.get(key).id();
    }

    public Announcement self() {
        return swim.self();
    }

    public ObservedState sees(int key) {
        return table.observed(id(key));
    }

    /** Delivers a ping from the node with key {@code by} and returns the answer. */
    public Message.Ack receivePing(int by, Rumour... rumours) {
        byte[] answer = swim.answer(MessageCodec.encode(new Message.Ping(id(by), 1, key.id(), self().sequence(),
                List.of(rumours))), now);
        swim.admitPending(now);
        return (Message.Ack) MessageCodec.decode(answer);
    }

    /** Advances time until the node makes a call. */
    public List<Call> nextCalls() {
        for (int i = 0; i < 400; i++) {
            List<Call> calls = advance(0.05);
            if (!calls.isEmpty()) {
                return calls;
            }
        }
        return List.of();
    }

    /** Advances time in steps too small to count as a pause; returns the node's calls. */
    List<Call> advance(double periods) {
        List<Call> calls = new ArrayList<>();
        long end = now + (long) (periods * PERIOD);
        while (now < end) {
            now = Math.min(end, now + PERIOD / 20);
            calls.addAll(swim.tick(now));
        }
        return calls;
    }

    /** Delivers the peer's ack for a call. */
    List<Call> receiveAck(Call call, Rumour... rumours) {
        return receiveAck(call, call.to(), rumours);
    }

    List<Call> receiveAck(Call call, NodeId by, Rumour... rumours) {
        List<Call> calls = swim.onReply(call,
                MessageCodec.encode(new Message.Ack(by, 1, new LoadReport(5, 0.5f, 0, false),
                List.of(rumours))), now);
        swim.admitPending(now);
        return calls;
    }

    /** Runs a complete member exchange; returns the bytes sent both ways. */
    public long exchangeWith(SingleNode other) {
        MemberListComparison conversation = exchange.begin();
        long bytes = 0;
        for (Optional<byte[]> request = conversation.request(); request.isPresent();
                request = conversation.request()) {
            byte[] answer = other.exchange.answer(request.get(), other.now);
            bytes += request.get().length + answer.length;
            conversation.receive(answer, now);
        }
        return bytes;
    }
}
