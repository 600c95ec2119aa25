package apidrive.cluster.transport;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiFunction;

import apidrive.common.wire.NodeId;

/**
 * An endpoint that peers call: {@code POST /api/peer/…}, bytes in and bytes out. The request's signature is verified
 * before it is handled. Thread-safe.
 */
public interface PeerRoute {
    /** The path below the context root, in lower case: {@code /api/peer/ping}. */
    String path();

    /** The longest body that is read; a longer one is refused with TOO_LARGE. */
    int maxBytes();

    /** Whether the sender must already be a member, and must name this node as the receiver. */
    default boolean isForMembers() {
        return true;
    }

    /** Whether it accepts only calls signed with this node's own key. */
    default boolean isForSelf() {
        return false;
    }

    /** Returns the answer as buffers to send in order. An exception becomes a problem response. */
    List<ByteBuffer> handle(NodeId sender, byte[] body);

    /** A route implemented by a function. */
    record Of(String path, int maxBytes, boolean isForMembers, BiFunction<NodeId, byte[], List<ByteBuffer>> answer)
            implements PeerRoute {
        @Override
        public List<ByteBuffer> handle(NodeId sender, byte[] body) {
            return answer.apply(sender, body);
        }
    }
}
