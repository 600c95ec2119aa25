package apidrive.common.tree;

import static apidrive.common.problem.Problem.MALFORMED;

import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;

/**
 * The layout of an object's tree. All leaves except the last have {@code leafBytes} bytes, and all nodes except the
 * last of each level have {@code fanOut} children. A byte's position can thus be computed, and equal bytes give equal
 * trees.
 */
public record TreeShape(int leafBytes, int fanOut) {
    static final int HEADER_BYTES = 32;
    /** The bytes of a root before the digests of its children. */
    public static final int ROOT_HEADER_BYTES = HEADER_BYTES + ObjectDigests.BYTES;
    /** The shape of every object: a full leaf and a full root each fill one chunk. */
    public static final TreeShape STANDARD = new TreeShape(Chunk.MAX_BYTES,
            (Chunk.MAX_BYTES - ROOT_HEADER_BYTES) / Digest.BYTES);
    /** The highest level of a root; leaves are level 0. Four levels hold an exbibyte. */
    public static final int MAX_LEVELS = 4;

    public TreeShape {
        if (leafBytes < 1 || fanOut < 2) {
            throw new IllegalArgumentException("a leaf needs at least one byte, and a node at least two children");
        }
    }

    /** The number of bytes below a full node of this level; at level 0, the size of a leaf. */
    public long capacity(int level) {
        long bytes = leafBytes;
        for (int i = 0; i < level; i++) {
            bytes = Math.multiplyExact(bytes, (long) fanOut);
        }
        return bytes;
    }

    /** The lowest level, at least 1, that holds {@code bytes}. Throws MALFORMED if there is none. */
    public int rootLevel(long bytes) {
        for (int level = 1; level <= MAX_LEVELS; level++) {
            if (bytes <= capacity(level)) {
                return level;
            }
        }
        throw MALFORMED.because("an object cannot have " + bytes + " bytes");
    }

    /** The number of children of a node at this level that covers {@code bytes} bytes. */
    public int children(int level, long bytes) {
        long bytesPerChild = capacity(level - 1);
        return Math.toIntExact(bytes / bytesPerChild + (bytes % bytesPerChild == 0 ? 0 : 1));
    }

    /** The number of chunks of an object of this size, including tree nodes and duplicates. */
    public long chunks(long bytes) {
        long chunks = 0;
        for (int level = rootLevel(bytes); level > 0; level--) {
            long bytesPerChild = capacity(level - 1);
            chunks += bytes / bytesPerChild + (bytes % bytesPerChild == 0 ? 0 : 1);
        }
        return chunks + 1;
    }
}
