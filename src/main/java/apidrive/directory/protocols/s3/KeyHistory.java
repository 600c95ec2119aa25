package apidrive.directory.protocols.s3;

import static apidrive.common.sql.SqlFailure.SERIALIZATION_FAILURE;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

import apidrive.common.name.FileName;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.history.History;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.PathState;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.version.FileVersion;

/**
 * The versions and delete markers of one S3 key, the newest first: the versions of its file, then its rows of
 * {@code deleted_key}, each a marker or a file in the trash. The calling method owns the transaction.
 *
 * @param entry the key's file; if it has none, the folder with this path; otherwise {@link #NO_ENTRY}
 */
record KeyHistory(Connection connection, Bucket bucket, String key, long entry) {

    static final long NO_ENTRY = 0;
    /** Excludes rows of {@code deleted_key AS deleted} whose file a client has just deleted from the trash. */
    static final String IS_KEPT = """
            (entry IS NULL OR (SELECT ends_at = '%s' FROM directory.trash
                                WHERE space = deleted.space AND entry = deleted.entry))""".formatted(History.NO_END);
    /** The columns that {@link #item} reads, after the six that each query provides. */
    private static final String JOIN = """
            LEFT JOIN LATERAL (
                SELECT %s, s3_checksum::text, %s
                  FROM directory.version JOIN directory.content USING (space, content)
                 WHERE space = item.space AND entry = item.entry AND version = item.version LIMIT 1) AS details ON true
            """;
    private static final String DETAILS = JOIN.formatted("s3_tags::text", FileRows.COLUMNS);
    private static final String LISTED = JOIN.formatted("'{}' AS s3_tags", FileRows.LISTED_COLUMNS);
    private static final String CURRENT = """
            SELECT 0 AS number, entry, item.version, s3_id AS id, true AS is_first, item.stored_at AS at, details.*
              FROM directory.entry AS item JOIN directory.version USING (space, entry, version) %s
             WHERE space = ? AND entry = ?""".formatted(DETAILS);
    private static final String HISTORY = """
            WITH place AS (
                SELECT space, NULL::integer AS number, entry, NULL::uuid AS marker, stored_at AS at
                  FROM directory.entry WHERE space = ? AND entry = ? AND (version IS NOT NULL OR is_explicit)
                 UNION ALL
                SELECT space, number, entry, marker, deleted_at FROM directory.deleted_key AS deleted
                 WHERE space = ? AND bucket = ? AND key = ? AND %s),
            history AS (
                SELECT space, number, entry, version, COALESCE(s3_id, marker) AS id, COALESCE(stored_at, at) AS at,
                       row_number() OVER (ORDER BY number DESC NULLS FIRST, version DESC) AS rank
                  FROM place LEFT JOIN LATERAL (SELECT version, s3_id, stored_at FROM directory.version
                                                 WHERE space = place.space AND entry = place.entry
                                                   AND retired_at IS NULL OFFSET 0) v ON true)
            SELECT number, entry, item.version, id, rank = 1 AS is_first, at, details.*
              FROM (SELECT * FROM history WHERE %s ORDER BY rank LIMIT ?) AS item %s
             ORDER BY rank""";
    private static final String HAS_ID = "COALESCE(id::text, 'null') = ?";
    private static final String WITH_ID = HISTORY.formatted(IS_KEPT, HAS_ID, DETAILS);
    private static final String AFTER_ID = HISTORY.formatted(IS_KEPT,
            "rank > (SELECT COALESCE(max(rank), 0) FROM history WHERE " + HAS_ID + ")", LISTED);
    private static final String ALL = HISTORY.formatted(IS_KEPT, "true", DETAILS);
    /** Only changes of the same space can collide: no other lock with two keys has a negative first one. */
    private static final String TRY_LOCK = "SELECT WHERE pg_try_advisory_xact_lock(-?::integer, hashtext(?))";
    private static final String DELETE_MARKER =
            "DELETE FROM directory.deleted_key WHERE space = ? AND bucket = ? AND key = ? AND number = ?";

    /** A version and its rows. {@code deletedKey} is the number of its row in {@code deleted_key}, or 0. */
    record Item(KeyVersion version, int deletedKey, long entry, Optional<FileVersion> stored) {

        boolean isInTrash() {
            return deletedKey != 0 && stored.isPresent();
        }
    }

    /** Finds a key, which need not exist, and checks a right to it. Throws BUCKET_NOT_FOUND and FORBIDDEN. */
    static KeyHistory of(Connection connection, ObjectKey key, Caller caller, Right right) throws SQLException {
        return of(connection, key, PathLookup.find(connection, key.path(), caller), right);
    }

    /** Returns the history of a key whose path has been looked up. Throws BUCKET_NOT_FOUND and FORBIDDEN. */
    static KeyHistory of(Connection connection, ObjectKey key, Found found, Right right) throws SQLException {
        boolean isFolder = key.key().endsWith("/") && found.entries().size() == found.path().keys().size();
        return new KeyHistory(connection, Bucket.require(connection, found, right), key.key(),
                found.exists() || isFolder ? found.last() : NO_ENTRY);
    }

    /**
     * Finds a key like {@link #of}, and excludes other changes of its versions. A lock on its file is not enough: the
     * key may have none, or several in the trash. If the key is locked, the transaction runs again, at last with the
     * exclusive lock of the space. Waiting would deadlock: the holder may need a file that this one has locked.
     */
    static KeyHistory lock(Change change, ObjectKey key, Right right) throws SQLException {
        Connection connection = change.connection();
        Bucket bucket = change.lock(key.path()).state().requireBucket(right);  // the file first, as a write does
        String name = bucket.entry() + " " + key.key();
        // An ending transaction may release the space before the key, and the last attempt must not fail at that.
        if (!change.isExclusive() && !Sql.exists(connection, TRY_LOCK, bucket.space(), name)) {
            throw new SQLException("another transaction is changing the key", SERIALIZATION_FAILURE);
        }
        return of(connection, key, change.lock(key.path()).found(), right);
    }

    /** Whether {@link #latest} knows the key: it is a file, or it can be neither a delete marker nor a folder. */
    static boolean isLatestKnown(PathState state) {
        return state.current().isPresent() || !state.found().path().key().isEmpty()
                && state.bucket().orElseThrow().versioning() == Bucket.Versioning.NEVER;
    }

    /** Returns the current version of a key's file. */
    static Optional<Item> latest(PathState state) {
        return state.current().map(current -> {
            Optional<FileVersion> file = Optional.of(current.version());
            KeyVersion version = new KeyVersion(state.bucket().orElseThrow(),
                    KeyVersion.id(current.s3().id().orElse(null)), true, false, current.version().storedAt(), file,
                    new KeyAttributes(current.s3().tags(), current.s3().checksum()));
            return new Item(version, 0, state.found().last(), file);
        });
    }

    /** Returns the version with this id; without an id, the latest one, which may be a delete marker. */
    Optional<Item> find(Optional<String> id) throws SQLException {
        if (id.isPresent()) {
            return items(WITH_ID, id.get(), 1).stream().findFirst();
        }
        Optional<Item> current = Sql.first(connection, CURRENT, this::item, bucket.space(), entry);
        return current.isPresent() ? current
                : after("", 1).stream().filter(item -> item.version().isLatest()).findFirst();
    }

    /**
     * Returns the versions that are older than one with this id, without their metadata and tags. If there is no such
     * id, begins at the newest.
     */
    List<Item> after(String id, int limit) throws SQLException {
        return items(AFTER_ID, id, limit);
    }

    /** Gives {@code selector} the versions, the newest first, until it has returned more than {@code limit} values. */
    <T> Page<T> select(Function<KeyVersion, Optional<T>> selector, int limit) throws SQLException {
        return new PageBuilder<T>(PageLimit.ofAnswer(limit), _ -> 0).readPresent(connection, ALL,
                row -> selector.apply(item(row).version()), bucket.space(), entry, bucket.space(), bucket.entry(), key,
                Integer.MAX_VALUE);
    }

    /** Deletes a version or delete marker. The key's file may then be gone, so look the key up again. */
    void delete(Change change, FilePath path, Item item) throws SQLException {
        if (item.version().isDeleteMarker()) {
            Sql.run(connection, DELETE_MARKER, bucket.space(), bucket.entry(), key, item.deletedKey());
        } else if (item.stored().isPresent()) {
            new VersionRetirement(change, bucket, path, item.entry())
                    .deleteVersion(item.stored().get(), item.isInTrash());
        } else {
            EntryRows.setExplicit(connection, bucket.space(), item.entry(), false);
        }
    }

    /** Deletes the version with the id {@code null}, if there is one, before another one gets this id. */
    void deleteNullVersion(Change change, FilePath path) throws SQLException {
        for (Item item : items(WITH_ID, KeyVersion.NULL_ID, 1)) {
            delete(change, path, item);
        }
    }

    private List<Item> items(String query, String id, int limit) throws SQLException {
        FileName.requireCharacters(id);
        return Sql.rows(connection, query, this::item, bucket.space(), entry, bucket.space(), bucket.entry(), key, id,
                limit);
    }

    private Item item(ResultSet row) throws SQLException {
        Optional<FileVersion> stored = row.getObject("version") == null ? Optional.empty()
                : Optional.of(FileRows.version(row, key.substring(key.lastIndexOf('/') + 1)));
        KeyAttributes attributes = stored.isEmpty() ? KeyAttributes.NONE : new KeyAttributes(
                FileRows.metadata(row.getString("s3_tags")), FileRows.metadata(row.getString("s3_checksum")));
        boolean isMarker = row.getLong("entry") == NO_ENTRY;
        // A file in the trash is never the latest version.
        boolean isLatest = row.getBoolean("is_first") && (isMarker || row.getInt("number") == 0);
        KeyVersion version = new KeyVersion(bucket, KeyVersion.id(row.getObject("id", UUID.class)), isLatest, isMarker,
                Instants.instant(row, "at"), stored, attributes);
        return new Item(version, row.getInt("number"), row.getLong("entry"), stored);
    }
}
