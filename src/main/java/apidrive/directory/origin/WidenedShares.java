package apidrive.directory.origin;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.account.Audit;

/**
 * A folder that is moved into a shared one is shared too, with all files that it gets later. So in its own space or
 * a group's, the mover becomes a further origin of a colleague's share, and a reset of the mover suspends it.
 */
public final class WidenedShares {
    /** The condition that a row of {@code origin} counts towards the limits of its share. All members may widen it. */
    public static final String IS_COUNTED = "saved -> 'IsWidened' IS NULL";

    /**
     * The policy of a bucket may open only some paths, so a move within the bucket counts. A mere recipient gets no
     * origin: by resetting itself, it could suspend the group's shares.
     */
    private static final String OF_COLLEAGUES = """
            SELECT id FROM directory.share JOIN directory.space USING (space)
              JOIN directory.account AS team USING (account), directory.account AS me
             WHERE space = ? AND entry = ANY (?) AND (entry <> ALL (?) OR subject = 'bucket')
               AND me.account = ? AND creator IS NOT NULL
               AND (team.account = me.account OR team.is_group AND me.is_administrator OR team.account IN (
                    SELECT group_id FROM directory.membership WHERE member = me.account AND role <> 'viewer'))
               AND NOT EXISTS (SELECT FROM (SELECT * FROM directory.origin WHERE target = share.id OFFSET 0) AS own
                                WHERE own.account = me.account)""";
    /** All writers of the space wait meanwhile, and the mover can keep its own account locked. */
    private static final String LIMIT_WAIT = "SELECT " + TimeLimit.lockWaitsAtMost(Duration.ofSeconds(2));
    private static final String LOCK = OF_COLLEAGUES + " ORDER BY id FOR NO KEY UPDATE OF share";
    /** Each origin of a suspended share must have its rights, because any of them can be the last to be kept. */
    private static final String MARK = """
            UPDATE directory.origin SET saved = jsonb_strip_nulls(jsonb_build_object('IsWidened', true, 'Rights', (
                   SELECT saved -> 'Rights' FROM directory.origin AS other
                    WHERE other.target = origin.target AND needs_review LIMIT 1)))
             WHERE target = ANY (?) AND account = ?""";

    private WidenedShares() {
    }

    /**
     * Records that a folder has arrived below other folders. Call it last: it may lock the mover's account. Throws
     * like {@link Origins#record}.
     *
     * @param above  the entries that are above the folder now
     * @param before those that were above it before
     * @return the number of new rows
     */
    public static int record(Connection connection, int space, List<Long> above, List<Long> before, Audit.Actor mover)
            throws SQLException {
        if (mover.account().isEmpty()) {
            return 0;
        }
        UUID account = mover.account().get();
        Object[] values = {space, Sql.array(connection, "bigint", above, entry -> entry),
                Sql.array(connection, "bigint", before, entry -> entry), account};
        if (Sql.first(connection, OF_COLLEAGUES, row -> true, values).isEmpty()) {
            return 0;
        }
        Sql.run(connection, LIMIT_WAIT);
        Origins.lockAccount(connection, mover);
        List<UUID> shares = Sql.rows(connection, LOCK, row -> row.getObject(1, UUID.class), values);
        Origins.addToShares(connection, space, shares, mover);
        Sql.run(connection, MARK, Sql.array(connection, "uuid", shares, id -> id), account);
        return shares.size();
    }
}
