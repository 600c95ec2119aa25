package apidrive.object.read;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.tree.TreeWalk;
import apidrive.common.wire.Digest;
import apidrive.object.ContentKey;
import apidrive.parser.FileSource;

/** An object that was found. Gives access to its metadata and bytes. */
public final class OpenObject {
    private final StoredObject object;
    private final StoredBytes.Ranges ranges;
    private final Optional<ChunkTree> tree;  // empty for a private file, which may have moved to other stores
    private final Runnable listener;

    OpenObject(StoredObject object, ChunkTree tree) {
        this(object, (from, to) -> tree.openRange(from, to, _ -> { }), Optional.of(tree));
    }

    OpenObject(StoredObject object, StoredBytes.Ranges ranges, Optional<ChunkTree> tree) {
        this(object, ranges, tree, () -> { });
    }

    private OpenObject(StoredObject object, StoredBytes.Ranges ranges, Optional<ChunkTree> tree, Runnable listener) {
        this.object = object;
        this.ranges = ranges;
        this.tree = tree;
        this.listener = listener;
    }

    /**
     * Returns a view that verifies every full read against this SHA-1, SHA-256 or SHA-512. On a mismatch, the reader
     * gets DIGEST_MISMATCH instead of the last leaf; on a match, {@code onVerified} runs.
     */
    OpenObject withVerification(String hash, Runnable onVerified) {
        return new OpenObject(object, (from, to) -> from == 0 && to == object.size()
                ? tree().openRange(from, to, new DigestVerifier(object.size(), hash, onVerified)::update)
                : openRange(from, to), tree);
    }

    /** Returns a view that runs {@code onRead} before it opens a range. An exception from it prevents the read. */
    public OpenObject withListener(Runnable onRead) {
        return new OpenObject(object, this::openRange, tree, onRead);
    }

    /** Runs the {@linkplain #withListener listener}, for a caller that answers from a cache and opens no range. */
    public void reportRead() {
        listener.run();
    }

    /** Returns a view of the plain bytes of this encrypted object, which have these digests. */
    public OpenObject decrypted(ContentKey key, ObjectDigests digests) {
        return new OpenObject(new StoredObject(object.root(), object.size(), digests, object.label()),
                bytes().decrypted(key).ranges(), tree);
    }

    public StoredObject object() {
        return object;
    }

    /** Starts reading the range [{@code from}, {@code to}). The caller must close the result. */
    public RangeReader openRange(long from, long to) {
        reportRead();
        return ranges.open(from, to);
    }

    /** Returns the bytes for a parser process. Counts as one read, however many ranges the process asks for. */
    public FileSource source() {
        reportRead();
        return new FileSource(object.size(), (from, to) -> {
            ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(to - from));
            try (RangeReader range = ranges.open(from, to)) {
                Stream.generate(range::next).takeWhile(Objects::nonNull).forEachOrdered(bytes::put);
            }
            return bytes.array();
        });
    }

    StoredBytes bytes() {
        return new StoredBytes(object.size(), ranges);
    }

    /** Returns all leaves in order. */
    public Iterator<TreeWalk.Leaf> leaves() {
        return leaves(0, object.size());
    }

    /** Returns the leaves with the bytes from {@code from}, inclusive, to {@code to}, exclusive, in order. */
    public Iterator<TreeWalk.Leaf> leaves(long from, long to) {
        return tree().leaves(from, to, _ -> { });
    }

    /**
     * Returns the leaves in order, beginning with the one that has the byte at {@code from}. {@code onNode} gets each
     * node between the root and the leaves when the walk reaches it.
     */
    public Iterator<TreeWalk.Leaf> leaves(long from, Consumer<Digest> onNode) {
        return tree().leaves(from, object.size(), onNode);
    }

    private ChunkTree tree() {
        return tree.orElseThrow(() -> new IllegalStateException("a private file has no leaves"));
    }
}
