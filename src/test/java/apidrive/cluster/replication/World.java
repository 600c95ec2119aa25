package apidrive.cluster.replication;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.chunk.Lease;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.release.DirectorySigner;
import apidrive.cluster.release.PinId;
import apidrive.common.placement.Placement;
import apidrive.common.wire.NodeId;

/** The nodes of a simulation, the network between them, and the current faults. */
final class World {
    /** The directory that signs the block list of a closed network. It is never away. */
    static final DirectorySigner DRIVE = new DirectorySigner(NodeKey.generate(new SecureRandom()), 1);
    private static final Lease LEASE = new Lease(Duration.ofDays(30));
    private static final int USUAL_COPIES = 3;
    private static final int USUAL_PACE = 15_000;
    private static final double GOSSIPING =
            Double.parseDouble(System.getProperty("apidrive.simulation.gossip", "0.04"));

    private record Link(SimulatedNode from, SimulatedNode to) {
    }

    final Timeline timeline;
    final Oracle oracle;
    final PinOracle pins;
    final List<SimulatedNode> nodes = new ArrayList<>();
    private final Map<NodeId, SimulatedNode> byId = new HashMap<>();
    private final Map<List<SimulatedNode>, Placement> placements = new HashMap<>();
    private final Set<Link> cut = new HashSet<>();
    private final boolean hasObjects;
    private final int bits;
    private final int zones;
    private final int firstNumber;
    private final boolean isClosed;
    private final boolean isGossiping;
    private final double bytesPerSecond;
    private Faults faults = Faults.NONE;
    private boolean isFaulty;

    /** If {@code hasObjects} is true, clients store objects as well as single chunks. */
    World(long seed, boolean hasObjects, Consumer<String> trace) {
        timeline = new Timeline(seed, trace);
        oracle = new Oracle(this);
        pins = new PinOracle(this);
        this.hasObjects = hasObjects;
        bits = 3 + timeline.random.nextInt(4);
        zones = 1 + timeline.random.nextInt(4);
        firstNumber = timeline.random.nextInt(40);
        isClosed = timeline.chance(0.75);
        isGossiping = timeline.chance(GOSSIPING);
        bytesPerSecond = timeline.chance(0.2) ? 2 : 1e9;
        int size = 1 + timeline.random.nextInt(7);
        for (int i = 0; i < size; i++) {
            join();
        }
        timeline.log((isGossiping ? "gossip, " : "") + size + " nodes in " + zones + " zones, " + (1 << bits)
                + " partitions, " + (isClosed ? "closed" : "open"));
    }

    /** Adds a node with an empty disk. */
    SimulatedNode join() {
        int number = nodes.size();
        double weight = timeline.chance(0.2) ? 1 + timeline.random.nextInt(3) : 1;
        SimulatedNode node = new SimulatedNode(number, firstNumber + number, this,
                "zone " + timeline.random.nextInt(zones), weight);
        nodes.add(node);
        byId.put(node.id, node);
        return node;
    }

    SimulatedNode node(NodeId id) {
        return byId.get(id);
    }

    /** The node that may release the pin; empty if the pin was garbled on its way. */
    Optional<SimulatedNode> owner(UUID pin) {
        return nodes.stream().filter(node -> PinId.isOwnedBy(pin, node.id)).findFirst();
    }

    /** The nodes that have not left permanently, whether up or down. */
    List<SimulatedNode> members() {
        return nodes.stream().filter(node -> !node.isGone).toList();
    }

    List<SimulatedNode> up() {
        return nodes.stream().filter(SimulatedNode::isUp).toList();
    }

    /** Returns the placement on these nodes; equal lists give the same instance. */
    Placement placement(List<SimulatedNode> placed) {
        return placements.computeIfAbsent(List.copyOf(placed),
                some -> Placement.of(bits, some.stream().map(node -> node.server).toList()));
    }

    /** Returns the correct placement, which the nodes may not know yet. */
    Placement placement() {
        return placement(members().stream().filter(SimulatedNode::isWritable).toList());
    }

    /** Whether messages get through in this direction. */
    boolean connects(SimulatedNode from, SimulatedNode to) {
        return from == to || !cut.contains(new Link(from, to));
    }

    void cut(SimulatedNode from, SimulatedNode to) {
        cut.add(new Link(from, to));
    }

    void reconnect() {
        cut.clear();
    }

    void crash(SimulatedNode node) {
        timeline.log(node + " crashes");
        node.stop();
    }

    Faults faults() {
        return faults;
    }

    /** Whether faults are enabled, including wrong views of peers. */
    boolean isFaulty() {
        return isFaulty;
    }

    void faults(Faults now, boolean areAllowed) {
        faults = now;
        isFaulty = areAllowed;
    }

    Lease lease() {
        return LEASE;
    }

    int copies() {
        return USUAL_COPIES;
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Whether nodes use the real membership protocol. */
    boolean isGossiping() {
        return isGossiping;
    }

    /** Whether clients store objects in it. */
    boolean hasObjects() {
        return hasObjects;
    }

    int bits() {
        return bits;
    }

    double bytesPerSecond() {
        return isFaulty ? bytesPerSecond : 1e9;
    }

    /** Milliseconds between two steps of an idle job: more than on a real node, to keep simulations fast. */
    int pace() {
        return USUAL_PACE;
    }
}
