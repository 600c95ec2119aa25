package apidrive.cluster.membership.swim;

import apidrive.cluster.membership.member.Announcement;
import apidrive.common.wire.NodeId;

/** An update about one node, gossiped until all nodes are likely to have it. */
public sealed interface Rumour {
    /** The node that the rumour is about. */
    NodeId about();

    /** The sequence of the announcement that the rumour refers to. */
    long sequence();

    /** A node has made a new announcement. */
    record Announced(Announcement announcement) implements Rumour {
        @Override
        public NodeId about() {
            return announcement.id();
        }

        @Override
        public long sequence() {
            return announcement.sequence();
        }
    }

    /** The node did not answer a probe from {@code by}. */
    record Suspected(NodeId about, long sequence, NodeId by) implements Rumour {
    }

    /** The node did not refute a suspicion in time, according to {@code by}. */
    record Died(NodeId about, long sequence, NodeId by) implements Rumour {
    }
}
