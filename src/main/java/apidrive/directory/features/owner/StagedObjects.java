package apidrive.directory.features.owner;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

import apidrive.cluster.release.PendingReleases;
import apidrive.cluster.release.PendingReleases.Deleted;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.object.ContentKey;
import apidrive.object.PrivateUpload;
import apidrive.object.Uploader;

/**
 * Objects that a client has uploaded only to save them as a file: its own, which end within a day. The transaction
 * that writes the file deletes them, so that the bytes count only once against a quota. Thread-safe.
 */
public final class StagedObjects {
    private static final Duration MAX_LIFETIME = Duration.ofDays(1);
    /** For a client that repeats its request. The file's own pin keeps the chunks for the restore window. */
    private static final Duration RETRY_TIME = Duration.ofMinutes(5);

    private static final String STAGED = "directory.object_pin WHERE root = ? AND uploader = ANY (?) AND ends_at <= ?";
    private static final String SIZE = "SELECT sum(size) FROM " + STAGED;
    private static final String DELETE = "DELETE FROM " + STAGED + " RETURNING pin, owner, size";

    private final Directory directory;
    private final Database database;

    public StagedObjects(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /** Returns the hashes of a private upload. Throws like {@link PrivateUpload#get}. */
    public PrivateUpload privateUpload(ChunkId root, ContentKey key) {
        return database.inSnapshot(connection -> PrivateUpload.get(connection, root, key));
    }

    /** Checks like {@link Directory#requirePut}, and returns the room that is left once the object is deleted. */
    public long requirePut(FilePath path, Caller caller, Precondition condition, ChunkId root) {
        long room = directory.requirePut(path, caller, condition);
        return room == Long.MAX_VALUE ? room : room + database.first(SIZE, row -> row.getLong(1), root.uuid(),
                proofs(root, caller), directory.now().plus(MAX_LIFETIME)).orElseThrow();
    }

    /** Writes a file like {@link Directory#put}, and deletes the caller's staged objects with this root. */
    public WrittenVersion put(FilePath path, Caller caller, Precondition condition, VersionDraft draft, ChunkId root) {
        return directory.put(path, caller, condition, draft, change -> {
            List<Deleted> pins = Sql.rows(change.connection(), DELETE, Deleted::of, root.uuid(), proofs(root, caller),
                    change.now().plus(MAX_LIFETIME));
            PendingReleases.add(change.connection(), pins,
                    Collections.min(List.of(change.releaseAt(), change.now().plus(RETRY_TIME))));
        });
    }

    private static String[] proofs(ChunkId root, Caller caller) {
        return caller.uploaders().stream().map(subject -> new Uploader(subject).proof(root)).toArray(String[]::new);
    }
}
