package apidrive.object.read;

import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;

import apidrive.chunk.GetResult;
import apidrive.chunk.StoredChunk;
import apidrive.common.problem.ProblemException;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.tree.TreeNode;
import apidrive.common.tree.TreeShape;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.object.BlockCompression;
import apidrive.object.ContentEncoding;
import apidrive.object.PartList;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/** Opens objects, whichever node they were stored through. Thread-safe. */
public final class ObjectReader {
    private static final int MAX_LABELS = 10_000;  // about 300 bytes each
    private static final Duration LABEL_TTL = Duration.ofMinutes(1);

    private final ChunkSource chunks;
    /** Reads the roots of objects that are known to exist. A client can name any id, and gets no such wait. */
    private final ChunkSource retrying;
    private final TreeNodeCache nodes;
    private final ObjectLookup lookup;
    private final int readAhead;
    private final Executor executor;
    private final VerifiedDigests verified = new VerifiedDigests();
    private final Cache<ChunkId, Label> labels = Caffeine.newBuilder().maximumSize(MAX_LABELS)
            .expireAfterWrite(LABEL_TTL).executor(Runnable::run).build();

    /**
     * {@code executor} prefetches up to {@code readAhead} leaves per object. {@code lookup} may be null if no object
     * is opened by its hash or by its id alone.
     */
    public ObjectReader(ChunkSource chunks, ObjectLookup lookup, int readAhead, Executor executor) {
        this.chunks = chunks;
        this.retrying = new RetryingReader(chunks, () -> true)::results;
        this.nodes = new TreeNodeCache(chunks);
        this.lookup = lookup;
        this.readAhead = readAhead;
        this.executor = executor;
    }

    /**
     * Opens an object by its root, or by the SHA-1, SHA-256 or SHA-512 of its bytes. Throws MALFORMED for any other
     * text, OBJECT_NOT_FOUND, or any error from reading a chunk.
     */
    public OpenObject open(String text) {
        Optional<String> hash = ObjectDigests.parseHash(text);
        if (hash.isPresent()) {
            return openByHash(hash.get()).orElseThrow(() -> OBJECT_NOT_FOUND.because("no object has this hash"));
        }
        return open(ChunkId.parse(text).orElseThrow(() ->
                MALFORMED.because("'" + text + "' is neither a GUID nor a SHA-1, SHA-256 or SHA-512")));
    }

    /**
     * Opens an object by the hash of its bytes, in lower case; empty if there is none. If another node returned a
     * wrong object for the hash, a reader of the whole object gets DIGEST_MISMATCH instead of the last leaf.
     */
    public Optional<OpenObject> openByHash(String hash) {
        return lookup.find(hash).map(object -> open(object, hash));
    }

    /**
     * Opens an object like {@link #open(StoredObject)}, and verifies this hash of its bytes like {@link #openByHash}.
     */
    public OpenObject open(StoredObject object, String hash) {
        return verified.withVerification(open(object, chunk -> ObjectDigests.of(chunk.data())), hash);
    }

    /**
     * Opens an object by its root. Throws OBJECT_NOT_FOUND if the chunk is missing or is not a root, or any error from
     * reading a chunk.
     */
    public OpenObject open(ChunkId id) {
        return open(id, chunks, chunk -> ObjectDigests.of(chunk.data()),
                digests -> digests.equals(ObjectDigests.NONE) ? Label.NONE : label(id));
    }

    /** Opens an object like {@link #open(ChunkId)}, but neither hashes it nor looks for its label. */
    public OpenObject openTree(ChunkId id) {
        return openTree(id, chunks);
    }

    /** Opens a public object that the directory describes. Throws OBJECT_NOT_FOUND or any chunk read error. */
    public OpenObject open(StoredObject object) {
        return open(object, _ -> object.digests());
    }

    /**
     * Opens an object that {@link apidrive.object.write.ObjectWriter#writeEncrypted} stored. Throws like
     * {@link #open(StoredObject)}.
     */
    public OpenObject open(StoredObject plain, ContentEncoding encoding, MovedObjects moved) {
        return new OpenObject(plain, decode(plain.root(), encoding, plain.size(), moved), Optional.empty());
    }

    /** Opens the bytes of an encrypted object as they are stored. Throws like {@link #open(StoredObject)}. */
    public StoredBytes openStored(Digest root, MovedObjects moved) {
        return moved.open(root).orElseGet(() -> {
            OpenObject stored = openTree(ChunkId.of(root), retrying);
            if (!stored.object().root().equals(root)) {  // the id is only half of the hash
                throw OBJECT_NOT_FOUND.because("the stored object differs from the requested one");
            }
            return stored.bytes();
        });
    }

    /** Returns what the replicas of a root know about its object; empty for ciphertext, or if none answers. */
    public Optional<StoredObject> find(ChunkId root) {
        try {
            return lookup.find(root);
        } catch (ProblemException _) {
            return Optional.empty();
        }
    }

    /** Opens the full leaves of an unfinished upload; {@code state} is the {@link TreeBuilder#state} of its tree. */
    public StoredBytes openUnfinished(byte[] state) {
        UnfinishedTree unfinished = new UnfinishedTree(state, nodes);
        ChunkTree tree = new ChunkTree(chunks, unfinished.root(), unfinished, readAhead, executor);
        return new StoredBytes(unfinished.root().bytes(), (from, to) -> tree.openRange(from, to, _ -> { }));
    }

    /** Starts reading the range [{@code from}, {@code to}) of the joined parts. The caller must close the result. */
    public RangeReader openRange(Iterable<PartList.Part> parts, MovedObjects moved, long from, long to) {
        PartSequence sequence = new PartSequence(part -> decode(part.root(), part.encoding(), part.size(), moved),
                parts, from, to);
        return new RangeReader(sequence::await, sequence::closePart, sequence::next);
    }

    private StoredBytes.Ranges decode(Digest root, ContentEncoding encoding, long plainSize, MovedObjects moved) {
        StoredBytes decrypted = openStored(root, moved).decrypted(encoding.key());
        return switch (encoding.layout()) {
            case PLAIN -> decrypted.ranges();
            case COMPRESSED -> (from, to) -> BlockCompression.read(decrypted, plainSize, from, to);
            case PART_LIST -> (from, to) -> openRange(PartList.read(decrypted), moved, from, to);
        };
    }

    private OpenObject open(StoredObject object, Function<Chunk, ObjectDigests> ofOnlyChunk) {
        OpenObject open = open(object.id(), retrying, ofOnlyChunk, _ -> object.label());
        if (!open.object().equals(object.withUploader(""))) {
            throw OBJECT_NOT_FOUND.because("the stored object differs from the requested one");
        }
        return open;
    }

    private OpenObject openTree(ChunkId id, ChunkSource roots) {
        return open(id, roots, _ -> ObjectDigests.NONE, _ -> Label.NONE);
    }

    /** {@code ofOnlyChunk} returns the digests of an object of one chunk, which has no root to hold them. */
    private OpenObject open(ChunkId id, ChunkSource roots, Function<Chunk, ObjectDigests> ofOnlyChunk,
            Function<ObjectDigests, Label> label) {
        StoredChunk stored = readRoot(id, roots);
        Chunk chunk = stored.chunk();
        TreeNode root = TreeNode.root(TreeShape.STANDARD, chunk);
        ObjectDigests digests = TreeNode.isNode(chunk.data()) ? root.digests() : ofOnlyChunk.apply(chunk);
        StoredObject object = new StoredObject(chunk.digest(), root.bytes(), digests, label.apply(digests));
        // A root that is no tree node has all bytes, and is not retrieved again.
        ChunkSource source = TreeNode.isNode(chunk.data()) ? chunks
                : ids -> ids.contains(id) ? Map.of(id, GetResult.found(stored)) : chunks.retrieve(ids);
        return new OpenObject(object, new ChunkTree(source, root, nodes, readAhead, executor));
    }

    private static StoredChunk readRoot(ChunkId id, ChunkSource roots) {
        try {
            return roots.retrieve(List.of(id)).get(id).orThrow(id);
        } catch (ProblemException e) {
            throw e.problem() == CHUNK_NOT_FOUND ? OBJECT_NOT_FOUND.because("there is no object " + id, e) : e;
        }
    }

    /**
     * Returns the media type and file name that a client gave; {@link Label#NONE} if no node that answers knows them.
     */
    private Label label(ChunkId id) {
        return lookup.findLocal(id).map(StoredObject::label)
                .orElseGet(() -> labels.get(id, root -> find(root).map(StoredObject::label).orElse(Label.NONE)));
    }
}
