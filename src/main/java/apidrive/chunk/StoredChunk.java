package apidrive.chunk;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;

import apidrive.common.wire.Chunk;

/**
 * A chunk that was read, and whose bytes match its id.
 *
 * @param copies      copies that the network should have, 1 to 8
 * @param leasedUntil end of its lease, which retrievals renew; in the past if it has none
 * @param isPinned    whether an object contains it
 * @param offHeap     its ready-made off-heap response; empty unless it is retrieved often
 */
public record StoredChunk(Chunk chunk, int copies, Instant leasedUntil, boolean isPinned,
        Optional<OffHeapResponse> offHeap) {
    public StoredChunk(Chunk chunk, int copies, Instant leasedUntil, boolean isPinned) {
        this(chunk, copies, leasedUntil, isPinned, Optional.empty());
    }

    /** Whether a lease or a pin keeps it at {@code now}. */
    boolean isAlive(Instant now) {
        return isPinned || leasedUntil.isAfter(now);
    }

    /** Returns a copy with a new expiry time and no off-heap response. */
    StoredChunk leasedUntil(Instant until) {
        return new StoredChunk(chunk, copies, until, isPinned, Optional.empty());
    }

    /** Returns the bytes, from the off-heap response if there is one. The caller must not change them. */
    public ByteBuffer bytes() {
        return offHeap.map(OffHeapResponse::bytes).orElseGet(() -> ByteBuffer.wrap(chunk.data()));
    }
}
