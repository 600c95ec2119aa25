package apidrive.cluster.membership;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

import apidrive.cluster.membership.exchange.MemberExchange;
import apidrive.cluster.membership.exchange.MemberListComparison;
import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.Member;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.NodeIdRange;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.Profile;
import apidrive.cluster.membership.member.RejectionCounts;
import apidrive.cluster.membership.member.RejectionReason;
import apidrive.cluster.membership.swim.Call;
import apidrive.cluster.membership.swim.LocalMember;
import apidrive.cluster.membership.swim.Relay;
import apidrive.cluster.membership.swim.Swim;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;

/** A node of the simulation: the real classes, driven as a transport would drive them. */
public final class SimNode {
    final RejectionCounts rejections = new RejectionCounts();
    final Traffic traffic = new Traffic();
    final int number;
    final NodeKey key;
    MemberTable table;
    Swim swim;
    MemberExchange exchange;
    /** How many nanoseconds its clock is ahead of the simulated time. */
    long clockAhead;
    private final SimNetwork network;
    private final List<Runnable> deferred = new ArrayList<>();
    private long lastSequence;
    private int currentRun;
    private boolean running;
    private boolean paused;
    private boolean silent;

    SimNode(SimNetwork network, int number, NodeKey key) {
        this.network = network;
        this.number = number;
        this.key = key;
    }

    public static Profile profile(int number) {
        return new Profile(URI.create("http://n" + number + ".example:8080/drive"), "zone-" + number % 3, "", 1_000,
                1_000, false, AnnouncedState.ACTIVE, "1.0");
    }

    URI url() {
        return profile(number).url();
    }

    boolean running() {
        return running;
    }

    /** Whether requests to it go unanswered instead of being refused at once. */
    boolean silent() {
        return silent;
    }

    /** Starts with these members known. */
    void start(List<Announcement> known) {
        table = new MemberTable(Duration.ofMinutes(10), Duration.ofDays(7));
        known.forEach(announcement -> table.put(announcement, ObservedState.ALIVE, Duration.ZERO));
        begin();
    }

    /** Restarts with the previous table and sequence. */
    void restart() {
        MemberTable before = table;
        table = new MemberTable(Duration.ofMinutes(10), Duration.ofDays(7));
        before.entries(NodeId.LOWEST, new NodeIdRange(1, 255).last(), Integer.MAX_VALUE).forEach(entry ->
                table.restore(entry.announcement().toBytes(), entry.observed(), entry.since()));
        begin();
    }

    /** Restarts with only its key, as after restoring an old backup. */
    void restartWithoutState() {
        lastSequence = 0;
        start(List.of());
    }

    private void begin() {
        running = true;
        silent = false;
        paused = false;
        currentRun++;
        LocalMember self = new LocalMember(key, SimNetwork.NAME, profile(number), lastSequence, table, this::persist);
        swim = new Swim(network.settings, self, table, this::admit, rejections,
                new SplittableRandom(network.random.nextLong()), () -> new LoadReport(number, 0.5f, 0, false),
                clock());
        exchange = new MemberExchange(swim, table, this::admit, rejections);
        int run = currentRun;
        tick(run);
        long interval = network.settings.exchange().toNanos();
        network.after(network.random.nextLong(interval), () -> whenAwake(() -> exchange(run)));
    }

    /** Stops without notice. If {@code silently}, the machine is down too, so connections time out. */
    void crash(boolean silently) {
        running = false;
        silent = silently;
        currentRun++;
    }

    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
        List<Runnable> late = List.copyOf(deferred);
        deferred.clear();
        late.forEach(Runnable::run);
    }

    void whenAwake(Runnable action) {
        if (paused) {
            deferred.add(action);
        } else {
            action.run();
        }
    }

    /** Exchanges member lists with the node at this URL. */
    void exchangeWith(URI url) {
        converse(exchange.begin(), url, currentRun);
    }

    ObservedState sees(SimNode other) {
        return table.find(other.key.id()).map(Member::observed).orElse(ObservedState.FORGOTTEN);
    }

    /** Whether it sees the other node as alive, with its newest announcement. */
    boolean knows(SimNode other) {
        return sees(other) == ObservedState.ALIVE && table.entry(other.key.id()).orElseThrow().announcement()
                .equals(network.truth.get(other.key.id()));
    }

    private Optional<Announcement> admit(Announcement announcement) {
        Optional<Announcement> admitted = network.admitted(announcement);
        if (admitted.isEmpty()) {
            rejections.count(RejectionReason.WRONG_SIGNATURE);
        }
        return admitted;
    }

    private void persist(Announcement announcement) {
        lastSequence = announcement.sequence();
        network.truth.put(key.id(), announcement);
        network.onAnnouncement.accept(announcement);
        network.admitted(announcement);
    }

    private long clock() {
        return network.now() + clockAhead;
    }

    private void tick(int run) {
        if (run == currentRun) {
            send(swim.tick(clock()));
            long wait = Math.min(swim.untilDue().toNanos() + 1, network.settings.period().toNanos() / 4);
            network.after(wait, () -> whenAwake(() -> tick(run)));
        }
    }

    private void send(List<Call> calls) {
        for (Call call : calls) {
            if (call.kind() == Call.Kind.PING) {
                traffic.probes++;
            }
            int run = currentRun;
            network.post(this, call.url(), call.body(), call.timeout(), route(call.kind()), answer -> {
                if (run == currentRun) {
                    send(answer == null ? swim.onFailure(call, clock()) : swim.onReply(call, answer, clock()));
                    swim.admitPending(clock());
                }
            });
        }
    }

    /** Answers a ping that no node of the network sent. */
    void serve(byte[] ping) {
        swim.answer(ping, clock());
        swim.admitPending(clock());
    }

    private static SimNetwork.Route route(Call.Kind kind) {
        return kind == Call.Kind.PING ? SimNode::ping : SimNode::pingRequest;
    }

    private void ping(byte[] body, Consumer<byte[]> answer) {
        try {
            answer.accept(swim.answer(body, clock()));
        } catch (ProblemException _) {
            answer.accept(null);
        }
        swim.admitPending(clock());
    }

    private void pingRequest(byte[] body, Consumer<byte[]> answer) {
        Relay relay = swim.startRelay(body, clock());
        int run = currentRun;
        Consumer<byte[]> outcome = reply -> {
            if (run == currentRun) {
                answer.accept(swim.finishRelay(relay, Optional.ofNullable(reply), clock()));
                swim.admitPending(clock());
            }
        };
        if (relay.call().isPresent()) {
            Call call = relay.call().get();
            network.post(this, call.url(), call.body(), call.timeout(), SimNode::ping, outcome);
        } else {
            outcome.accept(null);
        }
        swim.admitPending(clock());
    }

    private void exchange(int run) {
        if (run == currentRun) {
            URI configured = network.nodes.get(network.random.nextInt(network.nodes.size())).url();
            exchangeWith(exchange.partner().map(partner -> partner.profile().url()).orElse(configured));
            long interval = network.settings.exchange().toNanos();
            network.after((long) (interval * (0.8 + 0.4 * network.random.nextDouble())),
                    () -> whenAwake(() -> exchange(run)));
        }
    }

    private void converse(MemberListComparison conversation, URI url, int run) {
        conversation.request().ifPresent(request -> network.post(this, url, request, Duration.ofSeconds(10),
                SimNode::serveExchange, answer -> {
                    if (run == currentRun && answer != null) {
                        try {
                            conversation.receive(answer, clock());
                            converse(conversation, url, run);
                        } catch (ProblemException _) {
                            rejections.count(RejectionReason.FOREIGN_NETWORK);
                        }
                    }
                }));
    }

    private void serveExchange(byte[] body, Consumer<byte[]> answer) {
        try {
            answer.accept(exchange.answer(body, clock()));
        } catch (ProblemException _) {
            answer.accept(null);
        }
    }
}
