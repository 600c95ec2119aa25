package apidrive.directory.sync;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.FilePath;
import apidrive.directory.dav.Resource;

/**
 * Finds with whom the entries of a listing are shared, with one statement for all entries of a folder. For one
 * request; not thread-safe.
 */
public final class ShareTypes {
    private static final String OF_SIBLINGS = """
            WITH given AS (
                SELECT space, entry, parent FROM directory.space JOIN directory.entry USING (space)
                 WHERE name = ? AND entry = ?)
            SELECT DISTINCT entry,
                   CASE WHEN secret IS NOT NULL THEN 'LINK'
                        WHEN (SELECT NOT is_group FROM directory.account
                               WHERE account = substring(subject FROM '^account (.*)')::uuid) THEN 'PERSON'
                        ELSE 'GROUP' END AS type
              FROM directory.share JOIN directory.right USING (space, entry, subject)
             WHERE space = (SELECT space FROM given) AND entry IN (
                   SELECT entry FROM directory.entry
                    WHERE space = (SELECT space FROM given) AND parent = (SELECT parent FROM given)
                    UNION ALL SELECT entry FROM given)
               AND (may_see OR may_add) AND (ends_at IS NULL OR ends_at > now())""";

    private final Database database;
    private final Map<Long, Set<ShareType>> byEntry = new HashMap<>();
    private FilePath folder;  // whose children byEntry describes; null if it describes a top folder, or nothing

    public ShareTypes(Database database) {
        this.database = database;
    }

    /** Returns the types of the shares in force of this file or folder itself. Checks no rights. */
    public Set<ShareType> of(Resource resource) {
        FilePath parent = resource.path().isTop() ? null : resource.path().parent();
        if (parent == null || !parent.equals(folder)) {
            database.autocommit(connection -> {
                byEntry.clear();
                Sql.each(connection, OF_SIBLINGS, row -> byEntry
                        .computeIfAbsent(row.getLong("entry"), entry -> EnumSet.noneOf(ShareType.class))
                        .add(ShareType.valueOf(row.getString("type"))), resource.path().space(), resource.id());
                return null;
            });
            folder = parent;
        }
        return byEntry.getOrDefault(resource.id(), Set.of());
    }
}
