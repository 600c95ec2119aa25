package apidrive.directory.origin;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;

/**
 * The people who got a role in a group in the last 30 days from a {@link Sponsor}, or from an administrator that came
 * through it. The calling method owns the transaction.
 */
public final class NewMembers {
    /** The origins of a former administrator name no account, so all of those that wait for a review count. */
    private static final String ORIGINS = """
            SELECT number, person, group_id, role
              FROM directory.origin JOIN directory.space USING (space)
              JOIN directory.membership ON (member, group_id) = (person, space.account)
              LEFT JOIN directory.account AS giver ON giver.account = origin.account
             WHERE kind = 'member' AND origin.created_at > now() - interval '30 days'
               AND (? = ANY (giver.sponsors || giver.name) OR giver.account IS NULL AND needs_review)
               AND person IS DISTINCT FROM ?::uuid""";
    /** Managers need this lock, so two new ones cannot escape by removing and adding each other. */
    private static final String LOCK_GROUPS = """
            SELECT FROM directory.account WHERE account = ANY (ARRAY(SELECT DISTINCT group_id FROM (%s) AS found))
             ORDER BY account FOR NO KEY UPDATE""".formatted(ORIGINS);
    /** Replaces the origins of each membership with one {@link OriginKind#ROLE}, which can be suspended and kept. */
    private static final String MARK = """
            WITH found AS (
                SELECT number, role, number = max(number) OVER (PARTITION BY person, group_id) AS is_last
                  FROM (%s) AS origins),
            deleted AS (DELETE FROM directory.origin WHERE number IN (SELECT number FROM found WHERE NOT is_last))
            UPDATE directory.origin
               SET kind = 'role', needs_review = true, account = NULL, saved = jsonb_build_object('Role', role)
              FROM found WHERE origin.number = found.number AND is_last
            RETURNING origin.number, kind""".formatted(ORIGINS);

    private NewMembers() {
    }

    /**
     * Suspends the memberships, and what these people have set up in the groups. Administrators and the remaining
     * managers review them. Call it after {@link Appointees#suspend}, so that the appointees can add no more.
     *
     * @param spared an account that keeps its memberships
     * @return the number of memberships, without those that the suspended members have given as managers
     */
    public static int suspend(Connection connection, Sponsor sponsor, Optional<UUID> spared) throws SQLException {
        Sql.run(connection, LOCK_GROUPS, sponsor.name(), spared.orElse(null));
        return Suspension.suspend(connection, MARK, sponsor.name(), spared.orElse(null));
    }
}
