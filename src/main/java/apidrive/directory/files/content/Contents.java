package apidrive.directory.files.content;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.object.PinnedObjects;

/**
 * The contents and parts that are stored as chunks, including older versions, the trash and uploads. Thread-safe.
 */
public final class Contents implements PinnedObjects {
    private static final String AFTER = """
            SELECT DISTINCT ON (pin) pin, root, stored_at
              FROM (SELECT space, content AS pin, root, stored_at FROM directory.content WHERE inline IS NULL
                     UNION ALL SELECT space, pin, root, stored_at FROM directory.part) AS pinned
             WHERE pin > ? AND NOT EXISTS (SELECT FROM directory.piece_set WHERE piece_set.space = pinned.space
                                              AND piece_set.pin = pinned.pin
                                              AND state = 'active' AND release_at IS NULL)
             ORDER BY pin LIMIT ?""";
    private static final String UNFINISHED = """
            SELECT concat_ws('/', space.name, NULLIF(bucket, ''), key) || ' (an unfinished upload)'
              FROM directory.part JOIN directory.multipart_upload USING (space, upload)
              JOIN directory.space USING (space)
             WHERE pin = ?""";
    private static final String PATH = """
            WITH RECURSIVE found AS (
                (SELECT space, parent, COALESCE(trash.path, key) AS path
                   FROM directory.content JOIN directory.version USING (space, content)
                   JOIN directory.entry USING (space, entry)
                   LEFT JOIN directory.trash USING (space, entry)
                  WHERE content = COALESCE((SELECT content FROM directory.part WHERE pin = ? LIMIT 1), ?) LIMIT 1)
                 UNION ALL
                SELECT space, above.parent, above.key || found.path
                  FROM found, LATERAL (SELECT parent, COALESCE(trash.path, key) AS key
                                         FROM directory.entry LEFT JOIN directory.trash USING (space, entry)
                                        WHERE space = found.space AND entry = found.parent LIMIT 1) AS above)
            SELECT space.name || CASE WHEN path LIKE 'trash/%' THEN substr(path, 6) || ' (in the trash)' ELSE path END
              FROM found JOIN directory.space USING (space) WHERE parent IS NULL""";

    private final Database database;

    public Contents(Database database) {
        this.database = database;
    }

    @Override
    public List<PinnedObject> after(UUID pin, int limit) {
        return database.inTransactionByIndex(connection ->
                Sql.rows(connection, AFTER, row -> new PinnedObject(row.getObject(1, UUID.class),
                ChunkId.of(Digest.ofBytes(row.getBytes(2))), Instants.instant(row, 3)), pin, limit));
    }

    /** Returns the space and path of a file that has these bytes, and whether it is in the trash. */
    @Override
    public String name(UUID pin) {
        return database.inTransactionByIndex(connection -> {
            Optional<String> upload = Sql.first(connection, UNFINISHED, row -> row.getString(1), pin);
            return upload.isPresent() ? upload : Sql.first(connection, PATH, row -> row.getString(1), pin, pin);
        }).orElse("");
    }
}
