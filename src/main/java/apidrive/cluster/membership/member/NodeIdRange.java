package apidrive.cluster.membership.member;

import java.util.UUID;

import apidrive.common.wire.NodeId;

/** The node ids that share a prefix of one or two bytes. */
public record NodeIdRange(int bytes, int prefix) {
    /** The exclusive lower limit: the last id of the previous range, or {@link NodeId#LOWEST}, which no node has. */
    public NodeId after() {
        return prefix == 0 ? NodeId.LOWEST : new NodeIdRange(bytes, prefix - 1).last();
    }

    public NodeId last() {
        return new NodeId(new UUID(((long) prefix + 1 << shift()) - 1, -1));
    }

    /** One of the 256 subranges of a one-byte range. */
    public NodeIdRange subrange(int secondByte) {
        return new NodeIdRange(2, prefix << Byte.SIZE | secondByte);
    }

    private int shift() {
        return Long.SIZE - Byte.SIZE * bytes;
    }
}
