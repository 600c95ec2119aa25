package apidrive.cluster.release;

import apidrive.cluster.membership.member.NodeKey;

/** A directory in one epoch, as it signs the messages that make nodes delete bytes. */
public interface DirectorySigner {
    NodeKey key();

    /** 1 for a new directory; higher after each restore or adoption. */
    long epoch();
}
