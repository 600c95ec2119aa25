package apidrive.directory.files.quota;

import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.object.owner.OwnerUsage;

/**
 * Counts the current bytes of spaces, and checks their limits. In a private space, those are the bytes of each current
 * file, and of the versions in buckets with versioning. In a public space, all stored bytes are current. The calling
 * method owns the transaction.
 */
public final class Ledger {
    private static final int FOLD_BATCH = 20_000;  // differences in a transaction: a fraction of a second

    /** One of the given entries may be inside another. */
    private static final String CURRENT_BELOW = """
            WITH RECURSIVE below (space, entry, is_folder) AS (
                SELECT space, unnest(?::bigint[]), true FROM directory.space WHERE space = ? AND account IS NOT NULL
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
    private static final String ADD = """
            INSERT INTO directory.ledger_difference (payer, current_bytes)
            SELECT 'space ' || space, bytes FROM directory.space, (SELECT ?::bigint) AS given (bytes)
             WHERE name = ? AND account IS NOT NULL AND bytes <> 0""";
    private static final String ADD_AND_LOCK = """
            WITH added AS (%s)
            SELECT quota IS NOT NULL,
                   (SELECT files FROM directory.ledger WHERE payer = 'space ' || space)
                       >= (SELECT max_files FROM directory.policy LIMIT 1),
                   CASE WHEN quota IS NOT NULL THEN %s END
              FROM directory.space WHERE name = ?"""
            .formatted(ADD, OwnerUsage.LOCK.formatted("COALESCE('account ' || account, name)"));
    private static final String EXCESS = """
            SELECT CASE WHEN ? OR growth.current_bytes > 0 THEN directory.used_bytes(space, account) > quota END,
                   CASE WHEN growth.unfinished_bytes > 0
                        THEN (directory.balance(growth.payer)).unfinished_bytes > quota END,
                   growth.files > 0
              FROM directory.space, directory.growth('space ' || space) AS growth WHERE name = ?""";
    private static final String CLEAR = """
            INSERT INTO directory.ledger_difference (payer, current_bytes)
            SELECT payer, -current_bytes FROM directory.balance('space ' || ?)""";
    private static final String FOLD = """
            WITH taken AS (
                DELETE FROM directory.ledger_difference
                 WHERE ctid = ANY (ARRAY(SELECT ctid FROM directory.ledger_difference ORDER BY payer LIMIT ?))
                RETURNING *),
            details AS (
                INSERT INTO directory.ledger_detail AS old (payer, category, size_bits, bytes, units)
                SELECT payer, category, size_bits, sum(bytes), sum(units) FROM taken WHERE category IS NOT NULL
                 GROUP BY 1, 2, 3 ORDER BY 1, 2, 3
                    ON CONFLICT (payer, category, size_bits) DO UPDATE
                   SET bytes = old.bytes + excluded.bytes, units = old.units + excluded.units)
            INSERT INTO directory.ledger AS old
                   (payer, current_bytes, stored_bytes, unfinished_bytes, deleted_bytes, files)
            SELECT payer, sum(current_bytes), sum(stored_bytes), sum(unfinished_bytes), sum(deleted_bytes), sum(files)
              FROM taken GROUP BY payer ORDER BY payer
                ON CONFLICT (payer) DO UPDATE
               SET current_bytes = old.current_bytes + excluded.current_bytes,
                   stored_bytes = old.stored_bytes + excluded.stored_bytes,
                   unfinished_bytes = old.unfinished_bytes + excluded.unfinished_bytes,
                   deleted_bytes = old.deleted_bytes + excluded.deleted_bytes, files = old.files + excluded.files
            RETURNING payer, (current_bytes, stored_bytes, unfinished_bytes, deleted_bytes, files) = (0, 0, 0, 0, 0),
                      (SELECT count(*) FROM taken)""";
    private static final String DELETE = """
            WITH given (payers) AS (SELECT ?::text[]),
            details AS (
                DELETE FROM directory.ledger_detail USING given WHERE payer = ANY (payers) AND (bytes, units) = (0, 0))
            DELETE FROM directory.ledger USING given WHERE payer = ANY (payers)""";
    private static final String RECOUNT = """
            TRUNCATE directory.ledger, directory.ledger_detail, directory.ledger_difference;
            INSERT INTO directory.ledger_detail SELECT * FROM directory.recount_details();
            INSERT INTO directory.ledger (payer, current_bytes, stored_bytes, unfinished_bytes, deleted_bytes, files)
            SELECT * FROM directory.recount()""";

    private record Limits(boolean hasQuota, boolean hasMaxFiles) {
    }

    private record Folded(String payer, boolean isEmpty, long batchSize) {
    }

    private Ledger() {
    }

    /** Returns the bytes that a file or folder counts while it is outside the trash; 0 in a public space. */
    public static long usedBy(Connection connection, int space, long entry) throws SQLException {
        return usedBy(connection, space, List.of(entry));
    }

    /** Returns the bytes that files and folders count together while outside the trash; 0 in a public space. */
    public static long usedBy(Connection connection, int space, List<Long> entries) throws SQLException {
        return Sql.first(connection, CURRENT_BELOW, row -> row.getLong(1),
                Sql.array(connection, "bigint", entries, entry -> entry), space).orElseThrow();
    }

    /** Adds to the current bytes of a private space, whatever its limits; {@code bytes} may be negative. */
    public static void add(Connection connection, String space, long bytes) throws SQLException {
        if (bytes != 0) {
            Sql.run(connection, ADD, bytes, space);
        }
    }

    /**
     * Adds the current bytes of each change of a transaction, as if those that free bytes had come first. Throws
     * QUOTA_EXCEEDED if the transaction has added to something that is over its limit. Call this last: under a quota,
     * other writers wait from here until the commit.
     */
    public static void charge(Connection connection, String space, List<Long> changes) throws SQLException {
        Limits limits = Sql.first(connection, ADD_AND_LOCK, row -> new Limits(row.getBoolean(1), row.getBoolean(2)),
                changes.stream().mapToLong(Long::longValue).sum(), space, space).orElse(new Limits(false, false));
        if (!limits.hasQuota() && !limits.hasMaxFiles()) {
            return;
        }
        // A second statement, because the first does not see what was committed while it waited for the lock.
        Sql.each(connection, EXCESS, row -> {
            if (row.getBoolean(1)) {
                throw overQuota();
            }
            if (row.getBoolean(2)) {
                throw QUOTA_EXCEEDED.because("the unfinished uploads together are larger than the quota; discard some "
                        + "on the account page, or wait until they have ended").withReason("unfinished-uploads");
            }
            if (row.getBoolean(3) && limits.hasMaxFiles()) {
                throw QUOTA_EXCEEDED.because("the space has as many files, folders and versions as the drive allows; "
                        + "delete some and empty the trash, or ask an administrator to raise the limit")
                        .withReason("too-many-files");
            }
        }, limits.hasQuota() && !FilePath.isPublic(space) && changes.stream().anyMatch(bytes -> bytes > 0), space);
    }

    /** Notes that a private space has no current files any more. Needs the exclusive lock of the space. */
    public static void clear(Connection connection, int space) throws SQLException {
        Sql.run(connection, CLEAR, space);
    }

    /** Adds a batch of differences to the rows of their payers; returns whether more may be waiting. */
    public static boolean fold(Connection connection) throws SQLException {
        List<Folded> folded = Sql.rows(connection, FOLD,
                row -> new Folded(row.getString(1), row.getBoolean(2), row.getLong(3)), FOLD_BATCH);
        List<Folded> empty = folded.stream().filter(Folded::isEmpty).toList();
        if (!empty.isEmpty()) {
            Sql.run(connection, DELETE, Sql.array(connection, "text", empty, Folded::payer));
        }
        return folded.stream().anyMatch(row -> row.batchSize() == FOLD_BATCH);
    }

    /** Counts everything anew, after a dump was loaded. Reads all files, and needs the owner role. */
    public static void recount(Connection connection) throws SQLException {
        Sql.run(connection, RECOUNT);
    }

    /** The error for a file that does not fit into the quota. */
    public static ProblemException overQuota() {
        return QUOTA_EXCEEDED.because("this does not fit into the quota, which also counts public data and the "
                + "versions in S3 buckets; delete files, or ask an administrator for more space");
    }
}
