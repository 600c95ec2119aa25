package apidrive.cluster.release;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.wire.NodeId;

/**
 * A directory in one epoch.
 *
 * @param key   signs the messages that make nodes delete bytes
 * @param epoch 1 for a new directory; higher after each restore or adoption
 */
public record DirectorySigner(NodeKey key, long epoch) {
    /** The hash of the public key. It has the form of a node's id, but is the id of no node. */
    public NodeId id() {
        return key.id();
    }
}
