package apidrive.object.resumable;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

import apidrive.common.wire.ChunkId;

/**
 * The state of a resumable upload.
 *
 * @param received  number of durable bytes
 * @param length    size of the object in bytes; empty until the client sends it
 * @param metadata  as the client sent it
 * @param expiresAt when the upload expires, unless it receives more bytes
 * @param root      the object; empty until the upload is complete
 */
public record Upload(long received, OptionalLong length, String metadata, Instant expiresAt, Optional<ChunkId> root) {
}
