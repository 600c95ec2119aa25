package apidrive.directory.files.lookup;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.BucketAction;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;

/** Finds the entries of a path, and the caller's rights to them. Each read and each change of a file begins here. */
public final class PathLookup {
    /** The columns of {@code directory.find_paths} that {@link #read} reads. */
    static final String COLUMNS = "space, entries, own_subjects, inherited_rights, last_rights, is_open_bucket";

    private static final String FIND = "SELECT %s FROM directory.find_paths(?::jsonb)".formatted(COLUMNS);
    /** Adds the path of each {@code entry}, and leaves out the entries in the trash. */
    public static final String WITH_PATH = """
            JOIN LATERAL (
                WITH RECURSIVE up (parent, key, path) AS (
                    SELECT entry.parent, entry.key, '' COLLATE "C"
                     UNION ALL
                    SELECT above.parent, above.key, up.key || up.path
                      FROM up, LATERAL (SELECT parent, key FROM directory.entry AS folder
                                         WHERE folder.space = entry.space AND folder.entry = up.parent
                                         LIMIT 1) AS above)
                SELECT path FROM up WHERE parent IS NULL AND key = '/') AS place ON true""";
    private static final String PATH = """
            SELECT path FROM directory.space JOIN directory.entry USING (space) %s
             WHERE name = ? AND entry = ?""".formatted(WITH_PATH);
    /** An entry that has moved to another space has left a row with its number in the trash, which has no path. */
    private static final String PATHS = """
            SELECT (SELECT name FROM directory.space WHERE space = entry.space), path
              FROM unnest(?::bigint[]) WITH ORDINALITY AS given (id, number)
             CROSS JOIN LATERAL (SELECT space, parent, key FROM directory.entry WHERE entry = id OFFSET 0) AS entry %s
             ORDER BY number""".formatted(WITH_PATH);

    /**
     * The existing entries along a path.
     *
     * @param entries   their numbers, from the top folder down
     * @param inherited the caller's rights to everything in the last of these entries
     * @param rights    the caller's rights to the last of these entries, the inherited ones included
     * @param grants    what a policy or ACL allows others at the whole path; both kinds of rights include it
     */
    public record Found(int space, FilePath path, List<Long> entries, Rights inherited, Rights rights,
            BucketGrants grants) {
        /** Whether all entries of the path exist. */
        public boolean exists() {
            return entries.size() == path.keys().size() + 1;
        }

        /** Whether the file or folder exists, and the caller may see it. */
        public boolean isVisible() {
            return exists() && rights.has(Right.SEE);
        }

        /** Throws FORBIDDEN unless the caller has this right to the last entry that exists. */
        public void require(Right right) {
            rights.require(path, right);
        }

        /** Whether a policy or ACL lets the caller replace the file, or those in the folder, even unseen. */
        public boolean mayPut() {
            return grants.allows(BucketAction.PUT_OBJECT);
        }

        /** The right that writing the file needs. */
        public Right rightToWrite() {
            return exists() && !mayPut() ? Right.CHANGE : Right.ADD;
        }

        /** The number of the last entry that exists. */
        public long last() {
            return entries.getLast();
        }
    }

    /** A path, and the caller whose rights to it are wanted. */
    public record Request(FilePath path, Caller caller) {
        private Document document() {
            return new Document().with("name", path.space()).with("keys", path.keys())
                    .with("account", caller.account().map(UUID::toString).orElse(null))
                    .with("credential", caller.credential().map(UUID::toString).orElse(null))
                    .with("session", caller.session().map(UUID::toString).orElse(null))
                    .with("administers", caller.isAdministrator())
                    .with("others", Stream.concat(caller.otherSubjects().stream(), caller.secret().stream()));
        }
    }

    private PathLookup() {
    }

    /** Resolves a path as far as it exists. An unknown space looks like one in which the caller has no rights. */
    public static Found find(Connection connection, FilePath path, Caller caller) throws SQLException {
        Request request = new Request(path, caller);
        return Sql.first(connection, FIND, row -> read(connection, row, request), json(List.of(request)))
                .orElseThrow();
    }

    /** The argument of {@code directory.find_paths}. */
    public static String json(List<Request> requests) {
        return Format.toJson(requests.stream().map(Request::document).toList());
    }

    /** Reads {@link #COLUMNS}. Runs a statement for a token without an account, and for others in an open bucket. */
    static Found read(Connection connection, ResultSet row, Request request) throws SQLException {
        FilePath path = request.path();
        Caller caller = request.caller();
        int space = row.getInt("space");
        if (row.wasNull()) {
            return new Found(0, path, List.of(0L), Rights.NONE, Rights.NONE, BucketGrants.NONE);
        }
        List<Long> entries = Sql.list(row, "entries", Long.class);
        List<String> subjects = caller.subjectList(connection, Sql.list(row, "own_subjects", String.class));
        boolean hasRights = !subjects.isEmpty() && !caller.isGuest();
        Rights inherited = caller.isStillAdministrator(subjects) ? Rights.ALL
                : hasRights ? Rights.ofBits(row.getInt("inherited_rights")) : Rights.NONE;
        Rights own = hasRights ? Rights.ofBits(row.getInt("last_rights")) : Rights.NONE;
        BucketGrants grants = BucketGrants.NONE;
        if (row.getBoolean("is_open_bucket") && !inherited.equals(Rights.ALL) && !caller.isLink()
                && !caller.limit().isLimited()) {
            grants = BucketGrants.at(connection, space, path, entries, subjects);
            inherited = inherited.or(path.isFolder() ? grants.rightsToFolder() : grants.rights());
        }
        return new Found(space, path, entries, caller.limit().within(path, entries, inherited),
                caller.limit().at(path, entries, inherited.or(own)), grants);
    }

    /** Finds a file or folder that the caller may see. Throws FILE_NOT_FOUND. */
    public static Found require(Connection connection, FilePath path, Caller caller) throws SQLException {
        Found found = find(connection, path, caller);
        if (!found.isVisible()) {
            throw notFound(path);
        }
        return found;
    }

    /**
     * Returns the path of the entry with this number, which is {@code within} or below it. Throws FILE_NOT_FOUND,
     * also if it is in the trash or the caller may not see it.
     */
    public static FilePath pathOf(Connection connection, FilePath within, long id, Caller caller)
            throws SQLException {
        Optional<FilePath> path = Sql.first(connection, PATH, row -> FilePath.parse(within.space(), row.getString(1)),
                within.space(), id).filter(within::contains);
        if (path.isEmpty() || !find(connection, path.get(), caller).isVisible()) {
            throw FILE_NOT_FOUND.because("there is no file or folder with this id");
        }
        return path.get();
    }

    /** Returns the paths of the entries with these numbers in order, except in the trash. Checks no rights. */
    public static List<FilePath> pathsOf(Connection connection, List<Long> ids) throws SQLException {
        return Sql.rows(connection, PATHS, row -> FilePath.parse(row.getString(1), row.getString(2)),
                connection.createArrayOf("bigint", ids.toArray()));
    }

    public static RuntimeException notFound(FilePath path) {
        return FILE_NOT_FOUND.because("there is no " + (path.isFolder() ? "folder" : "file") + " '" + path + "'");
    }
}
