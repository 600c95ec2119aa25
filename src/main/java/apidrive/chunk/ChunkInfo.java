package apidrive.chunk;

import java.time.Instant;
import java.util.Optional;

import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;

/** Describes a chunk. Its size is 0 to 65,536 bytes; {@code leasedUntil} is empty if it has pins but no lease. */
public record ChunkInfo(ChunkId id, Digest digest, int size, Optional<Instant> leasedUntil) {
}
