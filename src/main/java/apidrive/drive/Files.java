package apidrive.drive;

import static apidrive.problem.Problem.FILE_NOT_FOUND;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

import apidrive.directory.Caller;
import apidrive.directory.Directory;
import apidrive.directory.Draft;
import apidrive.directory.FilePath;
import apidrive.directory.FileVersion;
import apidrive.directory.Listing;
import apidrive.directory.Precondition;
import apidrive.directory.Spaces;
import apidrive.directory.Written;
import apidrive.manifest.Label;
import apidrive.manifest.StoredObject;
import apidrive.object.Condition;
import apidrive.object.ContentKey;
import apidrive.object.Keeper;
import apidrive.object.ObjectClaim;
import apidrive.object.ObjectReader;
import apidrive.object.ObjectWriter;
import apidrive.object.OpenObject;
import apidrive.problem.ProblemException;
import apidrive.repair.Wish;
import apidrive.wire.Chunk;
import apidrive.wire.ChunkId;

/** Writes and reads files: their bytes in the network, and their rows in the directory. Thread-safe. */
public final class Files {
    /**
     * What a client sends to be stored as a file.
     *
     * @param length    number of bytes; -1 if it is not known
     * @param condition condition on the bytes
     * @param admission runs before each chunk is stored, and throws if the client exceeds its limits
     */
    public record Upload(InputStream bytes, long length, Label label, Map<String, String> metadata, Condition condition,
            Wish wish, Runnable admission) {
    }

    /**
     * Bytes in the network that a client makes a file of.
     *
     * @param key the key of a private resumable upload; empty if the bytes are not encrypted
     */
    public record Source(ChunkId root, Optional<ContentKey> key) {
    }

    /** A version of a file, and its bytes. */
    public record Open(FileVersion version, OpenObject object) {
    }

    private final Directory directory;
    private final Listing listing;
    private final ObjectWriter writer;
    private final ObjectClaim claim;
    private final ObjectReader reader;

    public Files(Directory directory, Listing listing, ObjectWriter writer, ObjectClaim claim, ObjectReader reader) {
        this.directory = directory;
        this.listing = listing;
        this.writer = writer;
        this.claim = claim;
        this.reader = reader;
    }

    /**
     * Writes a file, and returns when its bytes and its name are durable. After a failure the file is unchanged. Throws
     * what {@link Directory#put} throws, DIGEST_MISMATCH, TOO_LARGE, and what storing a chunk throws.
     */
    public Written put(FilePath path, Caller caller, Precondition condition, Upload upload) throws IOException {
        boolean isSmall = upload.length() >= 0 && upload.length() <= Chunk.MAX_BYTES;
        if (path.isPublic() && isSmall) {
            return put(object -> path, caller, condition, upload);  // an early check would cost more than it saves
        }
        InputStream bytes = new QuotaStream(upload.bytes(), requireRoom(path, caller, condition, upload.length()));
        Optional<ContentKey> key = path.isPublic() ? Optional.empty() : Optional.of(ContentKey.random());
        Keeper<Written> keeper = keeper(object -> path, caller, condition, key, upload.metadata());
        return key.isEmpty()
                ? writer.write(bytes, upload.condition(), upload.label(), upload.wish(), upload.admission(), keeper)
                : writer.writeEncrypted(bytes, key.get(), upload.condition(), upload.label(), upload.wish(),
                        upload.admission(), keeper);
    }

    /**
     * Writes a public file whose path depends on its bytes, such as on their hash. Throws like
     * {@link #put(FilePath, Caller, Precondition, Upload)}.
     */
    public Written put(Function<StoredObject, FilePath> path, Caller caller, Precondition condition, Upload upload)
            throws IOException {
        return writer.write(upload.bytes(), upload.condition(), upload.label(), upload.wish(), upload.admission(),
                keeper(path, caller, condition, Optional.empty(), upload.metadata()));
    }

    /**
     * Writes a file from an existing object; the stream of {@code upload} is not read. The bytes are stored again only
     * if they must be encrypted or decrypted for the space. Throws what {@link Directory#put} and
     * {@link ObjectWriter#plain} throw, and OBJECT_NOT_FOUND if some of the bytes are missing.
     */
    public Written putFromObject(FilePath path, Caller caller, Precondition condition, Source source, Upload upload)
            throws IOException {
        OpenObject stored = reader.open(source.root());
        long size = stored.object().size();
        requireRoom(path, caller, condition, size);
        OpenObject plain = writer.plain(stored, source.key(), upload.condition(), upload.admission());
        if (path.isPublic() == source.key().isEmpty()) {
            return claim.claim(plain, upload.label(),
                    keeper(object -> path, caller, condition, source.key(), upload.metadata()));
        }
        try (OpenObject.Passage all = plain.passage(0, size)) {
            return put(path, caller, condition, new Upload(all.stream(), size, upload.label(), upload.metadata(),
                    Condition.NONE, upload.wish(), upload.admission()));
        }
    }

    /**
     * Opens a version of a file; the current one if {@code version} is empty. Throws what {@link Listing#open} throws,
     * and what reading a chunk throws.
     */
    public Open open(FilePath path, Caller caller, Optional<Integer> version) {
        FileVersion found = listing.open(path, caller, version);
        return new Open(found, found.key().map(key -> reader.open(found.object(), key))
                .orElseGet(() -> reader.open(found.object())));
    }

    /** Returns the current version of a file; empty if there is none that the caller may see. */
    public Optional<FileVersion> find(FilePath path, Caller caller) {
        try {
            return Optional.of(listing.open(path, caller, Optional.empty()));
        } catch (ProblemException e) {
            if (e.problem() == FILE_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Refuses a file before its bytes are read; returns the bytes that the quota has room for. */
    private long requireRoom(FilePath path, Caller caller, Precondition condition, long length) {
        long room = directory.requirePut(path, caller, condition);
        writer.requireAllowed(length, Condition.NONE);
        if (length > room) {
            throw Spaces.quotaExceeded();
        }
        return room;
    }

    private Keeper<Written> keeper(Function<StoredObject, FilePath> path, Caller caller, Precondition condition,
            Optional<ContentKey> key, Map<String, String> metadata) {
        return new Keeper<>() {
            @Override
            public UUID newPin() {
                return directory.newPin();
            }

            @Override
            public Written keep(StoredObject object, UUID pin) {
                return directory.put(path.apply(object), caller, condition, new Draft(pin, object, key, metadata));
            }

            @Override
            public void release(UUID pin) {
                directory.release(pin);
            }
        };
    }
}
