package apidrive.directory.files.log;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.lookup.PathLookup.Found;

/**
 * A path with the numbers of the entries along it. The numbers decide which shares show a row of the log, whatever
 * has happened to the names since.
 *
 * @param entries from the top folder down; they end early if the rest of the path does not exist
 */
public record EntryPath(int space, FilePath path, List<Long> entries) {
    private static final String FIND = """
            SELECT start, ARRAY(SELECT (SELECT key FROM directory.entry WHERE space = given.space AND entry = id)
                                  FROM unnest(entries[2:]) WITH ORDINALITY AS along (id, place) ORDER BY place),
                   entries
              FROM unnest(?::bigint[]) AS wanted (start), (SELECT ?::integer) AS given (space),
                   directory.locate(space, start)
             WHERE is_live""";

    public static EntryPath of(Found found) {
        return new EntryPath(found.space(), found.path(), found.entries());
    }

    /** The file or folder {@code entry}, which has this key in {@code folder}. */
    public static EntryPath of(Found folder, String key, long entry) {
        return new EntryPath(folder.space(), folder.path().child(key),
                Stream.concat(folder.entries().stream(), Stream.of(entry)).toList());
    }

    /** Returns the present paths of entries in the space of {@code top}, by number; none for those in the trash. */
    public static Map<Long, EntryPath> find(Connection connection, Found top, Collection<Long> entries)
            throws SQLException {
        Map<Long, EntryPath> paths = new HashMap<>();
        Sql.each(connection, FIND, row -> paths.put(row.getLong(1), new EntryPath(top.space(),
                new FilePath(top.path().space(), List.of((String[]) row.getArray(2).getArray())),
                List.of((Long[]) row.getArray(3).getArray()))),
                connection.createArrayOf("bigint", entries.toArray()), top.space());
        return paths;
    }

    /** The first {@code count} keys of this path, which must exist. */
    public EntryPath first(int count) {
        return new EntryPath(space, path.first(count), entries.subList(0, count + 1));
    }

    /** The number of the file or folder; empty if the path has none. */
    public Optional<Long> entry() {
        return entries.stream().skip(path.keys().size()).findFirst();
    }

    /** The numbers of the folders above it. */
    List<Long> folders() {
        return entries.subList(0, Math.min(entries.size(), path.keys().size()));
    }
}
