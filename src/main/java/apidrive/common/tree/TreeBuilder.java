package apidrive.common.tree;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

import apidrive.common.wire.Digest;

/**
 * Builds an object's Merkle tree from a stream of leaves. Buffers one node per level, so memory grows only with the
 * tree's depth. A full node is emitted when the next child arrives: bottom up, the root last.
 */
public final class TreeBuilder {
    private final TreeShape shape;
    private final Consumer<byte[]> nodes;
    // per level: the concatenated SHA-256s of the children
    private final byte[][] pending = new byte[TreeShape.MAX_LEVELS + 1][];
    private final int[] counts = new int[TreeShape.MAX_LEVELS + 1];
    private long bytes;
    private boolean isComplete;

    /** Starts a tree. {@code nodes} receives the chunk of each node except the root, children before parents. */
    public TreeBuilder(TreeShape shape, Consumer<byte[]> nodes) {
        this.shape = shape;
        this.nodes = nodes;
    }

    /** Resumes from a saved {@link #state}. */
    public TreeBuilder(TreeShape shape, Consumer<byte[]> nodes, byte[] state) {
        this(shape, nodes);
        ByteBuffer from = ByteBuffer.wrap(state);
        bytes = from.getLong();
        for (int level = 1; from.hasRemaining(); level++) {
            counts[level] = from.getInt();
            pending[level] = new byte[shape.fanOut() * Digest.BYTES];
            from.get(pending[level], 0, counts[level] * Digest.BYTES);
        }
    }

    /** The total size of the leaves added so far. */
    public long bytes() {
        return bytes;
    }

    /**
     * Adds a leaf of 1 to {@link TreeShape#leafBytes} bytes; only the last may be short. Throws MALFORMED if the
     * object becomes too large for a tree.
     */
    public void leaf(Digest digest, int size) {
        if (isComplete || size < 1 || size > shape.leafBytes()) {
            throw new IllegalStateException("a leaf of " + size + " bytes cannot follow " + bytes);
        }
        shape.rootLevel(bytes + size);
        isComplete = size < shape.leafBytes();
        add(1, digest);
        bytes += size;
    }

    /** Emits the remaining inner nodes and returns the root's chunk. The builder must not be used afterwards. */
    public byte[] root(ObjectDigests digests) {
        int level = 1;
        while (level < TreeShape.MAX_LEVELS && counts[level + 1] > 0) {
            long full = shape.capacity(level);
            long rest = bytes % full;
            emit(level, rest == 0 ? full : rest);
            level++;
        }
        return TreeNode.encodeRoot(shape, bytes, digests, children(level));
    }

    /**
     * A snapshot for {@link #TreeBuilder(TreeShape, Consumer, byte[])}. All nodes emitted so far must be stored before
     * it is used.
     */
    public byte[] state() {
        int levels = 0;
        int length = Long.BYTES;
        while (levels < TreeShape.MAX_LEVELS && counts[levels + 1] > 0) {
            levels++;
            length += Integer.BYTES + counts[levels] * Digest.BYTES;
        }
        ByteBuffer state = ByteBuffer.allocate(length).putLong(bytes);
        for (int level = 1; level <= levels; level++) {
            state.putInt(counts[level]).put(pending[level], 0, counts[level] * Digest.BYTES);
        }
        return state.array();
    }

    private void add(int level, Digest child) {
        if (pending[level] == null) {
            pending[level] = new byte[shape.fanOut() * Digest.BYTES];
        }
        if (counts[level] == shape.fanOut()) {
            emit(level, shape.capacity(level));
            counts[level] = 0;
        }
        System.arraycopy(child.bytes(), 0, pending[level], counts[level] * Digest.BYTES, Digest.BYTES);
        counts[level]++;
    }

    /** Emits the pending inner node of this level and adds it to its parent. */
    private void emit(int level, long bytesBelow) {
        byte[] node = TreeNode.encodeInner(level, bytesBelow, children(level));
        nodes.accept(node);
        add(level + 1, Digest.of(node));
    }

    private byte[] children(int level) {
        return counts[level] == 0 ? new byte[0] : Arrays.copyOf(pending[level], counts[level] * Digest.BYTES);
    }
}
