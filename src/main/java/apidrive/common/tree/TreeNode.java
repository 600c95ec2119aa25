package apidrive.common.tree;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.tree.TreeShape.HEADER_BYTES;
import static apidrive.common.tree.TreeShape.ROOT_HEADER_BYTES;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;

/**
 * A node of an object's Merkle tree, stored as one chunk. Its layout, with big-endian numbers:
 *
 * <pre>
 *   8 bytes  magic
 *   1        format version: 1
 *   1        1 in the root, otherwise 0
 *   1        level, 1 to 4 (leaves are level 0)
 *   1        zero
 *   4        number of children
 *   8        bytes of the object below this node
 *   8        zeros
 * 116        root only: SHA-1, SHA-256 and SHA-512 of the whole object; zeros if it is encrypted
 *  32        per child: the SHA-256 of its chunk, from which its id is derived
 * </pre>
 *
 * <p>The object digests in a root are merely claimed by its creator; everything else can be verified.
 */
public final class TreeNode {
    private static final long MAGIC = 0x8941_4454_5245_450AL;  // \x89ADTREE\n
    private static final byte VERSION = 1;

    private final TreeShape shape;
    private final int level;
    private final long bytes;
    private final Optional<ObjectDigests> digests;
    private final byte[] children;

    private TreeNode(TreeShape shape, int level, long bytes, Optional<ObjectDigests> digests, byte[] children) {
        this.shape = shape;
        this.level = level;
        this.bytes = bytes;
        this.digests = digests;
        this.children = children;
    }

    /** Encodes a root, whose level follows from {@code bytes}; {@code children} are concatenated SHA-256s. */
    static byte[] encodeRoot(TreeShape shape, long bytes, ObjectDigests digests, byte[] children) {
        ByteBuffer node = withHeader(ROOT_HEADER_BYTES, true, shape.rootLevel(bytes), bytes, children);
        return node.put(digests.bytes()).put(children).array();
    }

    /** Encodes an inner node. */
    static byte[] encodeInner(int level, long bytes, byte[] children) {
        return withHeader(HEADER_BYTES, false, level, bytes, children).put(children).array();
    }

    /**
     * Whether the chunk starts with a node's magic. An object that starts this way gets a tree, however small it is.
     */
    public static boolean isNode(byte[] chunk) {
        return chunk.length >= Long.BYTES && ByteBuffer.wrap(chunk).getLong() == MAGIC;
    }

    /**
     * Returns the root of the object that a chunk identifies. A plain chunk is an object by itself and gets a root
     * that exists only in memory, without digests. Throws MALFORMED for an inner node.
     */
    public static TreeNode root(TreeShape shape, Chunk chunk) {
        if (isNode(chunk.data())) {
            return decodeRoot(shape, chunk.data());
        }
        return new TreeNode(shape, 1, chunk.size(), Optional.of(ObjectDigests.NONE), chunk.digest().bytes());
    }

    /** Decodes a root, whose claimed object size is untrusted; throws MALFORMED for any other bytes. */
    public static TreeNode decodeRoot(TreeShape shape, byte[] chunk) {
        TreeNode node = decode(shape, chunk);
        if (node.digests.isEmpty() || node.level != shape.rootLevel(node.bytes)) {
            throw malformed("it is not a root");
        }
        return node;
    }

    /** Decodes an inner node; throws MALFORMED for any other bytes. */
    static TreeNode decodeInner(TreeShape shape, byte[] chunk) {
        TreeNode node = decode(shape, chunk);
        if (node.digests.isPresent()) {
            throw malformed("it is a root, which does not belong below another node");
        }
        return node;
    }

    /** Returns this node if it has the given level and size; otherwise throws MALFORMED. */
    TreeNode require(int level, long bytes) {
        if (this.level != level || this.bytes != bytes) {
            throw malformed("it does not belong at this position");
        }
        return this;
    }

    /** The level, 1 to 4. */
    public int level() {
        return level;
    }

    /** The number of object bytes below this node. */
    public long bytes() {
        return bytes;
    }

    /** The digests of the whole object; only a root has them. */
    public ObjectDigests digests() {
        return digests.orElseThrow();
    }

    /** How many children it has; none in the root of an empty object. */
    public int count() {
        return children.length / Digest.BYTES;
    }

    /** The SHA-256 of a child's chunk. */
    public Digest child(int index) {
        return Digest.ofBytes(Arrays.copyOfRange(children, index * Digest.BYTES, (index + 1) * Digest.BYTES));
    }

    /** The number of object bytes below a child; for a leaf, its own size. */
    public long childBytes(int index) {
        long bytesPerChild = shape.capacity(level - 1);
        return Math.min(bytesPerChild, bytes - index * bytesPerChild);
    }

    private static ByteBuffer withHeader(int header, boolean isRoot, int level, long bytes, byte[] children) {
        return ByteBuffer.allocate(header + children.length).putLong(MAGIC).put(VERSION).put((byte) (isRoot ? 1 : 0))
                .put((byte) level).put((byte) 0).putInt(children.length / Digest.BYTES).putLong(bytes).putLong(0);
    }

    private static TreeNode decode(TreeShape shape, byte[] chunk) {
        if (chunk.length < HEADER_BYTES) {
            throw malformed("it is too short");
        }
        ByteBuffer node = ByteBuffer.wrap(chunk);
        if (node.getLong() != MAGIC) {
            throw malformed("it is not a node");
        }
        byte version = node.get();
        if (version != VERSION) {
            throw malformed("its format, " + version + ", is newer than this build");
        }
        byte isRoot = node.get();
        int level = node.get();
        byte filler = node.get();
        int count = node.getInt();
        long bytes = node.getLong();
        if (isRoot < 0 || isRoot > 1 || filler != 0 || node.getLong() != 0) {
            throw malformed("its header has values that this build does not know");
        }
        boolean isValidLevel = level >= 1 && level <= TreeShape.MAX_LEVELS;
        int minBytes = isRoot == 1 ? 0 : 1;
        if (!isValidLevel || bytes < minBytes || bytes > shape.capacity(level)) {
            throw malformed("its size does not fit its level");
        }
        int header = isRoot == 1 ? ROOT_HEADER_BYTES : HEADER_BYTES;
        if (count != shape.children(level, bytes) || chunk.length != header + (long) count * Digest.BYTES) {
            throw malformed("its children do not add up to its size");
        }
        Optional<ObjectDigests> digests = isRoot == 1 ? Optional.of(ObjectDigests.read(node)) : Optional.empty();
        return new TreeNode(shape, level, bytes, digests, Arrays.copyOfRange(chunk, header, chunk.length));
    }

    private static ProblemException malformed(String reason) {
        return MALFORMED.because("the chunk is not a valid node of an object's tree: " + reason);
    }
}
