package apidrive.object.resumable;

import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.OBJECT_DELETED;
import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;
import static apidrive.common.problem.Problem.TOO_LARGE;
import static apidrive.common.problem.Problem.UPLOAD_NOT_FOUND;

import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import apidrive.cluster.release.PinId;
import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.gate.Admission;
import apidrive.common.owner.Owner;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.text.Formats;
import apidrive.common.tree.Label;
import apidrive.common.wire.Digest;
import apidrive.common.wire.NodeId;
import apidrive.object.ContentKey;
import apidrive.object.ObjectHasher;
import apidrive.object.Uploader;
import apidrive.object.owner.AccessCheckJob;
import apidrive.object.owner.OwnerLimits;
import apidrive.object.write.ChunkUploader;
import apidrive.object.write.ObjectChunker;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/**
 * Resumable uploads: objects whose bytes come in several requests, each of which continues where the last one ended.
 * Progress is stored in chunks and a row, of the directory, so any full node can serve the next request.
 * Thread-safe.
 */
public final class Uploads {
    /** How long an upload is kept after its last bytes: a laptop can continue on the next morning. */
    private static final Duration LIFETIME = Duration.ofDays(1);
    private static final int ID_BYTES = 16;  // 128 random bits cannot be guessed
    private static final int MAX_METADATA = 4_096;  // characters
    private static final int MAX_HASHES = 10_000;  // about half a KiB each
    private static final Duration HASH_TTL = Duration.ofHours(6);
    /** Errors indicating that an upload's stored chunks were deleted. */
    private static final Set<Problem> GONE = Set.of(OBJECT_DELETED, CHUNK_NOT_FOUND, OBJECT_NOT_FOUND);
    private static final SecureRandom RANDOM = new SecureRandom();

    private record Writer(Admission request, ProgressSaver saver) {
    }

    private final UploadTable table;
    private final ReplicatedChunks chunks;
    private final Supplier<NodeId> directory;
    private final UploadAppend.LeafSource leafSource;
    private final InstantSource clock;
    private final OwnerLimits limits;
    private final AccessCheckJob accessChecks;
    private final long maxBytes;
    /** The request that is writing to each upload through this process. */
    private final Map<Digest, Writer> writers = new ConcurrentHashMap<>();
    private final Cache<Digest, ObjectHasher> hashes = Caffeine.newBuilder().maximumSize(MAX_HASHES)
            .expireAfterAccess(HASH_TTL).executor(Runnable::run).build();

    /**
     * {@code directory} returns the id of the directory, which owns the pins; {@code database} is its database.
     * An object has at most {@code maxBytes} bytes.
     */
    public Uploads(Database database, ReplicatedChunks chunks, Supplier<NodeId> directory,
            UploadAppend.LeafSource leafSource, InstantSource clock, OwnerLimits limits,
            AccessCheckJob accessChecks, long maxBytes) {
        this.table = new UploadTable(database);
        this.chunks = chunks;
        this.directory = directory;
        this.leafSource = leafSource;
        this.clock = clock;
        this.limits = limits;
        this.accessChecks = accessChecks;
        this.maxBytes = maxBytes;
    }

    /**
     * Begins an upload. Returns the secret with which the client continues it, in lower-case hexadecimal digits; the
     * node does not store the secret. Throws TOO_LARGE, MALFORMED, and QUOTA_EXCEEDED if the object would not
     * fit the limits of {@code owner}.
     *
     * @param length        size of the object in bytes; empty if the client sends it later
     * @param requireAccess runs in the transaction, and throws if the client's access has ended
     */
    public String create(OptionalLong length, Label label, String metadata, WriteConcern writeConcern,
            Uploader uploader, Owner owner, Database.Step requireAccess) {
        requireSize(length.orElse(0));
        if (metadata.length() > MAX_METADATA) {
            throw MALFORMED.because("the metadata has more than " + MAX_METADATA + " characters");
        }
        UploadMetadata.lifetime(metadata);  // refuses a wrong value now, not after the last byte
        limits.requireCopies(owner, writeConcern);
        byte[] random = new byte[ID_BYTES];
        RANDOM.nextBytes(random);
        String secret = HexFormat.of().formatHex(random);
        Instant now = clock.instant();
        Upload upload = new Upload(0, length, metadata, expiry(now), Optional.empty());
        Label stored = UploadMetadata.isPrivate(metadata) ? Label.NONE : label;
        table.create(key(secret), new UploadTable.Row(upload, stored, writeConcern, ObjectChunker.State.EMPTY, now,
                Optional.of(PinId.create(directory.get())), uploader, owner), connection -> {
                    requireAccess.on(connection);
                    limits.check(connection, owner, length.orElse(0));
                });
        return secret;
    }

    /** Returns the key of a private upload. It is derived from the upload's secret, so the node does not store it. */
    public static Optional<ContentKey> contentKey(String secret, Upload upload) {
        return !UploadMetadata.isPrivate(upload.metadata()) ? Optional.empty() : Optional.of(
                new ContentKey(Digest.ofText("content key:" + secret).bytes()));
    }

    /** Returns the state, with the bytes that a running request has received. Throws UPLOAD_NOT_FOUND. */
    public Upload find(String secret) {
        Optional.ofNullable(writers.get(key(secret))).ifPresent(writer -> writer.saver().save());
        return table.find(key(secret), clock.instant());
    }

    /**
     * Appends the bytes that the client sends, and returns the state of the upload. If the connection breaks, the
     * bytes so far are kept, unless the request has a checksum. Throws UPLOAD_NOT_FOUND (also if the upload's chunks
     * have been deleted), UPLOAD_LOCKED, OFFSET_MISMATCH, CHECKSUM_MISMATCH, TOO_LARGE, QUOTA_EXCEEDED, or any chunk
     * write error. An older request that is still appending ends with UPLOAD_LOCKED, and its bytes so far are kept.
     *
     * @param offset   must equal the number of bytes received so far
     * @param length   size of the object in bytes, if no earlier request had it
     * @param declared number of bytes in this request; -1 if unknown
     */
    public Upload append(String secret, long offset, OptionalLong length, InputStream in, long declared,
            Optional<Checksum> checksum, Runnable admission, Admission request) throws IOException {
        requireSize(length.orElse(0));
        Digest id = key(secret);
        Optional.ofNullable(writers.get(id)).ifPresent(older -> {
            older.saver().save();
            cancel(older);
        });
        UploadTable.Claim claim = table.claim(id, offset, clock.instant());
        Writer writer = new Writer(request, new ProgressSaver());
        try {
            cancel(writers.put(id, writer));
            limits.requireCopies(claim.row().owner(), claim.row().writeConcern());
            Upload before = claim.row().upload();
            OptionalLong total = resolveLength(before.length(), length);
            requireRoom(offset, total, declared);
            if (before.root().isPresent()) {
                return before;
            }
            ChunkUploader uploader = new ChunkUploader(chunks, claim.row().writeConcern(), admission,
                    claim.row().pin().orElseThrow(), Optional.of(claim.row().uploader()));
            AccessCheckJob.Watch watch = accessChecks.watch(request, () -> table.requireCurrent(claim));
            Owner owner = claim.row().owner();
            try (watch) {
                return new UploadAppend(table, claim, total, maxBytes, uploader,
                        connection -> limits.check(connection, owner, 0), hashes, leafSource, clock, this::expiry,
                        contentKey(secret, before)).run(limits.room(owner).limit(in), checksum, writer.saver());
            }
        } catch (ProblemException failure) {
            if (!GONE.contains(failure.problem())) {
                throw failure;
            }
            table.delete(claim, clock.instant());
            hashes.invalidate(id);
            throw UPLOAD_NOT_FOUND.because("stored bytes were deleted meanwhile; begin a new upload", failure);
        } finally {
            writers.remove(id, writer);
            table.release(claim);
        }
    }

    /** Deletes the upload. If it is complete, its object stays. Throws UPLOAD_NOT_FOUND. */
    public void terminate(String secret) {
        table.delete(key(secret), clock.instant());
        hashes.invalidate(key(secret));
        cancel(writers.remove(key(secret)));
    }

    /** The largest size of an object in bytes. */
    public long maxBytes() {
        return maxBytes;
    }

    /** Deletes at most {@code limit} uploads that have expired; returns how many. */
    public static int deleteExpired(Database database, Instant now, int limit) {
        return new UploadTable(database).deleteExpired(now, limit);
    }

    /** Returns the owner against which an upload counts. Throws UPLOAD_NOT_FOUND. */
    public Owner owner(String secret) {
        return table.owner(key(secret), clock.instant());
    }

    private static void cancel(Writer older) {
        if (older != null) {
            older.request().cancel(UploadTable.superseded());
        }
    }

    private Instant expiry(Instant now) {
        return now.plus(LIFETIME);
    }

    private void requireSize(long bytes) {
        if (bytes > maxBytes) {
            throw TOO_LARGE.because("an object may have at most " + Formats.bytes(maxBytes) + " here");
        }
    }

    private static void requireRoom(long offset, OptionalLong length, long declared) {
        if (length.isPresent() && (offset > length.getAsLong() || declared > length.getAsLong() - offset)) {
            throw TOO_LARGE.because("the object has " + length.getAsLong() + " bytes, and " + offset + " are stored");
        }
    }

    private static OptionalLong resolveLength(OptionalLong known, OptionalLong declared) {
        if (known.isPresent() && declared.isPresent() && known.getAsLong() != declared.getAsLong()) {
            throw MALFORMED.because("an earlier request said that the object has " + known.getAsLong() + " bytes");
        }
        return known.isPresent() ? known : declared;
    }

    private static Digest key(String secret) {
        if (secret.length() != 2 * ID_BYTES) {
            throw UPLOAD_NOT_FOUND.because("there is no such upload, or it has expired");
        }
        return Digest.ofText(secret);
    }
}
