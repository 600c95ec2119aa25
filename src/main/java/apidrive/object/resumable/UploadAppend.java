package apidrive.object.resumable;

import static apidrive.common.problem.Problem.TOO_LARGE;

import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.common.sql.Database;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.tree.TreeShape;
import apidrive.common.tree.TreeWalk;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;
import apidrive.common.wire.MultiHasher;
import apidrive.object.ContentKey;
import apidrive.object.ObjectHasher;
import apidrive.object.PrivateUpload;
import apidrive.object.read.ReadAhead;
import apidrive.object.read.RetryingReader;
import apidrive.object.read.UnfinishedTree;
import apidrive.object.write.ChunkUploader;
import apidrive.object.write.ObjectChunker;
import com.github.benmanes.caffeine.cache.Cache;

/** One request that appends bytes to an upload. */
public final class UploadAppend {
    private static final long CHECKPOINT_BYTES = 16 << 20;  // the most that a crash can lose
    private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(10);

    /** Reads stored leaves again, at most {@code readAhead} at a time. */
    public record LeafSource(ReplicatedChunks chunks, int readAhead, Executor executor) {
    }

    private final UploadTable table;
    private final UploadTable.Claim claim;
    private final OptionalLong length;
    private final long maxBytes;
    private final ChunkUploader uploader;
    private final Database.Step checkLimits;
    private final Cache<Digest, ObjectHasher> hashes;
    private final LeafSource leafSource;
    private final InstantSource clock;
    private final UnaryOperator<Instant> expiry;
    private final Optional<ContentKey> key;
    private Instant savedAt;
    private long savedBytes;
    private long savedChunks;

    /** {@code expiry} maps the time of an upload's last write to its expiry time. A private upload has a key. */
    UploadAppend(UploadTable table, UploadTable.Claim claim, OptionalLong length, long maxBytes,
            ChunkUploader uploader, Database.Step checkLimits, Cache<Digest, ObjectHasher> hashes,
            LeafSource leafSource, InstantSource clock, UnaryOperator<Instant> expiry, Optional<ContentKey> key) {
        this.table = table;
        this.claim = claim;
        this.length = length;
        this.maxBytes = maxBytes;
        this.uploader = uploader;
        this.checkLimits = checkLimits;
        this.hashes = hashes;
        this.leafSource = leafSource;
        this.clock = clock;
        this.expiry = expiry;
        this.key = key;
        this.savedAt = clock.instant();
        this.savedBytes = claim.row().upload().received();
    }

    /** After a failure, the chunks since the last save keep the pin, so they go on counting against the owner. */
    Upload run(InputStream in, Optional<Checksum> checksum, ProgressSaver saver) throws IOException {
        try {
            return append(in, checksum, saver);
        } finally {
            if (uploader.sent() > savedChunks) {
                long bytes = (uploader.sent() - savedChunks) * Chunk.MAX_BYTES;
                table.addDiscarded(claim, bytes);
            }
        }
    }

    private Upload append(InputStream in, Optional<Checksum> checksum, ProgressSaver saver) throws IOException {
        UnaryOperator<InputStream> encrypt = plain ->
                key.map(contentKey -> contentKey.encrypt(plain, claim.row().upload().received())).orElse(plain);
        ObjectHasher hash = restoreHash();
        hashes.put(claim.id(), hash.copy());
        ObjectChunker chunker = new ObjectChunker(uploader, leaf -> update(hash, leaf.data()), claim.row().state());
        if (checksum.isPresent()) {
            MessageDigest digest = checksum.get().digest();
            receive(chunker, hash, encrypt.apply(new DigestInputStream(in, digest)), false);
            checksum.get().require(digest);
        } else {
            InputStream body = saver.open(encrypt.apply(in), () -> save(chunker, hash));
            try {
                receive(chunker, hash, body, true);
            } catch (IOException broken) {
                save(chunker, hash);
                throw broken;
            } finally {
                body.close();
            }
        }
        return length.isPresent() && chunker.bytes() == length.getAsLong() ? finish(chunker, hash)
                : save(chunker, hash);
    }

    /** Stores the bytes that the client sends. Throws TOO_LARGE if they go beyond the end of the object. */
    private void receive(ObjectChunker chunker, ObjectHasher hash, InputStream in, boolean savesProgress)
            throws IOException {
        long end = length.orElse(maxBytes);
        boolean isAtEnd = false;
        while (!isAtEnd && chunker.bytes() < end) {
            long wanted = Math.min(Chunk.MAX_BYTES, end - chunker.bytes());
            isAtEnd = chunker.readFrom(in, wanted) < wanted;
            if (isDue(chunker.bytes())) {
                if (savesProgress) {
                    save(chunker, hash);
                } else {
                    checkClaim(chunker.bytes());
                }
            }
        }
        if (!isAtEnd && in.read() >= 0) {
            throw TOO_LARGE.because("the client sent more than " + end
                    + " bytes, the size of the object or the limit of this node");
        }
    }

    private boolean isDue(long bytes) {
        return bytes - savedBytes >= CHECKPOINT_BYTES || clock.instant().isAfter(savedAt.plus(CHECKPOINT_INTERVAL));
    }

    private Upload save(ObjectChunker chunker, ObjectHasher hash) {
        ObjectChunker.State state = chunker.state();
        Upload upload = upload(chunker.bytes());
        table.save(claim, upload, state, checkLimits);
        savedChunks = uploader.sent();
        hashes.put(claim.id(), hash.copy());
        savedAt = clock.instant();
        savedBytes = chunker.bytes();
        return upload;
    }

    private void checkClaim(long bytes) {
        table.requireCurrent(claim);
        savedAt = clock.instant();
        savedBytes = bytes;
    }

    private Upload finish(ObjectChunker chunker, ObjectHasher hash) {
        StoredObject object = chunker.finish(claim.row().label(),
                () -> key.isPresent() ? ObjectDigests.NONE : hash.digests());
        Upload before = upload(object.size());
        Upload upload = new Upload(before.received(), before.length(), before.metadata(), before.expiresAt(),
                Optional.of(object.id()));
        table.finish(claim, upload, object, clock.instant(), connection -> {
            if (key.isPresent()) {
                new PrivateUpload(hash.digests(), hash.md5())
                        .save(connection, claim.id(), claim.row().pin().orElseThrow(), key.get());
            }
            checkLimits.on(connection);
        });
        savedChunks = uploader.sent();
        hashes.invalidate(claim.id());
        return upload;
    }

    private Upload upload(long received) {
        return new Upload(received, length, claim.row().upload().metadata(), expiry.apply(clock.instant()),
                Optional.empty());
    }

    /** Hashes the plain bytes of the next leaf. A saved state ends at a leaf, so the request's body will not do. */
    private void update(ObjectHasher hash, byte[] leaf) {
        hash.update(key.map(contentKey -> contentKey.decryption(hash.bytes()).apply(leaf)).orElse(leaf));
    }

    /** Returns the hash state after all full leaves so far. Rereads any that the cached state does not cover. */
    private ObjectHasher restoreHash() throws IOException {
        ObjectChunker.State state = claim.row().state();
        long bytes = claim.row().upload().received() - state.tail().length;
        ObjectHasher hash = Optional.ofNullable(hashes.getIfPresent(claim.id()))
                .filter(cached -> cached.bytes() <= bytes)
                .map(ObjectHasher::copy)
                .orElseGet(() -> key.isPresent() ? ObjectHasher.ofPrivate(new MultiHasher()) : new ObjectHasher());
        if (hash.bytes() == bytes) {
            return hash;
        }
        try (ReadAhead leaves = new ReadAhead(leafSource.chunks()::retrieve, storedLeaves(state, hash.bytes(), bytes),
                leafSource.readAhead(), leafSource.executor())) {
            for (ReadAhead.Fetched next = leaves.next(); next != null; next = leaves.next()) {
                update(hash, next.data());
                if (isDue(savedBytes)) {
                    hashes.put(claim.id(), hash.copy());
                    checkClaim(savedBytes);
                }
            }
        }
        return hash;
    }

    /** Returns the leaves of an unfinished tree, beginning at byte {@code from}. */
    private Iterator<TreeWalk.Leaf> storedLeaves(ObjectChunker.State state, long from, long to) {
        UnfinishedTree tree =
                new UnfinishedTree(state.tree(), digest -> RetryingReader.node(leafSource.chunks()::retrieve, digest));
        return new TreeWalk(TreeShape.STANDARD, tree.root(), from, to, tree);
    }
}
