package apidrive.piece.large;

import java.util.List;

import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;

/**
 * The hash of one block of a large piece: the SHA-256 of the SHA-256s of its leaves. An upload computes those anyway,
 * for the root of its object, so the blocks cost no second pass over the bytes.
 */
final class BlockHash {
    /** The size of each block but the last of a piece. It is the least that a read fetches. */
    static final int BYTES = 1 << 20;
    static final int LEAVES = BYTES / Chunk.MAX_BYTES;

    private BlockHash() {
    }

    static Digest of(List<Digest> leaves) {
        return Digest.of(Digest.join(leaves));
    }
}
