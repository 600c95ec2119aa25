package apidrive.directory;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import apidrive.directory.right.BucketAction;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;
import apidrive.directory.right.Rights;
import apidrive.directory.right.Subjects;

/** Finds the entries of a path, and the caller's rights to them. Each read and each change of a file begins here. */
public final class PathLookup {
    private static final String FIND = """
            WITH RECURSIVE found AS (
                SELECT space, entry, 0 AS depth
                  FROM directory.space JOIN directory.entry USING (space)
                 WHERE space.name = ? AND parent IS NULL AND key = '/'
                 UNION ALL
                SELECT space, child.entry, depth + 1
                  FROM found, LATERAL (SELECT entry FROM directory.entry
                                        WHERE space = found.space AND parent = found.entry
                                          AND key = (?::text[])[depth + 1] OFFSET 0) AS child)
            SELECT found.space, found.entry, depth, is_recursive, may_see, may_read, may_add, may_change, may_delete,
                   subject = 'bucket'
              FROM found LEFT JOIN directory.right AS granted
                                ON granted.space = found.space AND granted.entry = found.entry AND subject = ANY (?)
               AND (ends_at IS NULL OR ends_at > now())
             ORDER BY depth""";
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
            return entries.get(entries.size() - 1);
        }
    }

    /** A row of {@link #FIND}: an entry of the path, and one right that the caller has to it, if any. */
    private record Step(int space, long entry, int depth, boolean isRecursive, Rights granted, boolean isOpenBucket) {
    }

    private PathLookup() {
    }

    /** Resolves a path as far as it exists. An unknown space looks like one in which the caller has no rights. */
    public static Found find(Connection connection, FilePath path, Caller caller) throws SQLException {
        List<String> subjects = caller.withoutLimit().subjectList(connection);
        List<Step> steps = Sql.rows(connection, FIND,
                row -> new Step(row.getInt(1), row.getLong(2), row.getInt(3), row.getBoolean(4), Rights.of(row),
                        row.getBoolean(10)),
                path.space(), connection.createArrayOf("text", path.keys().toArray()), connection.createArrayOf("text",
                        Stream.concat(subjects.stream(), Stream.of(Subjects.BUCKET)).toArray()));
        if (steps.isEmpty()) {
            return new Found(0, path, List.of(0L), Rights.NONE, Rights.NONE, BucketGrants.NONE);
        }
        int last = steps.get(steps.size() - 1).depth();
        Rights inherited = caller.isStillAdministrator(subjects) ? Rights.ALL : Rights.NONE;
        Rights own = Rights.NONE;
        for (Step step : steps) {
            if (step.isOpenBucket() || caller.isGuest()) {
                continue;
            }
            if (step.isRecursive()) {
                inherited = inherited.or(step.granted());
            } else if (step.depth() == last) {
                own = own.or(step.granted());
            }
        }
        List<Long> entries = steps.stream().map(Step::entry).distinct().toList();
        int space = steps.get(0).space();
        BucketGrants grants = BucketGrants.NONE;
        if (!inherited.equals(Rights.ALL) && !caller.isLink() && !caller.limit().isLimited()
                && steps.stream().anyMatch(Step::isOpenBucket)) {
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
    static FilePath pathOf(Connection connection, FilePath within, long id, Caller caller) throws SQLException {
        Optional<FilePath> path = Sql.first(connection, PATH, row -> FilePath.parse(within.space(), row.getString(1)),
                within.space(), id).filter(within::contains);
        if (path.isEmpty() || !find(connection, path.get(), caller).isVisible()) {
            throw FILE_NOT_FOUND.because("there is no file or folder with this id");
        }
        return path.get();
    }

    public static RuntimeException notFound(FilePath path) {
        return FILE_NOT_FOUND.because("there is no " + (path.isFolder() ? "folder" : "file") + " '" + path + "'");
    }
}
