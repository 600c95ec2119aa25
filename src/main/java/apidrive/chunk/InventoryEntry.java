package apidrive.chunk;

import java.time.Instant;
import java.util.Collection;
import java.util.UUID;

import apidrive.common.wire.ChunkId;

/**
 * A chunk that this node has, not expired and not damaged.
 *
 * @param copies      copies that the network should have
 * @param leasedUntil end of its lease; in the past if it has none
 * @param pins        {@link #checksum} of its pins; 0 if it has none
 */
public record InventoryEntry(ChunkId id, int copies, Instant leasedUntil, long pins) {
    /** A chunk without pins. */
    public InventoryEntry(ChunkId id, int copies, Instant leasedUntil) {
        this(id, copies, leasedUntil, 0);
    }

    /** Returns the exclusive or of the last 8 bytes of each pin, of which 46 bits are random. */
    public static long checksum(Collection<UUID> pins) {
        return pins.stream().mapToLong(UUID::getLeastSignificantBits).reduce(0, (one, other) -> one ^ other);
    }
}
