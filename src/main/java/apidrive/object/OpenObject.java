package apidrive.object;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

import apidrive.manifest.StoredObject;
import apidrive.manifest.TreeNode;
import apidrive.manifest.TreeShape;
import apidrive.manifest.TreeWalk;
import apidrive.wire.Digest;

/** An object whose root chunk was read: its description, and its bytes. */
public final class OpenObject {
    /** A range of the object's bytes that is being read. */
    public static final class Passage implements AutoCloseable {
        private final ReadAhead leaves;
        private final long from;
        private final long to;
        private final Consumer<byte[]> witness;

        private Passage(ReadAhead leaves, long from, long to, Consumer<byte[]> witness) {
            this.leaves = leaves;
            this.from = from;
            this.to = to;
            this.witness = witness;
        }

        /** Waits for the first bytes. Throws if they cannot be read. */
        public Passage await() {
            leaves.await();
            return this;
        }

        /** Writes the bytes, leaf by leaf. After an exception some of them have been written. */
        public void writeTo(OutputStream out) throws IOException {
            for (ReadAhead.Fetched next = leaves.next(); next != null; next = leaves.next()) {
                witness.accept(next.data());
                long offset = next.leaf().offset();
                int first = (int) Math.max(0, from - offset);
                out.write(next.data(), first, (int) Math.min(next.data().length, to - offset) - first);
            }
        }

        @Override
        public void close() {
            leaves.close();
        }
    }

    private final ChunkSource chunks;
    private final StoredObject object;
    private final TreeNode root;
    private final TreeWalk.Nodes nodes;
    private final int readAhead;
    private final Executor executor;
    private final Supplier<Consumer<byte[]>> witnesses;  // one for each read of all bytes

    OpenObject(ChunkSource chunks, StoredObject object, TreeNode root, TreeWalk.Nodes nodes, int readAhead, Executor executor) {
        this(chunks, object, root, nodes, readAhead, executor, () -> leaf -> { });
    }

    private OpenObject(ChunkSource chunks, StoredObject object, TreeNode root, TreeWalk.Nodes nodes, int readAhead, Executor executor,
            Supplier<Consumer<byte[]>> witnesses) {
        this.chunks = chunks;
        this.object = object;
        this.root = root;
        this.nodes = nodes;
        this.readAhead = readAhead;
        this.executor = executor;
        this.witnesses = witnesses;
    }

    /**
     * Returns the same object, whose bytes are verified when all of them are read: if they do not have this SHA-1,
     * SHA-256 or SHA-512, the reader gets DIGEST_MISMATCH instead of the last leaf. {@code proven} runs each time they
     * have it.
     */
    OpenObject proving(String hash, Runnable proven) {
        return new OpenObject(chunks, object, root, nodes, readAhead, executor, () -> new Proof(root.bytes(), hash, proven)::take);
    }

    public StoredObject object() {
        return object;
    }

    /**
     * Begins to read the bytes from {@code from}, inclusive, to {@code to}, exclusive. The caller closes the result.
     */
    public Passage passage(long from, long to) {
        boolean isAll = from == 0 && to == root.bytes();
        return new Passage(new ReadAhead(chunks, leaves(from, to), readAhead, executor), from, to,
                isAll ? witnesses.get() : leaf -> { });
    }

    /** Returns all leaves in order. */
    public Iterator<TreeWalk.Leaf> leaves() {
        return leaves(0, root.bytes());
    }

    /** Returns the leaves with the bytes from {@code from}, inclusive, to {@code to}, exclusive, in order. */
    public Iterator<TreeWalk.Leaf> leaves(long from, long to) {
        return new TreeWalk(TreeShape.STANDARD, root, from, to, nodes);
    }

    /**
     * Returns the leaves in order, beginning with the one that has the byte at {@code from}. {@code below} gets each
     * node between the root and the leaves when the walk reaches it.
     */
    Iterator<TreeWalk.Leaf> leaves(long from, Consumer<Digest> below) {
        return new TreeWalk(TreeShape.STANDARD, root, from, root.bytes(), digest -> {
            below.accept(digest);
            return nodes.chunk(digest);
        });
    }
}
