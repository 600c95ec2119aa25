package apidrive.cluster.release;

import java.util.UUID;

import apidrive.common.wire.NodeId;

/**
 * Creates ids of pins: UUIDs of version 8 (RFC 9562 §5.8). A pin begins with the first 8 bytes of the id of its owner,
 * the only directory that may release it. The other 62 bits are random.
 */
public final class PinId {
    /** Sorts before every pin, so paging starts here. */
    public static final UUID LOWEST = new UUID(0, 0);

    private PinId() {
    }

    public static UUID create(NodeId owner) {
        return new UUID(owner.high(), UUID.randomUUID().getLeastSignificantBits());
    }

    public static boolean isOwnedBy(UUID pin, NodeId owner) {
        return pin.getMostSignificantBits() == owner.high();
    }

    /** Returns the highest possible pin of the same owner, in PostgreSQL's sort order. */
    static UUID last(UUID pin) {
        return new UUID(pin.getMostSignificantBits(), -1);
    }
}
