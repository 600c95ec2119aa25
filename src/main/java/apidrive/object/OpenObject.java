package apidrive.object;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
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
        private final Function<ReadAhead.Fetched, byte[]> decoder;

        private Passage(ReadAhead leaves, long from, long to, Function<ReadAhead.Fetched, byte[]> decoder) {
            this.leaves = leaves;
            this.from = from;
            this.to = to;
            this.decoder = decoder;
        }

        /** Waits for the first bytes. Throws if they cannot be read. */
        public Passage await() {
            leaves.await();
            return this;
        }

        /** Writes the bytes, leaf by leaf. After an exception some of them have been written. */
        public void writeTo(OutputStream out) throws IOException {
            for (byte[] data = next(); data != null; data = next()) {
                out.write(data);
            }
        }

        /** Returns the bytes as a stream, which can be read until this passage is closed. */
        public InputStream stream() {
            return new BlockStream(this::next);
        }

        /** Returns the bytes of the next leaf that are in the range; null after the last. */
        private byte[] next() {
            ReadAhead.Fetched next = leaves.next();
            if (next == null) {
                return null;
            }
            byte[] data = decoder.apply(next);
            int first = (int) Math.max(0, from - next.leaf().offset());
            int end = (int) Math.min(data.length, to - next.leaf().offset());
            return end - first == data.length ? data : Arrays.copyOfRange(data, first, end);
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
    private final Optional<ContentKey> key;

    OpenObject(ChunkSource chunks, StoredObject object, TreeNode root, TreeWalk.Nodes nodes, int readAhead, Executor executor) {
        this(chunks, object, root, nodes, readAhead, executor, () -> leaf -> { }, Optional.empty());
    }

    private OpenObject(ChunkSource chunks, StoredObject object, TreeNode root, TreeWalk.Nodes nodes, int readAhead, Executor executor,
            Supplier<Consumer<byte[]>> witnesses, Optional<ContentKey> key) {
        this.chunks = chunks;
        this.object = object;
        this.root = root;
        this.nodes = nodes;
        this.readAhead = readAhead;
        this.executor = executor;
        this.witnesses = witnesses;
        this.key = key;
    }

    /**
     * Returns the same object, whose bytes are verified when all of them are read: if they do not have this SHA-1,
     * SHA-256 or SHA-512, the reader gets DIGEST_MISMATCH instead of the last leaf. {@code proven} runs each time they
     * have it.
     */
    OpenObject proving(String hash, Runnable proven) {
        return new OpenObject(chunks, object, root, nodes, readAhead, executor,
                () -> new Proof(root.bytes(), hash, proven)::take, key);
    }

    /** Returns the plain bytes of this encrypted object. {@code plain} has their hashes and label. */
    OpenObject decrypted(ContentKey key, StoredObject plain) {
        return new OpenObject(chunks, plain, root, nodes, readAhead, executor, witnesses, Optional.of(key));
    }

    /** Reads this encrypted object once, to compute the hashes of its plain bytes. */
    OpenObject decryptAndHash(ContentKey key, Runnable admission) {
        ObjectHash hash = new ObjectHash();
        try (Passage all = decrypted(key, object).passage(0, object.size())) {
            for (byte[] data = all.next(); data != null; data = all.next()) {
                admission.run();
                hash.update(data);
            }
        }
        return decrypted(key, new StoredObject(object.root(), object.size(), hash.digests(), object.label()));
    }

    public StoredObject object() {
        return object;
    }

    /**
     * Begins to read the bytes from {@code from}, inclusive, to {@code to}, exclusive. The caller closes the result.
     */
    public Passage passage(long from, long to) {
        boolean isAll = from == 0 && to == root.bytes();
        Consumer<byte[]> witness = isAll ? witnesses.get() : leaf -> { };
        return new Passage(new ReadAhead(chunks, leaves(from, to), readAhead, executor), from, to, fetched -> {
            witness.accept(fetched.data());
            return key.isPresent() ? key.get().decrypt(fetched.data(), fetched.leaf().offset()) : fetched.data();
        });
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
