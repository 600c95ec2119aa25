package apidrive.directory.base.connection;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.release.DirectorySigner;
import apidrive.common.wire.NodeId;

/**
 * The identity of a directory.
 *
 * @param key   signs the messages that make nodes delete bytes
 * @param epoch 1 for a new directory; higher after each restore or adoption
 */
public record DirectoryIdentity(NodeKey key, long epoch) implements DirectorySigner {
    /** The hash of the public key. It has the form of a node's id, but is the id of no node. */
    public NodeId id() {
        return key.id();
    }
}
