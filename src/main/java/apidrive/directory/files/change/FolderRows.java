package apidrive.directory.files.change;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

import apidrive.common.name.FileName;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;

/** Checks folders with everything in them. The calling method owns the transaction. */
public final class FolderRows {
    /**
     * The statistics may not know a space yet. A join would then compare each entry with each other one, so these
     * statements look up each row by itself, in an order that only the right index has.
     */
    private static final String BELOW = """
            WITH RECURSIVE below AS (
                SELECT entry, parent, key, version, is_explicit FROM directory.entry WHERE space = ? AND entry = ?
                 UNION ALL
                SELECT child.*
                  FROM below, LATERAL (SELECT entry, parent, key, version, is_explicit FROM directory.entry
                                        WHERE space = ? AND parent = below.entry ORDER BY key OFFSET 0) AS child
                 WHERE below.version IS NULL)""";
    private static final String NOT_OWNED = BELOW + """

            SELECT count(*) FROM (
                SELECT FROM below
                 WHERE NOT EXISTS (
                       SELECT FROM directory.right_in_force AS granted
                        WHERE granted.space = ? AND granted.entry = below.entry AND subject = ANY (?) AND may_delete)
                 LIMIT 1) AS not_owned""";
    /**
     * Finds an entry below a folder whose path would have too many names (true) or bytes (false). It visits only
     * folders, and reads the files of those that are so close to a limit that one name could exceed it.
     */
    private static final String BEYOND_LIMITS = """
            WITH RECURSIVE folder (space, entry, names, bytes) AS (
                SELECT ?::integer, ?::bigint, ?::integer, ?::integer
                 UNION ALL
                SELECT space, child.entry, names + 1, bytes + octet_length(key)
                  FROM folder, LATERAL (SELECT entry, key FROM directory.entry
                                         WHERE space = folder.space AND parent = folder.entry AND right(key, 1) = '/'
                                        OFFSET 0) AS child)
            SELECT names >= %1$s
              FROM folder, LATERAL (SELECT FROM directory.entry
                                     WHERE space = folder.space AND parent = folder.entry
                                       AND (names >= %1$s
                                            OR key <> '' AND bytes + octet_length(rtrim(key, '/')) > %2$s)
                                     LIMIT 1) AS beyond
             WHERE names >= %1$s OR bytes + %3$s > %2$s
             LIMIT 1""".formatted(FilePath.MAX_NAMES, FilePath.MAX_BYTES, FileName.MAX_BYTES);

    private FolderRows() {
    }

    /** Throws FORBIDDEN if the caller may not delete the folder and everything in it. */
    public static void requireRights(Connection connection, ChangeTarget folder, Caller caller) throws SQLException {
        if (!folder.locked().found().inherited().has(Right.DELETE)
                && queryLong(connection, NOT_OWNED, folder.space(), folder.entry(),
                folder.space(), folder.space(), caller.withoutLimit().subjects(connection)) != 0) {
            throw FORBIDDEN.because("the folder contains files or folders that are not yours, to which you do not "
                    + "have the right 'delete'").withReason("files-of-others");
        }
    }

    /**
     * Throws MALFORMED if moving or copying a folder to {@code to} would give something in it a path with too many
     * names or bytes. Reads nothing unless the folder's own path gets longer.
     */
    public static void requirePathsFit(Connection connection, int space, long entry, FilePath from, FilePath to)
            throws SQLException {
        if (to.keys().size() > from.keys().size() || bytes(to) > bytes(from)) {
            requirePathsFit(connection, space, entry, to);
        }
    }

    /** Throws MALFORMED if something in an entry would have a path with too many names or bytes at {@code to}. */
    public static void requirePathsFit(Connection connection, int space, long entry, FilePath to) throws SQLException {
        if (!to.isFolder()) {
            return;
        }
        Optional<Boolean> isTooDeep = Sql.first(connection, BEYOND_LIMITS, row -> row.getBoolean(1), space, entry,
                to.keys().size(), bytes(to));
        if (isTooDeep.isPresent()) {
            throw isTooDeep.get() ? MALFORMED.because("something in the folder would have a path of more than "
                    + FilePath.MAX_NAMES + " names")
                    : FilePath.tooLong("the path of something in the folder would be too long", to.keys());
        }
    }

    /** Returns the length of a path in UTF-8. */
    public static int bytes(FilePath path) {
        return path.toString().getBytes(StandardCharsets.UTF_8).length;
    }

    private static long queryLong(Connection connection, String sql, Object... values) throws SQLException {
        return Sql.first(connection, sql, row -> row.getLong(1), values).orElseThrow();
    }
}
