package apidrive.object.write;

import static apidrive.common.problem.Problem.DIGEST_MISMATCH;
import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;
import static apidrive.common.problem.Problem.TOO_LARGE;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

import apidrive.chunk.Slots;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.common.text.Formats;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.tree.TreeShape;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;
import apidrive.object.BlockCompression;
import apidrive.object.BlockStream;
import apidrive.object.ContentEncoding;
import apidrive.object.ObjectHasher;
import apidrive.object.read.InlineBytes;
import apidrive.object.read.ObjectLookup;

/** Stores objects of any size from streams. Thread-safe. */
public final class ObjectWriter {
    /**
     * Less than {@link apidrive.cluster.release.DirectoryPins#UNKNOWN_PIN_RETENTION}, after which the directory
     * releases the pin of an unfinished upload.
     */
    private static final Duration MAX_DURATION = Duration.ofDays(20);

    private final ReplicatedChunks chunks;
    private final ObjectLookup lookup;
    private final long maxBytes;

    /** An object has at most {@code maxBytes} bytes. */
    public ObjectWriter(ReplicatedChunks chunks, ObjectLookup lookup, long maxBytes) {
        this.chunks = chunks;
        this.lookup = lookup;
        this.maxBytes = maxBytes;
    }

    /**
     * Stores all bytes of {@code in}, and returns when they are durable. After a failure the chunks are deleted.
     * Throws TOO_LARGE, DIGEST_MISMATCH or PRECONDITION_FAILED, and errors from chunk writes and the admission.
     */
    public UncommittedObject write(InputStream in, UploadPreconditions condition, Label label, ChunkTerms terms)
            throws IOException {
        ObjectHasher hasher = new ObjectHasher();
        return write(in, leaf -> hasher.update(leaf.data()), terms,
                chunker -> chunker.finish(label, () -> require(hasher.digests(), condition)));
    }

    /**
     * Encrypts all bytes of {@code in}, and stores them like {@link #write}. Only the result has the label and the
     * hashes of the plain bytes.
     *
     * @param plain hashes the bytes while they are read from {@code in}
     */
    public UncommittedObject writeEncrypted(InputStream in, ObjectHasher plain, ContentEncoding encoding,
            UploadPreconditions condition, Label label, ChunkTerms terms) throws IOException {
        return write(encode(in, plain, encoding), _ -> { }, terms,
                chunker -> finishEncrypted(chunker, plain, condition, label));
    }

    /**
     * Like {@link #writeEncrypted}, but stores no chunk: it passes the leaves to {@code leaves} in order. The root is
     * the same, so the bytes can become chunks later.
     */
    public StoredObject passEncrypted(InputStream in, ObjectHasher plain, ContentEncoding encoding,
            UploadPreconditions condition, Label label, Consumer<Chunk> leaves) throws IOException {
        return finishEncrypted(readAll(encode(in, plain, encoding), ChunkSink.NONE, leaves), plain, condition, label);
    }

    /** Describes a file that is stored inline, and checks it like {@link #writeEncrypted}. Stores nothing. */
    public StoredObject describe(ObjectHasher plain, InlineBytes encrypted, UploadPreconditions condition,
            Label label) {
        requireAllowed(plain.bytes(), UploadPreconditions.NONE);
        return new StoredObject(Digest.of(encrypted.data()), plain.bytes(), require(plain.digests(), condition),
                label);
    }

    /** Checks a public object that a client wants to save as a file. Throws OBJECT_NOT_FOUND. */
    public void requireStored(StoredObject object) {
        if (lookup.find(object.id()).isEmpty()) {  // a root that a client made can claim any hashes
            throw OBJECT_NOT_FOUND.because("these chunks were not stored as a public object or file; a private upload "
                    + "needs the header Apidrive-Key");
        }
    }

    private InputStream encode(InputStream in, ObjectHasher plain, ContentEncoding encoding) {
        InputStream bytes = !encoding.isCompressed() ? in : BlockCompression.compress(BlockStream.map(in, data -> {
            requireAllowed(plain.bytes(), UploadPreconditions.NONE);  // the stored bytes may be far fewer
            return data;
        }));
        return encoding.key().encrypt(bytes, 0);
    }

    private StoredObject finishEncrypted(ObjectChunker chunker, ObjectHasher plain, UploadPreconditions condition,
            Label label) {
        ObjectDigests digests = require(plain.digests(), condition);
        StoredObject stored = chunker.finish(Label.NONE, () -> ObjectDigests.NONE);
        return new StoredObject(stored.root(), plain.bytes(), digests, label);
    }

    private ObjectChunker readAll(InputStream in, ChunkSink sink, Consumer<Chunk> leaves) throws IOException {
        ObjectChunker chunker = new ObjectChunker(sink, leaves, ObjectChunker.State.EMPTY);
        chunker.readFrom(in, maxBytes);
        if (chunker.bytes() == maxBytes && in.read() >= 0) {
            throw tooLarge();
        }
        return chunker;
    }

    private UncommittedObject write(InputStream in, Consumer<Chunk> leaves, ChunkTerms terms,
            Function<ObjectChunker, StoredObject> finish) throws IOException {
        ChunkUploader uploader =
                new ChunkUploader(chunks, terms.writeConcern(), terms.admission(), terms.pin().id(), terms.uploader());
        long start = System.nanoTime();
        try {
            StoredObject object = finish.apply(readAll(in, uploader, leaves));
            if (System.nanoTime() - start > MAX_DURATION.toNanos()) {
                throw TOO_LARGE.because("an upload may take at most " + MAX_DURATION.toDays() + " days per request");
            }
            return new UncommittedObject(object, terms.pin(), uploader.sent() * Chunk.MAX_BYTES);
        } catch (IOException | RuntimeException | Error e) {
            uploader.abandon();  // otherwise the pin would be released before all chunks have it
            if (uploader.sent() > 0) {  // a release is remembered for months
                terms.pin().releaseAfter(e, uploader.sent() * Chunk.MAX_BYTES);
            }
            throw e;
        }
    }

    /**
     * Fails early, before the client sends the body: throws TOO_LARGE or PRECONDITION_FAILED if the object is certain
     * to be refused.
     *
     * @param declared size in bytes; -1 if unknown
     */
    public void requireAllowed(long declared, UploadPreconditions condition) {
        if (declared > maxBytes) {
            throw tooLarge();
        }
        condition.noneMatch().forEach(this::requireNew);
        if (condition.onlyNew()) {
            condition.expected().ifPresent(this::requireNew);
        }
    }

    /** Returns how many chunks an object of this size has. */
    public static long chunks(long bytes) {
        return bytes > 0 && bytes < Chunk.MAX_BYTES ? 1 : TreeShape.STANDARD.chunks(bytes);
    }

    /** Returns the most bytes of a node's capacity that an object of this size takes; see {@link Slots#room}. */
    public static long room(long bytes) {
        long chunks = chunks(bytes);
        long others = chunks - bytes / Chunk.MAX_BYTES;  // than full leaves
        return chunks == 1 ? Slots.room(bytes)
                : bytes + chunks * Digest.BYTES + others * Slots.room(TreeShape.ROOT_HEADER_BYTES);
    }

    /** Returns the digests if they meet the condition; otherwise throws DIGEST_MISMATCH or PRECONDITION_FAILED. */
    public ObjectDigests require(ObjectDigests digests, UploadPreconditions condition) {
        Digest sha256 = Digest.parse(digests.sha256().orElseThrow()).orElseThrow();
        condition.expected().ifPresent(expected -> requireHash("SHA-256", sha256.toString(), expected.toString()));
        condition.sha1().ifPresent(expected -> requireHash("SHA-1", digests.sha1().orElseThrow(), expected));
        condition.sha512().ifPresent(expected -> requireHash("SHA-512", digests.sha512().orElseThrow(), expected));
        if (condition.onlyNew() || condition.noneMatch().contains(sha256)) {
            requireNew(sha256);
        }
        return digests;
    }

    private static void requireHash(String algorithm, String actual, String expected) {
        if (!actual.equals(expected)) {
            throw DIGEST_MISMATCH.because("these bytes have the " + algorithm + " " + actual + ", not " + expected);
        }
    }

    private void requireNew(Digest sha256) {
        lookup.findTrusted(sha256.toString()).map(StoredObject::id).filter(object -> chunks.info(object).isPresent())
                .ifPresent(existing -> {
            throw PRECONDITION_FAILED.because("the network has these bytes already, as object " + existing)
                    .with("ETag", '"' + sha256.toString() + '"');
        });
    }

    private RuntimeException tooLarge() {
        return TOO_LARGE.because("an object may have at most " + Formats.bytes(maxBytes) + " here");
    }
}
