package apidrive.directory.features.move;

import java.sql.Connection;
import java.sql.SQLException;

import apidrive.common.sql.Sql;
import apidrive.directory.files.history.Places;

/** Prepares the rows in the trash of the target that the returning entries of a {@link MovedTree} use again. */
final class ReturningEntries {
    /** The rows of the entries that return to another place than the one that they have in the trash. */
    private static final String REARRANGED = """
            SELECT found.* FROM moved, LATERAL (
                   SELECT ctid AS address, * FROM directory.entry
                    WHERE space = target AND entry = moved.entry LIMIT 1) AS found
             WHERE is_returning AND (found.parent, found.key) <> (moved.parent, moved.key)""";
    /**
     * An entry that returns to another place waits at the top of the trash, so that no two have one key meanwhile. An
     * entry that does not return with its folder stays there, as an item of its own. Both have been there since the
     * folder left the space, so an undo gives them their old places only if it undoes that move.
     */
    private static final String TAKE_APART = MovedTree.WITH_MOVED + """
            , staying AS MATERIALIZED (
                SELECT child.* FROM moved AS folder, LATERAL (
                       SELECT ctid AS address, * FROM directory.entry
                        WHERE space = target AND parent = folder.entry ORDER BY key OFFSET 0) AS child
                 WHERE folder.is_returning AND right(folder.key, 1) = '/'
                   AND (SELECT is_returning FROM directory.moved_entry
                         WHERE space = target AND entry = child.entry) IS NOT TRUE),
            leaving AS MATERIALIZED (
                SELECT parted.*, located.path, item.*
                  FROM (SELECT true AS is_staying, * FROM staying
                         UNION ALL
                        SELECT false, * FROM (%s) AS rearranged) AS parted,
                       directory.locate(space, entry) AS located,
                       LATERAL (SELECT deleted_at, ends_at, is_partial, is_moved, group_id FROM directory.trash
                                 WHERE space = parted.space AND entry = entries[2] LIMIT 1) AS item),
            saved AS (%s),
            items AS (
                INSERT INTO directory.trash (space, entry, path, deleted_at, ends_at, is_partial, is_moved, group_id)
                SELECT space, entry, path, deleted_at, ends_at, is_partial, is_moved, group_id FROM leaving
                 WHERE is_staying)
            UPDATE directory.entry
               SET key = leaving.entry || CASE WHEN leaving.version IS NULL THEN '/' ELSE '' END, moved_at = now(),
                   placed_at = GREATEST(deleted_at, leaving.placed_at, leaving.created_at),
                   parent = (SELECT entry FROM directory.entry
                              WHERE space = (SELECT target FROM given) AND parent IS NULL AND key = 'trash/')
              FROM leaving WHERE entry.ctid = address""".formatted(REARRANGED, Places.saveUntil("deleted_at"));
    /** Ends that wait at the time of this move. {@link MovedRows} then gives the entries their new places. */
    private static final String END_WAITING = MovedTree.WITH_MOVED + """
            , leaving AS MATERIALIZED (%s),
            saved AS (%s)
            UPDATE directory.entry
               SET placed_at = GREATEST((SELECT now FROM given), leaving.placed_at, leaving.created_at)
              FROM leaving WHERE entry.ctid = address""".formatted(REARRANGED, Places.SAVE);
    private static final String DELETE_ATTACHED = MovedTree.WITH_MOVED + """
            DELETE FROM directory.%s
             WHERE space = (SELECT target FROM given)
               AND entry = ANY (ARRAY(SELECT entry FROM moved WHERE is_returning))""";
    /** The last version that a returning file had may have been replaced or touched since. */
    private static final String UPDATE_LAST_VERSIONS = MovedTree.WITH_MOVED + """
            UPDATE directory.version
               SET (media_type, headers, metadata, stored_at, first_at, mtime, executable, s3_tags, replaced_at,
                    retired_at, btime) = (
                   SELECT media_type, headers, metadata, stored_at, first_at, mtime, executable, s3_tags,
                          replaced_at, retired_at, btime
                     FROM directory.version AS original
                    WHERE space = (SELECT source FROM given)
                      AND entry = version.entry AND original.version = version.version)
             WHERE ctid = ANY (ARRAY(
                   SELECT (SELECT ctid FROM directory.version
                            WHERE space = target AND entry = moved.entry ORDER BY version DESC LIMIT 1)
                     FROM moved WHERE is_returning AND right(key, 1) <> '/'))""";

    private ReturningEntries() {
    }

    static void prepare(MovedTree tree) throws SQLException {
        Connection connection = tree.target().connection();
        Sql.run(connection, TAKE_APART, tree.values());
        Sql.run(connection, END_WAITING, tree.values(tree.target().now()));
        for (String table : new String[] {"trash", "right", "dead_properties"}) {
            Sql.run(connection, DELETE_ATTACHED.formatted(table), tree.values());
        }
        Sql.run(connection, UPDATE_LAST_VERSIONS, tree.values());
    }
}
