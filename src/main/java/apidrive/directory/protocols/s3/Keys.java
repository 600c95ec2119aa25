package apidrive.directory.protocols.s3;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.features.access.CannedAcl;
import apidrive.directory.features.access.ObjectAcl;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.change.FileWrite;
import apidrive.directory.files.change.LockedPath;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.PathState;
import apidrive.directory.files.lookup.SharedLookups;
import apidrive.directory.files.quota.RemainingQuota;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.rows.LockRows;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.ObjectLock;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.S3Columns;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.files.version.WrittenVersion;

/**
 * Reads and writes files as S3 objects. Each method is one transaction, and throws BUCKET_NOT_FOUND and the errors of
 * {@link Directory}. An empty version id means the latest version. Thread-safe.
 */
public final class Keys {
    private static final String REMOVE_ID =
            "UPDATE directory.version SET s3_id = NULL WHERE space = ? AND entry = ? AND version = ?";
    private static final String SET_TAGS =
            "UPDATE directory.version SET s3_tags = ?::jsonb WHERE space = ? AND entry = ? AND version = ?";

    /**
     * The source of a copy, and the values that replace those of the source.
     *
     * @param check gets the source, and throws if it does not exist or must not be copied
     * @param label gets the label of the source, and returns that of the copy
     * @param tags  the same for the tags
     */
    public record Copy(ObjectKey source, Optional<String> versionId, Consumer<Optional<KeyVersion>> check,
            UnaryOperator<Label> label, Optional<Map<String, String>> metadata,
            UnaryOperator<Map<String, String>> tags, CannedAcl acl, ObjectLock lock) {
    }

    /** The version that was copied, and its copy. */
    public record Copied(KeyVersion source, KeyVersion copy) {
    }

    private final Directory directory;
    private final Database database;
    private final SharedLookups lookups;

    public Keys(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
        this.lookups = new SharedLookups(database);
    }

    /** Returns a version that the caller may read, or a delete marker. */
    public Optional<KeyVersion> find(ObjectKey key, Optional<String> versionId, Caller caller) {
        if (versionId.isEmpty()) {
            PathState state = lookups.find(key.path(), caller);
            state.requireBucket(Right.READ);
            if (KeyHistory.isLatestKnown(state)) {
                return KeyHistory.latest(state).map(KeyHistory.Item::version);
            }
        }
        return database.inSnapshot(connection ->
                KeyHistory.of(connection, key, caller, Right.READ).find(versionId).map(KeyHistory.Item::version));
    }

    /** Runs the checks of {@link #put} before the client sends the bytes; returns how many bytes may fit. */
    public long requirePut(ObjectKey key, Caller caller, ObjectLock lock, Precondition condition) {
        key.requireLength();
        PathState file = lookups.find(key.path(), caller);
        Found found = file.found();
        Bucket bucket = file.requireBucket(found.rightToWrite());
        return database.autocommit(connection -> {
            VersionLocks.requireAllowed(connection, bucket, key, caller, lock, directory.now());
            condition.require(file.version());
            if (file.hasLocks()) {
                LockRows.requireWritable(connection, found.space(),
                        found.exists() ? found.path() : found.path().parent(), caller);
            }
            if (caller.isGuest()) {
                return RemainingQuota.bound(connection, key.space());  // an early refusal would reveal the used bytes
            }
            long freed = bucket.versioning() == Bucket.Versioning.ENABLED ? 0
                    : file.version().map(current -> current.object().size()).orElse(0L);
            return RemainingQuota.of(connection, key.space(), freed);
        });
    }

    /** Writes an object, and creates the folders that are missing below the bucket. */
    public KeyVersion put(ObjectKey key, Caller caller, VersionDraft draft, KeyAttributes attributes,
            Precondition condition) {
        return directory.changeFiles(Action.WRITE, List.of(key.path()), caller, change -> {
            LockedPath target = lock(change, key);
            change.addContent(target, draft);
            return write(change, target, key, draft, attributes, condition, UUID.randomUUID());
        });
    }

    /** Copies a version within its space. The copy shares the stored bytes. {@code condition} is on the target. */
    public Copied copy(Copy copy, ObjectKey to, Caller caller, Precondition condition) {
        return directory.change(Action.COPY, to.path(), caller, change -> {
            Optional<KeyHistory.Item> found =
                    KeyHistory.of(change.connection(), copy.source(), caller, Right.READ).find(copy.versionId());
            copy.check().accept(found.map(KeyHistory.Item::version));
            FileVersion original = requireFile(copy.source(), found);
            KeyVersion source = found.orElseThrow().version();
            StoredObject object = original.object();
            VersionDraft draft = new VersionDraft(original.content(), new StoredObject(object.root(), object.size(),
                    object.digests(), copy.label().apply(object.label())), original.encrypted(),
                    copy.metadata().orElse(original.metadata()),
                    copy.metadata().isPresent() ? FileStat.NONE : original.stat(), copy.lock());
            KeyAttributes attributes = new KeyAttributes(copy.tags().apply(source.attributes().tags()),
                    source.attributes().checksum(), copy.acl());
            return new Copied(source, write(change, to, draft, attributes, condition, UUID.randomUUID()));
        });
    }

    /** Replaces the tags of a version. */
    public void setTags(ObjectKey key, String versionId, Caller caller, Map<String, String> tags) {
        directory.run(Action.ANNOTATE, key.path(), caller, change -> {
            KeyHistory history = KeyHistory.lock(change, key, Right.CHANGE);
            Optional<KeyHistory.Item> found = history.find(Optional.of(versionId));
            int number = requireFile(key, found).number();
            int space = history.bucket().space();
            if (tags.equals(found.orElseThrow().version().attributes().tags())) {
                return;
            }
            Sql.run(change.connection(), SET_TAGS, FileRows.json(tags), space, found.orElseThrow().entry(), number);
            change.log(Action.ANNOTATE, EntryPath.of(PathLookup.find(change.connection(), key.path(), caller)));
        });
    }

    /** Returns the ACL of a version. */
    public CannedAcl acl(ObjectKey key, String versionId, Caller caller) {
        return database.inSnapshot(connection -> {
            Optional<ObjectAcl> acl = findAcl(KeyHistory.of(connection, key, caller, Right.READ), key, versionId);
            return acl.isEmpty() ? CannedAcl.PRIVATE : acl.get().read(connection);
        });
    }

    /** Replaces the ACL of a version. Also throws the errors of {@link ObjectAcl#set}. */
    public void setAcl(ObjectKey key, String versionId, Caller caller, CannedAcl acl) {
        directory.run(Action.CONFIGURE, key.path(), caller, change -> {
            KeyHistory history = KeyHistory.of(change.connection(), key, caller, Right.CHANGE);
            ObjectAcl target = findAcl(history, key, versionId).orElseThrow(() -> PathLookup.notFound(key.path()));
            target.requireEnabled(change.connection());
            target.set(change, acl);
            change.log(Action.ANNOTATE, EntryPath.of(PathLookup.find(change.connection(), key.path(), caller)));
        });
    }

    /** Empty for a missing version, a delete marker and a folder. */
    private static Optional<ObjectAcl> findAcl(KeyHistory history, ObjectKey key, String versionId)
            throws SQLException {
        return history.find(Optional.of(versionId)).flatMap(item -> item.stored()
                .map(file -> new ObjectAcl(history.bucket(), key.path(), item.entry(), file.number())));
    }

    /** Writes a version whose content is already in the directory. It gets {@code newId} if it needs an id. */
    public static KeyVersion write(Change change, ObjectKey key, VersionDraft draft, KeyAttributes attributes,
            Precondition condition, UUID newId) throws SQLException {
        return write(change, lock(change, key), key, draft, attributes, condition, newId);
    }

    private static KeyVersion write(Change change, LockedPath target, ObjectKey key, VersionDraft draft,
            KeyAttributes attributes, Precondition condition, UUID newId) throws SQLException {
        FilePath path = key.path();
        Bucket bucket = target.state().bucket().orElseThrow();
        boolean mayDelete = target.found().inherited().has(Right.DELETE) && !change.caller().isGuest();
        // If the old version cannot be deleted, it keeps the id null.
        boolean replacesNullVersion = bucket.versioning() == Bucket.Versioning.SUSPENDED && mayDelete;
        UUID id = bucket.versioning() == Bucket.Versioning.NEVER || replacesNullVersion ? null : newId;
        S3Columns columns = new S3Columns(Optional.ofNullable(replacesNullVersion ? newId : id), attributes.tags(),
                attributes.checksum());
        WrittenVersion written = new FileWrite(change, draft.withDefaults(StatMetadata.stat(draft.metadata())),
                Optional.of(columns)).to(target, condition);
        if (!attributes.tags().isEmpty()) {
            change.require(Action.ANNOTATE);
        }
        long entry = written.file().entry().orElseThrow();
        int number = written.version().number();
        if (replacesNullVersion) {
            KeyHistory.lock(change, key, Right.DELETE).deleteNullVersion(change, path);
            Sql.run(change.connection(), REMOVE_ID, bucket.space(), entry, number);
        }
        if (path.key().isEmpty()) {
            EntryRows.setExplicit(change.connection(), bucket.space(),
                    written.file().entries().get(path.keys().size() - 1), false);
        }
        boolean isNextVersion = !written.isNew() && number > target.version().orElseThrow().number();
        if (attributes.acl().isPublic() || target.hasAcl() && !isNextVersion || target.wasRenamed()) {
            new ObjectAcl(bucket, path, entry, number).set(change, attributes.acl());
        }
        if (!draft.lock().equals(ObjectLock.NONE)) {
            VersionLocks.lockNew(change, bucket, key, entry, written.version());
        }
        if (isNextVersion && mayDelete) {
            VersionRetirement.afterOverwrite(change, target);
        }
        change.log(Action.WRITE, written.file());
        return new KeyVersion(bucket, KeyVersion.id(id), true, false, change.now(), Optional.of(written.version()),
                attributes);
    }

    /** Locks a key that is about to be written. Throws BUCKET_NOT_FOUND and FORBIDDEN. */
    private static LockedPath lock(Change change, ObjectKey key) throws SQLException {
        key.requireLength();
        LockedPath target = change.lock(key.path());
        if (change.caller().isGuest() && !target.found().exists()) {
            target.found().require(Right.ADD);  // a missing bucket has no grants
        } else if (!change.caller().isGuest()) {
            target.state().requireBucket(target.found().mayPut() ? Right.ADD : Right.SEE);
        }
        return target;
    }

    private static FileVersion requireFile(ObjectKey key, Optional<KeyHistory.Item> item) {
        return item.flatMap(KeyHistory.Item::stored).orElseThrow(() -> PathLookup.notFound(key.path()));
    }
}
