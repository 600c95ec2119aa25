package apidrive.directory.files.rewind;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.PathLookup.Found;

/**
 * Where a folder is now.
 *
 * @param path    in the trash, the path before the deletion. Empty if it exceeds the limits of a path
 * @param entries their numbers, from the top folder or the trash down to this folder
 * @param isLive  whether it is outside the trash
 */
record Location(int space, Optional<FilePath> path, List<Long> entries, boolean isLive) {
    private static final String FIND =
            "SELECT folder, found.* FROM unnest(?::bigint[]) AS given (folder), directory.locate(?, folder) AS found";

    /** Returns the locations of those folders that exist, by number. */
    static Map<Long, Location> find(Connection connection, Found top, Collection<Long> folders) throws SQLException {
        Map<Long, Location> found = new HashMap<>();
        Sql.each(connection, FIND, row -> found.put(row.getLong(1), new Location(top.space(),
                resolve(top.path(), row.getString(2)), List.of((Long[]) row.getArray(3).getArray()),
                row.getBoolean(4))), Sql.array(connection, "bigint", Set.copyOf(folders), id -> id), top.space());
        return found;
    }

    /** Returns the path that an entry has with this key in this folder; empty if it is too long. */
    Optional<EntryPath> child(String key, long entry) {
        return path.flatMap(folder -> ifValid(() -> key.isEmpty() ? folder.asFile() : folder.resolve(key)))
                .map(child -> new EntryPath(space, child, Stream.concat(entries.stream(), Stream.of(entry)).toList()));
    }

    private static Optional<FilePath> resolve(FilePath folder, String relative) {
        return ifValid(() -> folder.resolve(relative));
    }

    private static Optional<FilePath> ifValid(Supplier<FilePath> path) {
        try {
            return Optional.of(path.get());
        } catch (ProblemException tooLong) {
            return Optional.empty();
        }
    }
}
