package apidrive.object.write;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.tree.TreeBuilder;
import apidrive.common.tree.TreeNode;
import apidrive.common.tree.TreeShape;
import apidrive.common.wire.Chunk;

/** Builds the tree of an object from its bytes and stores the chunks. Only a few of them are in memory at a time. */
public final class ObjectChunker {
    /**
     * The state of an unfinished object whose full leaves are durable.
     *
     * @param tree state of the {@link TreeBuilder}
     * @param tail bytes after the last full leaf
     */
    public record State(byte[] tree, byte[] tail) {
        public static final State EMPTY = new State(new byte[Long.BYTES], new byte[0]);
    }

    private final ChunkSink sink;
    private final TreeBuilder tree;
    private final Consumer<Chunk> observer;
    private byte[] leaf = new byte[Chunk.MAX_BYTES];
    private int filled;

    /** Resumes from {@code state}. {@code observer} gets each further leaf, in order. */
    public ObjectChunker(ChunkSink sink, Consumer<Chunk> observer, State state) {
        this.sink = sink;
        this.tree = new TreeBuilder(TreeShape.STANDARD, node -> sink.put(Chunk.of(node), Optional.empty()),
                state.tree());
        this.observer = observer;
        System.arraycopy(state.tail(), 0, leaf, 0, state.tail().length);
        this.filled = state.tail().length;
    }

    /** Returns the number of bytes so far. */
    public long bytes() {
        return tree.bytes() + filled;
    }

    /** Reads up to {@code max} bytes and returns the count. Bytes read before an IOException are kept. */
    public long readFrom(InputStream in, long max) throws IOException {
        long total = 0;
        while (total < max) {
            int read = in.read(leaf, filled, (int) Math.min(leaf.length - filled, max - total));
            if (read < 0) {
                break;
            }
            total += read;
            filled += read;
            if (filled == leaf.length) {
                add(leaf);
                leaf = new byte[Chunk.MAX_BYTES];
                filled = 0;
            }
        }
        return total;
    }

    /** Waits until all chunks are durable, and returns the state. */
    public State state() {
        sink.drain();
        return new State(tree.state(), Arrays.copyOf(leaf, filled));
    }

    /**
     * Stores the remaining chunks, the root last, and returns when all are durable. {@code hashes} is called after
     * the last leaf, and throws if the object is refused. It returns {@link ObjectDigests#NONE} for ciphertext, which
     * nobody looks up: its replicas store neither hashes nor a label.
     */
    public StoredObject finish(Label label, Supplier<ObjectDigests> hashes) {
        if (tree.bytes() == 0 && filled > 0) {
            byte[] all = Arrays.copyOf(leaf, filled);
            if (!TreeNode.isNode(all)) {
                Chunk only = Chunk.of(all);
                observer.accept(only);
                return finish(only, all.length, label, hashes);
            }
        }
        if (filled > 0) {
            add(Arrays.copyOf(leaf, filled));
            filled = 0;
        }
        return finish(null, tree.bytes(), label, hashes);
    }

    /** Stores the root. {@code only} is the whole object if it is its own root chunk, otherwise null. */
    private StoredObject finish(Chunk only, long size, Label label, Supplier<ObjectDigests> hashes) {
        ObjectDigests digests = hashes.get();
        Chunk root = only == null ? Chunk.of(tree.root(digests)) : only;
        StoredObject object = new StoredObject(root.digest(), size, digests, label);
        Optional<StoredObject> findable = Optional.of(object).filter(_ -> !digests.equals(ObjectDigests.NONE));
        if (findable.isPresent() && size > Chunk.MAX_BYTES) {
            sink.drain();  // others must not find the object before all of it is there
        }
        sink.put(root, findable);
        sink.drain();
        return object;
    }

    private void add(byte[] bytes) {
        Chunk chunk = Chunk.of(bytes);
        sink.put(chunk, Optional.empty());
        tree.leaf(chunk.digest(), bytes.length);
        observer.accept(chunk);
    }
}
