package apidrive.directory.protocols.sync;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.protocols.dav.Resource;

/**
 * Finds out how the entries of a listing are shared: by link, with a person or with a group. One statement reads an
 * entry and those that follow it in its folder, so a listing needs few statements. For one request; not
 * thread-safe.
 */
public final class ShareTypes {
    private static final int READ_AHEAD = 200;
    /** Returns a null type for an entry without shares. */
    private static final String OF_NEXT = """
            WITH given AS (
                SELECT space, entry, parent, key FROM directory.entry
                 WHERE space = (SELECT space FROM directory.space WHERE name = ?) AND entry = ?)
            SELECT next.entry, type
              FROM given CROSS JOIN LATERAL (
                   SELECT given.entry
                    UNION ALL
                   (SELECT entry FROM directory.entry
                     WHERE space = given.space AND parent = given.parent AND key > given.key
                     ORDER BY key LIMIT %d)) AS next
              LEFT JOIN LATERAL (
                   SELECT DISTINCT
                          CASE WHEN secret IS NOT NULL THEN 'LINK'
                               WHEN (SELECT NOT is_group FROM directory.account
                                      WHERE account = substring(subject FROM '^account (.*)')::uuid) THEN 'PERSON'
                               ELSE 'GROUP' END AS type
                     FROM directory.share JOIN directory.right_in_force USING (space, entry, subject)
                    WHERE space = given.space AND entry = next.entry) AS shared ON true"""
            .formatted(READ_AHEAD);

    private final Database database;
    private final Map<Long, Set<ShareType>> byEntry = new HashMap<>();

    public ShareTypes(Database database) {
        this.database = database;
    }

    /** Returns the types of the entry's active shares, without those of folders above it. Checks no rights. */
    public Set<ShareType> of(Resource resource) {
        if (!byEntry.containsKey(resource.id())) {
            database.autocommit(connection -> {
                byEntry.clear();
                Sql.each(connection, OF_NEXT, this::add, resource.path().space(), resource.id());
                return null;
            });
        }
        return byEntry.getOrDefault(resource.id(), Set.of());
    }

    private void add(ResultSet row) throws SQLException {
        Set<ShareType> types = byEntry.computeIfAbsent(row.getLong("entry"), entry -> EnumSet.noneOf(ShareType.class));
        Optional.ofNullable(row.getString("type")).map(ShareType::valueOf).ifPresent(types::add);
    }
}
