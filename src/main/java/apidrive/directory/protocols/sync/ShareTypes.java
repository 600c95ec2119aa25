package apidrive.directory.protocols.sync;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.protocols.dav.Resource;

/**
 * Finds out how the entries of a listing are shared: by link, and with which people and groups. One statement reads
 * an entry and those that follow it in its folder, so a listing needs few statements. For one request; not
 * thread-safe.
 */
public final class ShareTypes {
    private static final int READ_AHEAD = 200;
    private static final int MAX_PER_TYPE = 20;  // the apps show a few faces, and list all shares in their dialog
    /** The entry {@code given}, by the name of its space and its number, and as {@code next} with its followers. */
    static final String NEXT_ENTRIES = """
            (SELECT space, entry, parent, key FROM directory.entry
             WHERE space = (SELECT space FROM directory.space WHERE name = ?) AND entry = ? OFFSET 0) AS given
            CROSS JOIN LATERAL (
                SELECT given.entry
                UNION ALL
                (SELECT entry FROM directory.entry
                 WHERE space = given.space AND parent = given.parent AND key > given.key
                 ORDER BY key LIMIT %d)) AS next""".formatted(READ_AHEAD);

    /** Returns a null type for an entry without shares. */
    private static final String OF_NEXT = """
            SELECT next.entry, type, name, display_name
              FROM %s
              LEFT JOIN LATERAL (
                   SELECT type, name, display_name, row_number() OVER (PARTITION BY type ORDER BY name) AS place
                     FROM directory.share JOIN directory.right_in_force USING (space, entry, subject)
                     LEFT JOIN LATERAL (
                          SELECT name, display_name, is_group FROM directory.account
                           WHERE account = substring(subject FROM '^account (.*)')::uuid OFFSET 0) AS recipient ON true
                    CROSS JOIN LATERAL (SELECT CASE WHEN secret IS NOT NULL THEN 'LINK' WHEN NOT is_group THEN 'PERSON'
                                                    ELSE 'GROUP' END AS type) AS typed
                    WHERE space = given.space AND entry = next.entry) AS shared ON place <= %d"""
            .formatted(NEXT_ENTRIES, MAX_PER_TYPE);

    /** A person or group with which an entry is shared. */
    public record Sharee(ShareType type, String name, String displayName) {
    }

    /** The active shares of one entry: all their types, and up to 20 people and 20 groups. */
    public record Shared(Set<ShareType> types, List<Sharee> sharees) {
    }

    private final Database database;
    private final Map<Long, Shared> byEntry = new HashMap<>();

    public ShareTypes(Database database) {
        this.database = database;
    }

    /** Returns the entry's active shares, without those of folders above it. Checks no rights. */
    public Shared of(Resource resource) {
        if (!byEntry.containsKey(resource.id())) {
            database.autocommit(connection -> {
                byEntry.clear();
                Sql.each(connection, OF_NEXT, this::add, resource.path().space(), resource.id());
                return null;
            });
        }
        return byEntry.getOrDefault(resource.id(), new Shared(Set.of(), List.of()));
    }

    private void add(ResultSet row) throws SQLException {
        Shared shared = byEntry.computeIfAbsent(row.getLong("entry"),
                _ -> new Shared(EnumSet.noneOf(ShareType.class), new ArrayList<>()));
        Optional<ShareType> type = Optional.ofNullable(row.getString("type")).map(ShareType::valueOf);
        type.ifPresent(shared.types()::add);
        if (row.getString("name") != null) {
            shared.sharees().add(new Sharee(type.orElseThrow(), row.getString("name"), row.getString("display_name")));
        }
    }
}
