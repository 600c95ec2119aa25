package apidrive.cluster.release;

import java.time.Instant;
import java.util.UUID;

import apidrive.common.wire.NodeId;

/**
 * Creates ids of pins: UUIDs of version 8 (RFC 9562 §5.8). A pin begins with the first 8 bytes of the id of its owner,
 * the only directory that may release it. Of the other 62 bits, 16 count the seconds and 46 are random.
 *
 * <p>So the pins of one moment are neighbours in each index, and a write changes few pages. The counter starts again
 * every 18 hours, which spreads the pins of a large drive over all 62 bits, and keeps collisions rare. Nothing reads
 * the time from a pin, so a wrong clock does no harm.
 */
public final class PinId {
    /** Sorts before every pin, so paging starts here. */
    public static final UUID LOWEST = new UUID(0, 0);
    /** In the low half of a pin: the bits between the two of the variant and the 46 random ones. */
    private static final int SECONDS_SHIFT = 46;
    private static final long SECONDS_MASK = 0xffffL << SECONDS_SHIFT;

    private PinId() {
    }

    public static UUID create(NodeId owner) {
        return create(owner, Instant.now());
    }

    static UUID create(NodeId owner, Instant now) {
        long seconds = (now.getEpochSecond() << SECONDS_SHIFT) & SECONDS_MASK;
        return new UUID(owner.high(), (UUID.randomUUID().getLeastSignificantBits() & ~SECONDS_MASK) | seconds);
    }

    public static boolean isOwnedBy(UUID pin, NodeId owner) {
        return pin.getMostSignificantBits() == owner.high();
    }

    /** Returns the highest possible pin of the same owner, in PostgreSQL's sort order. */
    static UUID last(UUID pin) {
        return new UUID(pin.getMostSignificantBits(), -1);
    }
}
