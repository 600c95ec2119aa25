package apidrive.directory.origin;

import static apidrive.directory.origin.WideningSql.IS_COUNTED;
import static apidrive.directory.origin.WideningSql.SAVED;
import static apidrive.directory.origin.WideningSql.WIDENED;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.right.Caller;
import com.google.common.collect.Iterables;

/**
 * The rights with which a recipient moves something in another account's space. Their <i>givers</i> are the accounts
 * that shared with the recipient, or added it to a group that has received a share. For use in one transaction.
 */
record ReceivedRights(Connection connection, int space, Caller mover, List<Grant> grants) {
    /** The lock keeps an intruder from deleting a share, and so its origins, while its recipient uses it. */
    private static final String GRANTS = """
            SELECT id, entry, may_add, may_change, may_delete, subject
              FROM directory.right AS granted LEFT JOIN directory.share USING (space, entry, subject)
             WHERE space = ? AND entry = ANY (?::bigint[] || ?::bigint[]) AND subject = ANY (?)
               AND (may_add OR may_change OR may_delete OR may_read) AND (ends_at IS NULL OR ends_at > now())
               FOR KEY SHARE OF granted""";
    private static final String IS_SUSPENDED = "SELECT FROM directory.origin WHERE target = ANY (?) AND needs_review";
    /**
     * The origins of a recipient's shares, and of its roles in the groups that have received them, with each widened
     * share that lacks their account. A manager needs one for each group, because suspending its role there finds them
     * by {@code first_space}.
     */
    private static final String MISSING = """
            FROM (SELECT DISTINCT ON (account, source)
                         *, CASE kind WHEN 'role' THEN space ELSE first_space END AS source
                    FROM directory.origin
                   WHERE target = ANY (?::uuid[] || ?::uuid) AND account IS NOT NULL AND %s
                     AND (kind = 'share' AND space = ? OR kind IN ('role', 'member')
                          AND ?::text[] @> ARRAY(SELECT 'account ' || account FROM directory.space
                                                  WHERE space = origin.space)))
                 AS giver, (%s) AS widened
            WHERE NOT EXISTS (SELECT FROM (SELECT * FROM directory.origin WHERE target = id OFFSET 0) AS same
                               WHERE same.account = giver.account AND (source IS NULL OR same.first_space = source))"""
            .formatted(IS_COUNTED, WIDENED);
    private static final String LOCK_GIVERS = """
            SELECT FROM directory.account WHERE account = ANY (ARRAY(SELECT DISTINCT giver.account %s))
             ORDER BY account FOR NO KEY UPDATE""".formatted(MISSING);
    private static final String INHERIT = """
            INSERT INTO directory.origin (kind, target, space, account, actor, client, needs_review, credential,
                                          credential_kind, credential_name, first_space, saved)
            SELECT 'share', id, widened.space, account, actor, client, false, credential, credential_kind,
                   credential_name, source, %s
            %s""".formatted(SAVED.formatted("id"), MISSING);

    /** A row of {@code right}; {@code share} is null if no share has given it. */
    record Grant(UUID share, long entry, boolean mayAdd, boolean mayChange, boolean mayDelete,
            String subject) {
        static Grant of(ResultSet row) throws SQLException {
            return new Grant(row.getObject(1, UUID.class), row.getLong(2), row.getBoolean(3), row.getBoolean(4),
                    row.getBoolean(5), row.getString(6));
        }
    }

    /** Reads the mover's rights on the entries of the new and the old path, and keeps them from being deleted. */
    static ReceivedRights lock(Connection connection, int space, Caller mover, Array path, Array before)
            throws SQLException {
        List<Grant> grants = Sql.rows(connection, GRANTS, Grant::of, space, path, before,
                mover.withoutLimit().subjects(connection));
        return new ReceivedRights(connection, space, mover, grants);
    }

    /** Whether a right on this very entry lets the mover overwrite or delete what is in it. */
    boolean mayDestroy(long entry) {
        return grants.stream().anyMatch(grant -> grant.entry() == entry && (grant.mayChange() || grant.mayDelete()));
    }

    /** Locks the givers that are not yet origins of all widened shares, and returns whether there are any. */
    boolean lockMissingGivers(Array reached, Array before) throws SQLException {
        return Sql.exists(connection, LOCK_GIVERS, valuesOfMissing(reached, before));
    }

    /** Makes the locked givers origins of the widened shares, and returns the number of new rows. */
    int addMissingGivers(Array reached, Array before) throws SQLException {
        return Sql.run(connection, INHERIT, valuesOfMissing(reached, before));
    }

    /** Whether the mover has a right at the new place, and at the old one if that is in this space. */
    boolean allowMove(List<Long> path, List<Long> before) {
        return grants.stream().anyMatch(grant -> (grant.mayAdd() || grant.mayChange()) && path.contains(grant.entry()))
                && (before.isEmpty() || grants.stream().filter(Grant::mayChange).map(Grant::entry)
                        .anyMatch(entry -> entry.equals(Iterables.getLast(path)) || before.contains(entry)));
    }

    /** Whether no share has been suspended since {@link #lock}, and the mover has left no group that has one. */
    boolean areStillValid() throws SQLException {
        return !Sql.exists(connection, IS_SUSPENDED, shares()) && mover.withoutLimit().subjectList(connection)
                .containsAll(grants.stream().map(Grant::subject).toList());
    }

    private Object[] valuesOfMissing(Array reached, Array before) throws SQLException {
        return new Object[] {shares(), mover.account().orElse(null), space,
                Sql.array(connection, "text", grants, Grant::subject), space, reached, before};
    }

    private Array shares() throws SQLException {
        return Sql.array(connection, "uuid", grants, Grant::share);
    }
}
