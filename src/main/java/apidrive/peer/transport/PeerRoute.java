package apidrive.peer.transport;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiFunction;

import apidrive.wire.NodeId;

/**
 * A call that peers make of this node: {@code POST /api/peer/…}, bytes in and bytes out. The envelope has been checked
 * when it is handled. Threads share it.
 */
public interface PeerRoute {
    /** Below the context, in lower case: {@code /api/peer/ping}. */
    String path();

    /** The longest body that is read; a longer one is refused with TOO_LARGE. */
    int mostBytes();

    /** Whether the sender must be on the list already, and must name this node as the receiver. */
    default boolean isForMembers() {
        return true;
    }

    /** Whether it answers calls in this node's own name, and no others: those of a server with the same key. */
    default boolean isForSelf() {
        return false;
    }

    /** Answers the call, one part after another; what it throws is answered as its problem. */
    List<ByteBuffer> handle(NodeId sender, byte[] body);

    /** A route that a function answers. */
    record Of(String path, int mostBytes, boolean isForMembers, BiFunction<NodeId, byte[], List<ByteBuffer>> answer)
            implements PeerRoute {
        @Override
        public List<ByteBuffer> handle(NodeId sender, byte[] body) {
            return answer.apply(sender, body);
        }
    }
}
