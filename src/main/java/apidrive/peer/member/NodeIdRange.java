package apidrive.peer.member;

import java.util.UUID;

import apidrive.wire.NodeId;

/** The ids that begin with one byte, or with two. */
public record NodeIdRange(int bytes, int prefix) {
    /** The last id of the span before; of the first span an id that no node has. */
    public NodeId after() {
        return prefix == 0 ? NodeId.LOWEST : new NodeIdRange(bytes, prefix - 1).last();
    }

    public NodeId last() {
        return new NodeId(new UUID(((long) prefix + 1 << shift()) - 1, -1));
    }

    /** One of the 256 parts of a span of one byte. */
    public NodeIdRange part(int next) {
        return new NodeIdRange(2, prefix << Byte.SIZE | next);
    }

    private int shift() {
        return Long.SIZE - Byte.SIZE * bytes;
    }
}
