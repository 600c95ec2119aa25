package apidrive.directory.protocols.sync;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.protocols.dav.Resource;

/** Reads the tags of the entries of a listing, and reads ahead like {@link ShareTypes}. Not thread-safe. */
public final class EntryTags {
    private static final String ANY = """
            SELECT true FROM directory.tag WHERE space = (SELECT space FROM directory.space WHERE name = ?) LIMIT 1""";
    private static final String OF_NEXT = """
            SELECT next.entry, ARRAY(SELECT tag FROM directory.entry_tag
                                     WHERE space = given.space AND entry = next.entry ORDER BY tag) AS tags
            FROM\s""" + ShareTypes.NEXT_ENTRIES;

    private final Database database;
    private final Map<String, Boolean> spaceHasTags = new HashMap<>();
    private final Map<Long, List<String>> byEntry = new HashMap<>();

    public EntryTags(Database database) {
        this.database = database;
    }

    /** Returns the entry's tags, sorted. A space without tags costs one statement in all. Checks no rights. */
    public List<String> of(Resource resource) {
        boolean hasTags = spaceHasTags.computeIfAbsent(resource.path().space(),
                space -> database.first(ANY, _ -> true, space).isPresent());
        if (hasTags && !byEntry.containsKey(resource.id())) {
            byEntry.clear();
            database.rows(OF_NEXT, row -> Map.entry(row.getLong(1), Sql.list(row, "tags", String.class)),
                    resource.path().space(), resource.id()).forEach(one -> byEntry.put(one.getKey(), one.getValue()));
        }
        return byEntry.getOrDefault(resource.id(), List.of());
    }
}
