package apidrive.directory.files.lookup;

import static apidrive.common.problem.Problem.BUCKET_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.lookup.PathLookup.Found;

/** An S3 bucket: a folder at the top of a space. {@code entry} is the number of the folder. */
public record Bucket(int space, long entry, Versioning versioning, boolean hasLifecycle) {

    private static final String FIND = """
            SELECT COALESCE(versioning, 'NEVER'),
                   EXISTS (SELECT FROM directory.lifecycle WHERE space = entry.space AND bucket = entry.entry)
              FROM directory.entry WHERE space = ? AND entry = ?""";

    /** The states of S3 versioning. Only with NEVER does a replaced version become history. */
    public enum Versioning { NEVER, ENABLED, SUSPENDED }

    /** Finds a bucket, and checks a right to everything in it. Throws BUCKET_NOT_FOUND and FORBIDDEN. */
    public static Bucket require(Connection connection, String space, String name, Caller caller, Right right)
            throws SQLException {
        return require(connection, PathLookup.find(connection, path(space, name), caller), right);
    }

    /**
     * Finds a bucket in which the caller may see the keys that begin with its {@link #keyPrefix}. A guest has been
     * admitted to one operation there, and may see that the bucket exists.
     */
    public static Bucket requireVisible(Connection connection, String space, String name, Caller caller)
            throws SQLException {
        FilePath folder = path(space, name).resolve(keyPrefix(space, name, caller));
        Found found = PathLookup.find(connection, folder, caller);
        return caller.isGuest() && found.exists() ? of(connection, found) : require(connection, found, Right.SEE);
    }

    /** Finds a bucket like {@link #requireVisible}; for a guest, one in which it may list this prefix. */
    public static Bucket requireListable(Connection connection, String space, String name, Caller caller,
            String prefix) throws SQLException {
        if (!caller.isGuest()) {
            return requireVisible(connection, space, name, caller);
        }
        Found found = PathLookup.find(connection, path(space, name).resolve(prefix), caller);
        if (!found.grants().allowsListing()) {
            throw FORBIDDEN.because("the owner of this bucket does not let you list this prefix");
        }
        return require(connection, found, Right.SEE);
    }

    /** Returns the path below the bucket of the folder to which the caller is limited; otherwise an empty text. */
    public static String keyPrefix(String space, String name, Caller caller) {
        return caller.limit().path().filter(path(space, name)::contains)
                .map(folder -> folder.toString().substring(name.length() + 1)).orElse("");
    }

    /** Returns the bucket of a path, and checks a right to the path. Throws BUCKET_NOT_FOUND and FORBIDDEN. */
    public static Bucket require(Connection connection, Found found, Right right) throws SQLException {
        requireRight(found, right);
        return of(connection, found);
    }

    /** Checks that a path is in a bucket, and a right to the path. Throws BUCKET_NOT_FOUND and FORBIDDEN. */
    static void requireRight(Found found, Right right) {
        if (found.entries().size() < 2 || !found.inherited().has(Right.SEE) && !found.mayPut()) {
            throw BUCKET_NOT_FOUND.because("there is no such bucket");
        }
        found.inherited().require(found.path(), right);
    }

    /** Returns the bucket of a path that is in one. Checks no rights. */
    public static Bucket of(Connection connection, Found found) throws SQLException {
        int space = found.space();
        long folder = found.entries().get(1);
        return Sql.first(connection, FIND,
                row -> new Bucket(space, folder, Versioning.valueOf(row.getString(1)), row.getBoolean(2)), space,
                folder).orElse(new Bucket(space, folder, Versioning.NEVER, false));
    }

    public static FilePath path(String space, String name) {
        if (name.contains("/")) {
            throw MALFORMED.because("the name of a bucket contains no slash");
        }
        return FilePath.parse(space, name + "/");
    }
}
