package apidrive.cluster.membership.swim;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.AnnouncementPolicy;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.MemberEntry;
import apidrive.cluster.membership.member.MemberSummary;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.Profile;
import apidrive.cluster.membership.member.RejectionCounts;
import apidrive.cluster.membership.member.RejectionReason;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;

/**
 * Detects failed nodes and spreads membership changes: SWIM with Lifeguard. The caller passes in the time, sends the
 * returned calls and reports their outcomes. {@code nanos} must always come from the same monotonic clock, such as
 * {@code System.nanoTime()}. A gap longer than a period counts as a pause of this process and makes no peer suspect.
 * Thread-safe; only {@link #admitPending} blocks.
 */
public final class Swim {
    private final LocalMember self;
    private final MemberTable table;
    private final AnnouncementPolicy policy;
    private final RejectionCounts rejections;
    private final RandomGenerator random;
    private final Supplier<LoadReport> loadReport;
    private final MonotonicTime clock;
    private final LocalHealth health = new LocalHealth();
    private final Gossip gossip;
    private final Prober prober;

    /**
     * Adds {@code self} to the table, and gossips its announcement if that is new.
     *
     * @param loadReport supplies the load report for this node's acks
     */
    public Swim(SwimSettings settings, LocalMember self, MemberTable table, AnnouncementPolicy policy,
            RejectionCounts rejections, RandomGenerator random, Supplier<LoadReport> loadReport, long nanos) {
        this.table = table;
        this.policy = policy;
        this.rejections = rejections;
        this.random = random;
        this.loadReport = loadReport;
        this.clock = new MonotonicTime(nanos, settings.period().toNanos());
        this.self = self;
        this.gossip = new Gossip(settings, self, table, rejections, health);
        this.prober = new Prober(settings, self, table, gossip, health, random);
    }

    public NodeId id() {
        return self.id();
    }

    /** The newest announcement of this node. */
    public synchronized Announcement self() {
        return self.announcement();
    }

    /** Announces this node again if the profile differs from what was announced last. */
    public synchronized void announce(Profile profile) {
        if (!profile.equals(self.announcement().profile())) {
            gossip.announce(profile);
        }
    }

    /**
     * Advances the protocol and returns the calls to send. Call it every tenth of a period, or after {@link #untilDue}
     * if that is sooner.
     */
    public synchronized List<Call> tick(long nanos) {
        long now = advance(nanos);
        gossip.tick(now);
        return prober.tick(now);
    }

    /** The time until {@link #tick} has work to do; zero if work is already due. */
    public synchronized Duration untilDue() {
        return Duration.ofNanos(Math.max(0, Math.min(gossip.due(), prober.due()) - clock.now()));
    }

    /** Handles a call's answer with status 200. A malformed body or one from the wrong node counts as a failure. */
    public synchronized List<Call> onReply(Call call, byte[] body, long nanos) {
        long now = advance(nanos);
        Optional<Message> answer = tryDecode(body);
        answer.ifPresent(message -> gossip.receive(message.rumours(), now));
        if (answer.isPresent() && answer.get() instanceof Message.Ack ack
                && (call.kind() == Call.Kind.PING_REQUEST || ack.from().equals(call.to()))) {
            if (call.kind() == Call.Kind.PING) {
                table.recordLoad(ack.from(), ack.loadReport());
            }
            prober.onAck(call, ack.from());
            return List.of();
        }
        if (answer.isPresent() && answer.get() instanceof Message.Nack) {
            prober.onNack(call);
            return List.of();
        }
        return prober.onFailure(call, now);
    }

    /** Handles a call that was refused, timed out, or answered with a status other than 200. */
    public synchronized List<Call> onFailure(Call call, long nanos) {
        return prober.onFailure(call, advance(nanos));
    }

    /** The answer to a ping. Throws MALFORMED, or NOT_FOUND when the ping is meant for another node. */
    public synchronized byte[] answer(byte[] ping, long nanos) {
        long now = advance(nanos);
        if (!(decodeOrThrow(ping) instanceof Message.Ping request)) {
            throw malformed();
        }
        if (!request.to().equals(self.id())) {
            throw NOT_FOUND.because("node " + request.to() + " is not at this address");
        }
        gossip.receive(request.rumours(), now);
        List<Rumour> first = new ArrayList<>(gossip.warning(request.from()));
        if (request.known() < self.sequence()) {
            first.add(new Rumour.Announced(self.announcement()));
        }
        if (request.sequence() < table.sequence(request.from())) {
            table.entry(request.from()).ifPresent(newer -> first.add(new Rumour.Announced(newer.announcement())));
        }
        return MessageCodec.encode(new Message.Ack(self.id(), self.sequence(), loadReport.get(),
                gossip.rumoursToSend(first)));
    }

    /** Starts relaying a ping-request. Send the relay's call, if any, and pass its outcome to {@link #finishRelay}. */
    public synchronized Relay startRelay(byte[] pingRequest, long nanos) {
        long now = advance(nanos);
        if (!(decodeOrThrow(pingRequest) instanceof Message.PingRequest request)) {
            throw malformed();
        }
        gossip.receive(request.rumours(), now);
        return new Relay(request.from(), request.target(), prober.ping(request));
    }

    /**
     * Returns the ack or nack for a ping-request; {@code reply} is empty if the call failed or was not sent. After a
     * nack this node probes the target out of turn, so that several nodes independently confirm a crash within two
     * periods.
     */
    public synchronized byte[] finishRelay(Relay relay, Optional<byte[]> reply, long nanos) {
        long now = advance(nanos);
        Optional<Message> answer = reply.flatMap(this::tryDecode);
        answer.ifPresent(message -> gossip.receive(message.rumours(), now));
        List<Rumour> news = gossip.rumoursToSend(gossip.warning(relay.requester()));
        if (answer.isPresent() && answer.get() instanceof Message.Ack ack && ack.from().equals(relay.target())) {
            table.recordLoad(ack.from(), ack.loadReport());
            return MessageCodec.encode(new Message.Ack(ack.from(), ack.sequence(), ack.loadReport(), news));
        }
        gossip.probeSoon(relay.target(), false);
        return MessageCodec.encode(new Message.Nack(self.id(), relay.target(), news));
    }

    /**
     * Admits pending announcements after checking their signatures and addresses. May block on DNS; returns at once if
     * none are pending. Call it after {@link #answer}, {@link #onReply} and {@link #finishRelay}.
     */
    public void admitPending(long nanos) {
        for (Announcement announcement : drainWaiting()) {
            policy.admit(announcement).ifPresent(admitted -> accept(admitted, nanos));
        }
    }

    /** Score of this node's own health, 0 (good) to 8; probes are slower by that many periods (Lifeguard §IV.A). */
    public synchronized int localHealth() {
        return health.score();
    }

    /** Merges already admitted entries of a peer's list, and gossips new ones if {@code spread} is set. */
    public synchronized void learn(List<MemberEntry> entries, boolean spread, long nanos) {
        advance(nanos);
        entries.forEach(entry -> gossip.learn(entry, spread));
    }

    /** Compares rows of a peer's list with the local table. */
    public synchronized void compare(List<MemberSummary> rows, long nanos) {
        long now = advance(nanos);
        rows.forEach(row -> gossip.compare(row.id(), row.sequence(), row.observed(), now));
    }

    /**
     * Picks a peer to exchange lists with; see {@link apidrive.cluster.membership.exchange.MemberExchange#partner}.
     */
    public synchronized Optional<NodeId> partner() {
        return prober.partner();
    }

    /** A seed drawn from this node's random generator. */
    public synchronized long nextSeed() {
        return random.nextLong();
    }

    private synchronized List<Announcement> drainWaiting() {
        return gossip.drainWaiting();
    }

    private synchronized void accept(Announcement announcement, long nanos) {
        advance(nanos);
        gossip.accept(announcement, true);
    }

    private long advance(long nanos) {
        long now = clock.advance(nanos);
        table.advance(now);
        return now;
    }

    private Message decodeOrThrow(byte[] body) {
        return tryDecode(body).orElseThrow(() -> MALFORMED.because("not a valid membership message"));
    }

    private ProblemException malformed() {
        rejections.count(RejectionReason.MALFORMED);
        return MALFORMED.because("wrong kind of message for this route");
    }

    private Optional<Message> tryDecode(byte[] body) {
        try {
            return Optional.of(MessageCodec.decode(body));
        } catch (ProblemException _) {
            rejections.count(RejectionReason.MALFORMED);
            return Optional.empty();
        }
    }
}
