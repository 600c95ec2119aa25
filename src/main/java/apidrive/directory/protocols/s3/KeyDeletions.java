package apidrive.directory.protocols.s3;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.sql.SqlFailure.SERIALIZATION_FAILURE;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.change.LockedPath;
import apidrive.directory.files.history.History;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.LockRows;
import apidrive.directory.files.trash.Trash;

/** Deletes S3 objects and their versions, and the folders that existed only for them. Thread-safe. */
public final class KeyDeletions {
    private static final String INSERT = """
            INSERT INTO directory.deleted_key (space, bucket, key, number, entry, marker, deleted_at)
            SELECT given.*, (SELECT COALESCE(max(number), 0) + 1 FROM directory.deleted_key
                              WHERE (space, bucket, key) = (given.space, given.bucket, given.key)),
                   ?::bigint, ?::uuid, ?
              FROM (VALUES (?::integer, ?::bigint, ?::text)) AS given (space, bucket, key)""";

    /**
     * A key or version to delete.
     *
     * @param condition          gets the version or delete marker, and throws to prevent the deletion. If there is
     *                           neither, a deletion with a condition does nothing
     * @param bypassesGovernance whether a version is deleted in spite of a retention in governance mode
     */
    public record Deletion(ObjectKey key, Optional<String> versionId, Optional<Consumer<KeyVersion>> condition,
            boolean bypassesGovernance) {

        public Deletion(ObjectKey key, Optional<String> versionId, Optional<Consumer<KeyVersion>> condition) {
            this(key, versionId, condition, false);
        }
    }

    private final Directory directory;

    public KeyDeletions(Directory directory) {
        this.directory = directory;
    }

    /**
     * Deletes 1 to 64 keys of a space in one transaction; a missing key or version is no error. Throws
     * BUCKET_NOT_FOUND and the errors of {@link Directory}.
     *
     * @return for each deletion, the id of the delete marker that it added or removed
     */
    public List<Optional<String>> delete(List<Deletion> deletions, Caller caller) {
        List<FilePath> paths = deletions.stream().map(deletion -> deletion.key().path()).toList();
        return directory.changeFiles(Action.DELETE, paths, caller, change -> {
            List<Optional<String>> markers = new ArrayList<>();
            List<EntryPath> leftFolders = new ArrayList<>();
            for (Deletion deletion : deletions) {
                markers.add(delete(change, deletion, Optional.empty(), leftFolders));
            }
            change.deleteUnusedFolders(leftFolders);
            return markers;
        });
    }

    /**
     * Deletes what a lifecycle rule has expired, as a part of a change. Returns false if a client has changed,
     * replaced or deleted that version since it was read.
     */
    static boolean expire(Change change, ObjectKey key, ExpiredVersions.Expired expired) throws SQLException {
        KeyVersion version = expired.version();
        boolean isCurrentObject = version.isLatest() && !version.isDeleteMarker();
        Optional<String> id = isCurrentObject ? Optional.empty() : Optional.of(version.id());
        KeyHistory history = KeyHistory.lock(change, key, Right.DELETE);
        if (history.find(id).map(KeyHistory.Item::version).filter(expired::matches).isEmpty()) {
            return false;
        }
        List<EntryPath> leftFolders = new ArrayList<>();
        delete(change, new Deletion(key, id, Optional.empty()), Optional.of(expired.ruleId()), leftFolders);
        change.deleteUnusedFolders(leftFolders);
        return true;
    }

    /** What a lifecycle rule deletes always becomes history, so that a wrong rule can be undone. */
    private static Optional<String> delete(Change change, Deletion deletion, Optional<String> ruleId,
            List<EntryPath> leftFolders) throws SQLException {
        ObjectKey key = deletion.key();
        LockedPath file = change.lock(key.path());
        if (change.caller().isGuest()
                && (deletion.versionId().isPresent() || !file.found().rights().has(Right.DELETE))) {
            throw FORBIDDEN.because("the owner of this bucket does not let you delete this key or version");
        }
        boolean isVersioned = file.state().requireBucket(Right.DELETE).versioning() != Bucket.Versioning.NEVER;
        Optional<KeyHistory.Item> item = KeyHistory.latest(file.state());
        if (isVersioned || deletion.versionId().isPresent() || !KeyHistory.isLatestKnown(file.state())) {
            KeyHistory.lock(change, key, Right.DELETE);
            file = change.lock(key.path());
            item = history(change, key, file).find(deletion.versionId());  // both from one lookup: a file may appear
        }
        change.requireRemovable(file);
        Optional<KeyVersion> version = item.map(KeyHistory.Item::version);
        if (deletion.condition().isPresent()) {
            if (version.isEmpty()) {
                return Optional.empty();
            }
            deletion.condition().get().accept(version.get());
        }
        Optional<String> marker = version.filter(KeyVersion::isDeleteMarker).map(KeyVersion::id);
        if (deletion.versionId().isEmpty() && isVersioned) {
            marker = Optional.of(addMarker(change, key, history(change, key, file)));
        } else if (item.isEmpty()) {
            return Optional.empty();
        } else if (deletion.versionId().isEmpty() && ruleId.isPresent()) {
            change.moveToTrash(change.target(file));
        } else if (deletion.versionId().isEmpty() && file.found().exists()) {
            VersionRetirement.deleteFile(change, file);
        } else {
            if (deletion.bypassesGovernance() && item.get().stored().isPresent()) {
                VersionLocks.removeGovernance(change, key, item.get());
            }
            deleteVersion(change, key, history(change, key, file), item.get());
        }
        Found found = file.found();
        Optional<String> added = marker.filter(_ -> deletion.versionId().isEmpty());
        Event event = Event.of(outcome(change, deletion, found, version), EntryPath.of(found)).withRemoval(
                deletion.versionId().or(() -> added).map(id -> new Event.Removal(id, added.isPresent())));
        change.log(ruleId.map(id -> event.withDetail("rule " + id)).orElse(event));
        if (!file.state().hasLocks() || !LockRows.isAnyAround(change.connection(), found.space(), found.path())) {
            leftFolders.add(EntryPath.of(found).first(found.entries().size() - (found.exists() ? 2 : 1)));
        }
        return marker;
    }

    /** Returns what a deletion has done to the file at its path, which {@code before} describes as it was. */
    private static Action outcome(Change change, Deletion deletion, Found before, Optional<KeyVersion> version)
            throws SQLException {
        if (!before.exists()) {
            return Action.PRUNE;
        }
        if (deletion.versionId().isEmpty()
                || !PathLookup.find(change.connection(), before.path(), change.caller()).exists()) {
            return Action.DELETE;
        }
        return version.filter(KeyVersion::isLatest).isPresent() ? Action.WRITE : Action.PRUNE;
    }

    /** Moves the key's file to the trash, and adds a delete marker; returns the marker's id. */
    private static String addMarker(Change change, ObjectKey key, KeyHistory before) throws SQLException {
        key.requireLength();
        UUID id = before.bucket().versioning() == Bucket.Versioning.ENABLED ? UUID.randomUUID() : null;
        if (id == null) {
            before.deleteNullVersion(change, key.path());
        }
        KeyHistory history = id == null ? history(change, key, change.lock(key.path())) : before;
        Optional<KeyHistory.Item> latest =
                history.find(Optional.empty()).filter(item -> !item.version().isDeleteMarker());
        if (latest.flatMap(KeyHistory.Item::stored).isPresent()) {
            change.moveToTrash(change.target(key.path()), History.NO_END);
            insert(change, history, history.entry(), null);
        } else if (latest.isPresent()) {
            history.delete(change, key.path(), latest.get());  // a folder has no version to keep
        }
        insert(change, history, null, id);
        return KeyVersion.id(id);
    }

    private static void insert(Change change, KeyHistory history, Long file, UUID marker) throws SQLException {
        Sql.run(change.connection(), INSERT, file, marker, change.now(), history.bucket().space(),
                history.bucket().entry(), history.key());
    }

    /** Deletes a version or marker. If the next version becomes the latest and is in the trash, restores its file. */
    private static void deleteVersion(Change change, ObjectKey key, KeyHistory history, KeyHistory.Item item)
            throws SQLException {
        history.delete(change, key.path(), item);
        Optional<KeyHistory.Item> next =
                find(change, key).after("", 1).stream().filter(KeyHistory.Item::isInTrash).findFirst();
        if (item.version().isLatest() && next.isPresent()) {
            try {
                Trash.restore(change, next.get().entry(), key.path());
            } catch (ProblemException e) {
                if (FILE_EXISTS.matches(e)) {
                    throw new SQLException("another transaction has just written the key", SERIALIZATION_FAILURE);
                }
                throw e;
            }
        }
    }

    private static KeyHistory history(Change change, ObjectKey key, LockedPath file) throws SQLException {
        return KeyHistory.of(change.connection(), key, file.found(), Right.DELETE);
    }

    private static KeyHistory find(Change change, ObjectKey key) throws SQLException {
        return KeyHistory.of(change.connection(), key, change.caller(), Right.DELETE);
    }
}
