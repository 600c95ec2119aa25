package apidrive.directory.origin;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.account.Audit;
import apidrive.directory.share.Shares;

/**
 * Suspends what an account has set up, and marks it for a review. The calling method owns the transaction, and has
 * locked the row of the account, so that {@link Origins#record} cannot add anything unseen.
 */
public final class Suspension {
    private static final String MARK = """
            UPDATE directory.origin SET needs_review = true FROM directory.account AS me
             WHERE me.account = origin.account AND me.account = ? AND NOT needs_review AND %s
               AND NOT (kind IN ('account', 'administrator') AND target = me.account)
            RETURNING number, kind""";
    private static final String MARK_ALL = MARK.formatted("NOT (? AND kind = 'email' AND target = me.account)");
    /**
     * An administrator's token can create tokens and links of the drive, use them, and delete them to cover its
     * tracks. So it also stands for all tokens and links of that administrator, except the account's working tokens.
     */
    private static final String MARK_OF_CREDENTIAL = MARK.formatted("""
            (credential = ? OR ? AND me.is_administrator AND credential_kind IN ('token', 'link') AND NOT EXISTS (
                SELECT FROM directory.credential AS own
                 WHERE own.id = origin.credential AND own.account = me.account))""");
    /** A share stays with its creator, who could read the secret of its link again. That of a token has none. */
    private static final String IS_LOST = """
            NOT EXISTS (SELECT FROM directory.share
                         WHERE (share.space, share.id) = (origin.space, origin.share) AND creator = me.account)
            AND NOT
            """ + Origins.MANAGES;
    /** The shares and the members of a group outlive the account that set them up, as do those that it widened. */
    private static final String OUTLIVES = """
            (origin.kind = 'role' OR origin.saved -> 'IsWidened' IS NOT NULL OR EXISTS (
                SELECT FROM directory.share JOIN directory.space USING (space) JOIN directory.account USING (account)
                 WHERE (share.space, share.id) = (origin.space, origin.share) AND is_group AND creator IS NOT NULL))
            """;
    /** An account that has only widened a share does not answer for its recipient, so that row replaces no other. */
    private static final String COVERS =
            "(same.saved -> 'IsWidened' IS NULL OR origin.saved -> 'IsWidened' IS NOT NULL)";
    private static final String MARK_LOST = MARK.formatted(IS_LOST + "AND NOT " + OUTLIVES);
    private static final String MARK_IN_SPACE =
            MARK.formatted("? IN (origin.space, origin.first_space) AND NOT " + Origins.MANAGES);
    private static final String MARK_FOREIGN_SHARES = MARK.formatted("""
            origin.space = ? AND origin.share = ANY (?) AND NOT EXISTS (
                SELECT FROM directory.space AS source JOIN directory.account AS owner USING (account)
                 WHERE source.space = ? AND (owner.account = me.account OR owner.is_group
                       AND (me.is_administrator OR owner.account IN (
                            SELECT group_id FROM directory.membership WHERE member = me.account AND role <> 'viewer'))
                       AND (me.reset_at > now() - interval '30 days') IS NOT TRUE
                       AND (SELECT is_group OR account = me.account
                              FROM directory.space JOIN directory.account USING (account)
                             WHERE space = origin.space)))""");
    /** The owner or the managers of the space review these. */
    private static final String MARK_MOVED_BY_OPERATOR = """
            UPDATE directory.origin SET needs_review = true
             WHERE space = ? AND share = ANY (?) AND account IS NULL AND first_space IS NULL RETURNING number, kind""";
    /**
     * What outlives an account in a group gets further origins: the account that took its rights there away, the
     * accounts that gave them, and the account's sponsors, which could make it an administrator.
     * Otherwise an intruder could hide a link or a member from the reset, by setting it up with a second account and
     * removing that one. An administrator's reset shows members, and suspends none.
     */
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
             WHERE me.account = ? AND NOT needs_review AND heir.account <> target AND %s AND NOT %s AND NOT EXISTS (
                   SELECT FROM directory.origin AS same
                    WHERE (same.kind, same.target, same.space, same.account)
                          = (new_kind, origin.target, origin.space, heir.account)
                      AND (origin.first_space IS NULL OR same.first_space = origin.first_space) AND %s)
             ORDER BY new_kind, target, space, heir.account, first_space, saved -> 'IsWidened' NULLS FIRST"""
            .formatted(OUTLIVES, Origins.MANAGES, COVERS);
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
            origin.space = COALESCE(?::integer, origin.space) AND %s AND NOT %s AND 40 <= (
                SELECT count(*) FROM (
                    SELECT FROM directory.origin AS other
                     WHERE other.space = origin.space AND other.target IN (origin.target, me.account) AND %s
                     LIMIT 40) AS first) + ?"""
            .formatted(OUTLIVES, Origins.MANAGES, WideningSql.IS_COUNTED));
    private static final String COUNT_SPONSORS = """
            SELECT count(*) FROM directory.account
             WHERE name IN (SELECT unnest(sponsors) FROM directory.account WHERE account = ?)""";
    /** A member that leaves is no longer in the review, so what it has set up takes its place there. */
    private static final String MARK_UNREVIEWED = MARK.formatted("""
            NOT %s AND EXISTS (
                SELECT FROM directory.origin AS given
                 WHERE given.kind = 'member' AND given.needs_review AND given.person = me.account
                   AND given.space IN (origin.space, origin.first_space))""".formatted(Origins.MANAGES));
    /** Each thing gets a row for each heir, and three more are written for it. */
    private static final String ROWS_OF_LOST_ROLE = """
            SELECT (SELECT count(*) FROM directory.origin WHERE account = me.account AND space = team.space)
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
                   SELECT FROM directory.origin AS same
                    WHERE (same.target, same.space, same.account) = (origin.target, origin.space, heir.account)
                      AND %s)
             ORDER BY target, heir.account, saved -> 'IsWidened' NULLS FIRST""".formatted(COVERS);
    private static final String SHOW_ROLES = """
            INSERT INTO directory.origin (kind, target, space, actor, client, needs_review, credential_kind,
                                          credential_name, created_at)
            SELECT DISTINCT ON (target, space)
                   'member', target, space, actor, client, true, credential_kind, credential_name, created_at
              FROM directory.origin WHERE ?::uuid IN (account, person) AND kind = 'role' AND NOT EXISTS (
                   SELECT FROM directory.origin AS shown
                    WHERE (shown.kind, shown.target, shown.space) = ('member', origin.target, origin.space)
                      AND shown.account IS NULL AND shown.needs_review)""";
    private static final String LOCK_PEOPLE = """
            SELECT person, space FROM directory.origin JOIN directory.account ON account.account = person
             WHERE number = ANY (?) ORDER BY person FOR NO KEY UPDATE OF account""";
    private static final String IS_DISABLED = "SELECT FROM directory.account WHERE account = ? AND is_disabled";
    private static final String MARK_UNMANAGED = MARK.formatted("NOT " + Origins.MANAGES);
    private static final String DEMOTE = """
            UPDATE directory.account SET is_administrator = false
             WHERE is_administrator AND ? = ANY (sponsors)
               AND account IS DISTINCT FROM ?::uuid AND account IS DISTINCT FROM ?::uuid
            RETURNING account""";
    private static final String MARK_DEMOTED = """
            UPDATE directory.origin SET needs_review = true, account = NULL
             WHERE kind = 'administrator' AND person = ?""";
    /** 1.0.0-rc.1 recorded no origin for a token from the command line. Its address is unknown. */
    private static final String ADD_DEMOTED = """
            INSERT INTO directory.origin (kind, target, actor, client, needs_review, credential_kind, credential_name,
                                          created_at)
            SELECT 'administrator', account, '%1$s', '0.0.0.0', true, 'link', '%1$s', created_at
              FROM directory.account WHERE account = ?""".formatted(Audit.Actor.COMMAND_LINE);
    /** Goes by name, so it also works if an intruder has deleted the sponsor, which then inherits no origins. */
    private static final String MARK_LEFT_SHARES = """
            UPDATE directory.origin SET needs_review = true, account = NULL FROM directory.account AS me
             WHERE me.account = origin.account AND kind = 'share' AND NOT needs_review AND %s
               AND ? = ANY (me.sponsors)
            RETURNING number, kind""".formatted(IS_LOST);
    private static final String MARK_PROVIDERS = """
            UPDATE directory.origin SET needs_review = true, account = NULL FROM directory.provider
             WHERE id = origin.provider AND ? = ANY (sponsors)
            RETURNING number, origin.kind""";
    private static final String END_PROVIDER_SESSIONS = """
            DELETE FROM directory.session WHERE provider IN (SELECT kind FROM directory.provider WHERE is_suspended)
               AND account IS DISTINCT FROM ?::uuid""";
    /** A company must not lose its sign-in because an administrator leaves. It is shown, and keeps its sponsors. */
    private static final String RELEASE_PROVIDERS = """
            UPDATE directory.origin SET needs_review = true, account = NULL FROM directory.account AS me
             WHERE me.account = origin.account AND me.account = ? AND kind = 'provider' AND NOT
            """ + Origins.MANAGES;
    private static final String HAND_OVER = """
            UPDATE directory.origin SET account = NULL FROM directory.account AS me
             WHERE me.account = origin.account AND me.account = ? AND needs_review AND
            """ + IS_LOST;
    private static final String END_SESSIONS = "DELETE FROM directory.session WHERE creator = ?";
    private static final String END_LOST_SESSIONS = END_SESSIONS
            + " AND (SELECT is_disabled OR NOT is_administrator FROM directory.account WHERE account = creator)";

    private record FormerMember(UUID account, int space) {
        static FormerMember of(ResultSet row) throws SQLException {
            return new FormerMember(row.getObject(1, UUID.class), row.getInt(2));
        }
    }

    private Suspension() {
    }

    /**
     * Suspends everything that an account has set up, with any credential.
     *
     * @param isAddressProven whether the owner has just received a link at the account's e-mail address, which stays
     */
    public static void ofAccount(Connection connection, UUID account, boolean isAddressProven) throws SQLException {
        suspend(connection, MARK_ALL, account, isAddressProven);
        Sql.run(connection, END_SESSIONS, account);
        Sql.run(connection, HAND_OVER, account);
    }

    /**
     * Suspends the rights of the administrators that an account appointed or could take over, also through others, and
     * what they have set up with these rights. They could otherwise undo the reset, or approve each other in the
     * review. The remaining administrators review them. So it is with the identity providers that any of them has
     * changed, which could appoint others.
     *
     * @param issuer the administrator who created the reset link, and keeps the rights
     */
    public static void ofAppointees(Connection connection, Sponsor sponsor, Optional<UUID> issuer)
            throws SQLException {
        suspend(connection, MARK_PROVIDERS, sponsor.name());
        Sql.run(connection, END_PROVIDER_SESSIONS, issuer.orElse(null));
        List<UUID> demoted;
        do {  // an appointee may have appointed another while the statement waited for its row
            demoted = Sql.rows(connection, DEMOTE, row -> row.getObject(1, UUID.class), sponsor.name(),
                    sponsor.account().orElse(null), issuer.orElse(null));
            for (UUID appointee : demoted) {
                if (Sql.run(connection, MARK_DEMOTED, appointee) == 0) {
                    Sql.run(connection, ADD_DEMOTED, appointee);
                }
                showRolesOf(connection, appointee);
                suspend(connection, MARK_UNMANAGED, appointee);
                Sql.run(connection, END_SESSIONS, appointee);
                Sql.run(connection, HAND_OVER, appointee);
            }
        } while (!demoted.isEmpty());
        suspend(connection, MARK_LEFT_SHARES, sponsor.name());
    }

    /**
     * Suspends what was set up with one credential of an account.
     *
     * @param mayAdminister whether it could use any administrator's rights of the account
     */
    public static void ofCredential(Connection connection, UUID account, UUID credential, boolean mayAdminister)
            throws SQLException {
        suspend(connection, MARK_OF_CREDENTIAL, account, credential, mayAdminister);
        Sql.run(connection, END_SESSIONS, account);
        Sql.run(connection, HAND_OVER, account);
    }

    /**
     * Suspends what an account has set up as the manager or administrator that it no longer is. The remaining ones
     * review it. Otherwise an intruder could hide a token from every reset, by creating it with a second administrator
     * and deleting that one. The shares and members of a group go on working, unless the account has disabled or
     * deleted itself, or its membership waits for a review: no other account then answers for them.
     *
     * @param actor the client that has taken the rights away
     */
    public static void ofLostRights(Connection connection, UUID account, Audit.Actor actor) throws SQLException {
        ofLostRights(connection, account, Optional.empty(), actor);
    }

    /**
     * Suspends what an account has set up like {@link #ofLostRights(Connection, UUID, Audit.Actor)}.
     *
     * @param space the only space in which the account has lost a role, and so the only one for which the actor
     *              answers from now on; empty for all
     */
    public static void ofLostRights(Connection connection, UUID account, Optional<Integer> space, Audit.Actor actor)
            throws SQLException {
        Optional<UUID> heir = Origins.lockAccount(connection, actor);
        boolean leavesNoHeir = heir.equals(Optional.of(account))
                && Sql.exists(connection, IS_DISABLED, account);
        Sql.run(connection, RELEASE_PROVIDERS, account);
        Shares.passToGroups(connection, account);
        Shares.deleteUnauthorized(connection, account);
        suspend(connection, leavesNoHeir ? MARK_UNMANAGED : MARK_LOST, account);
        suspend(connection, MARK_UNREVIEWED, account);
        suspend(connection, MARK_CROWDED, account, space.orElse(null),
                Sql.first(connection, COUNT_SPONSORS, row -> row.getLong(1), account).orElseThrow());
        if (Sql.run(connection, INHERIT, heir.orElse(null), actor.credential().orElse(null), actor.isAdministrator(),
                space.orElse(null), account) > 0) {
            Sql.run(connection, LOCK_HEIRS, account);
        }
        suspend(connection, MARK_UNREVIEWED, account);  // again, for a reset that has ended meanwhile
        Sql.run(connection, END_LOST_SESSIONS, account);
        Sql.run(connection, HAND_OVER, account);
    }

    /**
     * Lets those who added the members of a group answer for the shares that have moved out of it. Call it before the
     * group is deleted, which forgets who that was. Does nothing for the id of a person.
     */
    public static void inheritMovedShares(Connection connection, UUID group) throws SQLException {
        Sql.run(connection, INHERIT_MOVED, group);
    }

    /**
     * Suspends the shares that a client has moved out of another person's space, or out of a group in which it cannot
     * share. An intruder may have put them on a stolen folder, and wait for its owner to fetch it back.
     * That holds for any group if the target is another person's space, if the mover had a reset in the last 30 days,
     * or if no account is behind it.
     */
    public static void ofForeignShares(Connection connection, Audit.Actor mover, int from, int to, List<UUID> shares)
            throws SQLException {
        if (shares.isEmpty()) {
            return;
        }
        Optional<UUID> account = Origins.lockAccount(connection, mover);
        Array ids = Sql.array(connection, "uuid", shares, id -> id);
        if (account.isPresent()) {
            suspend(connection, MARK_FOREIGN_SHARES, account.get(), to, ids, from);
        } else {
            suspend(connection, MARK_MOVED_BY_OPERATOR, to, ids);
        }
    }

    /** Estimates how many rows {@link #ofLostRights} writes if an account loses its role in a group. */
    public static long rowsOfLostRole(Connection connection, UUID account, UUID group) throws SQLException {
        return Sql.first(connection, ROWS_OF_LOST_ROLE, row -> row.getLong(1), account, group).orElse(0L);
    }

    /**
     * Shows the remaining administrators the roles that a former one has given as a manager, or has got from one.
     * Those may lead back only to its rights as an administrator, whose origin ends with them.
     */
    public static void showRolesOf(Connection connection, UUID formerAdministrator) throws SQLException {
        Sql.run(connection, SHOW_ROLES, formerAdministrator);
    }

    /** Suspends what a person has set up in a group that it has just lost, because an intruder may control it. */
    public static void ofFormerMember(Connection connection, UUID account, int space) throws SQLException {
        ofFormerMembers(connection, List.of(new FormerMember(account, space)));
    }

    private static void suspend(Connection connection, String mark, Object... values) throws SQLException {
        ofFormerMembers(connection, apply(connection, mark, values));
    }

    /** Also suspends the members that these have added. No recursion: an intruder chooses the length of that chain. */
    private static void ofFormerMembers(Connection connection, List<FormerMember> first) throws SQLException {
        Deque<FormerMember> waiting = new ArrayDeque<>(first);
        while (!waiting.isEmpty()) {
            FormerMember member = waiting.remove();
            Shares.passToGroups(connection, member.account());
            waiting.addAll(apply(connection, MARK_IN_SPACE, member.account(), member.space()));
            Sql.run(connection, HAND_OVER, member.account());
        }
    }

    /** Suspends the things that a statement marks. Locks and returns the people who lose their role by that. */
    private static List<FormerMember> apply(Connection connection, String mark, Object... values) throws SQLException {
        List<Effects.Row> rows = Sql.rows(connection, mark, Effects.Row::of, values);
        List<Effects.Row> emails = rows.stream().filter(row -> row.kind() == OriginKind.EMAIL).toList();
        if (!emails.isEmpty()) {  // first, so that the next statement sees a link that is just being mailed
            Sql.run(connection, LOCK_PEOPLE, Sql.array(connection, "bigint", emails, Effects.Row::number));
        }
        Effects.SUSPEND.apply(connection, rows);
        List<Effects.Row> roles = rows.stream().filter(row -> row.kind() == OriginKind.ROLE).toList();
        return roles.isEmpty() ? List.of() : Sql.rows(connection, LOCK_PEOPLE, FormerMember::of,
                Sql.array(connection, "bigint", roles, Effects.Row::number));
    }
}
