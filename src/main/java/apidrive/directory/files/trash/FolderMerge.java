package apidrive.directory.files.trash;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Sql;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.history.Places;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.EntryRows;

/**
 * Restores the contents of a deleted folder into the folder that has its path by now. That folder keeps its id and
 * shares: the shares of the deleted one must not reach files that its recipients never had. The transaction must have
 * the exclusive lock on the space.
 */
final class FolderMerge {
    /** The delete markers of a bucket with versioning would be lost with its folder. */
    private static final String CONFLICT = """
            WITH RECURSIVE pair (space, deleted, present, is_conflict) AS (
                SELECT space, entry, ?::bigint, version IS NOT NULL OR versioning IS NOT NULL
                  FROM directory.entry WHERE space = ? AND entry = ?
                 UNION ALL
                SELECT space, child.entry, namesake.entry, child.version IS NOT NULL OR child.versioning IS NOT NULL
                  FROM pair,
                       LATERAL (SELECT entry, key, version, versioning FROM directory.entry
                                 WHERE space = pair.space AND parent = deleted ORDER BY key OFFSET 0) AS child,
                       LATERAL (SELECT entry FROM directory.entry
                                 WHERE space = pair.space AND parent = present AND key = child.key
                                 LIMIT 1) AS namesake)
            SELECT FROM pair WHERE is_conflict LIMIT 1""";
    private static final String MOVE_CHILDREN = """
            WITH leaving AS MATERIALIZED (
                SELECT * FROM directory.entry AS child
                 WHERE space = ? AND parent = ?
                   AND (SELECT entry FROM directory.entry
                         WHERE space = child.space AND parent = ? AND key = child.key) IS NULL),
            saved AS (%s)
            UPDATE directory.entry
               SET parent = ?, moved_at = now(), placed_at = GREATEST(?::timestamptz, placed_at, created_at)
             WHERE space = ? AND entry = ANY (ARRAY(SELECT entry FROM leaving))""".formatted(Places.SAVE);
    private static final String NEXT_CHILD =
            "SELECT entry, key FROM directory.entry WHERE space = ? AND parent = ? AND key > ? ORDER BY key LIMIT 1";

    private record Child(long entry, String key) {
    }

    private FolderMerge() {
    }

    /** Whether an item of the trash is a folder, and {@code present} has no file in the place of one of its files. */
    static boolean isPossible(Connection connection, long deleted, Found present) throws SQLException {
        return !Sql.exists(connection, CONFLICT, present.last(), present.space(), deleted);
    }

    /**
     * Moves everything in {@code deleted} to {@code present}, and deletes the empty folders that are left. Each merged
     * subfolder gets a row in the log too, because its recipients do not see the row of a folder above it.
     */
    static void run(Change change, long deleted, Found present) throws SQLException {
        Connection connection = change.connection();
        int space = present.space();
        present.require(Right.ADD);
        change.requireUnlocked(space, present.path());
        Sql.run(connection, MOVE_CHILDREN, space, deleted, present.last(), change.now(), present.last(), change.now(),
                space);
        change.log(Action.RESTORE, EntryPath.of(present));
        Optional<Child> child = childAfter(connection, space, deleted, "");
        while (child.isPresent()) {
            String key = child.get().key();
            run(change, child.get().entry(), change.folder(present.path().child(key)));
            child = childAfter(connection, space, deleted, key);
        }
        EntryRows.delete(connection, space, List.of(deleted), change.now());
    }

    /** One at a time, because the names of all subfolders may not fit into memory. */
    private static Optional<Child> childAfter(Connection connection, int space, long folder, String key)
            throws SQLException {
        return Sql.first(connection, NEXT_CHILD, row -> new Child(row.getLong(1), row.getString(2)), space, folder,
                key);
    }
}
