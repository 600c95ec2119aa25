package apidrive.drive;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.problem.ProblemException;
import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.directory.Directory;
import apidrive.directory.FilePath;
import apidrive.directory.FileVersion;
import apidrive.directory.Listing;
import apidrive.directory.Precondition;
import apidrive.directory.PrivateContent;
import apidrive.directory.SpaceSettings;
import apidrive.directory.Spaces;
import apidrive.directory.VersionDraft;
import apidrive.directory.WrittenVersion;
import apidrive.directory.right.Caller;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.OpenObject;
import apidrive.object.read.RangeReader;
import apidrive.object.write.ObjectCommitter;
import apidrive.object.write.ObjectPinner;
import apidrive.object.write.ObjectWriter;
import apidrive.object.write.UploadPreconditions;
import apidrive.piece.PieceReader;

/** Writes and reads files: their bytes in the network, and their rows in the directory. Thread-safe. */
public final class Files {
    /**
     * What a client sends to be stored as a file.
     *
     * @param length    number of bytes; -1 if it is not known
     * @param condition condition on the bytes
     * @param admission runs before each chunk is stored, and throws if the client exceeds its limits
     */
    public record Upload(InputStream bytes, long length, Label label, Map<String, String> metadata,
            UploadPreconditions condition, WriteConcern writeConcern, Runnable admission) {
    }

    /**
     * An existing object from which a client creates a file.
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
    private final ObjectPinner pinner;
    private final ObjectReader reader;
    private final PieceReader pieces;

    public Files(Directory directory, Listing listing, ObjectWriter writer, ObjectPinner pinner, ObjectReader reader,
            PieceReader pieces) {
        this.directory = directory;
        this.listing = listing;
        this.writer = writer;
        this.pinner = pinner;
        this.reader = reader;
        this.pieces = pieces;
    }

    /**
     * Writes a file, and returns when its bytes and its name are durable. After a failure the file is unchanged.
     * Throws DIGEST_MISMATCH or TOO_LARGE, and propagates errors from {@link Directory#put} and chunk writes.
     */
    public WrittenVersion put(FilePath path, Caller caller, Precondition condition, Upload upload) throws IOException {
        boolean isSmall = upload.length() >= 0 && upload.length() <= Chunk.MAX_BYTES;
        if (path.isPublic() && isSmall) {
            return put(object -> path, caller, condition, upload);  // an early check would cost more than it saves
        }
        long room = requireRoom(path, caller, condition, upload.length());
        return store(path.space(), room, upload, draft -> directory.put(path, caller, condition, draft));
    }

    /**
     * Writes a file whose path the client sends after the bytes. The caller must be allowed to add files to
     * {@code folder}, and the path must be in the same space. Throws like
     * {@link #put(FilePath, Caller, Precondition, Upload)}.
     */
    public WrittenVersion putNamedLater(FilePath folder, Supplier<FilePath> path, Caller caller,
            Precondition condition, Upload upload) throws IOException {
        return storeAndCommit(folder, caller, upload, draft -> directory.put(path.get(), caller, condition, draft));
    }

    /** Stores the bytes of a new file in {@code folder}; {@code commit} then runs the transaction that adds it. */
    public WrittenVersion storeAndCommit(FilePath folder, Caller caller, Upload upload,
            Function<VersionDraft, WrittenVersion> commit) throws IOException {
        FilePath anyNewFile = folder.resolve(UUID.randomUUID().toString());
        long room = requireRoom(anyNewFile, caller, Precondition.NONE, upload.length());
        return store(folder.space(), room, upload, commit);
    }

    /** Stores at most {@code room} bytes, after the directory has checked the write; {@code commit} then adds them. */
    public <T> T storeAndCommit(String space, long room, Upload upload, Function<VersionDraft, T> commit)
            throws IOException {
        return store(space, requireRoom(room, upload.length()), upload, commit);
    }

    /**
     * Writes a public file whose path depends on its bytes, such as on their hash. Throws like
     * {@link #put(FilePath, Caller, Precondition, Upload)}.
     */
    public WrittenVersion put(Function<StoredObject, FilePath> path, Caller caller, Precondition condition,
            Upload upload) throws IOException {
        return storePublic(upload, draft -> directory.put(path.apply(draft.object()), caller, condition, draft));
    }

    /** Stores the bytes of a public file; {@code commit} then runs the transaction that checks rights and adds it. */
    public WrittenVersion storePublic(Upload upload, Function<VersionDraft, WrittenVersion> commit)
            throws IOException {
        return writer.write(upload.bytes(), upload.condition(), upload.label(), upload.writeConcern(),
                upload.admission(), committer(Optional::empty, upload, commit));
    }

    /**
     * Writes a file from an existing object; the stream of {@code upload} is not read. The bytes are stored again only
     * if the space needs them in another form. Throws OBJECT_NOT_FOUND if some of the bytes are missing, and
     * propagates errors from {@link Directory#put} and {@link ObjectWriter#openPlaintext}.
     */
    public WrittenVersion putFromObject(FilePath path, Caller caller, Precondition condition, Source source,
            Upload upload) throws IOException {
        OpenObject stored = reader.open(source.root());
        long size = stored.object().size();
        requireRoom(path, caller, condition, size);
        MessageDigest md5 = md5();
        OpenObject plain = writer.openPlaintext(stored, source.key(), upload.condition(), data -> {
            upload.admission().run();
            md5.update(data);
        });
        SpaceSettings settings = directory.settings(path.space());
        boolean isDefault = settings.copies().isEmpty() && !settings.isCompressed();
        if (isDefault && path.isPublic() == source.key().isEmpty()) {
            return pinner.pinAndCommit(plain, upload.label(), committer(
                    () -> source.key().map(key -> privateContent(new ContentEncoding(key, false), md5)), upload,
                    draft -> directory.put(path, caller, condition, draft)));
        }
        try (RangeReader all = plain.openRange(0, size)) {
            return put(path, caller, condition, new Upload(all.stream(), size, upload.label(), upload.metadata(),
                    UploadPreconditions.NONE, upload.writeConcern(), upload.admission()));
        }
    }

    /**
     * Opens a version of a file; the current one if {@code version} is empty. Propagates errors from
     * {@link Listing#open} and chunk reads.
     */
    public Open open(FilePath path, Caller caller, Optional<Integer> version) {
        FileVersion found = listing.open(path, caller, version);
        return new Open(found, open(found));
    }

    /** Opens the bytes of a version that the directory has returned for reading. */
    public OpenObject open(FileVersion version) {
        return version.encrypted()
                .map(content -> reader.open(version.object(), content.encoding(), pieces.of(version.content())))
                .orElseGet(() -> reader.open(version.object()));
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

    /** Checks rights and quota before the bytes are read; returns the remaining quota in bytes. */
    private long requireRoom(FilePath path, Caller caller, Precondition condition, long length) {
        return requireRoom(directory.requirePut(path, caller, condition), length);
    }

    private long requireRoom(long room, long length) {
        writer.requireAllowed(length, UploadPreconditions.NONE);
        if (length > room) {
            throw Spaces.quotaExceeded();
        }
        return room;
    }

    /** Stores at most {@code room} bytes with the settings of the space, and then commits the version. */
    private <T> T store(String space, long room, Upload upload, Function<VersionDraft, T> commit) throws IOException {
        InputStream bytes = new QuotaStream(upload.bytes(), room);
        if (FilePath.isPublic(space)) {
            return writer.write(bytes, upload.condition(), upload.label(), upload.writeConcern(), upload.admission(),
                    committer(Optional::empty, upload, commit));
        }
        SpaceSettings settings = directory.settings(space);
        ContentEncoding encoding = new ContentEncoding(ContentKey.random(), settings.isCompressed());
        MessageDigest md5 = md5();
        return writer.writeEncrypted(new DigestInputStream(bytes, md5), encoding, upload.condition(), upload.label(),
                settings.copies().map(upload.writeConcern()::withDefault).orElse(upload.writeConcern()),
                upload.admission(), committer(() -> Optional.of(privateContent(encoding, md5)), upload, commit));
    }

    private static PrivateContent privateContent(ContentEncoding encoding, MessageDigest md5) {
        return new PrivateContent(encoding, HexFormat.of().formatHex(md5.digest()), Optional.empty());
    }

    private static MessageDigest md5() {
        return Digest.begin("MD5");
    }

    private <T> ObjectCommitter<T> committer(Supplier<Optional<PrivateContent>> encrypted, Upload upload,
            Function<VersionDraft, T> commit) {
        return new DirectoryCommitter<>(directory,
                (object, pin) -> commit.apply(new VersionDraft(pin, object, encrypted.get(), upload.metadata())));
    }
}
