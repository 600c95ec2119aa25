package apidrive.directory.move;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.Change;
import apidrive.directory.RowUsage;
import apidrive.directory.history.Places;

/** Writes the entries, versions and properties of a {@link MovedTree} into its target. */
final class MovedRows {
    /** The versions that the mover may see, and that the target lacks. */
    private static final String WITH_VERSIONS = MovedTree.WITH_MOVED + """
            , versions AS (
                SELECT target, moved.entry AS file, found.* FROM moved, LATERAL (
                       SELECT * FROM directory.version
                        WHERE space = source AND entry = old AND (replaced_at IS NULL OR replaced_at > since)
                          AND (NOT is_returning OR version > (SELECT version FROM directory.entry
                                                               WHERE space = target AND entry = moved.entry))
                       OFFSET 0) AS found)
            """;
    private static final String CONTENTS = WITH_VERSIONS + "SELECT content FROM versions LIMIT ?";
    private static final String SIZE = WITH_VERSIONS + """
            SELECT (SELECT sum(%d * octet_length(key) + COALESCE(pg_column_size(attributes), 0) + COALESCE(
                        (SELECT %d + pg_column_size(properties) FROM directory.dead_properties
                          WHERE space = source AND entry = old), 0)) FROM moved)
                 + (SELECT COALESCE(sum(octet_length(media_type) + pg_column_size(headers) + pg_column_size(metadata)
                                        + pg_column_size(s3_tags)), 0) FROM versions)"""
            .formatted(RowUsage.NAME_COPIES, RowUsage.ROW_BYTES);
    /**
     * Takes apart what returns from the trash. An entry that returns to another place waits at the top of the trash,
     * so that no two have one key meanwhile. An entry that does not return with its folder stays there as an item.
     */
    private static final String TAKE_APART = MovedTree.WITH_MOVED + """
            , returning_entry AS (SELECT * FROM moved WHERE is_returning),
            staying AS (
                SELECT child.entry FROM returning_entry AS folder, LATERAL (
                       SELECT entry FROM directory.entry
                        WHERE space = target AND parent = folder.entry ORDER BY key OFFSET 0) AS child
                EXCEPT SELECT entry FROM returning_entry),
            given AS (SELECT target, now FROM moved LIMIT 1),
            leaving AS MATERIALIZED (
                SELECT found.* FROM given, staying, LATERAL (
                       SELECT * FROM directory.entry WHERE space = target AND entry = staying.entry LIMIT 1) AS found
                 UNION ALL
                SELECT found.* FROM returning_entry AS back, LATERAL (
                       SELECT * FROM directory.entry WHERE space = target AND entry = back.entry LIMIT 1) AS found
                 WHERE (found.parent, found.key) <> (back.parent, back.key)),
            saved AS (%s),
            items AS (
                INSERT INTO directory.trash (space, entry, path, deleted_at, ends_at, is_partial, is_moved, group_id)
                SELECT target, staying.entry, item.* FROM given, staying, LATERAL (
                       WITH RECURSIVE up (entry, below) AS (
                           SELECT staying.entry, '' COLLATE "C"
                            UNION ALL
                           SELECT parent, key || below FROM up, LATERAL (
                                  SELECT parent, key FROM directory.entry
                                   WHERE space = target AND entry = up.entry LIMIT 1) AS step)
                       SELECT path || below, deleted_at, ends_at, is_partial, is_moved, group_id FROM up, LATERAL (
                              SELECT * FROM directory.trash
                               WHERE space = target AND entry = up.entry LIMIT 1) AS found) AS item)
            UPDATE directory.entry
               SET key = entry || CASE WHEN version IS NULL THEN '/' ELSE '' END, moved_at = now(),
                   placed_at = GREATEST((SELECT now FROM given), placed_at, created_at),
                   parent = (SELECT entry FROM directory.entry
                              WHERE space = (SELECT target FROM given) AND parent IS NULL AND key = 'trash/')
             WHERE space = (SELECT target FROM given) AND entry = ANY (ARRAY(SELECT entry FROM leaving))"""
            .formatted(Places.SAVE);
    private static final String FORGET_RETURNING = """
            WITH given AS (SELECT ?::integer AS target, ?::bigint[] AS entries),
            items AS (DELETE FROM directory.trash USING given WHERE space = target AND entry = ANY (entries)),
            rights AS (DELETE FROM directory.right USING given WHERE space = target AND entry = ANY (entries))
            DELETE FROM directory.dead_properties USING given WHERE space = target AND entry = ANY (entries)""";
    /** The last version that a returning file had may have been replaced or touched since. */
    private static final String UPDATE_LAST_VERSIONS = MovedTree.WITH_MOVED + """
            UPDATE directory.version
               SET (media_type, headers, metadata, mtime, executable, replaced_at, retired_at) = (
                   SELECT media_type, headers, metadata, mtime, executable, replaced_at, retired_at
                     FROM directory.version AS original
                    WHERE space = (SELECT source FROM moved LIMIT 1)
                      AND entry = version.entry AND original.version = version.version)
             WHERE ctid = ANY (ARRAY(
                   SELECT (SELECT ctid FROM directory.version
                            WHERE space = target AND entry = moved.entry ORDER BY version DESC LIMIT 1)
                     FROM moved WHERE is_returning AND version IS NOT NULL))""";
    /** One statement, because the versions depend on the entries as they were. */
    private static final String WRITE = WITH_VERSIONS + """
            , entries AS (
                INSERT INTO directory.entry AS back (space, entry, parent, key, version, stored_at, created_at,
                                                    moved_at, attributes, is_explicit, versioning, is_from_s3)
                SELECT target, entry, parent, key, version, stored_at, now,
                       CASE WHEN is_first THEN now() ELSE moved_at END, attributes, is_explicit, versioning, is_from_s3
                  FROM moved
                    ON CONFLICT (entry, space) DO UPDATE
                   SET (parent, key, version, stored_at, attributes, is_explicit, versioning) = (
                        excluded.parent, excluded.key, excluded.version, excluded.stored_at, excluded.attributes,
                        excluded.is_explicit, excluded.versioning),
                       moved_at = GREATEST(back.moved_at, excluded.moved_at)),
            properties AS (
                INSERT INTO directory.dead_properties (space, entry, properties)
                SELECT target, entry, properties FROM moved, LATERAL (
                       SELECT properties FROM directory.dead_properties
                        WHERE space = source AND entry = old LIMIT 1) AS found)
            INSERT INTO directory.version (space, entry, version, content, media_type, headers, metadata, stored_at,
                                          mtime, executable, modified_by, replaced_at, s3_id, s3_tags, s3_checksum,
                                          first_at, retired_at)
            SELECT target, file, version, content, media_type, headers, metadata, stored_at, mtime, executable,
                   modified_by, replaced_at, s3_id, s3_tags, s3_checksum, first_at, retired_at FROM versions""";

    private MovedRows() {
    }

    /** Throws TOO_LARGE, and QUOTA_EXCEEDED if the target has no room for the rows. */
    static void write(MovedTree tree) throws SQLException {
        Change target = tree.target();
        Connection connection = target.connection();
        int space = tree.folder().space();
        List<UUID> contents = Sql.rows(connection, CONTENTS, row -> row.getObject(1, UUID.class),
                tree.values(MovedTree.MAX_ROWS + 1));
        MovedTree.requireSize(contents.size());
        target.rows().requireRoom(connection, tree.folder().path().space(), target.caller(),
                tree.nodes().size() + contents.size(),
                Sql.first(connection, SIZE, row -> row.getLong(1), tree.values()).orElseThrow());
        SharedContents.add(target, tree.source(), space, new TreeSet<>(contents));
        List<MovedTree.Node> returning = tree.nodes().stream().filter(MovedTree.Node::isReturning).toList();
        if (!returning.isEmpty()) {
            target.rows().add(2 * Sql.run(connection, TAKE_APART, tree.values(target.now())));
            Sql.run(connection, FORGET_RETURNING, space,
                    Sql.array(connection, "bigint", returning, MovedTree.Node::entry));
            Sql.run(connection, UPDATE_LAST_VERSIONS, tree.values());
        }
        Sql.run(connection, WRITE, tree.values());
    }
}
