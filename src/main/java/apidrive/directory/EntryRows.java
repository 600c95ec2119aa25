package apidrive.directory;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.owner.Owner;
import apidrive.common.sql.Sql;
import apidrive.directory.history.Places;

/** Reads and changes rows of {@code entry}. The calling method owns the transaction. */
public final class EntryRows {
    /**
     * Adds an entry. The uploader, if there is one, gets all rights to it; for a folder, these do not apply to what
     * other callers add to the folder.
     */
    private static final String INSERT = """
            WITH created AS (
                INSERT INTO directory.entry (space, parent, key, version, stored_at, created_at, owner)
                VALUES (?, ?, ?, ?, ?, ?, ?)
                    ON CONFLICT (space, parent, key) WHERE parent IS NOT NULL DO NOTHING
                RETURNING space, entry, owner),
            owned AS (
                INSERT INTO directory.right (space, entry, subject, is_recursive,
                                            may_see, may_read, may_add, may_change, may_delete)
                SELECT space, entry, uploader, false, true, true, true, true, true
                  FROM created, (SELECT ?::text) AS given (uploader) WHERE uploader IS NOT NULL)""";
    private static final String INSERT_FOLDER = INSERT + "SELECT entry FROM created";
    private static final String INSERT_FILE = INSERT + """
            INSERT INTO directory.version (space, entry, version, content, media_type, headers, metadata, stored_at,
                                          mtime, executable, modified_by, owner)
            SELECT space, entry, ?, ?, ?, ?::jsonb, ?::jsonb, ?, ?::numeric, ?, ?::uuid, owner FROM created
            RETURNING entry""";
    private static final String LOCK = """
            SELECT entry, version FROM directory.entry WHERE space = ? AND parent = ? AND key = ? FOR UPDATE""";
    private static final String LOCK_FOR_ANNOTATION =
            "SELECT FROM directory.entry WHERE space = ? AND entry = ? FOR NO KEY UPDATE";
    private static final String FIND = "SELECT entry FROM directory.entry WHERE space = ? AND parent = ? AND key = ?";
    private static final String SET_VERSION = """
            WITH file AS (
                UPDATE directory.entry SET version = ?, stored_at = ? WHERE space = ? AND entry = ?
                RETURNING space, entry, version)
            UPDATE directory.version AS old SET replaced_at = now(), retired_at = ?::timestamptz
              FROM file WHERE (old.space, old.entry, old.version) = (file.space, file.entry, file.version - 1)""";
    private static final String SET_NEWEST_VERSION = """
            WITH newest AS (
                SELECT * FROM directory.version WHERE space = ? AND entry = ? ORDER BY version DESC LIMIT 1),
            current_again AS (
                UPDATE directory.version AS old SET replaced_at = NULL, retired_at = NULL FROM newest
                 WHERE (old.space, old.entry, old.version) = (newest.space, newest.entry, newest.version)
                   AND old.replaced_at IS NOT NULL)
            UPDATE directory.entry SET version = newest.version, stored_at = newest.stored_at
              FROM newest WHERE entry.space = newest.space AND entry.entry = newest.entry""";
    private static final String MOVE = """
            WITH leaving AS (SELECT * FROM directory.entry WHERE space = ? AND entry = ?), saved AS (%s)
            UPDATE directory.entry
               SET moved_at = CASE WHEN parent = ? THEN moved_at ELSE now() END, parent = ?, key = ?,
                   placed_at = GREATEST(?::timestamptz, placed_at, created_at)
             WHERE space = ? AND entry = ? RETURNING owner""".formatted(Places.SAVE);
    private static final String DELETE = """
            WITH leaving AS (DELETE FROM directory.entry WHERE space = ? AND entry = ANY (?) RETURNING *),
            saved AS (%s)
            SELECT entry FROM leaving""".formatted(Places.SAVE);
    private static final String SET_EXPLICIT =
            "UPDATE directory.entry SET is_explicit = ? WHERE space = ? AND entry = ? AND is_explicit <> ?";
    private static final String DELETE_PROPERTIES =
            "DELETE FROM directory.dead_properties WHERE space = ? AND entry = ?";
    private static final String MOVE_PROPERTIES =
            "UPDATE directory.dead_properties SET entry = ? WHERE space = ? AND entry = ?";
    private static final String NAMELESS_BYTES = """
            SELECT entry FROM directory.entry AS child
             WHERE space = ? AND parent = ? AND key = ''
               AND (SELECT max(size) > 0 FROM directory.version JOIN directory.content USING (space, content)
                     WHERE space = child.space AND entry = child.entry)""";
    private static final String CHILD = """
            SELECT entry FROM directory.entry AS child
             WHERE space = ? AND parent = ?
               AND (key <> ''
                    OR (SELECT max(size) > 0 FROM directory.version JOIN directory.content USING (space, content)
                         WHERE space = child.space AND entry = child.entry))
             LIMIT 1""";

    /**
     * A row that is locked until the transaction ends.
     *
     * @param version number of the current version; empty for a folder
     */
    public record Locked(long entry, Optional<Integer> version) {
    }

    private EntryRows() {
    }

    /** Returns the number of the new folder; empty if the key exists already. */
    static Optional<Long> insertFolder(Connection connection, int space, long parent, String key, String uploader,
            String owner, Instant now) throws SQLException {
        return Sql.first(connection, INSERT_FOLDER, row -> row.getLong(1), space, parent, key, null, now, now, owner,
                uploader);
    }

    /** Returns the number of the new file; empty if the key exists already. */
    public static Optional<Long> insertFile(Connection connection, int space, long parent, String key, String uploader,
            String owner, FileVersion version, Optional<UUID> author) throws SQLException {
        return Sql.first(connection, INSERT_FILE, row -> row.getLong(1), space, parent, key, version.number(),
                version.storedAt(), version.storedAt(), owner, uploader, version.number(), version.content(),
                version.object().label().mediaType(), FileRows.json(version.object().label().headers()),
                FileRows.json(version.metadata()), version.storedAt(), version.stat().seconds().orElse(null),
                version.isExecutable(), author.orElse(null));
    }

    public static Optional<Long> find(Connection connection, int space, long parent, String key) throws SQLException {
        return Sql.first(connection, FIND, row -> row.getLong(1), space, parent, key);
    }

    public static Optional<Locked> lock(Connection connection, int space, long parent, String key)
            throws SQLException {
        return Sql.first(connection, LOCK, row -> new Locked(row.getLong(1),
                Optional.ofNullable(row.getObject(2, Integer.class))), space, parent, key);
    }

    /** Waits for other changes of an entry, but lets them add to a folder. Throws FILE_NOT_FOUND if it is gone. */
    public static void lockForAnnotation(Connection connection, PathLookup.Found entry) throws SQLException {
        Sql.first(connection, LOCK_FOR_ANNOTATION, row -> true, entry.space(), entry.last())
                .orElseThrow(() -> PathLookup.notFound(entry.path()));
    }

    /** Makes a new version the current one. The one before it becomes history if {@code isRetiring}. */
    static void setVersion(Connection connection, int space, long entry, FileVersion version, boolean isRetiring)
            throws SQLException {
        Sql.run(connection, SET_VERSION, version.number(), version.storedAt(), space, entry,
                isRetiring ? version.storedAt() : null);
    }

    /** Makes the newest version of a file the current one; returns false if the file has none. */
    static boolean setNewestVersion(Connection connection, int space, long entry) throws SQLException {
        return Sql.run(connection, SET_NEWEST_VERSION, space, entry) > 0;
    }

    /** After versions were deleted: makes the newest of each file current, and deletes the files that have none. */
    public static void repairAfterDeletion(Connection connection, int space, Set<Long> files, Instant now)
            throws SQLException {
        List<Long> withoutVersions = new ArrayList<>();
        for (long file : files) {
            if (!setNewestVersion(connection, space, file)) {
                withoutVersions.add(file);
            }
        }
        delete(connection, space, withoutVersions, now);
    }

    /**
     * Records whether a client asked for this folder itself. S3 lists such a folder as an object, so a folder that
     * gets a {@linkplain FilePath#asFile nameless file} must not stay explicit. Returns whether this is a change.
     */
    public static boolean setExplicit(Connection connection, int space, long folder, boolean isExplicit)
            throws SQLException {
        return Sql.run(connection, SET_EXPLICIT, isExplicit, space, folder, isExplicit) > 0;
    }

    /**
     * Moves an entry with everything in it, and returns its owner; empty in a private space. Fails if the folder has
     * an entry with this key.
     */
    static Optional<Owner> move(Connection connection, int space, long entry, long parent, String key, Instant now)
            throws SQLException {
        return Sql.first(connection, MOVE, row -> Optional.ofNullable(row.getString(1)), space, entry, now, parent,
                parent, key, now, space, entry).flatMap(id -> id.map(Owner::of));
    }

    /** Deletes files and empty folders. */
    public static void delete(Connection connection, int space, List<Long> entries, Instant now) throws SQLException {
        Sql.rows(connection, DELETE, row -> row, space, connection.createArrayOf("bigint", entries.toArray()), now);
    }

    /** Deletes the properties that WebDAV clients have set on an entry. */
    public static void deleteProperties(Connection connection, int space, long entry) throws SQLException {
        Sql.run(connection, DELETE_PROPERTIES, space, entry);
    }

    /** Passes the WebDAV properties of a file to another, which loses its own. */
    static void moveProperties(Connection connection, int space, long from, long to) throws SQLException {
        deleteProperties(connection, space, to);
        Sql.run(connection, MOVE_PROPERTIES, to, space, from);
    }

    /** Whether a folder has a {@linkplain FilePath#asFile nameless file} with bytes in any of its versions. */
    public static boolean hasNamelessBytes(Connection connection, int space, long folder) throws SQLException {
        return Sql.first(connection, NAMELESS_BYTES, row -> row.getLong(1), space, folder).isPresent();
    }

    /** Whether a folder contains nothing but, possibly, an empty {@linkplain FilePath#asFile nameless file}. */
    static boolean isEmpty(Connection connection, int space, long folder) throws SQLException {
        return Sql.first(connection, CHILD, row -> row.getLong(1), space, folder).isEmpty();
    }
}
