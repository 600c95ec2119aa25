package apidrive.cluster.membership.swim;

import java.util.List;

import apidrive.cluster.membership.member.LoadReport;
import apidrive.common.wire.NodeId;

/** A message of the failure detector, with piggybacked rumours. */
public sealed interface Message {
    /** The size limit for received messages; real ones are much smaller. */
    int MAX_BYTES = 16_384;

    List<Rumour> rumours();

    /**
     * Asks a node whether it is alive.
     *
     * @param sequence the sequence of the sender's announcement
     * @param to the intended receiver; another node may have taken over its address
     * @param known the newest sequence of {@code to} that the sender knows
     */
    record Ping(NodeId from, long sequence, NodeId to, long known, List<Rumour> rumours) implements Message {
    }

    /**
     * Confirms that a node is alive.
     *
     * @param from the node that was pinged
     * @param sequence the sequence of its announcement
     */
    record Ack(NodeId from, long sequence, LoadReport loadReport, List<Rumour> rumours) implements Message {
    }

    /**
     * Asks a helper to ping {@code target} on the sender's behalf.
     *
     * @param known the newest sequence of {@code target} that the sender knows
     * @param millis the time within which the helper should send its ack or nack
     */
    record PingRequest(NodeId from, NodeId target, long known, int millis, List<Rumour> rumours) implements Message {
    }

    /** A helper's report that {@code target} did not answer. It shows the requester that its own network works. */
    record Nack(NodeId from, NodeId target, List<Rumour> rumours) implements Message {
    }
}
