package apidrive.cluster.replication;

import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.placement.Placement;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;

/** Five servers that store chunks, as seen by a sixth that stores none. */
public final class SmallNetwork implements ClusterView {
    public static final NodeId SELF = node(9);

    public final Set<NodeId> unreachable = new TreeSet<>();
    public final Map<NodeId, Double> loads = new HashMap<>();
    /** The directory that each node announces. */
    public final Map<NodeId, NodeId> directories = new HashMap<>();
    public final Map<NodeId, URI> urls = new HashMap<>();
    public int size = 5;
    public boolean isClosed = true;
    public boolean isReplaced;
    private final NodeId self;
    private final Placement placement = Placement.of(0, List.of(1, 2, 3, 4, 5).stream()
            .map(number -> new Placement.Server(node(number), "", 1)).toList());

    public SmallNetwork() {
        this(SELF);
    }

    /** The same network as another node sees it. */
    public SmallNetwork(NodeId self) {
        this.self = self;
    }

    public static NodeId node(int number) {
        return new NodeId(new UUID(number, number));
    }

    /** The servers in placement order, which is the same for all chunks. */
    public List<NodeId> ranking() {
        return placement.ranking(placement.partition(ChunkId.LOWEST));
    }

    @Override
    public NodeId self() {
        return self;
    }

    @Override
    public Placement placement() {
        return placement;
    }

    @Override
    public boolean isReachable(NodeId node) {
        return !unreachable.contains(node);
    }

    @Override
    public Collection<NodeId> reachable() {
        return ranking().stream().filter(this::isReachable).toList();
    }

    @Override
    public Collection<NodeId> unreachable() {
        return ranking().stream().filter(node -> !isReachable(node)).toList();
    }

    @Override
    public Optional<NodeId> directoryOf(NodeId node) {
        return Optional.ofNullable(directories.get(node));
    }

    @Override
    public List<NodeId> servingPin(UUID pin) {
        return directories.keySet().stream().filter(node -> !node.equals(self) && isReachable(node))
                .filter(node -> directories.get(node).high() == pin.getMostSignificantBits()).sorted().toList();
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Optional<URI> url(NodeId node) {
        return Optional.of(urls.getOrDefault(node, URI.create("http://" + node + ".example")));
    }

    @Override
    public double load(NodeId node) {
        return loads.getOrDefault(node, 0.0);
    }

    @Override
    public boolean acceptsChunks() {
        return false;
    }

    @Override
    public boolean isDraining() {
        return false;
    }

    @Override
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public boolean isReplaced() {
        return isReplaced;
    }
}
