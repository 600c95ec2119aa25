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
import apidrive.directory.FilePath;
import apidrive.directory.FileVersion;
import apidrive.directory.Listing;
import apidrive.directory.Precondition;
import apidrive.directory.Written;
import apidrive.manifest.Label;
import apidrive.manifest.StoredObject;
import apidrive.object.Condition;
import apidrive.object.Keeper;
import apidrive.object.ObjectClaim;
import apidrive.object.ObjectReader;
import apidrive.object.ObjectWriter;
import apidrive.object.OpenObject;
import apidrive.problem.ProblemException;
import apidrive.repair.Wish;
import apidrive.wire.ChunkId;

/** Writes and reads files: their bytes in the network, and their rows in the directory. Thread-safe. */
public final class Files {
    /**
     * What a client sends to be stored as a file.
     *
     * @param condition condition on the bytes
     * @param admission runs before each chunk is stored, and throws if the client exceeds its limits
     */
    public record Upload(InputStream bytes, Label label, Map<String, String> metadata, Condition condition, Wish wish,
            Runnable admission) {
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
     *
     * @param path returns the path of the file, which may contain the hash of the stored bytes
     */
    public Written put(Function<StoredObject, FilePath> path, Caller caller, Precondition condition,
            Upload upload) throws IOException {
        return writer.write(upload.bytes(), upload.condition(), upload.label(), upload.wish(), upload.admission(),
                keeper(path, caller, condition, upload.metadata()));
    }

    /**
     * Writes a file whose bytes are an object in the network already. Throws what {@link Directory#put}
     * throws, and OBJECT_NOT_FOUND if some of the bytes are missing.
     */
    public Written link(FilePath path, Caller caller, Precondition condition, ChunkId root, Label label, Map<String,
            String> metadata) {
        directory.requirePut(path, caller, condition);
        return claim.claim(reader.open(root), label, keeper(object -> path, caller, condition, metadata));
    }

    /**
     * Opens a version of a file; the current one if {@code version} is empty. Throws what {@link Listing#open} throws,
     * and what reading a chunk throws.
     */
    public Open open(FilePath path, Caller caller, Optional<Integer> version) {
        FileVersion found = listing.open(path, caller, version);
        return new Open(found, reader.open(found.object()));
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

    private Keeper<Written> keeper(Function<StoredObject, FilePath> path, Caller caller, Precondition condition,
            Map<String, String> metadata) {
        return new Keeper<>() {
            @Override
            public UUID newPin() {
                return directory.newPin();
            }

            @Override
            public Written keep(StoredObject object, UUID pin) {
                return directory.put(path.apply(object), caller, condition, pin, object, metadata);
            }

            @Override
            public void release(UUID pin) {
                directory.release(pin);
            }
        };
    }
}
