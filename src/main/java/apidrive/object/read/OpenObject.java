package apidrive.object.read;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

import apidrive.manifest.StoredObject;
import apidrive.manifest.TreeNode;
import apidrive.manifest.TreeShape;
import apidrive.manifest.TreeWalk;
import apidrive.object.BlockStream;
import apidrive.object.ContentKey;
import apidrive.object.ObjectHasher;
import apidrive.wire.Digest;

/** An object whose root chunk has been read. Gives access to its metadata and bytes. */
public final class OpenObject {
    /** A range of the object's bytes that is being read. */
    public static final class RangeReader implements AutoCloseable {
        private final Runnable onAwait;
        private final Runnable onClose;
        private final Supplier<byte[]> blocks;  // returns null after the last

        RangeReader(Runnable onAwait, Runnable onClose, Supplier<byte[]> blocks) {
            this.onAwait = onAwait;
            this.onClose = onClose;
            this.blocks = blocks;
        }

        /** Waits for the first bytes. Throws if they cannot be read. */
        public RangeReader await() {
            onAwait.run();
            return this;
        }

        /** Returns the next block of bytes; null after the last. */
        public byte[] next() {
            return blocks.get();
        }

        /** Writes the bytes, leaf by leaf. An exception may leave the output incomplete. */
        public void writeTo(OutputStream out) throws IOException {
            for (byte[] data = blocks.get(); data != null; data = blocks.get()) {
                out.write(data);
            }
        }

        /** Returns the bytes as a stream, which can be read until this reader is closed. */
        public InputStream stream() {
            return new BlockStream(blocks::get);
        }

        /** Returns a reader of the blocks that {@code decoded} produces from this reader's bytes. */
        public RangeReader decodedAs(Supplier<byte[]> decoded) {
            return new RangeReader(onAwait, onClose, decoded);
        }

        @Override
        public void close() {
            onClose.run();
        }
    }

    /** Reads ranges of the plain bytes of a private object. */
    @FunctionalInterface
    interface Decoder {
        RangeReader read(long from, long to);
    }

    private final ChunkSource chunks;
    private final StoredObject object;
    private final TreeNode root;
    private final TreeWalk.Nodes nodes;
    private final int readAhead;
    private final Executor executor;
    private final Supplier<Consumer<byte[]>> verifiers;  // one for each read of all bytes
    private final Optional<Decoder> decoder;

    OpenObject(ChunkSource chunks, StoredObject object, TreeNode root, TreeWalk.Nodes nodes, int readAhead,
            Executor executor) {
        this(chunks, object, root, nodes, readAhead, executor, () -> leaf -> { }, Optional.empty());
    }

    private OpenObject(ChunkSource chunks, StoredObject object, TreeNode root, TreeWalk.Nodes nodes, int readAhead,
            Executor executor, Supplier<Consumer<byte[]>> verifiers, Optional<Decoder> decoder) {
        this.chunks = chunks;
        this.object = object;
        this.root = root;
        this.nodes = nodes;
        this.readAhead = readAhead;
        this.executor = executor;
        this.verifiers = verifiers;
        this.decoder = decoder;
    }

    /**
     * Returns a view that verifies every full read against this SHA-1, SHA-256 or SHA-512. On a mismatch, the reader
     * gets DIGEST_MISMATCH instead of the last leaf; on a match, {@code onVerified} runs.
     */
    OpenObject withVerification(String hash, Runnable onVerified) {
        return new OpenObject(chunks, object, root, nodes, readAhead, executor,
                () -> new DigestVerifier(root.bytes(), hash, onVerified)::update, decoder);
    }

    /** Returns a decrypted view of this object. {@code plain} holds the plaintext's hashes and label. */
    OpenObject withKey(ContentKey key, StoredObject plain) {
        return withDecoder((from, to) -> readLeaves(from, to, Optional.of(key)), plain);
    }

    /** Returns a decoded view of this private object. {@code plain} holds the plaintext's size, hashes and label. */
    OpenObject withDecoder(Decoder decoder, StoredObject plain) {
        return new OpenObject(chunks, plain, root, nodes, readAhead, executor, verifiers, Optional.of(decoder));
    }

    /** Reads this encrypted object once, to compute the hashes of its plain bytes. */
    public OpenObject decryptAndHash(ContentKey key, Consumer<byte[]> observer) {
        ObjectHasher hash = new ObjectHasher();
        try (RangeReader all = withKey(key, object).openRange(0, object.size())) {
            for (byte[] data = all.blocks.get(); data != null; data = all.blocks.get()) {
                observer.accept(data);
                hash.update(data);
            }
        }
        return withKey(key, new StoredObject(object.root(), object.size(), hash.digests(), object.label()));
    }

    public StoredObject object() {
        return object;
    }

    /** Starts reading the range [{@code from}, {@code to}). The caller must close the result. */
    public RangeReader openRange(long from, long to) {
        return decoder.map(used -> used.read(from, to)).orElseGet(() -> readLeaves(from, to, Optional.empty()));
    }

    private RangeReader readLeaves(long from, long to, Optional<ContentKey> key) {
        boolean isAll = from == 0 && to == root.bytes();
        Consumer<byte[]> verifier = isAll ? verifiers.get() : leaf -> { };
        ReadAhead leaves = new ReadAhead(chunks, leaves(from, to), readAhead, executor);
        return new RangeReader(leaves::await, leaves::close, () -> {
            ReadAhead.Fetched next = leaves.next();
            if (next == null) {
                return null;
            }
            verifier.accept(next.data());
            long offset = next.leaf().offset();
            byte[] plain = key.map(used -> used.decrypt(next.data(), offset)).orElse(next.data());
            return slice(plain, offset, from, to);
        });
    }

    /** Returns the part of a block that is in a range. The block begins at {@code offset} in the object. */
    public static byte[] slice(byte[] block, long offset, long from, long to) {
        int first = (int) Math.max(0, from - offset);
        int end = (int) Math.min(block.length, to - offset);
        return end - first == block.length ? block : Arrays.copyOfRange(block, first, end);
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
     * Returns the leaves in order, beginning with the one that has the byte at {@code from}. {@code onNode} gets each
     * node between the root and the leaves when the walk reaches it.
     */
    public Iterator<TreeWalk.Leaf> leaves(long from, Consumer<Digest> onNode) {
        return new TreeWalk(TreeShape.STANDARD, root, from, root.bytes(), digest -> {
            onNode.accept(digest);
            return nodes.chunk(digest);
        });
    }
}
