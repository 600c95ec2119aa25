package apidrive.directory.features.move;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Sql;

/**
 * Writes the contents, entries, versions and properties of a {@link MovedTree} into its target, and marks the entries
 * in its source as copies.
 */
final class MovedRows {
    static final int BATCH = 5_000;  // contents in memory
    /** The versions that the mover may see, and that the target lacks. */
    private static final String WITH_VERSIONS = MovedTree.WITH_MOVED + """
            , entries AS NOT MATERIALIZED (
                SELECT * FROM moved, LATERAL (
                       SELECT version, stored_at, created_at, attributes, is_explicit, versioning, is_from_s3,
                              copy_mark
                         FROM directory.entry WHERE space = source AND entry = old LIMIT 1) AS original),
            versions AS NOT MATERIALIZED (
                SELECT target, moved.entry AS file, found.* FROM moved, LATERAL (
                       SELECT * FROM directory.version
                        WHERE space = source AND entry = old AND (replaced_at IS NULL OR replaced_at > since)
                          AND (NOT is_returning OR version > (SELECT version FROM directory.entry
                                                               WHERE space = target AND entry = moved.entry))
                       OFFSET 0) AS found)
            """;
    private static final String CONTENTS = WITH_VERSIONS + "SELECT content FROM versions";
    /**
     * One statement, because the versions depend on the entries as they were. Object lock does not go along: only the
     * owner of the target may turn it on there.
     */
    private static final String WRITE = WITH_VERSIONS + """
            , written AS (
                INSERT INTO directory.entry AS back (space, entry, parent, key, version, stored_at, created_at,
                                                     placed_at, moved_at, attributes, is_explicit, versioning,
                                                     is_from_s3, copy_mark)
                SELECT target, entry, parent, key, version, stored_at, created_at, now, moved_at, attributes,
                       is_explicit, versioning, is_from_s3, copy_mark
                  FROM entries
                    ON CONFLICT (entry, space) DO UPDATE
                   SET (parent, key, version, stored_at, attributes, is_explicit, copy_mark, versioning) = (
                        excluded.parent, excluded.key, excluded.version, excluded.stored_at, excluded.attributes,
                        excluded.is_explicit, excluded.copy_mark,
                           CASE WHEN back.has_object_lock THEN 'ENABLED' ELSE excluded.versioning END),
                       moved_at = GREATEST(back.moved_at, excluded.moved_at)),
            properties AS (
                INSERT INTO directory.dead_properties (space, entry, properties)
                SELECT target, entry, properties FROM moved, LATERAL (
                       SELECT properties FROM directory.dead_properties
                        WHERE space = source AND entry = old LIMIT 1) AS found)
            INSERT INTO directory.version (space, entry, version, content, media_type, headers, metadata, stored_at,
                                           mtime, executable, modified_by, replaced_at, s3_id, s3_tags, s3_checksum,
                                           first_at, retired_at, sender, btime)
            SELECT target, file, version, content, media_type, headers, metadata, stored_at, mtime, executable,
                   modified_by, replaced_at, s3_id, s3_tags, s3_checksum, first_at, retired_at, sender, btime
              FROM versions""";
    /** A sync app must not take what stays behind, once it is restored, for the entries that have left. */
    private static final String MARK_COPIES = MovedTree.WITH_MOVED + """
            UPDATE directory.entry SET copy_mark = (SELECT nextval('directory.entry_entry_seq'))
             WHERE ctid = ANY (ARRAY(
                   SELECT (SELECT ctid FROM directory.entry WHERE space = source AND entry = old) FROM moved))""";

    @FunctionalInterface
    interface BatchStep {
        void on(List<UUID> contents) throws SQLException;
    }

    private MovedRows() {
    }

    static void write(MovedTree tree) throws SQLException {
        addContents(tree);
        if (tree.hasReturning()) {
            ReturningEntries.prepare(tree);
        }
        Sql.run(tree.target().connection(), WRITE, tree.values());
        Sql.run(tree.target().connection(), MARK_COPIES, tree.values());
    }

    static void addContents(MovedTree tree) throws SQLException {
        eachBatch(tree, CONTENTS,
                batch -> SharedContents.add(tree.target().connection(), tree.source(), tree.folder().space(), batch));
    }

    /** Runs a query for contents that begins with {@link MovedTree#WITH_MOVED}. */
    static void eachBatch(MovedTree tree, String sql, BatchStep step) throws SQLException {
        try (PreparedStatement query = tree.target().connection().prepareStatement(sql)) {
            query.setFetchSize(BATCH);
            Sql.bind(query, tree.values());
            try (ResultSet rows = query.executeQuery()) {
                for (List<UUID> batch = nextBatch(rows); !batch.isEmpty(); batch = nextBatch(rows)) {
                    step.on(batch);
                }
            }
        }
    }

    private static List<UUID> nextBatch(ResultSet rows) throws SQLException {
        List<UUID> batch = new ArrayList<>();
        while (batch.size() < BATCH && rows.next()) {
            batch.add(rows.getObject(1, UUID.class));
        }
        return batch;
    }
}
