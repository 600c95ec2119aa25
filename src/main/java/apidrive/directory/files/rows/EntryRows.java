package apidrive.directory.files.rows;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.history.Places;
import apidrive.directory.files.lookup.PathLookup;

/** Reads and changes rows of {@code entry}. The calling method owns the transaction. */
public final class EntryRows {
    private static final String INSERT = """
            INSERT INTO directory.entry (entry, parent, key, version, owner, space, stored_at, created_at)
            SELECT added.*, space, now, now
              FROM unnest(?::bigint[], ?::bigint[], ?::text[], ?::integer[], ?::text[]) AS added,
                   (SELECT ?::integer, ?::timestamptz) AS given (space, now)""";
    /** For a folder, these rights do not apply to what other callers add to it. */
    private static final String GRANT_TO_UPLOADERS = """
            INSERT INTO directory.right (entry, subject, space, is_recursive,
                                        may_see, may_read, may_add, may_change, may_delete)
            SELECT *, ?, false, true, true, true, true, true FROM unnest(?::bigint[], ?::text[])""";
    private static final String LOCK_FOR_ANNOTATION =
            "SELECT FROM directory.entry WHERE space = ? AND entry = ? FOR NO KEY UPDATE";
    private static final String FIND = "SELECT entry FROM directory.entry WHERE space = ? AND parent = ? AND key = ?";
    /** The conditions with ANY keep a plan that was made for small tables from reading them whole. */
    private static final String SET_VERSIONS = """
            WITH next AS (SELECT * FROM unnest(?::bigint[], ?::integer[], ?::boolean[]) AS next (id, number, retires)),
            replaced AS (
                UPDATE directory.version
                   SET replaced_at = now(), retired_at = CASE WHEN retires THEN ?::timestamptz END
                  FROM next WHERE entry = ANY (?) AND (entry, space, version) = (id, ?, number - 1))
            UPDATE directory.entry SET version = number, stored_at = ?
              FROM next WHERE entry = ANY (?) AND (entry, space) = (id, ?)""";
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
             WHERE space = ? AND entry = ?""".formatted(Places.SAVE);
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

    /** A new file, whose first version is inserted next, or a new folder. The caller gets its rights as uploader. */
    public record NewEntry(long entry, long parent, FilePath path, Caller caller) {
    }

    /** A new current version of a locked file. The one before it becomes history if {@code isRetiring}. */
    public record Replacement(long entry, int version, boolean isRetiring) {
    }

    private EntryRows() {
    }

    /** Fails if a key exists already. */
    public static void insert(Connection connection, int space, List<NewEntry> entries, Instant now)
            throws SQLException {
        if (entries.isEmpty()) {
            return;
        }
        Sql.run(connection, INSERT, Sql.array(connection, "bigint", entries, NewEntry::entry),
                Sql.array(connection, "bigint", entries, NewEntry::parent),
                Sql.array(connection, "text", entries, added -> added.path().key()),
                Sql.array(connection, "integer", entries, added -> added.path().isFolder() ? null : 1),
                Sql.array(connection, "text", entries, added -> added.caller().ownerId(added.path())), space, now);
        List<NewEntry> owned =
                entries.stream().filter(added -> added.caller().uploader(added.path()) != null).toList();
        if (!owned.isEmpty()) {
            Sql.run(connection, GRANT_TO_UPLOADERS, space, Sql.array(connection, "bigint", owned, NewEntry::entry),
                    Sql.array(connection, "text", owned, added -> added.caller().uploader(added.path())));
        }
    }

    public static Optional<Long> find(Connection connection, int space, long parent, String key) throws SQLException {
        return Sql.first(connection, FIND, row -> row.getLong(1), space, parent, key);
    }

    /** Waits for other changes of an entry, but lets them add to a folder. Throws FILE_NOT_FOUND if it is gone. */
    public static void lockForAnnotation(Connection connection, PathLookup.Found entry) throws SQLException {
        if (Sql.first(connection, LOCK_FOR_ANNOTATION, _ -> true, entry.space(), entry.last()).isEmpty()) {
            throw PathLookup.notFound(entry.path());
        }
    }

    /** Makes these versions the current ones of their files. */
    public static void setVersions(Connection connection, int space, List<Replacement> files, Instant now)
            throws SQLException {
        if (!files.isEmpty()) {
            Array entries = Sql.array(connection, "bigint", files, Replacement::entry);
            Sql.run(connection, SET_VERSIONS, entries, Sql.array(connection, "integer", files, Replacement::version),
                    Sql.array(connection, "boolean", files, Replacement::isRetiring), now, entries, space, now,
                    entries, space);
        }
    }

    /** Makes the newest version of a file the current one; returns false if the file has none. */
    public static boolean setNewestVersion(Connection connection, int space, long entry) throws SQLException {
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

    /** Moves an entry with everything in it. Fails if the folder has an entry with this key. */
    public static void move(Connection connection, int space, long entry, long parent, String key, Instant now)
            throws SQLException {
        Sql.run(connection, MOVE, space, entry, now, parent, parent, key, now, space, entry);
    }

    /** Deletes files and empty folders. */
    public static void delete(Connection connection, int space, List<Long> entries, Instant now) throws SQLException {
        if (!entries.isEmpty()) {
            Sql.rows(connection, DELETE, row -> row, space, Sql.array(connection, "bigint", entries, id -> id), now);
        }
    }

    /** Deletes the properties that WebDAV clients have set on an entry. */
    public static void deleteProperties(Connection connection, int space, long entry) throws SQLException {
        Sql.run(connection, DELETE_PROPERTIES, space, entry);
    }

    /** Passes the WebDAV properties of a file to another, which loses its own. */
    public static void moveProperties(Connection connection, int space, long from, long to) throws SQLException {
        deleteProperties(connection, space, to);
        Sql.run(connection, MOVE_PROPERTIES, to, space, from);
    }

    /** Whether a folder has a {@linkplain FilePath#asFile nameless file} with bytes in any of its versions. */
    public static boolean hasNamelessBytes(Connection connection, int space, long folder) throws SQLException {
        return Sql.first(connection, NAMELESS_BYTES, row -> row.getLong(1), space, folder).isPresent();
    }

    /** Whether a folder contains nothing but, possibly, an empty {@linkplain FilePath#asFile nameless file}. */
    public static boolean isEmpty(Connection connection, int space, long folder) throws SQLException {
        return Sql.first(connection, CHILD, row -> row.getLong(1), space, folder).isEmpty();
    }
}
