package apidrive.directory.features.move;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.OBJECT_LOCKED;
import static apidrive.common.problem.Problem.REWIND_RUNNING;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.history.History;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.rows.FileRows;

/**
 * Makes a folder the top folder of a new space, or the top folder of a space a folder in another. It takes along its
 * versions, earlier places, trash and log, and the source keeps none of them. Shares go along as in any move.
 *
 * <p>An entry keeps its number, unless the target has a past of its own with that number. Rows are copied whole and
 * then deleted, because the triggers of the ledger do not count a row that changes its space.
 */
public final class MoveWithHistory {
    /** The number that the entry {@code %1$s} of the source has in the target. */
    static final String RENUMBERED =
            "COALESCE((SELECT entry FROM directory.moved_entry WHERE old = %1$s AND space = target), %1$s)";
    private static final String ROOT =
            "(SELECT entry FROM directory.entry WHERE space = %s AND parent IS NULL AND key = '%s')";
    private static final String NEW_PARENT = "CASE WHEN found.parent = %s THEN %s ELSE %s END".formatted(
            ROOT.formatted("source", "trash/"), ROOT.formatted("target", "trash/"),
            RENUMBERED.formatted("found.parent"));
    /**
     * Lists what is in the folder, what was deleted at or below its path, and what was last in one of those. A file
     * behind an S3 delete marker stays with its bucket. No two top folders get the same number.
     */
    private static final String LIST = """
            WITH RECURSIVE given AS (
                SELECT ?::integer AS source, ?::integer AS target, ?::bigint AS top, ?::text AS old_prefix,
                       ?::text COLLATE "C" AS prefix, ?::text COLLATE "C" AS name),
            by_path AS MATERIALIZED (
                SELECT entry, prefix || COALESCE(NULLIF(substr(path, length(old_prefix) + 1), ''), name) AS path
                  FROM given, LATERAL (SELECT * FROM directory.trash WHERE space = source OFFSET 0) AS item
                 WHERE starts_with(path, old_prefix)
                   AND (SELECT true FROM directory.deleted_key WHERE space = source AND entry = item.entry) IS NULL),
            below (old, path, key) AS (
                SELECT top, prefix, '/' COLLATE "C" FROM given
                 UNION ALL
                SELECT entry, path, (SELECT key FROM directory.entry WHERE space = source AND entry = by_path.entry)
                  FROM given, by_path
                 UNION ALL
                SELECT child.entry, below.path || child.key, child.key FROM below, given, LATERAL (
                       (SELECT entry, key FROM directory.entry
                         WHERE space = source AND parent = old ORDER BY key OFFSET 0)
                        UNION ALL
                       (SELECT entry, key FROM directory.deleted_key
                         WHERE space = source AND bucket = old AND entry IS NOT NULL OFFSET 0)
                        UNION ALL
                       (SELECT entry, key FROM directory.place
                         WHERE space = source AND parent = old
                           AND since = (SELECT since FROM directory.placement
                                         WHERE space = source AND entry = place.entry AND parent <> %s
                                         ORDER BY until DESC LIMIT 1)
                           AND (SELECT starts_with(path, old_prefix) OR ends_at >= ? FROM directory.trash
                                 WHERE space = source AND entry = place.entry) IS NOT TRUE OFFSET 0)) AS child
                 WHERE right(below.key, 1) = '/'),
            listed AS (
                INSERT INTO directory.moved_entry (space, old, entry, parent, key, since, is_returning, path)
                SELECT target, old, CASE WHEN (SELECT true FROM directory.placement
                                                WHERE entry = old AND (space = target OR old = top AND parent IS NULL
                                                                                         AND space <> source) LIMIT 1)
                                         THEN nextval('directory.entry_entry_seq') ELSE old END,
                       0, key, 'epoch', false, path
                  FROM given, below RETURNING old, entry, path)
            SELECT min(entry) FILTER (WHERE old = top),
                   bool_or((SELECT has_object_lock FROM directory.entry WHERE space = source AND entry = old)),
                   max(octet_length(rtrim(path, '/'))) > %d
                   OR max(cardinality(string_to_array(rtrim(path, '/'), '/'))) > %d
              FROM given, listed""".formatted(ROOT.formatted("source", "trash/"), FilePath.MAX_BYTES,
            FilePath.MAX_NAMES);
    /** The lock waits for a rewind that is being planned. */
    private static final String REWINDS = "SELECT done < steps FROM directory.rewind WHERE space IN (?, ?) FOR UPDATE";
    private static final String RENUMBER_TOP = """
            WITH given AS (SELECT ?::integer AS target, ?::bigint AS top),
            rights AS (UPDATE directory.right SET entry = top FROM given WHERE space = target)
            UPDATE directory.entry SET entry = top FROM given WHERE space = target AND parent IS NULL AND key = '/'""";
    /** For a rewind, the folder has had its new place since it was created, or since another entry left that place. */
    private static final String COPY_ENTRIES = MovedTree.WITH_MOVED + """
            INSERT INTO directory.entry
            SELECT copy.* FROM (SELECT ?::bigint, ?::bigint, ?::text) AS new (top, folder, name), moved,
                   LATERAL (SELECT *, whole FROM directory.entry AS whole
                             WHERE space = source AND entry = old LIMIT 1) AS found,
                   jsonb_populate_record(whole, jsonb_build_object('space', target, 'entry', moved.entry) || CASE
                       WHEN moved.entry = top THEN jsonb_build_object(
                            'parent', folder, 'key', name, 'moved_at', now(), 'is_explicit', true,
                            'placed_at', (SELECT max(until) FROM directory.place
                                           WHERE parent = folder AND space = target AND key = name))
                       WHEN found.parent = %s THEN jsonb_build_object(
                            'parent', %s, 'key', moved.entry || CASE WHEN found.version IS NULL THEN '/' ELSE '' END)
                       ELSE jsonb_build_object('parent', %s) END) AS copy
                ON CONFLICT (entry, space) DO UPDATE
               SET (created_at, stored_at, attributes, copy_mark) = (
                    excluded.created_at, excluded.stored_at, excluded.attributes, excluded.copy_mark)
            """.formatted(ROOT.formatted("source", "trash/"), ROOT.formatted("target", "trash/"),
            RENUMBERED.formatted("found.parent"));
    /** The placeholders are the table, its column with the entry, a condition, and further columns that change. */
    private static final String COPY = MovedTree.WITH_MOVED + """
            INSERT INTO directory.%1$s OVERRIDING SYSTEM VALUE
            SELECT copy.* FROM moved,
                   LATERAL (SELECT *, whole FROM directory.%1$s AS whole
                             WHERE space = source AND %2$s = old AND %3$s OFFSET 0) AS found,
                   jsonb_populate_record(whole, jsonb_build_object('space', target, '%2$s', moved.entry%4$s)) AS copy
            """;
    private static final String DELETE = MovedTree.WITH_MOVED + """
            DELETE FROM directory.%1$s WHERE ctid = ANY (ARRAY(
                SELECT found.ctid FROM moved, LATERAL (
                       SELECT ctid FROM directory.%1$s WHERE space = source AND %2$s = old OFFSET 0) AS found))""";
    /** In this order, after the entries. The earlier places of the folder itself end, because a top has none. */
    private static final List<String> STEPS = List.of(
            COPY.formatted("version", "entry", "true", ""),
            COPY.formatted("place", "entry", "moved.key <> '/'", ", 'parent', " + NEW_PARENT),
            COPY.formatted("trash", "entry", "true", ", 'path', moved.path"),
            COPY.formatted("deleted_key", "bucket", "true", ", 'entry', " + RENUMBERED.formatted("found.entry")),
            // The next fold adds the folder and the items of the trash to the totals above them.
            COPY.formatted("total", "entry", "true", """
                    , 'parent', (SELECT entry FROM directory.moved_entry
                                  WHERE old = found.parent AND space = target)"""),
            COPY.formatted("dead_properties", "entry", "true", ""),
            COPY.formatted("imported_entry", "entry", "true", ""),
            MovedTree.WITH_MOVED + """
                    INSERT INTO directory.tag (space, tag)
                    SELECT DISTINCT target, tag FROM moved, LATERAL (
                           SELECT tag FROM directory.entry_tag WHERE space = source AND entry = old OFFSET 0) AS found
                        ON CONFLICT DO NOTHING""",
            COPY.formatted("entry_tag", "entry", "true", ""),
            MovedTree.WITH_MOVED + """
                    , taken AS (
                        DELETE FROM directory.file_read
                         WHERE space = (SELECT source FROM given) AND entry = ANY (ARRAY(SELECT old FROM moved))
                        RETURNING *)
                    INSERT INTO directory.file_read OVERRIDING SYSTEM VALUE
                    SELECT copy.* FROM given, taken, LATERAL (
                           SELECT space, entry, path FROM directory.moved_entry
                            WHERE old = taken.entry AND space = target LIMIT 1) AS new,
                           jsonb_populate_record(NULL::directory.file_read, to_jsonb(taken) || to_jsonb(new)) AS copy
                        ON CONFLICT DO NOTHING""",
            DELETE.formatted("place", "entry"));
    /** Restricted folders inside go along; from a whole space, all do. One at the top of a space has no parent. */
    private static final String MOVE_MOUNTS = """
            WITH given AS (SELECT ?::integer AS source, ?::integer AS destination, ?::bigint AS top, ? AS is_whole)
            UPDATE directory.mount
               SET space = destination, path = NULL, parent = COALESCE((SELECT entry FROM directory.moved_entry
                       WHERE old = mount.parent AND space = destination AND key <> '/'), top)
              FROM given
             WHERE space = source AND (is_whole OR (SELECT true FROM directory.moved_entry
                                                     WHERE old = mount.parent AND space = destination))""";
    /** A space keeps its top folder until it is deleted. */
    private static final String DELETE_ENTRIES = DELETE.formatted("entry", "parent IS NOT NULL AND entry");
    private static final String CONTENTS = MovedTree.WITH_MOVED + """
            SELECT content FROM moved, LATERAL (
                   SELECT content FROM directory.version
                    WHERE space = target AND entry = moved.entry OFFSET 0) AS found""";
    private static final String HIDDEN = MovedTree.WITH_MOVED + """
            SELECT found.entry FROM moved, LATERAL (
                   SELECT entry FROM directory.deleted_key
                    WHERE space = target AND bucket = moved.entry AND entry IS NOT NULL OFFSET 0) AS found""";

    /** {@code entry} is the number of the folder in the target, and {@code bytes} what it counts against a quota. */
    public record Moved(long entry, long bytes) {
    }

    private MoveWithHistory() {
    }

    /**
     * Moves a folder. Checks no rights, and leaves the current bytes of the ledger to the calling method. Throws
     * OBJECT_LOCKED, REWIND_RUNNING, and MALFORMED if a path would become too long.
     *
     * @param change has the exclusive locks of both spaces, unless it has just created the target
     * @param folder the top folder of an empty space if {@code to} is that; otherwise the parent of {@code to}
     */
    public static Moved run(Change change, EntryPath from, Found folder, FilePath to) throws SQLException {
        Connection connection = change.connection();
        if (Sql.rows(connection, REWINDS, row -> row.getBoolean(1), from.space(), folder.space()).contains(true)) {
            throw REWIND_RUNNING.because("the group's files are being rewound; try again when that has finished");
        }
        MovedLog.fold(connection, from.space());
        MovedTree tree = list(change, from, folder, to);
        if (to.isTop()) {
            Sql.run(connection, RENUMBER_TOP, folder.space(), tree.entry());
        } else {
            MovedLog.fold(connection, folder.space());
        }
        MovedRows.addContents(tree);
        Sql.run(connection, COPY_ENTRIES,
                tree.values(tree.entry(), to.isTop() ? null : folder.last(), to.isTop() ? "/" : to.key()));
        for (String step : STEPS) {
            Sql.run(connection, step, tree.values());
        }
        MovedLog.move(tree, from, to);
        Sql.run(connection, MOVE_MOUNTS, from.space(), folder.space(), to.isTop() ? null : tree.entry(),
                from.path().isTop());
        MovedShares.move(tree);
        Sql.run(connection, DELETE_ENTRIES, tree.values());
        MovedRows.eachBatch(tree, CONTENTS,
                contents -> FileRows.release(connection, from.space(), contents, change.releaseAt()));
        List<Long> counted = new ArrayList<>(Sql.rows(connection, HIDDEN, row -> row.getLong(1), tree.values()));
        counted.add(tree.entry());
        tree.deleteList();
        return new Moved(tree.entry(), Ledger.usedBy(connection, folder.space(), counted));
    }

    private static MovedTree list(Change change, EntryPath from, Found folder, FilePath to) throws SQLException {
        return Sql.first(change.connection(), LIST, row -> {
            if (row.getBoolean(2)) {
                throw OBJECT_LOCKED.because("this folder contains an S3 bucket with object lock");
            }
            if (row.getBoolean(3)) {
                throw MALFORMED.because("the path of something in the folder or its trash would be too long");
            }
            return new MovedTree(change, from.space(), folder, row.getLong(1), false);
        }, from.space(), folder.space(), from.entry().orElseThrow(), from.path().toString(), to.toString(),
                from.path().isTop() ? "" : from.path().key(), History.NO_END).orElseThrow();
    }
}
