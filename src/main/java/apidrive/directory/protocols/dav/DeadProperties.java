package apidrive.directory.protocols.dav;

import static apidrive.common.problem.Problem.TOO_LARGE;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.FileLookup;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.Precondition;

/**
 * The properties that WebDAV clients set on a file or folder, and that the server only stores (RFC 4918 §4). They
 * are XML elements by name, and belong to all versions of a file. Thread-safe.
 */
public final class DeadProperties {
    private static final int MAX_BYTES = 16 * 1024;  // of one entry

    private static final String PATCH = """
            INSERT INTO directory.dead_properties AS saved (space, entry, owner, properties)
            VALUES (?, ?, ?, ?::jsonb)
            ON CONFLICT (space, entry) DO UPDATE
               SET properties = (saved.properties - ?::text[]) || excluded.properties, owner = excluded.owner
             WHERE saved.properties <> (saved.properties - ?::text[]) || excluded.properties
            RETURNING octet_length(properties::text)""";
    /** Walks down the copy, and finds the original of each entry by its key. */
    private static final String PAIRS = """
            WITH RECURSIVE pair (space, entry, copy_space, copy) AS (
                SELECT ?::integer, ?::bigint, ?::integer, ?::bigint
                 UNION ALL
                SELECT pair.space, (SELECT entry FROM directory.entry
                                     WHERE space = pair.space AND parent = pair.entry AND key = child.key),
                       child.space, child.entry
                  FROM pair, LATERAL (SELECT space, entry, key FROM directory.entry
                                       WHERE space = copy_space AND parent = copy ORDER BY key OFFSET 0) AS child)
            """;
    private static final String COPY = PAIRS + """
            INSERT INTO directory.dead_properties (space, entry, properties, owner)
            SELECT copy_space, copy, properties, ? FROM pair JOIN directory.dead_properties USING (space, entry)
            ON CONFLICT DO NOTHING""";

    private final Directory directory;

    public DeadProperties(Directory directory) {
        this.directory = directory;
    }

    /**
     * Removes and then sets properties, and sets the stat of a file: all or nothing. Throws FILE_NOT_FOUND, FORBIDDEN,
     * FILE_LOCKED, TOO_LARGE, and what the condition throws.
     */
    public void patch(FilePath path, Caller caller, Precondition condition, Set<String> removed,
            Map<String, String> set, FileStat stat) {
        boolean isOnlyStat = removed.isEmpty() && set.isEmpty();
        directory.run(isOnlyStat ? Action.TOUCH : Action.ANNOTATE, path, caller, change -> {
            Connection connection = change.connection();
            Found found = change.lockForAnnotation(path, condition);
            if (!stat.equals(FileStat.NONE)) {
                change.touch(found, stat);
            }
            if (isOnlyStat) {
                return;
            }
            Array names = connection.createArrayOf("text", removed.toArray());
            Optional<Integer> bytes = Sql.first(connection, PATCH, row -> row.getInt(1), found.space(), found.last(),
                    caller.ownerId(path), FileRows.json(set), names, names);
            if (bytes.isEmpty()) {
                return;  // nothing has changed
            }
            if (bytes.get() > MAX_BYTES) {
                throw TOO_LARGE.because("the properties of a file or folder have at most " + MAX_BYTES + " bytes");
            }
            change.log(Action.ANNOTATE, EntryPath.of(found));
        });
    }

    /** Copies the properties after the bytes were copied to another space, if the caller may change the copy. */
    public void copy(FilePath original, FilePath copy, Caller caller) {
        directory.run(Action.COPY, copy, caller, change -> {
            // By now the path may belong to another client's file.
            Found found = PathLookup.find(change.connection(), copy, caller);
            if (found.isVisible() && found.rights().has(Right.CHANGE)) {
                copy(change, original, copy);
            }
        });
    }

    /** Gives a copy, and everything in it, the properties of the original. Checks no right to the copy. */
    static void copy(Change change, FilePath from, FilePath to) throws SQLException {
        if (!change.allows(Action.ANNOTATE)) {
            return;  // an encrypted space gets the files without their properties, which are plain text
        }
        Connection connection = change.connection();
        Found original = FileLookup.requireRead(connection, from, change.caller());
        Found copy = PathLookup.require(connection, to, change.caller());
        EntryRows.deleteProperties(connection, copy.space(), copy.last());
        Sql.run(connection, COPY, original.space(), original.last(), copy.space(), copy.last(),
                change.caller().ownerId(to));
    }
}
