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
    /** Marks the origins of the account {@code me}, its first parameter, that meet the condition {@code %s}. */
    static final String MARK = """
            UPDATE directory.origin SET needs_review = true FROM directory.account AS me
             WHERE me.account = origin.account AND me.account = ? AND NOT needs_review AND %s
               AND NOT (kind IN ('account', 'administrator') AND target = me.account)
            RETURNING number, kind""";
    /** An intruder can set an address, and forward its reset link to the owner. So a link proves no new address. */
    private static final String MARK_ALL = MARK.formatted("""
            NOT (? AND kind = 'email' AND target = me.account
                 AND (credential_kind = 'new-account' OR origin.created_at < now() - interval '30 days'))""");
    /**
     * An administrator's token can create tokens and links of the drive, use them, and delete them to cover its
     * tracks. So it also stands for all tokens and links of that administrator, except the account's working tokens.
     */
    private static final String MARK_OF_CREDENTIAL = MARK.formatted("""
            (credential = ? OR ? AND me.is_administrator AND credential_kind IN ('token', 'link') AND NOT EXISTS (
                SELECT FROM directory.credential AS own
                 WHERE own.id = origin.credential AND own.account = me.account))""");
    /** A share stays with its creator, who could read the secret of its link again. That of a token has none. */
    static final String IS_LOST = """
            NOT EXISTS (SELECT FROM directory.share WHERE %s AND creator = me.account) AND NOT %s"""
            .formatted(Origins.IS_OF_SHARE, Origins.MANAGES);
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
    private static final String LOCK_PEOPLE = """
            SELECT person, space FROM directory.origin JOIN directory.account ON account.account = person
             WHERE number = ANY (?) ORDER BY person FOR NO KEY UPDATE OF account""";
    static final String MARK_UNMANAGED = MARK.formatted("NOT " + Origins.MANAGES);
    static final String HAND_OVER = """
            UPDATE directory.origin SET account = NULL FROM directory.account AS me
             WHERE me.account = origin.account AND me.account = ? AND needs_review AND
            """ + IS_LOST;
    static final String END_SESSIONS = "DELETE FROM directory.session WHERE creator = ?";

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
     * @param isAddressProven whether the owner has just used a mailed link, or leaves. The e-mail address then stays,
     *                        unless it was changed in the last 30 days
     */
    public static void ofAccount(Connection connection, UUID account, boolean isAddressProven) throws SQLException {
        suspend(connection, MARK_ALL, account, isAddressProven);
        finish(connection, account);
    }

    /**
     * Suspends what was set up with one credential of an account.
     *
     * @param mayAdminister whether it could use any administrator's rights of the account
     */
    public static void ofCredential(Connection connection, UUID account, UUID credential, boolean mayAdminister)
            throws SQLException {
        suspend(connection, MARK_OF_CREDENTIAL, account, credential, mayAdminister);
        finish(connection, account);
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

    /** Suspends what a person has set up in a group that it has just lost, because an intruder may control it. */
    public static void ofFormerMember(Connection connection, UUID account, int space) throws SQLException {
        ofFormerMembers(connection, List.of(new FormerMember(account, space)));
    }

    /** Suspends what an administrator has set up with the rights that it has lost at the reset of a sponsor. */
    static void ofAppointee(Connection connection, UUID appointee) throws SQLException {
        suspend(connection, MARK_UNMANAGED, appointee);
        finish(connection, appointee);
    }

    /**
     * Suspends the things whose origins the statement {@code mark} marks, and returns as {@code number, kind}.
     *
     * @return how many of these origins are roles
     */
    static int suspend(Connection connection, String mark, Object... values) throws SQLException {
        List<FormerMember> members = apply(connection, mark, values);
        ofFormerMembers(connection, members);
        return members.size();
    }

    /** Ends the sessions from the account's tokens and links, and lets others review what it no longer manages. */
    private static void finish(Connection connection, UUID account) throws SQLException {
        Sql.run(connection, END_SESSIONS, account);
        Sql.run(connection, HAND_OVER, account);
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
