package apidrive.directory.protocols.sync;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import com.google.common.collect.ImmutableMap;

/**
 * Lets a desktop app delete a mount only if no other client has changed anything in it since that app last listed it.
 *
 * <p>If a person deletes a folder in which the server has news, the app keeps the folder with those, and sends a
 * DELETE for each of its other files. In a mount, that would delete them for everybody. Without the permission, the
 * app brings the whole folder back instead.
 */
record ListedMounts(Database database, UUID credential) {
    private static final String TAGS = "SELECT mount, tag FROM directory.listed_mount WHERE credential = ?";
    /** The log has no gaps, so the first condition on it fails if old rows have been removed. */
    private static final String RECORD = """
            WITH given AS (
                SELECT listed.*, ?::uuid AS app,
                       (SELECT space FROM directory.space WHERE name = listed.space_name) AS there
                  FROM unnest(?::bigint[], ?::text[], ?::bigint[], ?::boolean[])
                       AS listed (id, space_name, new_tag, has_mounts)),
            compared AS (
                SELECT given.*, old.tag, old.position AS seen FROM given LEFT JOIN LATERAL (
                       SELECT * FROM directory.listed_mount WHERE credential = app AND mount = id LIMIT 1) AS old
                    ON true),
            recorded AS (
                INSERT INTO directory.listed_mount (credential, mount, tag, position)
                SELECT app, id, new_tag,
                       (SELECT COALESCE(max(position), 0) FROM directory.change WHERE space = there)
                  FROM compared
                 WHERE tag IS DISTINCT FROM new_tag
                   AND (SELECT true FROM directory.mount WHERE mount.id = compared.id FOR KEY SHARE)
                 ORDER BY id
                    ON CONFLICT (credential, mount) DO UPDATE SET tag = excluded.tag, position = excluded.position)
            SELECT id, new_tag FROM compared
             WHERE tag = new_tag
                OR NOT has_mounts
                   AND (SELECT true FROM directory.change WHERE space = there AND position = seen + 1)
                   AND (SELECT true FROM directory.change
                         WHERE space = there AND position > seen AND credential IS DISTINCT FROM app LIMIT 1) IS NULL
            """;

    /**
     * A mount of a folder in a listing.
     *
     * @param space     the name of the space that has its files
     * @param hasMounts whether there are restricted folders in it, whose changes its log lacks
     */
    record Listed(long id, String space, long tag, boolean hasMounts) {
    }

    /** Returns the tags that the app has last got, by the ids of the mounts. */
    Map<Long, Long> tags() {
        return ImmutableMap.copyOf(database.rows(TAGS, row -> Map.entry(row.getLong(1), row.getLong(2)), credential));
    }

    /** Records that the app gets these mounts of its person. Returns the tags of those that it may delete, by id. */
    Map<Long, Long> record(List<Listed> mounts) {
        Map<Long, Long> known = new HashMap<>();
        if (!mounts.isEmpty()) {
            database.run(connection -> Sql.each(connection, RECORD, row -> known.put(row.getLong(1), row.getLong(2)),
                    credential, Sql.array(connection, "bigint", mounts, Listed::id),
                    Sql.array(connection, "text", mounts, Listed::space),
                    Sql.array(connection, "bigint", mounts, Listed::tag),
                    Sql.array(connection, "boolean", mounts, Listed::hasMounts)));
        }
        return known;
    }
}
