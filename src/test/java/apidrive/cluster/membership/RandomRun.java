package apidrive.cluster.membership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

import apidrive.cluster.membership.member.AnnouncedState;
import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.MemberTable;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.swim.Message;
import apidrive.cluster.membership.swim.MessageCodec;
import apidrive.cluster.membership.swim.Rumour;
import apidrive.cluster.membership.swim.SwimSettings;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;

/**
 * Puts a simulated network through random failures, then lets it recover. Afterwards all member tables must agree on
 * each node's real announcement and on which nodes are running.
 */
final class RandomRun {
    private static final int EVENTS = 25;
    /** Several times as long as two halves of a dozen nodes need to find each other. */
    private static final double RECOVERY_PERIODS = 150;
    private static final long HOUR = 3_600_000_000_000L;

    private final SplittableRandom random;
    private final SimNetwork network;
    private final Set<Announcement> announced = new HashSet<>();
    private int keys;

    RandomRun(long seed) {
        random = new SplittableRandom(seed);
        network = new SimNetwork(random.nextLong(), SwimSettings.DEFAULT);
        network.onAnnouncement = announced::add;
    }

    /** Runs the simulation; returns the violations found at the end. */
    List<String> run() {
        int size = 3 + random.nextInt(10);
        for (int i = 0; i < size; i++) {
            network.add(keys++).start(List.of());
            network.nodes.get(i).exchangeWith(network.nodes.get(random.nextInt(i + 1)).url());
        }
        network.loss = random.nextInt(3) * 0.1;
        network.duplication = random.nextInt(3) * 0.1;
        network.longestDelay = Duration.ofMillis(50 + random.nextInt(600));
        for (int i = 0; i < EVENTS; i++) {
            network.run(random.nextDouble() * 8);
            applyRandomEvent(network.nodes.get(random.nextInt(network.nodes.size())));
        }
        network.loss = 0;
        network.duplication = 0;
        network.longestDelay = Duration.ofMillis(80);
        network.connected = (from, to) -> true;
        network.nodes.forEach(SimNode::resume);
        network.nodes.stream().filter(SimNode::running).findFirst().ifPresent(this::introduceStrangers);
        network.run(RECOVERY_PERIODS);
        return violations();
    }

    /** Joins nodes that do not know the first one through its URL; gossip alone might never connect them. */
    private void introduceStrangers(SimNode first) {
        network.nodes.stream().filter(node -> node.running() && node.sees(first) == ObservedState.FORGOTTEN)
                .forEach(node -> node.exchangeWith(first.url()));
    }

    private void applyRandomEvent(SimNode node) {
        switch (random.nextInt(12)) {
            case 0 -> node.crash(random.nextBoolean());
            case 1, 2 -> restart(node);
            case 3 -> node.pause();
            case 4 -> node.resume();
            case 5 -> node.clockAhead += random.nextLong(-48 * HOUR, 48 * HOUR);
            case 6 -> split();
            case 7 -> network.connected = (from, to) -> true;
            case 8 -> node.swim.announce(SimNode.profile(node.number).withState(
                    AnnouncedState.values()[random.nextInt(3)]));
            default -> sendFalseRumours(node);
        }
    }

    private void restart(SimNode node) {
        if (!node.running()) {
            if (random.nextInt(3) == 0) {
                node.restartWithoutState();
            } else {
                node.restart();
            }
        } else if (random.nextInt(4) == 0) {
            node.crash(true);
            node.restart();
        } else if (random.nextInt(4) == 0) {
            SimNode joining = network.add(keys++);
            joining.start(List.of());
            joining.exchangeWith(node.url());
        }
    }

    private void split() {
        int mask = random.nextInt();
        network.connected = (from, to) -> (mask >> from.number & 1) == (mask >> to.number & 1);
    }

    /** Sends false, forged or corrupt rumours, as a malicious peer would. */
    private void sendFalseRumours(SimNode to) {
        SimNode about = network.nodes.get(random.nextInt(network.nodes.size()));
        NodeId liar = NodeId.of(SimKeys.get(0).publicKey());
        long sequence = about.swim.self().sequence() + random.nextInt(3) - 1;
        byte[] forged = about.swim.self().toBytes();
        forged[Announcement.PROFILE_FROM - 1] += (byte) (1 + random.nextInt(100));
        List<Rumour> rumours = new ArrayList<>(List.of(new Rumour.Died(about.key.id(), Math.max(0, sequence), liar),
                new Rumour.Suspected(about.key.id(), Math.max(0, sequence), liar),
                new Rumour.Announced(Announcement.sign(about.key, "another network", SimNode.profile(99), 1L << 60))));
        if (forged[Announcement.BODY_FROM] >= 0) {
            rumours.add(new Rumour.Announced(Announcement.of(forged)));
        }
        byte[] message = MessageCodec.encode(new Message.Ping(liar, 1, to.key.id(), 1, rumours));
        if (random.nextInt(3) == 0) {
            message[random.nextInt(message.length)] ^= (byte) (1 << random.nextInt(8));
        }
        if (to.running()) {
            to.whenAwake(() -> {
                try {
                    to.serve(message);
                } catch (ProblemException refused) {
                    network.refused++;
                }
            });
        }
    }

    private List<String> violations() {
        List<String> violations = new ArrayList<>();
        for (SimNode node : network.nodes) {
            if (node.running()) {
                network.nodes.forEach(other -> check(node, other, violations));
                node.table.page(NodeId.LOWEST, MemberTable.MAX_PAGE).stream()
                        .filter(member -> !announced.contains(member.announcement()))
                        .forEach(member -> violations.add(node.number + " stores a forged announcement: " + member));
            }
        }
        return violations;
    }

    private void check(SimNode node, SimNode other, List<String> violations) {
        if (other.running() && !node.knows(other)) {
            violations.add(node.number + " sees the running " + other.number + " as " + node.sees(other) + " with "
                    + node.table.entry(other.key.id()) + ", it announced " + network.truth.get(other.key.id()));
        }
        if (!other.running() && node.sees(other).compareTo(ObservedState.DEAD) < 0) {
            violations.add(node.number + " sees the stopped " + other.number + " as " + node.sees(other));
        }
    }
}
