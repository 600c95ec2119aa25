package apidrive.cluster.replication;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.placement.Placement;
import apidrive.common.wire.NodeId;

/**
 * A node's view of its peers, which is always stale and sometimes wrong. It replaces gossip, and is cheap enough for
 * thousands of simulations.
 */
final class SimulatedView implements View {
    private static final long HEAL_DELAY_MILLIS = 600_000;
    private static final double FALSE_POSITIVES = 0.05;  // probability that a live node is seen as dead

    private final SimulatedNode self;
    private static final int REFRESH_MILLIS = 30_000;

    private final NodeProcess process;
    private final World world;
    private final Map<NodeId, Long> silentSince = new HashMap<>();
    private final Set<NodeId> reachable = new HashSet<>();
    private Placement placement;
    private int size = 1;

    SimulatedView(SimulatedNode self, NodeProcess process, World world) {
        this.self = self;
        this.process = process;
        this.world = world;
        refresh();
    }

    @Override
    public void start() {
        process.later(world.timeline.between(REFRESH_MILLIS / 10, REFRESH_MILLIS * 2), () -> {
            refresh();
            start();
        });
    }

    /** Updates the view from the real state, with random errors while faults are enabled. */
    @Override
    public void refresh() {
        Timeline timeline = world.timeline;
        List<SimulatedNode> placed = new ArrayList<>();
        int counted = 0;
        for (SimulatedNode node : world.members()) {
            boolean answers = node == self || world.connects(self, node) && node.answers()
                    && !(world.isFaulty() && timeline.chance(FALSE_POSITIVES));
            if (answers) {
                silentSince.remove(node.id);
                reachable.add(node.id);
            } else {
                silentSince.putIfAbsent(node.id, timeline.millis());
                reachable.remove(node.id);
            }
            if (node.isWritable()) {
                counted++;
                if (answers || timeline.millis() - silentSince.get(node.id) <= HEAL_DELAY_MILLIS) {
                    placed.add(node);
                }
            }
        }
        Set<NodeId> known = new HashSet<>();
        world.members().forEach(node -> known.add(node.id));
        reachable.retainAll(known);
        size = Math.max(1, counted);
        placement = world.placement(placed);
    }

    @Override
    public NodeId self() {
        return self.id;
    }

    @Override
    public Placement placement() {
        return placement;
    }

    @Override
    public boolean isReachable(NodeId node) {
        return node.equals(self.id) || reachable.contains(node);
    }

    @Override
    public Collection<NodeId> reachable() {
        return reachable.stream().filter(node -> !node.equals(self.id)).sorted().toList();
    }

    @Override
    public Collection<NodeId> unreachable() {
        return List.of();  // no simulated class uses this
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Optional<URI> url(NodeId node) {
        return world.node(node).isGone ? Optional.empty()
                : Optional.of(URI.create("http://" + world.node(node) + ".example"));
    }

    @Override
    public double load(NodeId node) {
        return 0;
    }

    @Override
    public boolean acceptsChunks() {
        return self.isWritable();
    }

    @Override
    public boolean isDraining() {
        return self.isDraining;
    }

    @Override
    public boolean isClosed() {
        return world.isClosed();
    }

    @Override
    public boolean isReplaced() {
        return false;
    }
}
