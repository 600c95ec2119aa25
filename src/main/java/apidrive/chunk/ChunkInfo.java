package apidrive.chunk;

import java.time.Instant;
import java.util.Optional;

import apidrive.wire.ChunkId;
import apidrive.wire.Digest;

/** Describes a chunk. Its size is 0 to 65,536 bytes; {@code leasedUntil} is empty if only objects keep it. */
public record ChunkInfo(ChunkId id, Digest digest, int size, Optional<Instant> leasedUntil) {
}
