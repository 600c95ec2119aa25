package apidrive.drive;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.gate.Admission;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageLimit;
import apidrive.common.wire.ChunkId;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.move.CrossSpaceMove;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.log.LoggedChange;
import apidrive.directory.files.log.Slice;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.directory.protocols.dav.DavCopyOrMove;
import apidrive.drive.upload.ContentWriter;
import apidrive.drive.upload.Destination;
import apidrive.drive.upload.PartJoiner;
import apidrive.drive.upload.StoredUpload;
import apidrive.drive.upload.Upload;
import apidrive.drive.upload.UploadLimit;
import apidrive.object.ContentKey;
import apidrive.object.read.OpenObject;

/**
 * All that one caller can do with files, whatever the protocol. Every method checks the caller's rights, and throws
 * FILE_NOT_FOUND for what the caller may not see and FORBIDDEN for a missing right. Changes also throw
 * PRECONDITION_FAILED and LOCKED. Immutable, and cheap to create for each request.
 */
public final class Drive {
    private final Services services;
    private final Caller caller;
    private final ContentWriter contents;

    /** {@code limit} is the rate limit of the caller's address, and {@code admission} the place of its request. */
    public Drive(Services services, Caller caller, UploadLimit limit, Admission admission) {
        this(caller,
                new ContentWriter(services, caller, services.chunks().writeConcern(null, null), limit, admission));
    }

    private Drive(Caller caller, ContentWriter contents) {
        this.services = contents.services();
        this.caller = caller;
        this.contents = contents;
    }

    public Caller caller() {
        return caller;
    }

    /** The place of the caller's request in the gate. */
    public Admission admission() {
        return contents.admission();
    }

    /** Returns a drive whose writes get 1 to 8 copies, and wait for {@code ack} of them; null selects the default. */
    public Drive withCopies(Integer copies, Integer ack) {
        return new Drive(caller, new ContentWriter(services, caller, services.chunks().writeConcern(copies, ack),
                contents.limit(), admission()));
    }

    /**
     * Writes a file, and returns when its bytes and its name are durable. After a failure the file is unchanged.
     * Throws TOO_LARGE, QUOTA_EXCEEDED and RATE_LIMITED, before the bytes are read if they are known to exceed 64 KiB;
     * DIGEST_MISMATCH; and errors from chunk writes.
     */
    public WrittenVersion write(FilePath path, Upload upload, Precondition condition) throws IOException {
        Destination destination = check(path, upload.length(), condition);
        StoredUpload stored = store(destination, upload);
        return stored.commit(draft -> commit(path, draft, condition));
    }

    /**
     * The first step of a write: checks rights, locks, the condition and the quota, if an upload of this length, or
     * -1, {@linkplain #needsEarlyCheck needs it}.
     */
    public Destination check(FilePath path, long length, Precondition condition) {
        return contents.check(path, length, condition);
    }

    /** Like {@link #check}, for a file whose name is not known yet: the caller must be allowed to add. */
    public Destination checkNewFile(FilePath folder, long length) {
        return check(folder.resolve(UUID.randomUUID().toString()), length, Precondition.NONE);
    }

    /** Whether a protocol with checks of its own must run them before it {@linkplain #store stores} an upload. */
    public boolean needsEarlyCheck(String space, long length) {
        return contents.needsEarlyCheck(space, length);
    }

    /**
     * The second step of a write: reads the bytes, and returns when they are durable. Throws TOO_LARGE,
     * QUOTA_EXCEEDED, RATE_LIMITED, DIGEST_MISMATCH, and errors from chunk writes.
     */
    public StoredUpload store(Destination destination, Upload upload) throws IOException {
        return contents.store(destination, upload);
    }

    /** The last step of a write: checks everything again, and makes the stored bytes the current version of a file. */
    public WrittenVersion commit(FilePath path, VersionDraft draft, Precondition condition) {
        return services.directory().put(path, caller, condition, draft);
    }

    /**
     * Writes a file from an existing object, such as a resumable upload; the bytes of {@code upload} are not read.
     * Also throws OBJECT_NOT_FOUND if some of the object's bytes are missing. An object of the caller that would
     * end within a day is deleted, because the file replaces it.
     *
     * @param key the key of a private resumable upload; empty if the object is not encrypted
     */
    public WrittenVersion writeFromObject(FilePath path, ChunkId root, Optional<ContentKey> key, Upload upload,
            Precondition condition) throws IOException {
        contents.limit().admit().run();
        long room = services.staged().requirePut(path, caller, condition, root);
        StoredUpload stored = contents.storeObject(contents.destination(path, room), root, key, upload);
        return stored.commit(draft -> services.staged().put(path, caller, condition, draft, root));
    }

    /** Checks rights, conditions, size and quota for a write of {@code length} bytes, and writes nothing. */
    public void requireWritable(FilePath path, long length, Precondition condition) {
        contents.requireRoom(services.directory().requirePut(path, caller, condition), length);
        if (path.isPublic()) {
            services.owners().room(caller.owner()).require(length);
        }
    }

    /** Whether a file of {@code length} bytes at this path goes to the object store while it arrives. */
    public boolean isDirect(FilePath path, long length) {
        return !path.isPublic() && services.direct().storeFor(path.space(), length).isPresent();
    }

    /** Changes the date or the executable bit of a file, without a new version. */
    public void touch(FilePath path, FileStat stat, Precondition condition) {
        services.directory().touch(path, caller, condition, stat);
    }

    /** Joins the parts of multipart uploads. */
    public PartJoiner parts() {
        return new PartJoiner(contents);
    }

    /** Opens a version of a file; the current one if {@code version} is empty. */
    public OpenFile open(FilePath path, Optional<Integer> version) {
        FileVersion found = services.listing().open(path, caller, version);
        return new OpenFile(found, open(path, found));
    }

    /** Opens a version that the directory has returned for this path. */
    public OpenObject open(FilePath path, FileVersion version) {
        return services.open(path, version, caller, admission());
    }

    /** Opens the bytes of a version that the directory has returned for a public space. */
    public OpenObject open(FileVersion version) {
        return services.reader().open(version.object());
    }

    /** Opens the public bytes of any node by their SHA-1, SHA-256 or SHA-512, in hexadecimal; empty if unknown. */
    public Optional<OpenObject> openByHash(String hash) {
        return services.reader().openByHash(hash);
    }

    /** Returns the current version of a file; empty if there is none that the caller may see. */
    public Optional<FileVersion> find(FilePath path) {
        return unlessMissing(() -> services.listing().open(path, caller, Optional.empty()));
    }

    /** Returns one page of a folder, in the order of names. */
    public Page<Entry> list(FilePath folder, Listing.Query query) {
        return services.listing().page(folder, caller, query);
    }

    /** Returns the entries of a folder whose paths begin with {@code prefix}, and reads them page by page. */
    public Stream<Entry> listAll(FilePath folder, String prefix, boolean isRecursive) {
        return services.listing().all(folder, caller, prefix, isRecursive);
    }

    /** Returns what has happened to a file or in a folder before a position of the log, newest first. */
    public Slice<LoggedChange> activity(FilePath path, long before, PageLimit limit) {
        return services.activity().of(path, caller, before, limit);
    }

    /** Looks back at private spaces, and rewinds their folders. */
    public PastFiles past() {
        return new PastFiles(services, caller, admission());
    }

    /** Creates a folder and the missing ones above it; returns false if it existed. */
    public boolean createFolder(FilePath path) {
        return services.directory().createFolder(path, caller);
    }

    /**
     * Moves a file or folder, within its space or to another, and returns its new path. Throws FILE_EXISTS unless
     * {@code isOverwrite}. A move to another space leaves the original in the trash of the old one. Id, versions and
     * shares go along {@linkplain CrossSpaceMove between private spaces}.
     */
    public FilePath move(FilePath from, FilePath to, Precondition condition, boolean isOverwrite) throws IOException {
        if (from.space().equals(to.space())) {
            return services.directory().move(from, to, caller, condition, isOverwrite);
        }
        FilePath newPath = from.destination(to);
        services.directory().requireSource(from, newPath, caller, condition, true);
        if (!CrossSpaceMove.applies(from, to)) {
            return transfer(from, newPath, condition, isOverwrite).move();
        }
        new CrossSpaceMove(from, newPath, condition, isOverwrite).run(services.directory(), caller);
        return newPath;
    }

    /** Copies a version of a file, or a folder, and returns the path of the copy. Throws like {@link #move}. */
    public FilePath copy(FilePath from, Optional<Integer> version, FilePath to, Precondition condition,
            boolean isOverwrite) throws IOException {
        return from.space().equals(to.space())
                ? services.directory().copy(from, version, to, caller, condition, isOverwrite)
                : transfer(from, from.destination(to), condition, isOverwrite).copy(version);
    }

    /** Moves or copies by the rules of WebDAV, which replace the destination whatever it is. */
    public void replace(DavCopyOrMove request, boolean isMove) throws IOException {
        if (request.from().space().equals(request.to().space())) {
            if (isMove) {
                request.move();
            } else {
                request.copy();
            }
            return;
        }
        services.directory().requireSource(request.from(), request.to(), caller, request.condition(), isMove);
        if (isMove && CrossSpaceMove.applies(request.from(), request.to())) {
            request.moveToOtherSpace();
            return;
        }
        request.freeDestination();
        SpaceTransfer transfer = new SpaceTransfer(contents, caller, request.from(), request.to(), request.condition(),
                Optional.of(request.toCondition()).filter(_ -> request.isNewVersion()), true);
        if (isMove) {
            transfer.move();
        } else {
            transfer.copy(Optional.empty());
        }
    }

    /**
     * Deletes a file with all its versions, or a folder. Returns false if it went to the trash instead, because the
     * caller may not remove history.
     */
    public boolean delete(FilePath path, Precondition condition, boolean isRecursive) {
        return services.directory().delete(path, caller, condition, isRecursive);
    }

    /** Deletes an earlier version of a file for good. Throws MALFORMED for the current one. */
    public void deleteVersion(FilePath path, int number, Precondition condition) {
        services.directory().deleteVersion(path, number, caller, condition);
    }

    /** Deletes a file like {@link #delete}; returns false if there is none. */
    public boolean deleteIfPresent(FilePath path, Precondition condition) {
        return unlessMissing(() -> delete(path, condition, false)).isPresent();
    }

    /** Moves a file or folder to the trash of its space. */
    public void moveToTrash(FilePath path, Precondition condition) {
        services.trash().add(path, caller, condition);
    }

    /** Returns a page of the items of a space's trash that follow the item {@code after}; 0 for the first. */
    public Page<Trash.Item> trash(String space, long after, PageLimit limit) {
        return services.trash().items(space, caller, after, limit);
    }

    /** Puts an item of the trash back, and returns its path. */
    public FilePath restore(String space, long item) {
        return services.trash().restore(space, item, caller);
    }

    /** Puts a file or folder back that was at this path inside a deleted folder. The rest stays in the trash. */
    public void restorePart(long item, FilePath part) {
        services.trash().restorePart(item, part, caller);
    }

    /** Restores an item of the trash to a free path in its space, and returns that path. */
    public FilePath restoreTo(long item, FilePath to) {
        return services.trash().restoreTo(item, to, caller);
    }

    /** Restores the items that were deleted together at or below a folder, except those whose paths are taken. */
    public Trash.Restored restoreGroup(FilePath folder, UUID group) {
        return services.trash().restoreGroup(folder, group, caller);
    }

    /** Deletes an item of the trash for good. */
    public void deleteFromTrash(String space, long item) {
        services.trash().delete(space, item, caller);
    }

    private SpaceTransfer transfer(FilePath from, FilePath to, Precondition condition, boolean isOverwrite) {
        return new SpaceTransfer(contents, caller, from, to, condition,
                Optional.of(Precondition.NONE).filter(_ -> isOverwrite), false);
    }

    private static <T> Optional<T> unlessMissing(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (ProblemException e) {
            if (e.problem() == FILE_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
