package apidrive.directory.features.move;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.log.Fold;

/**
 * Moves the rows of the log that tell of the contents of a folder, for {@link MoveWithHistory}. They leave gaps in the
 * source, at which a reader of the change feed lists the files again. It reads the whole log of the source.
 */
final class MovedLog {
    /** The path {@code %1$s} below the folders {@code %2$s}, in the target; only its name if it was outside. */
    private static final String PATH = """
            prefix || CASE WHEN top = ANY (%2$s)
                           THEN array_to_string((string_to_array(%1$s, '/'))[array_position(%2$s, top):], '/')
                           WHEN starts_with(%1$s, old_prefix) THEN substr(%1$s, length(old_prefix) + 1)
                           ELSE COALESCE(substring(%1$s FROM '[^/]+/?$'), '') END""";
    private static final String FOLDERS = """
            above || ARRAY(SELECT %s FROM unnest(COALESCE(%%1$s[array_position(%%1$s, top):], ARRAY[top]))
                                          WITH ORDINALITY AS along (id, depth)
                            WHERE taken.entry IS DISTINCT FROM top ORDER BY depth)"""
            .formatted(MoveWithHistory.RENUMBERED.formatted("id"));
    /**
     * The rows get positions and no objects, so that alerts and webhooks do not take them for new changes. No share
     * in an outer group shows the rows that come back to it. The source keeps the rows about the folder itself.
     */
    private static final String MOVE = """
            WITH given AS MATERIALIZED (
                SELECT ?::integer AS source, ?::integer AS target, ?::bigint AS top, ?::text AS old_prefix,
                       ?::text AS prefix, ?::bigint[] AS above, ?::text AS elsewhere),
            taken AS (
                DELETE FROM directory.change USING given
                 WHERE space = (SELECT source FROM given)
                   AND (old_prefix = '' OR top = ANY (folders) OR entry IS NULL AND starts_with(path, old_prefix)
                        OR entry <> top AND (SELECT true FROM directory.moved_entry
                                              WHERE old = change.entry AND space = target))
                RETURNING change.*)
            INSERT INTO directory.change OVERRIDING SYSTEM VALUE
            SELECT copy.* FROM given, (SELECT *, row_number() OVER (ORDER BY position) AS step FROM taken) AS taken,
                   LATERAL (SELECT top = ANY (old_folders)) AS origin (was_inside),
                   LATERAL (SELECT target AS space, %s AS entry, %s AS path, %s AS folders, NULL AS objects,
                                   step + (SELECT COALESCE(max(position), 0) FROM directory.change
                                            WHERE space = (SELECT target FROM given)) AS position,
                                   CASE WHEN was_inside THEN %s END AS old_path,
                                   CASE WHEN was_inside THEN %s END AS old_folders,
                                   CASE WHEN action = 'move' AND NOT was_inside THEN elsewhere
                                        ELSE detail END AS detail,
                                   CASE WHEN prefix = '' THEN logged_at ELSE 'epoch' END AS logged_at) AS new,
                   jsonb_populate_record(NULL::directory.change, to_jsonb(taken) || to_jsonb(new)) AS copy"""
            .formatted(MoveWithHistory.RENUMBERED.formatted("taken.entry"), PATH.formatted("path", "folders"),
                    FOLDERS.formatted("folders"), PATH.formatted("old_path", "old_folders"),
                    FOLDERS.formatted("old_folders"));
    /** What was moved or copied out of the folder now came from another space. A node may not update the log. */
    private static final String HIDE_SOURCES = """
            WITH taken AS (DELETE FROM directory.change WHERE space = ? AND ? = ANY (old_folders) RETURNING *)
            INSERT INTO directory.change OVERRIDING SYSTEM VALUE
            SELECT copy.* FROM taken, jsonb_populate_record(NULL::directory.change, to_jsonb(taken)
                   || jsonb_build_object('old_path', NULL, 'old_folders', NULL, 'detail', ?::text)) AS copy""";

    private MovedLog() {
    }

    /** Gives all rows of a space their positions, and keeps other folds waiting until the transaction ends. */
    static void fold(Connection connection, int space) throws SQLException {
        boolean isCurrent = false;
        while (!isCurrent) {
            isCurrent = Fold.run(connection, space);
        }
    }

    /** The logs of both spaces have been {@linkplain #fold folded}. */
    static void move(MovedTree tree, EntryPath from, FilePath to) throws SQLException {
        Connection connection = tree.target().connection();
        long top = from.entry().orElseThrow();
        List<Long> above = to.isTop() ? List.of() : tree.folder().entries();
        Sql.run(connection, MOVE, from.space(), tree.folder().space(), top, from.path().toString(), to.toString(),
                Sql.array(connection, "bigint", above, entry -> entry), Event.OTHER_SPACE);
        Sql.run(connection, HIDE_SOURCES, from.space(), top, Event.OTHER_SPACE);
    }
}
