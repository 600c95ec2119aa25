package apidrive.directory.origin;

import static apidrive.directory.origin.Suspension.END_SESSIONS;
import static apidrive.directory.origin.Suspension.HAND_OVER;
import static apidrive.directory.origin.Suspension.IS_LOST;
import static apidrive.directory.origin.Suspension.MARK;
import static apidrive.directory.origin.Suspension.MARK_UNMANAGED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.account.Audit;
import apidrive.directory.share.Shares;

/**
 * Acts on what an account has set up with rights that it has lost. The calling method owns the transaction.
 *
 * <p>What outlives the account in a group gets further origins, those of its heirs: the account that took its rights
 * there away, the accounts that gave them, and the account's sponsors, which could make it an administrator. Otherwise
 * an intruder could hide a link or a member from the reset, by setting it up with a second account and removing that
 * one. An administrator's reset shows members, and suspends none.
 */
public final class LostRights {
    /** The shares and the members of a group outlive the account that set them up, as do those that it widened. */
    private static final String OUTLIVES = """
            (origin.kind = 'role' OR origin.saved -> 'IsWidened' IS NOT NULL OR EXISTS (
                SELECT FROM directory.share JOIN directory.space USING (space) JOIN directory.account USING (account)
                 WHERE %s AND is_group AND creator IS NOT NULL))
            """.formatted(Origins.IS_OF_SHARE);
    private static final String MARK_LOST = MARK.formatted(IS_LOST + "AND NOT " + OUTLIVES);
    /** A member that leaves is no longer in the review, so what it has set up takes its place there. */
    private static final String MARK_UNREVIEWED = MARK.formatted("""
            NOT %s AND EXISTS (
                SELECT FROM directory.origin AS given
                 WHERE given.kind = 'member' AND given.needs_review AND given.person = me.account
                   AND given.space IN (origin.space, origin.first_space))""".formatted(Origins.MANAGES));
    private static final String IS_DISABLED = "SELECT FROM directory.account WHERE account = ? AND is_disabled";
    /** A company must not lose its sign-in because an administrator leaves. It is shown, and keeps its sponsors. */
    private static final String RELEASE_PROVIDERS = """
            UPDATE directory.origin SET needs_review = true, account = NULL FROM directory.account AS me
             WHERE me.account = origin.account AND me.account = ? AND kind = 'provider' AND NOT
            """ + Origins.MANAGES;
    private static final String END_LOST_SESSIONS = END_SESSIONS
            + " AND (SELECT is_disabled OR NOT is_administrator FROM directory.account WHERE account = creator)";
    /** An account that has only widened a share does not answer for its recipient, so that row replaces no other. */
    private static final String COVERS =
            "(same.saved -> 'IsWidened' IS NULL OR origin.saved -> 'IsWidened' IS NOT NULL)";
    /** Whether a thing is or was in the space of the lost role; a parameter of NULL stands for all spaces. */
    private static final String IS_IN_SPACE =
            "COALESCE(?::integer, origin.space) IN (origin.space, origin.first_space)";
    /** With stale statistics, the planner would otherwise compare each origin with all of its space or account. */
    private static final String OF_SAME_THING =
            "(SELECT * FROM directory.origin AS other WHERE other.target = origin.target OFFSET 0)";
    private static final String INHERIT = """
            INSERT INTO directory.origin (kind, target, space, account, credential, actor, client, needs_review,
                                          credential_kind, credential_name, created_at, saved, first_space)
            SELECT DISTINCT ON (new_kind, target, space, heir.account, first_space)
                   new_kind, target, space, heir.account, heir.credential, actor, client, false, credential_kind,
                   credential_name, origin.created_at, saved, first_space
              FROM directory.origin JOIN directory.account AS me USING (account), LATERAL (
                   SELECT ?::uuid, ?::uuid, ? WHERE origin.space = COALESCE(?::integer, origin.space)
                    UNION ALL
                   SELECT account, credential, given.kind = 'member' FROM directory.origin AS given
                    WHERE given.kind IN ('role', 'member') AND given.person = me.account
                      AND given.space IN (origin.space, origin.first_space)
                    UNION ALL
                   SELECT account, NULL, true FROM directory.account
                    WHERE name = ANY (me.sponsors))
                   AS heir (account, credential, administers),
                   LATERAL (SELECT CASE WHEN kind = 'role' AND administers THEN 'member' ELSE kind END)
                   AS inherited (new_kind)
             WHERE me.account = ? AND NOT needs_review AND heir.account <> target
               AND %s AND %s AND NOT %s AND NOT EXISTS (
                   SELECT FROM %s AS same
                    WHERE (same.kind, same.space, same.account) = (new_kind, origin.space, heir.account)
                      AND (origin.first_space IS NULL OR same.first_space = origin.first_space) AND %s)
             ORDER BY new_kind, target, space, heir.account, first_space, saved -> 'IsWidened' NULLS FIRST"""
            .formatted(IS_IN_SPACE, OUTLIVES, Origins.MANAGES, OF_SAME_THING, COVERS);
    /**
     * A running reset of an heir sees no origin that it is just inheriting. This lock makes it wait, or waits for it.
     * It comes after the slow statements, because the heirs can set nothing up until the commit.
     */
    private static final String LOCK_HEIRS = """
            SELECT FROM directory.account WHERE account = ANY (ARRAY(
                   SELECT account FROM directory.origin WHERE kind IN ('role', 'member') AND person = ?))
             ORDER BY account FOR NO KEY UPDATE""";
    /** No quota may refuse a removal. So a thing with 40 origins and heirs is suspended instead. */
    private static final String MARK_CROWDED = MARK.formatted("""
            %s AND %s AND NOT %s AND 40 <= (
                SELECT count(*) FROM (
                    SELECT FROM directory.origin AS other
                     WHERE other.space IN (origin.space, origin.first_space)
                       AND other.target IN (origin.target, me.account) AND %s
                     LIMIT 40) AS first) + ?"""
            .formatted(IS_IN_SPACE, OUTLIVES, Origins.MANAGES, WideningSql.IS_COUNTED));
    private static final String COUNT_SPONSORS = """
            SELECT count(*) FROM directory.account
             WHERE name IN (SELECT unnest(sponsors) FROM directory.account WHERE account = ?)""";
    /** Each thing gets a row for each heir, and three more are written for it. */
    private static final String ROWS_OF_LOST_ROLE = """
            SELECT (SELECT count(*) FROM directory.origin
                     WHERE account = me.account AND team.space IN (space, first_space))
                   * (3 + cardinality(sponsors) + (SELECT count(*) FROM directory.origin
                                                    WHERE person = me.account AND space = team.space))
              FROM directory.account AS me, directory.space AS team WHERE me.account = ? AND team.account = ?""";
    /** The heirs are the accounts that added the creator of a share, also through other managers. */
    private static final String INHERIT_MOVED = """
            WITH RECURSIVE heir (number, space, account) AS (
                SELECT number, first_space, account FROM directory.origin
                 WHERE first_space = (SELECT space FROM directory.space WHERE account = ?) AND NOT needs_review
                 UNION
                SELECT heir.number, heir.space, given.account FROM heir JOIN directory.origin AS given
                    ON given.person = heir.account AND given.space = heir.space AND kind IN ('role', 'member'))
            INSERT INTO directory.origin (kind, target, space, account, actor, client, needs_review, credential_kind,
                                          credential_name, created_at, saved)
            SELECT DISTINCT ON (target, heir.account)
                   kind, target, origin.space, heir.account, actor, client, false, credential_kind, credential_name,
                   created_at, saved
              FROM heir JOIN directory.origin USING (number)
             WHERE heir.account IS NOT NULL AND NOT EXISTS (
                   SELECT FROM %s AS same WHERE (same.space, same.account) = (origin.space, heir.account) AND %s)
             ORDER BY target, heir.account, saved -> 'IsWidened' NULLS FIRST""".formatted(OF_SAME_THING, COVERS);

    private LostRights() {
    }

    /**
     * Suspends what an account has set up as the manager or administrator that it no longer is. The remaining ones
     * review it. Otherwise an intruder could hide a token from every reset, by creating it with a second administrator
     * and deleting that one. The shares and members of a group go on working, unless the account has disabled or
     * deleted itself, or its membership waits for a review: no other account then answers for them.
     *
     * @param actor the client that has taken the rights away
     */
    public static void suspend(Connection connection, UUID account, Audit.Actor actor) throws SQLException {
        suspend(connection, account, Optional.empty(), actor);
    }

    /**
     * Suspends what an account has set up like {@link #suspend(Connection, UUID, Audit.Actor)}.
     *
     * @param space the only space in which the account has lost a role, and so the only one for which the actor
     *              answers from now on; empty for all
     */
    public static void suspend(Connection connection, UUID account, Optional<Integer> space, Audit.Actor actor)
            throws SQLException {
        Optional<UUID> heir = Origins.lockAccount(connection, actor);
        boolean leavesNoHeir = heir.equals(Optional.of(account)) && Sql.exists(connection, IS_DISABLED, account);
        Sql.run(connection, RELEASE_PROVIDERS, account);
        Shares.passToGroups(connection, account);
        Shares.deleteUnauthorized(connection, account);
        Suspension.suspend(connection, leavesNoHeir ? MARK_UNMANAGED : MARK_LOST, account);
        Suspension.suspend(connection, MARK_UNREVIEWED, account);
        inherit(connection, account, space, actor, heir);
        Suspension.suspend(connection, MARK_UNREVIEWED, account);  // again, for a reset that has ended meanwhile
        Sql.run(connection, END_LOST_SESSIONS, account);
        Sql.run(connection, HAND_OVER, account);
    }

    /**
     * Adds the origins after an account has lost its role in one space, or rights in any if {@code space} is empty.
     *
     * @param actorsAccount the account that answers for {@code actor}; empty for an operator
     */
    private static void inherit(Connection connection, UUID account, Optional<Integer> space, Audit.Actor actor,
            Optional<UUID> actorsAccount) throws SQLException {
        Suspension.suspend(connection, MARK_CROWDED, account, space.orElse(null),
                Sql.first(connection, COUNT_SPONSORS, row -> row.getLong(1), account).orElseThrow());
        if (Sql.run(connection, INHERIT, actorsAccount.orElse(null), actor.credential().orElse(null),
                actor.isAdministrator(), space.orElse(null), account, space.orElse(null)) > 0) {
            Sql.run(connection, LOCK_HEIRS, account);
        }
    }

    /**
     * Lets those who added the members of a group answer for the shares that have moved out of it. Call it before the
     * group is deleted, which forgets who that was. Does nothing for the id of a person.
     */
    public static void inheritMovedShares(Connection connection, UUID group) throws SQLException {
        Sql.run(connection, INHERIT_MOVED, group);
    }

    /** Estimates how many rows {@link #suspend} writes if an account loses its role in a group. */
    public static long rowsOfLostRole(Connection connection, UUID account, UUID group) throws SQLException {
        return Sql.first(connection, ROWS_OF_LOST_ROLE, row -> row.getLong(1), account, group).orElse(0L);
    }
}
