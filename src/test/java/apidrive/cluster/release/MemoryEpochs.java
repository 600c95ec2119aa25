package apidrive.cluster.release;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import apidrive.common.wire.NodeId;

/** The epochs that a node has seen, in memory. For one thread. */
public final class MemoryEpochs implements DirectoryEpochs {
    private final NodeId own;
    private final Map<NodeId, Long> highest = new HashMap<>();

    /** {@code own} is the directory of the node's drive. */
    public MemoryEpochs(NodeId own) {
        this.own = own;
    }

    /** Returns a backup. */
    public MemoryEpochs copy() {
        MemoryEpochs copy = new MemoryEpochs(own);
        copy.highest.putAll(highest);
        return copy;
    }

    @Override
    public Optional<NodeId> ownDirectory() {
        return Optional.of(own);
    }

    @Override
    public long raise(NodeId directory, long epoch) {
        return highest.merge(directory, epoch, Math::max);
    }
}
