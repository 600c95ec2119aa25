package apidrive.cluster.replication;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.cluster.release.PinId;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.wire.NodeId;

/** A simulated node's view of its peers. */
interface View extends ClusterView {
    /** Starts the periodic updates. */
    void start();

    /** Updates the view now, as far as possible. Called when the faults end. */
    void refresh();

    /** Each simulated node has a directory of its own, with the node's id. */
    @Override
    default Optional<NodeId> directoryOf(NodeId node) {
        return Optional.of(node);
    }

    @Override
    default List<NodeId> servingPin(UUID pin) {
        return reachable().stream().filter(node -> PinId.isOwnedBy(pin, node)).toList();
    }
}
