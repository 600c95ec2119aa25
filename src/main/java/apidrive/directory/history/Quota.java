package apidrive.directory.history;

import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Sql;
import apidrive.directory.FilePath;

/**
 * The counters of a space that has a quota. In a private space, the quota counts the size of each current file, and
 * the versions in buckets with versioning. A public space has no history, so all its stored bytes count. The parts of
 * unfinished uploads may take as much again, because they may be about to replace all files. The calling method owns
 * the transaction, and holds the lock of the space.
 */
public final class Quota {
    /** The placeholder selects the entries at which the walk begins; one may be inside another. */
    private static final String BELOW = """
            WITH RECURSIVE below (space, entry, is_folder) AS (
                %s
                 UNION ALL
                SELECT child.* FROM below, LATERAL (
                    SELECT space, entry, version IS NULL FROM directory.entry
                     WHERE space = below.space AND parent = below.entry ORDER BY key OFFSET 0) AS child
                 WHERE is_folder)
            SELECT COALESCE(sum((SELECT size FROM directory.content WHERE content = counted.content LIMIT 1)), 0)
              FROM (SELECT DISTINCT space, entry FROM below) AS once,
                   LATERAL (SELECT content FROM directory.version
                             WHERE space = once.space AND entry = once.entry AND retired_at IS NULL
                            OFFSET 0) AS counted""";
    private static final String OF_ENTRIES = BELOW.formatted("""
            SELECT space, unnest(?::bigint[]), true FROM directory.space
             WHERE space = ? AND quota IS NOT NULL AND account IS NOT NULL""");
    private static final String OF_SPACE = BELOW.formatted("""
            SELECT space, entry, true FROM directory.entry WHERE space = chosen.space AND parent IS NULL AND key = '/'
             UNION ALL
            SELECT space, entry, true FROM directory.trash WHERE space = chosen.space AND ends_at = '%s'"""
            .formatted(History.NO_END));
    /** The peak keeps a lower quota from removing the history that the space has. */
    private static final String SET = """
            UPDATE directory.space AS chosen
               SET quota = ?, peak_until = now() + make_interval(days => history_days),
                   (used, stored, parts, peak) = (
                   SELECT CASE WHEN NOT is_set THEN NULL WHEN account IS NULL THEN contents ELSE (%s) END,
                          CASE WHEN is_set THEN contents END, CASE WHEN is_set THEN second.parts END, contents
                     FROM (SELECT ?::boolean) AS given (is_set),
                          (SELECT COALESCE(sum(size), 0) FROM directory.content
                            WHERE space = chosen.space) AS first (contents),
                          (SELECT COALESCE(sum(size), 0) FROM directory.part
                            WHERE space = chosen.space AND upload IS NOT NULL) AS second (parts))
             WHERE name = ?""".formatted(OF_SPACE);
    private static final String ADD = """
            UPDATE directory.space SET used = used + ?, stored = stored + ?, parts = parts + ?
             WHERE name = ? AND quota IS NOT NULL
            RETURNING used + directory.used_outside(account) > quota, parts > quota""";
    private static final String BEYOND_RESERVE =
            "SELECT FROM directory.space WHERE name = ? AND stored - quota > 2.0 * %s".formatted(History.BUDGET);

    /**
     * What a transaction adds, in bytes; negative if it frees them.
     *
     * @param stored the bytes of contents
     * @param used   the bytes that count against the quota of a private space
     * @param parts  the bytes of the parts of unfinished uploads
     */
    public record Growth(long stored, long used, long parts) {
        public static final Growth NONE = new Growth(0, 0, 0);

        public static Growth ofStored(long bytes) {
            return new Growth(bytes, 0, 0);
        }

        public static Growth ofUsed(long bytes) {
            return new Growth(0, bytes, 0);
        }

        public static Growth ofParts(long bytes) {
            return new Growth(0, 0, bytes);
        }

        public Growth plus(Growth more) {
            return new Growth(stored + more.stored, used + more.used, parts + more.parts);
        }
    }

    private Quota() {
    }

    /** Sets or removes the quota, and counts anew. Needs the exclusive lock. Returns false for an unknown space. */
    public static boolean set(Connection connection, String space, Optional<Long> bytes) throws SQLException {
        return Sql.run(connection, SET, bytes.orElse(null), bytes.isPresent(), space) > 0;
    }

    /** Returns what a file or folder counts outside the trash; 0 unless its space is private and has a quota. */
    public static long usedBy(Connection connection, int space, long entry) throws SQLException {
        return usedBy(connection, space, List.of(entry));
    }

    /** Returns what files and folders count together outside the trash; 0 unless the space has a private quota. */
    public static long usedBy(Connection connection, int space, List<Long> entries) throws SQLException {
        return Sql.first(connection, OF_ENTRIES, row -> row.getLong(1),
                Sql.array(connection, "bigint", entries, entry -> entry), space).orElseThrow();
    }

    /** Adds to the counters. Call this last: it locks the space's row until the commit. Throws QUOTA_EXCEEDED. */
    public static void add(Connection connection, String space, Growth growth) throws SQLException {
        if (growth.equals(Growth.NONE)) {
            return;
        }
        long used = FilePath.isPublic(space) ? growth.stored() : growth.used();
        Sql.each(connection, ADD, row -> {
            if (used > 0 && row.getBoolean(1)) {
                throw exceeded();
            }
            if (growth.stored() > 0 && row.getBoolean(1)) {
                requireReserve(connection, space);  // the files that it replaces may be copies, which free nothing
            }
            if (growth.parts() > 0 && row.getBoolean(2)) {
                throw QUOTA_EXCEEDED.because("the unfinished uploads together are larger than the quota; discard some "
                        + "on the account page, or wait until they have ended");
            }
        }, used, growth.stored(), growth.parts(), space);
    }

    /** Adds what several changes of a private space add, as if those that free bytes had come first. */
    public static void add(Connection connection, String space, List<Growth> changes) throws SQLException {
        Map<Boolean, Growth> sums = changes.stream().collect(Collectors.partitioningBy(growth -> growth.used() > 0,
                Collectors.reducing(Growth.NONE, Growth::plus)));
        if (sums.get(false).used() == 0) {
            add(connection, space, sums.get(false).plus(sums.get(true)));
        } else {
            add(connection, space, sums.get(false));
            add(connection, space, sums.get(true));
        }
    }

    /** Adds to the counters of a private space, also beyond its quota. Call this last, like {@link #add}. */
    public static void addUnchecked(Connection connection, String space, Growth growth) throws SQLException {
        Sql.rows(connection, ADD, row -> row, growth.used(), growth.stored(), growth.parts(), space);
    }

    /**
     * Throws QUOTA_EXCEEDED if files and history together exceed the quota and twice the budget of the history. An
     * owner could otherwise delete, upload and rewind without end, or move files in while a rewind keeps the history.
     */
    public static void requireReserve(Connection connection, String space) throws SQLException {
        if (Sql.exists(connection, BEYOND_RESERVE, space)) {
            throw QUOTA_EXCEEDED.because("files and their history together would be far larger than the quota; "
                    + "delete files, or ask an administrator for more space");
        }
    }

    /** The error for a file that does not fit into the quota. */
    public static ProblemException exceeded() {
        return QUOTA_EXCEEDED.because("this does not fit into the quota, which also counts public data and the "
                + "versions in S3 buckets; delete files, or ask an administrator for more space");
    }
}
