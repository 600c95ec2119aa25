package apidrive.cluster.membership.swim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.common.wire.NodeId;

/** Probes one member per period, through helpers if needed. Not thread-safe: {@link Swim} holds the lock. */
final class Prober {
    /** The share of the remaining time that a helper waits; the rest is for its answer (Lifeguard §IV.A). */
    private static final double HELPERS_SHARE = 0.8;
    private static final int MAX_MILLIS = 10_000;
    private static final long SWEEP_INTERVAL = 1_000_000_000;
    private static final int DRAWS_PER_HELPER = 16;
    private static final int MAX_DRAWS = 64;

    private final SwimSettings settings;
    private final LocalMember self;
    private final MemberTable table;
    private final Gossip gossip;
    private final LocalHealth health;
    private final RandomGenerator random;
    private final ProbeOrder order;
    private Probe probe;
    private long nextProbeAt;
    private long nextSweepAt;
    private long calls;
    /** Whether the last probe was a regular one. At most every second probe is a priority probe. */
    private boolean lastWasRegular = true;

    Prober(SwimSettings settings, LocalMember self, MemberTable table, Gossip gossip, LocalHealth health,
           RandomGenerator random) {
        this.settings = settings;
        this.self = self;
        this.table = table;
        this.gossip = gossip;
        this.health = health;
        this.random = random;
        this.order = new ProbeOrder(table, random);
        this.nextProbeAt = (long) (random.nextDouble() * settings.period().toNanos());
    }

    List<Call> tick(long now) {
        if (now >= nextSweepAt) {
            table.sweep();
            table.forgetReplaced(self.id());
            nextSweepAt = now + SWEEP_INTERVAL;
        }
        if (now >= nextProbeAt) {
            finishProbe(now);
            return startProbe(now);
        }
        return probe != null && probe.needsHelp() && now >= probe.helpAt() ? askHelpers(now) : List.of();
    }

    long due() {
        long due = Math.min(nextProbeAt, nextSweepAt);
        return probe != null && probe.needsHelp() ? Math.min(due, probe.helpAt()) : due;
    }

    void onAck(Call call, NodeId by) {
        if (probe != null && probe.owns(call) && by.equals(probe.target())) {
            probe.onAck();
        }
    }

    void onNack(Call call) {
        if (probe != null && probe.owns(call)) {
            probe.onNack(call);
        }
    }

    List<Call> onFailure(Call call, long now) {
        return probe != null && probe.owns(call) && call.kind() == Call.Kind.PING && probe.needsHelp()
                ? askHelpers(now) : List.of();
    }

    /** The ping to relay for a peer; empty if the target is unknown, has left or is this node. */
    Optional<Call> ping(Message.PingRequest request) {
        Duration timeout = Duration.ofMillis(Math.min(request.millis(), MAX_MILLIS));
        return table.find(request.target())
                .filter(member -> !member.id().equals(self.id()))
                .filter(member -> member.profile().declared() != AnnouncedState.LEFT)
                .map(member -> ping(member, gossip.warning(member.id()), timeout));
    }

    /**
     * Picks a peer to exchange lists with. Dead members are picked in proportion to their number, but at most half the
     * time while a peer is reachable.
     */
    Optional<NodeId> partner() {
        int dead = table.count(ObservedState.DEAD);
        int others = table.reachable() - 1;
        int deadWeight = others == 0 ? dead : Math.min(dead, others);
        boolean amongDead = random.nextDouble() * (dead + others) < deadWeight;
        int slots = table.slots();
        int from = random.nextInt(slots);
        for (int draw = 0; draw < slots + MAX_DRAWS; draw++) {
            int slot = draw < MAX_DRAWS ? random.nextInt(slots) : (from + draw) % slots;
            Optional<NodeId> drawn = (amongDead ? table.deadAt(slot) : table.reachableAt(slot))
                    .filter(id -> !id.equals(self.id()));
            if (drawn.isPresent()) {
                return drawn;
            }
        }
        return Optional.empty();
    }

    private void finishProbe(long now) {
        if (probe == null) {
            return;
        }
        if (probe.isAnswered()) {
            health.improve();
        } else {
            health.worsen(probe.hasNoHelpers() ? 1 : probe.missingNacks());
            gossip.accuse(probe.target(), probe.sequence(), now);
        }
        probe = null;
    }

    private List<Call> startProbe(long now) {
        long period = health.scale(settings.period().toNanos());
        nextProbeAt = now + period;
        Optional<Gossip.PriorityProbe> priority = lastWasRegular ? gossip.pollPriorityProbe() : Optional.empty();
        lastWasRegular = priority.isEmpty();
        Optional<Member> target = priority.map(Gossip.PriorityProbe::id).or(() -> order.next(self.id()))
                .flatMap(table::find);
        if (target.isEmpty()) {
            return List.of();
        }
        Member member = target.get();
        List<Rumour> first = priority.map(Gossip.PriorityProbe::first).orElseGet(() -> gossip.warning(member.id()));
        Call ping = ping(member, first, Duration.ofNanos(period));
        probe = new Probe(member.id(), member.sequence(), now + health.scale(settings.timeout().toNanos()));
        probe.onSent(ping);
        return List.of(ping);
    }

    private List<Call> askHelpers(long now) {
        probe.markHelpRequested();
        Duration left = Duration.ofNanos(Math.max(0, nextProbeAt - now));
        int millis = (int) Math.min(MAX_MILLIS, left.toMillis() * HELPERS_SHARE);
        List<Call> requests = new ArrayList<>();
        for (Member helper : helpers(probe.target())) {
            Call call = call(Call.Kind.PING_REQUEST, helper, new Message.PingRequest(self.id(), probe.target(),
                    probe.sequence(), millis, gossip.rumoursToSend(gossip.warning(helper.id()))), left);
            probe.onSent(call);
            requests.add(call);
        }
        return requests;
    }

    private List<Member> helpers(NodeId target) {
        Set<NodeId> drawn = new HashSet<>(Set.of(self.id(), target));
        List<Member> helpers = new ArrayList<>();
        int slots = table.slots();
        for (int draw = 0; draw < settings.helpers() * DRAWS_PER_HELPER && helpers.size() < settings.helpers();
                draw++) {
            table.reachableAt(random.nextInt(slots)).filter(drawn::add).flatMap(table::find).ifPresent(helpers::add);
        }
        return helpers;
    }

    private Call ping(Member to, List<Rumour> first, Duration timeout) {
        Message ping = new Message.Ping(self.id(), self.sequence(), to.id(), to.sequence(),
                gossip.rumoursToSend(first));
        return call(Call.Kind.PING, to, ping, timeout);
    }

    private Call call(Call.Kind kind, Member to, Message message, Duration timeout) {
        return new Call(kind, to.id(), to.profile().url(), MessageCodec.encode(message), timeout, calls++);
    }
}
