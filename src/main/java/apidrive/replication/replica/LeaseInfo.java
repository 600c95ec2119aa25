package apidrive.replication.replica;

import java.time.Duration;
import java.time.Instant;

import apidrive.chunk.InventoryEntry;
import apidrive.wire.ChunkId;

/**
 * A chunk of a node, as it describes it to its peers.
 *
 * @param copies copies that the network should have
 * @param left   remaining time of its lease; zero if it has none
 * @param pins   as {@link InventoryEntry#pins}
 */
public record LeaseInfo(ChunkId id, int copies, Duration left, long pins) {
    /** A chunk without pins. */
    public LeaseInfo(ChunkId id, int copies, Duration left) {
        this(id, copies, left, 0);
    }

    public static LeaseInfo of(InventoryEntry held, Instant now) {
        Duration left = Duration.between(now, held.leasedUntil());
        return new LeaseInfo(held.id(), held.copies(), left.isNegative() ? Duration.ZERO : left, held.pins());
    }

    /** Whether this has more wanted copies than the other, or a lease that is longer by more than {@code by}. */
    public boolean isMore(LeaseInfo other, Duration by) {
        return copies > other.copies() || left.compareTo(other.left().plus(by)) > 0;
    }

    /** Whether the pins differ. */
    public boolean hasOtherPins(LeaseInfo other) {
        return pins != 0 && pins != other.pins();
    }
}
