package apidrive.peer.swim;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;

import apidrive.peer.SimKeys;
import apidrive.peer.SimNode;
import apidrive.peer.exchange.MemberExchange;
import apidrive.peer.member.Announcement;
import apidrive.peer.member.AnnouncementPolicy;
import apidrive.peer.member.LoadReport;
import apidrive.peer.member.MemberTable;
import apidrive.peer.member.NodeKey;
import apidrive.peer.member.ObservedState;
import apidrive.peer.member.Profile;
import apidrive.peer.member.RejectionCounts;
import apidrive.peer.member.SignedAnnouncementPolicy;
import apidrive.wire.NodeId;

/** One real node without a network: a test plays the rest of the world and holds the clock. */
public final class Solo {
    static final String NETWORK = "solo";
    static final long PERIOD = SwimSettings.DEFAULT.period().toNanos();

    public final MemberTable table = new MemberTable(Duration.ofMinutes(10), Duration.ofDays(7));
    public final RejectionCounts refusals = new RejectionCounts();
    final List<Announcement> persisted = new ArrayList<>();
    public final NodeKey key;
    final Swim swim;
    public final MemberExchange exchange;
    long now;

    /** Knows the nodes of these keys, at sequence 1. */
    public Solo(int key, int... known) {
        this(key, SimNode.profile(key), 0, url -> true, known);
    }

    Solo(int key, Profile profile, long lastSequence, Predicate<URI> mayBeCalled, int... known) {
        this.key = SimKeys.get(key);
        for (int other : known) {
            table.announced(said(other, 1));
        }
        AnnouncementPolicy admission = new SignedAnnouncementPolicy(NETWORK, mayBeCalled, refusals);
        swim = new Swim(SwimSettings.DEFAULT, this.key, NETWORK, profile, lastSequence, table, admission, refusals,
                new SplittableRandom(key), persisted::add, () -> new LoadReport(key, 0.25f, 0), 0);
        exchange = new MemberExchange(swim, table, admission, refusals);
    }

    public static Announcement said(int key, long sequence) {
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

    /** Its answer to a ping of the node of this key. */
    public Message.Ack pinged(int by, Rumour... rumours) {
        byte[] answer = swim.answer(MessageCodec.encode(new Message.Ping(id(by), 1, key.id(), self().sequence(),
                List.of(rumours))), now);
        swim.settle(now);
        return (Message.Ack) MessageCodec.decode(answer);
    }

    /** Lets time pass until it calls somebody. */
    public List<Call> nextCalls() {
        for (int i = 0; i < 400; i++) {
            List<Call> calls = pass(0.05);
            if (!calls.isEmpty()) {
                return calls;
            }
        }
        return List.of();
    }

    /** Lets so many periods pass, without a pause that it would notice; returns what it wants sent. */
    List<Call> pass(double periods) {
        List<Call> calls = new ArrayList<>();
        long end = now + (long) (periods * PERIOD);
        while (now < end) {
            now = Math.min(end, now + PERIOD / 20);
            calls.addAll(swim.tick(now));
        }
        return calls;
    }

    /** The other node's answer to a call. */
    List<Call> acked(Call call, Rumour... rumours) {
        return acked(call, call.to(), rumours);
    }

    List<Call> acked(Call call, NodeId by, Rumour... rumours) {
        List<Call> calls = swim.replied(call, MessageCodec.encode(new Message.Ack(by, 1, new LoadReport(5, 0.5f, 0),
                List.of(rumours))), now);
        swim.settle(now);
        return calls;
    }

    /** Talks to the other until all is said; returns the bytes that travelled. */
    public long converse(Solo other) {
        MemberExchange.Conversation conversation = exchange.begin();
        long bytes = 0;
        for (Optional<byte[]> request = conversation.request(); request.isPresent(); request = conversation.request()) {
            byte[] answer = other.exchange.answer(request.get(), other.now);
            bytes += request.get().length + answer.length;
            conversation.take(answer, now);
        }
        return bytes;
    }
}
