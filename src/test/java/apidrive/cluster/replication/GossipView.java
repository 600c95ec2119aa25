package apidrive.cluster.replication;

import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;

import apidrive.cluster.membership.exchange.MemberExchange;
import apidrive.cluster.membership.exchange.MemberListComparison;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.membership.member.Profile;
import apidrive.cluster.membership.member.RejectionCounts;
import apidrive.cluster.membership.member.SignedAnnouncementPolicy;
import apidrive.cluster.membership.swim.Call;
import apidrive.cluster.membership.swim.LocalMember;
import apidrive.cluster.membership.swim.Relay;
import apidrive.cluster.membership.swim.Swim;
import apidrive.cluster.membership.swim.SwimSettings;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.MemberClusterView;
import apidrive.common.placement.Placement;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;

/**
 * Runs the real membership protocol over the simulated network. It is much slower than {@link SimulatedView}, so only
 * some simulations use it.
 */
final class GossipView implements View {
    private static final String NAME = "simulated";
    /** The usual settings, ten times slower, so that a simulation has fewer periods to compute. */
    private static final SwimSettings SETTINGS = new SwimSettings(Duration.ofSeconds(20), Duration.ofSeconds(5), 3, 3,
            6, 3, 4,
            4_096, Duration.ofSeconds(120));
    private static final Duration HEAL_DELAY = Duration.ofMinutes(10);
    private static final Duration FORGET_AFTER = Duration.ofDays(7);
    private static final Duration EXCHANGE_TIMEOUT = Duration.ofSeconds(10);
    private static final long MAX_LATENCY = 400;  // milliseconds, each way
    private static final List<NodeKey> KEYS = new ArrayList<>();
    /** A signature costs more than hundreds of simulated messages: each is checked once. */
    private static final Map<Announcement, Optional<Announcement>> VERIFIED = new HashMap<>();

    private final SimulatedNode node;
    private final NodeProcess process;
    private final World world;
    private final MemberTable table = new MemberTable(HEAL_DELAY, FORGET_AFTER);
    private final Swim swim;
    private final MemberExchange exchange;
    private final ClusterView network;

    GossipView(SimulatedNode node, NodeProcess process, World world) {
        this.node = node;
        this.process = process;
        this.world = world;
        node.known.forEach(member ->
                table.restore(member.announcement().toBytes(), member.observed(), member.since()));
        RejectionCounts refusals = new RejectionCounts();
        LocalMember self = new LocalMember(node.key, NAME, profile(), node.sequence, table,
                own -> node.sequence = own.sequence());
        this.swim = new Swim(SETTINGS, self, table, GossipView::verify, refusals,
                new SplittableRandom(world.timeline.random.nextLong()), () -> LoadReport.NONE, nanos());
        this.exchange = new MemberExchange(swim, table, GossipView::verify, refusals);
        this.network = new MemberClusterView(node.id, table, world.bits(), world.isClosed(),
                () -> swim.self().profile().declared(), () -> false);
    }

    /** Returns a key pair that all simulations share, because generating one takes longer than many simulations. */
    static NodeKey key(int number) {
        while (KEYS.size() <= number) {
            Random random = new Random(KEYS.size());
            KEYS.add(NodeKey.generate(new SecureRandom() {
                private static final long serialVersionUID = 1;

                @Override
                public void nextBytes(byte[] bytes) {
                    random.nextBytes(bytes);
                }
            }));
        }
        return KEYS.get(number);
    }

    @Override
    public void start() {
        tick();
        join();
        process.later(world.timeline.between(1, SETTINGS.exchange().toMillis()), this::exchange);
    }

    /**
     * Joins the network again, as an administrator would after the faults end. Otherwise a node stays isolated if the
     * only peer that it knew was switched off.
     */
    @Override
    public void refresh() {
        SimulatedNode first = world.up().get(0);
        if (first != node) {
            runExchange(exchange.begin(), first.id);
        }
    }

    @Override
    public NodeId self() {
        return network.self();
    }

    @Override
    public Placement placement() {
        return network.placement();
    }

    @Override
    public boolean isReachable(NodeId other) {
        return network.isReachable(other);
    }

    @Override
    public Collection<NodeId> reachable() {
        return network.reachable();
    }

    @Override
    public Collection<NodeId> unreachable() {
        return network.unreachable();
    }

    @Override
    public int size() {
        return network.size();
    }

    @Override
    public Optional<URI> url(NodeId other) {
        return network.url(other);
    }

    @Override
    public double load(NodeId other) {
        return network.load(other);
    }

    @Override
    public boolean acceptsChunks() {
        return network.acceptsChunks();
    }

    @Override
    public boolean isDraining() {
        return network.isDraining();
    }

    @Override
    public boolean isClosed() {
        return network.isClosed();
    }

    @Override
    public boolean isReplaced() {
        return false;
    }

    private Profile profile() {
        long weight = (long) node.server.weight();
        return new Profile(url(node), node.server.zone(), "", weight, weight, false,
                node.isDraining ? AnnouncedState.DRAINING : AnnouncedState.ACTIVE, "1.0");
    }

    private static URI url(SimulatedNode node) {
        return URI.create("http://" + node + ".example:8080");
    }

    private static Optional<Announcement> verify(Announcement announcement) {
        return VERIFIED.computeIfAbsent(announcement,
                one -> new SignedAnnouncementPolicy(NAME, _ -> true, new RejectionCounts()).admit(one));
    }

    private long nanos() {
        return world.timeline.millis() * 1_000_000;
    }

    private void tick() {
        swim.announce(profile());
        send(swim.tick(nanos()));
        process.later(Math.max(1, Math.min(swim.untilDue().toMillis() + 1, SETTINGS.period().toMillis() / 4)),
                this::tick);
    }

    private void send(List<Call> calls) {
        for (Call call : calls) {
            post(call.to(), call.timeout(), (view, answer) -> view.serve(call, answer), answer -> {
                send(answer == null ? swim.onFailure(call, nanos()) : swim.onReply(call, answer, nanos()));
                swim.admitPending(nanos());
            });
        }
    }

    private void serve(Call call, Consumer<byte[]> answer) {
        if (call.kind() == Call.Kind.PING) {
            answer.accept(swim.answer(call.body(), nanos()));
        } else {
            Relay relay = swim.startRelay(call.body(), nanos());
            Consumer<byte[]> outcome = reply ->
                    answer.accept(swim.finishRelay(relay, Optional.ofNullable(reply), nanos()));
            relay.call().ifPresentOrElse(ping ->
                    post(ping.to(), ping.timeout(), (view, respond) -> view.serve(ping, respond), outcome),
                    () -> outcome.accept(null));
        }
        swim.admitPending(nanos());
    }

    /** Joins through a random running node, and retries until a peer is reachable. */
    private void join() {
        if (network.reachable().isEmpty()) {
            List<SimulatedNode> others = world.nodes.stream().filter(other -> other != node && other.isUp()).toList();
            if (!others.isEmpty()) {
                runExchange(exchange.begin(), others.get(world.timeline.random.nextInt(others.size())).id);
            }
            process.later(SETTINGS.period().toMillis(), this::join);
        }
    }

    private void exchange() {
        node.known = table.page(NodeId.LOWEST, MemberTable.MAX_PAGE);
        if (!world.isFaulty()) {
            // as an administrator would
            world.nodes.stream().filter(other -> other.isGone).forEach(other -> table.forget(other.id));
        }
        exchange.partner().map(Member::id).ifPresent(partner -> runExchange(exchange.begin(), partner));
        process.later(world.timeline.between(SETTINGS.exchange().toMillis() * 4 / 5,
                SETTINGS.exchange().toMillis() * 6 / 5), this::exchange);
    }

    private void runExchange(MemberListComparison conversation, NodeId other) {
        conversation.request().ifPresent(request -> post(other, EXCHANGE_TIMEOUT,
                (view, answer) -> answer.accept(view.exchange.answer(request, view.nanos())), answer -> {
                    if (answer != null) {
                        conversation.receive(answer, nanos());
                        runExchange(conversation, other);
                    }
                }));
    }

    private interface Route {
        void serve(GossipView view, Consumer<byte[]> answer);
    }

    /** Sends a request. Calls {@code outcome} once: with the response, or with null after the timeout. */
    private void post(NodeId to, Duration timeout, Route route, Consumer<byte[]> outcome) {
        Timeline timeline = world.timeline;
        SimulatedNode target = world.node(to);
        boolean[] isOver = {false};
        Consumer<byte[]> once = answer -> process.run(() -> {
            if (!isOver[0]) {
                isOver[0] = true;
                ignoreRefusal(() -> outcome.accept(answer));
            }
        });
        timeline.after(timeout.toMillis(), () -> once.accept(null));
        int times = timeline.chance(world.faults().twice()) ? 2 : 1;
        for (int i = 0; i < times; i++) {
            if (!timeline.chance(world.faults().lost())) {
                timeline.after(timeline.between(1, MAX_LATENCY), () -> {
                    if (world.connects(node, target) && target.answers()) {
                        target.process.run(() ->
                                ignoreRefusal(() -> route.serve((GossipView) target.process.view(), answer -> {
                            if (world.connects(target, node) && !timeline.chance(world.faults().answerLost())) {
                                timeline.after(timeline.between(1, MAX_LATENCY), () -> once.accept(answer));
                            }
                        })));
                    }
                });
            }
        }
    }

    /** Ignores a refused request, because the caller treats a refusal like a timeout. */
    private static void ignoreRefusal(Runnable work) {
        try {
            work.run();
        } catch (ProblemException _) {
            // the caller times out
        }
    }
}
