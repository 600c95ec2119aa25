package apidrive.directory.protocols.multipart;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.cluster.release.PendingReleases;
import apidrive.cluster.release.PendingReleases.Deleted;
import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.wire.Chunk;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.features.access.ObjectAcl;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathState;
import apidrive.directory.files.quota.RemainingQuota;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.protocols.s3.KeyAttributes;
import apidrive.directory.protocols.s3.KeyVersion;
import apidrive.directory.protocols.s3.Keys;
import apidrive.directory.protocols.s3.ObjectKey;
import apidrive.directory.protocols.s3.VersionLocks;

/**
 * The multipart uploads of private spaces. Each change is one transaction that locks the upload's row, so each part
 * either becomes a part of the file or is released, never both. The caller needs the rights to add and delete in the
 * whole space, or is a guest that {@link apidrive.directory.features.access.BucketGuests} has admitted. A guest and a
 * limited credential have only the uploads that they started. Methods throw UPLOAD_NOT_FOUND, and the errors of
 * {@link Keys}. Thread-safe.
 */
public final class Multiparts {
    /** An upload and its parts in order, read at one moment. A complete upload has no parts. */
    public record WithParts(Multipart upload, List<Multipart.Part> parts) {

        /** The bytes of these parts. */
        public long size() {
            return parts.stream().mapToLong(Multipart.Part::size).sum();
        }
    }

    private final Directory directory;
    private final Database database;

    public Multiparts(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /** Starts an upload. Throws QUOTA_EXCEEDED if the space has too many unfinished ones. */
    public Multipart start(ObjectKey key, Caller caller, Multipart.Settings settings) {
        key.requireLength();
        return directory.change(Action.UPLOAD, key.path(), caller, change -> {
            PathLookup.Found found = PathLookup.find(change.connection(), key.path(), caller);
            Bucket bucket = Bucket.require(change.connection(), found, found.rightToWrite());
            ObjectAcl.requireAllowed(change.connection(), bucket, caller, settings.acl());
            VersionLocks.requireAllowed(change.connection(), bucket, key, caller, settings.lock(), change.now());
            int space = requireSpace(change.connection(), key.space(), caller);
            change.requireContent(settings.label(), settings.metadata());
            if (!settings.tags().isEmpty()) {
                change.require(Action.ANNOTATE);
            }
            MultipartRows.requireFewEnough(change.connection(), space, !caller.isGuest());
            Multipart upload = new Multipart(space, UUID.randomUUID(), key, change.now(), settings, Optional.empty());
            MultipartRows.insert(change, upload);
            return upload;
        });
    }

    /** Returns an upload of this key, which may be complete. */
    public Multipart get(ObjectKey key, UUID id, Caller caller) {
        return database.inSnapshot(connection -> get(connection, key, id, caller));
    }

    /** Returns an upload of this key, which may be complete, with at most {@code limit} parts above a number. */
    public WithParts getWithParts(ObjectKey key, UUID id, Caller caller, int after, int limit) {
        return database.inSnapshot(connection -> {
            Multipart upload = get(connection, key, id, caller);
            return new WithParts(upload, PartRows.ofUpload(connection, upload, after, limit));
        });
    }

    /** Returns the unfinished uploads of a space, the oldest first. Reads them page by page. */
    public Stream<Multipart.Summary> unfinished(String space, Caller caller) {
        return Page.stream(last -> database.inSnapshot(connection -> MultipartRows.byAge(connection,
                requireSpace(connection, space, caller), caller, directory.now(), last)));
    }

    /** Returns a page of the unfinished uploads of a bucket, sorted by the UTF-8 bytes of their keys, then by id. */
    public Page<Multipart.Summary> unfinished(String space, Caller caller, Multipart.Query query) {
        return database.inSnapshot(connection -> MultipartRows.byKey(connection,
                requireSpace(connection, space, caller), caller, directory.now(), query));
    }

    /** Returns some parts of a version that the caller has found, in order; empty if it was not uploaded in parts. */
    public Optional<Multipart.PartPage> partsOf(KeyVersion version, int skip, int limit) {
        return version.file().map(file -> database.inSnapshot(connection ->
                        PartRows.ofContent(connection, version.bucket().space(), file.content(), skip, limit)))
                .filter(page -> page.total() > 0);
    }

    /** Returns how many bytes a part may have, so that the completed file fits into the quota as it is now. */
    public long room(Multipart upload, Caller caller, int number) {
        return database.inSnapshot(connection -> {
            long room = caller.isGuest() ? RemainingQuota.bound(connection, upload.key().space())
                    : RemainingQuota.forFile(connection, PathState.find(connection, upload.key().path(), caller));
            return room == Long.MAX_VALUE ? room : room - PartRows.sizeOfOthers(connection, upload, number);
        });
    }

    /** Throws if the caller has lost the right to add parts, or the upload was aborted. */
    public void requireAccess(Multipart upload, Caller caller) {
        database.inSnapshot(connection -> {
            requireGuestMayWrite(connection, upload, caller);
            return get(connection, upload.key(), upload.id(), caller);
        });
    }

    /** Adds stored bytes as a part, which replaces an earlier part with this number. */
    public Multipart.Part putPart(Multipart upload, Caller caller, int number, VersionDraft bytes,
            Map<String, String> checksum) {
        return directory.change(Action.UPLOAD, upload.key().path(), caller, change -> {
            requireGuestMayWrite(change.connection(), upload, caller);
            Multipart locked = lock(change, upload.key().space(), upload.id()).requireUnfinished();
            return PartRows.put(change, locked, number, bytes, checksum);
        });
    }

    /** A guest was admitted before it sent the bytes, and the bucket may have been closed since. */
    private static void requireGuestMayWrite(Connection connection, Multipart upload, Caller caller)
            throws SQLException {
        if (caller.isGuest()) {
            PathLookup.Found found = PathLookup.find(connection, upload.key().path(), caller);
            Bucket.require(connection, found, found.rightToWrite());
        }
    }

    /**
     * Writes the object from the chosen parts, and deletes the other parts. If versioning is enabled, the version gets
     * the id of the upload, so that a client can be told it in advance.
     *
     * @param list the stored list of the chosen parts; its pin is released if the upload has changed meanwhile
     * @return the result of the upload, possibly from another request; empty if a chosen part has been replaced
     */
    public Optional<Multipart.Result> complete(WithParts chosen, Caller caller, VersionDraft list,
            Map<String, String> checksum, Precondition condition) {
        ObjectKey key = chosen.upload().key();
        return directory.change(Action.WRITE, key.path(), caller, change -> {
            Connection connection = change.connection();
            Multipart upload = lock(change, key.space(), chosen.upload().id());
            List<Multipart.Part> stored = PartRows.ofUpload(connection, upload, 0, Integer.MAX_VALUE);
            if (!PartRows.pins(stored).containsAll(PartRows.pins(chosen.parts()))) {
                Deleted unused = new Deleted(list.content(), caller.owner().id(), Chunk.MAX_BYTES);
                PendingReleases.add(connection, List.of(unused), change.now());
                return upload.result();
            }
            change.addContent(upload.space(), list);
            PartRows.moveToContent(change, upload, chosen.parts(), list.content());
            KeyVersion written = Keys.write(change, key, list.withLock(upload.settings().lock()),
                    new KeyAttributes(upload.settings().tags(), checksum, upload.settings().acl()), condition,
                    upload.id());
            Multipart.Result result =
                    new Multipart.Result(written.file().orElseThrow().entityTagOfS3(), written.id(), checksum);
            MultipartRows.setResult(connection, upload, result);
            return Optional.of(result);
        });
    }

    /** Deletes an unfinished upload with its parts. */
    public void abort(String space, UUID id, Caller caller) {
        directory.run(Action.ABORT, FilePath.parse(space, ""), caller, change -> {
            Multipart upload = lock(change, space, id).requireUnfinished();
            MultipartRows.delete(change.connection(), upload.space(), id, change.releaseAt());
        });
    }

    /** Deletes an unfinished upload in whichever of these spaces has it. */
    public void abortInAny(List<String> spaces, UUID id, Caller caller) {
        abort(database.autocommit(connection -> MultipartRows.spaceOf(connection, spaces, id)), id, caller);
    }

    private Multipart get(Connection connection, ObjectKey key, UUID id, Caller caller) throws SQLException {
        int space = requireSpace(connection, key.space(), caller);
        Multipart upload = MultipartRows.get(connection, space, id, caller, directory.now());
        if (!upload.key().equals(key)) {
            throw Multipart.notFound();
        }
        return upload;
    }

    private static Multipart lock(Change change, String space, UUID id) throws SQLException {
        return MultipartRows.lock(change, requireSpace(change.connection(), space, change.caller()), id);
    }

    /** Checks the caller's rights, and returns the number of the space. */
    private static int requireSpace(Connection connection, String name, Caller caller) throws SQLException {
        PathLookup.Found top = PathLookup.find(connection, FilePath.parse(name, ""), caller.withoutLimit());
        if (!caller.isGuest()) {
            top.inherited().require(top.path(), Right.ADD, Right.DELETE);
        }
        return top.space();
    }
}
