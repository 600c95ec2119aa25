package apidrive.directory.files.history;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Roles;

/** The rules of the history, and the statements that measure it. The calling method owns the transaction. */
public final class History {
    /** The end of an item of the trash that an S3 delete marker hides. Such an item is not history. */
    public static final Instant NO_END = Instant.parse("9999-01-01T00:00:00Z");
    /** The smallest budget of a space without a quota, in bytes. */
    static final long MIN_BUDGET = 1_000_000_000;
    /** The budget in bytes, as an expression on a row of {@code space}. */
    public static final String BUDGET = """
            CASE WHEN quota IS NULL THEN GREATEST(%1$d, CASE WHEN peak_until > %2$s THEN 2 * peak END)
                 ELSE GREATEST(quota, CASE WHEN peak_until > %2$s THEN peak END) END"""
            .formatted(MIN_BUDGET, "(SELECT directory.guarded(now()))");
    /**
     * The bytes of the history by the ledger, as an expression on a row of {@code space}. It is exact unless files
     * have been copied, or copies deleted, since the last count. It includes expired bytes until they are deleted.
     */
    static final String ESTIMATE = """
            (SELECT GREATEST(0, stored_bytes + LEAST(0, COALESCE(copied, 0) - current_bytes))
               FROM directory.balance('space ' || space.space),
                    (SELECT max(copied_bytes) FROM directory.space_history WHERE space = space.space)
                    AS last (copied))""";
    /** Takes the number of a space. The first steps of a rewind add to the history that its later ones need. */
    static final String IS_REWINDING = "((SELECT done < steps FROM directory.rewind WHERE space = %s) IS TRUE)";
    /** Saved, because removing history also removes the evidence for the peak. */
    private static final String SAVE_PEAK = """
            WITH new AS (
                SELECT space, ?::bigint AS size,
                       COALESCE(?::timestamptz, directory.guarded(?)) + make_interval(days => history_days) AS until
                  FROM directory.space WHERE space = ?)
            UPDATE directory.space SET peak = new.size, peak_until = new.until FROM new
             WHERE space.space = new.space AND quota IS NULL
               AND (peak IS NULL OR peak_until <= directory.guarded(now())
                    OR (peak, peak_until) < (new.size, new.until))""";
    private static final String SIZE = """
            SELECT %s, GREATEST(%s, CASE WHEN quota IS NULL THEN 2 * ?::bigint END)
              FROM directory.space WHERE space = ? AND NOT %s"""
            .formatted(ESTIMATE, BUDGET, IS_REWINDING.formatted("space.space"));
    private static final String MARK_PARTIAL = """
            WITH ended AS (DELETE FROM directory.right WHERE space = ? AND entry = ?)
            UPDATE directory.trash SET is_partial = true WHERE space = ? AND entry = ? AND NOT is_partial""";

    /** The bytes of a space's history, and its budget. */
    record Size(long bytes, long budget) {
    }

    /** A version of the history. The last two are null unless it is in the trash. */
    record Version(long entry, int number, UUID content, Long item, Instant deletedAt) {
    }

    private History() {
    }

    /**
     * Whether the caller may remove history early: the owner or a manager of the group, signed in with the account
     * itself, or an administrator in the spaces of others. So an app password or token destroys nothing of its owner.
     * True in a public space, which has no history.
     */
    public static boolean mayRemove(Connection connection, String space, Caller caller) throws SQLException {
        return FilePath.isPublic(space)
                || mayRemove(space, caller, Roles.has(connection, space, caller, GroupRole.MANAGER));
    }

    /** Whether the caller may remove history early, given whether it is the owner or a manager. */
    public static boolean mayRemove(String space, Caller caller, boolean isManager) {
        return FilePath.isPublic(space) || (isManager ? caller.credential().isEmpty() : caller.isAdministrator());
    }

    /** Throws FORBIDDEN unless the caller {@linkplain #mayRemove may remove history}. */
    public static void requireRemover(Connection connection, String space, Caller caller) throws SQLException {
        if (!mayRemove(connection, space, caller)) {
            throw Roles.refusal(GroupRole.MANAGER, "delete versions and the trash for good, after signing in with "
                    + "their password; a share, token, app password or key is not enough");
        }
    }

    /**
     * Records that a file in an item of the trash has lost its last version. The one before may be a draft from before
     * a share, so the file's shares end, and recipients can no longer restore the item.
     */
    public static void markPartial(Connection connection, int space, long item, long file) throws SQLException {
        Sql.run(connection, MARK_PARTIAL, space, file, space, item);
    }

    /**
     * Returns the {@link #ESTIMATE} and the budget; empty if the space has been deleted, or is being rewound. The
     * {@code peak} of a count, in bytes, holds for the cut after it, even if the saved peak has ended meanwhile.
     */
    static Optional<Size> estimate(Connection connection, int space, long peak) throws SQLException {
        return Sql.first(connection, SIZE, row -> new Size(row.getLong(1), row.getLong(2)), peak, space);
    }

    /** Raises the budget of a space without a quota, if this peak allows more. */
    static void savePeak(Connection connection, int space, SizeOverTime.Peak peak, Instant now) throws SQLException {
        if (2 * peak.bytes() > MIN_BUDGET) {
            Sql.run(connection, SAVE_PEAK, peak.bytes(), peak.until().orElse(null), now, space);
        }
    }
}
