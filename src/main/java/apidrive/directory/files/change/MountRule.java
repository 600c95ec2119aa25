package apidrive.directory.files.change;

import static apidrive.common.problem.Problem.FILE_EXISTS;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.lookup.PathLookup.Found;

/**
 * No file or folder gets the name of a mount, and only a browser creates a folder where a restricted one was lately.
 * An instance has what the rule needs to know about one {@link LockedPath}.
 *
 * @param isNameTaken whether a mount has the first name of the path that does not exist
 * @param formerPaths the paths that restricted folders have left lately, if a folder of this path is missing
 */
public record MountRule(boolean isNameTaken, List<String> formerPaths) {
    /** The placeholders are the space, its top folder, the folder of the mount, and its name. */
    private static final String NAMED = """
            SELECT id FROM directory.mount
             WHERE space = %s AND COALESCE(parent, %s) = %s AND name = %s AND NOT is_declined LIMIT 1""";
    private static final String FIND = NAMED.formatted("?", "?", "?", "?");
    /** Columns of the statement of {@link LockedPath}. */
    static final String COLUMNS = """
            (%s) IS NOT NULL AS is_mount_name,
            ARRAY(SELECT path FROM directory.former_mount_path
                   WHERE space = found.space AND ends_at > now()
                     AND right(missing_keys[1], 1) = '/') AS former_mount_paths"""
            .formatted(NAMED.formatted("found.space", "entries[1]", "last", "rtrim(missing_keys[1], '/')"));

    static MountRule read(ResultSet row) throws SQLException {
        return new MountRule(row.getBoolean("is_mount_name"), Sql.list(row, "former_mount_paths", String.class));
    }

    /** Returns the id of the mount that has this name, which has no slash, in an existing folder. */
    public static Optional<Long> find(Connection connection, Found folder, String name) throws SQLException {
        return Sql.first(connection, FIND, row -> row.getLong(1), folder.space(), folder.entries().get(0),
                folder.last(), name);
    }

    /** Throws FILE_EXISTS if a mount has the name of {@code path}, which is in {@code folder}. */
    static void requireFree(Connection connection, Found folder, FilePath path) throws SQLException {
        if (find(connection, folder, path.name()).isPresent()) {
            throw taken(path);
        }
    }

    /** Throws FILE_EXISTS unless the caller may create the parts of the locked path that are missing. */
    void requireCreatable(Found target, Caller caller) {
        FilePath path = target.path();
        if (isNameTaken) {
            throw taken(path.first(target.entries().size()));
        }
        for (int depth = target.entries().size(); depth <= path.keys().size(); depth++) {
            FilePath missing = path.first(depth);
            if (caller.session().isEmpty() && formerPaths.contains(missing.toString())) {
                throw FILE_EXISTS.because("a restricted folder was at '" + missing + "' until lately, and its files "
                        + "must not reach the whole group; to have an open folder there, create it in the browser");
            }
        }
    }

    private static RuntimeException taken(FilePath path) {
        return FILE_EXISTS.because("'" + path.name() + "' is the name of a group, a share or a restricted folder "
                + "there; choose another name, or rename or remove that one in the browser");
    }
}
