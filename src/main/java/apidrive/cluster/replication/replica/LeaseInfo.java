package apidrive.cluster.replication.replica;

import java.time.Duration;
import java.time.Instant;

import apidrive.chunk.InventoryEntry;
import apidrive.common.wire.ChunkId;

/**
 * The lease, copies and pins of a chunk, as a node reports them to its peers.
 *
 * @param copies    copies that the network should have
 * @param remaining remaining time of its lease; zero if it has none
 * @param pins      checksum of its pins; see {@link InventoryEntry#pins}
 */
public record LeaseInfo(ChunkId id, int copies, Duration remaining, long pins) {
    /** A chunk without pins. */
    public LeaseInfo(ChunkId id, int copies, Duration left) {
        this(id, copies, left, 0);
    }

    public static LeaseInfo of(InventoryEntry entry, Instant now) {
        Duration left = Duration.between(now, entry.leasedUntil());
        return new LeaseInfo(entry.id(), entry.copies(), left.isNegative() ? Duration.ZERO : left, entry.pins());
    }

    /**
     * Whether this has more wanted copies than the other, or a lease that is longer by more than {@code tolerance}.
     */
    public boolean exceeds(LeaseInfo other, Duration tolerance) {
        return copies > other.copies() || remaining.compareTo(other.remaining().plus(tolerance)) > 0;
    }

    /** Whether this copy has pins, and they differ from those of {@code other}. */
    public boolean hasOtherPins(LeaseInfo other) {
        return pins != 0 && pins != other.pins();
    }
}
