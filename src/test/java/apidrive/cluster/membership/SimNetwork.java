package apidrive.cluster.membership;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.RejectionCounts;
import apidrive.cluster.membership.member.SignedAnnouncementPolicy;
import apidrive.cluster.membership.swim.SwimSettings;
import apidrive.common.wire.NodeId;

/**
 * A network of real nodes in simulated time. Messages can be lost, delayed, duplicated, reordered or blocked. Runs
 * with the same seed are identical.
 */
public final class SimNetwork {
    static final String NAME = "simulated";

    final SplittableRandom random;
    final SwimSettings settings;
    final List<SimNode> nodes = new ArrayList<>();
    /** Each node's real announcement, against which the tables are checked. */
    final Map<NodeId, Announcement> truth = new HashMap<>();
    /** Receives every announcement that any node makes. */
    Consumer<Announcement> onAnnouncement = _ -> { };
    /** Calls from outside that were refused. */
    long refused;
    /** The share of messages lost, each way. */
    double loss;
    /** The share of requests that come twice. */
    double duplication;
    Duration shortestDelay = Duration.ofMillis(5);
    Duration longestDelay = Duration.ofMillis(80);
    /** Whether messages from the first node can reach the second. */
    BiPredicate<SimNode, SimNode> connected = (from, to) -> true;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Map<URI, SimNode> byUrl = new HashMap<>();
    private final Map<Announcement, Optional<Announcement>> admitted = new HashMap<>();
    private long now;
    private long serial;

    public SimNetwork(long seed, SwimSettings settings) {
        this.random = new SplittableRandom(seed);
        this.settings = settings;
    }

    /** A network of {@code size} nodes that all know each other already. */
    static SimNetwork converged(int size, long seed, SwimSettings settings) {
        SimNetwork network = new SimNetwork(seed, settings);
        List<Announcement> known = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            known.add(network.admitted(Announcement.sign(SimKeys.get(i), NAME, SimNode.profile(i), 1)).orElseThrow());
            network.truth.put(known.get(i).id(), known.get(i));
        }
        for (int i = 0; i < size; i++) {
            network.add(i).start(known);
        }
        return network;
    }

    /** A node that is not started yet. */
    SimNode add(int key) {
        SimNode node = new SimNode(this, nodes.size(), SimKeys.get(key));
        nodes.add(node);
        byUrl.put(node.url(), node);
        return node;
    }

    Duration time() {
        return Duration.ofNanos(now);
    }

    /**
     * Runs until the condition holds, checking four times per period. Returns the periods elapsed, which exceed
     * {@code maxPeriods} on timeout.
     */
    double until(BooleanSupplier condition, double maxPeriods) {
        double began = periods();
        while (!condition.getAsBoolean() && periods() - began <= maxPeriods) {
            run(0.25);
        }
        return periods() - began;
    }

    /** Whether every running node sees {@code node} in this state. */
    boolean allSee(SimNode node, ObservedState observed) {
        return nodes.stream().allMatch(other -> other == node || !other.running() || other.sees(node) == observed);
    }

    /** Whether all running nodes see each other as alive, with their newest announcements. */
    boolean isConverged() {
        return nodes.stream().filter(SimNode::running).allMatch(node -> nodes.stream().filter(SimNode::running)
                .allMatch(node::knows));
    }

    double periods() {
        return (double) now / settings.period().toNanos();
    }

    long now() {
        return now;
    }

    void run(double periods) {
        runUntil(now + (long) (periods * settings.period().toNanos()));
    }

    void runUntil(long end) {
        while (!events.isEmpty() && events.peek().at <= end) {
            Event event = events.poll();
            now = event.at;
            event.action.run();
        }
        now = end;
    }

    void after(long nanos, Runnable action) {
        events.add(new Event(now + Math.max(0, nanos), serial++, action));
    }

    /** Sends a request; {@code outcome} gets the answer, or null after a timeout or a refused connection. */
    void post(SimNode from, URI url, byte[] body, Duration timeout, Route route, Consumer<byte[]> outcome) {
        PendingCall call = new PendingCall(outcome);
        from.traffic.bytes += Traffic.REQUEST_HEADERS + body.length;
        after(timeout.toNanos(), () -> call.end(from, null));
        SimNode to = byUrl.get(url);
        if (to == null) {
            return;
        }
        int copies = random.nextDouble() < duplication ? 2 : 1;
        for (int i = 0; i < copies; i++) {
            if (random.nextDouble() >= loss) {
                after(delay(), () -> arrive(from, to, body, route, call));
            }
        }
    }

    private void arrive(SimNode from, SimNode to, byte[] body, Route route, PendingCall call) {
        if (!connected.test(from, to) || to.silent()) {
            return;
        }
        if (!to.running()) {
            after(delay(), () -> call.end(from, null));
            return;
        }
        to.traffic.bytes += Traffic.REQUEST_HEADERS + body.length;
        to.whenAwake(() -> route.serve(to, body, answer -> {
            byte[] sent = answer == null ? new byte[0] : answer;
            to.traffic.bytes += Traffic.RESPONSE_HEADERS + sent.length;
            if (random.nextDouble() >= loss && connected.test(to, from)) {
                after(delay(), () -> {
                    from.traffic.bytes += Traffic.RESPONSE_HEADERS + sent.length;
                    call.end(from, answer);
                });
            }
        }));
    }

    /** The real policy's decision, cached: verifying a signature costs as much as hundreds of simulated messages. */
    Optional<Announcement> admitted(Announcement announcement) {
        return admitted.computeIfAbsent(announcement, key -> new SignedAnnouncementPolicy(NAME,
                url -> !url.getHost().startsWith("10."), new RejectionCounts()).admit(key));
    }

    private long delay() {
        return random.nextLong(shortestDelay.toNanos(), longestDelay.toNanos() + 1);
    }

    /** How a node serves a request; the answer is null for a status other than 200. */
    interface Route {
        void serve(SimNode node, byte[] body, Consumer<byte[]> answer);
    }

    /** A call whose outcome is delivered once. */
    private static final class PendingCall {
        private Consumer<byte[]> outcome;

        PendingCall(Consumer<byte[]> outcome) {
            this.outcome = outcome;
        }

        void end(SimNode caller, byte[] answer) {
            if (outcome != null) {
                Consumer<byte[]> callback = outcome;
                outcome = null;
                caller.whenAwake(() -> callback.accept(answer));
            }
        }
    }

    private record Event(long at, long serial, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            int first = Long.compare(at, other.at);
            return first != 0 ? first : Long.compare(serial, other.serial);
        }
    }
}
