package apidrive.directory.origin;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;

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
    private static final String MARK_LOST = MARK.formatted(IS_LOST);
    private static final String MARK_UNMANAGED = MARK.formatted("NOT " + Origins.MANAGES);
    private static final String DEMOTE = """
            UPDATE directory.account SET is_administrator = false FROM directory.origin
             WHERE is_administrator AND person = account.account AND kind = 'administrator'
               AND (SELECT name FROM directory.account WHERE account = ?) = ANY (sponsors)
               AND person <> ? AND person IS DISTINCT FROM ?::uuid
            RETURNING person""";
    private static final String MARK_DEMOTED = """
            UPDATE directory.origin SET needs_review = true, account = NULL
             WHERE kind = 'administrator' AND person = ?""";
    private static final String MARK_PROVIDERS = """
            UPDATE directory.origin SET needs_review = true, account = NULL FROM directory.provider
             WHERE id = origin.provider AND (SELECT name FROM directory.account WHERE account = ?) = ANY (sponsors)
            RETURNING number, origin.kind""";
    private static final String END_PROVIDER_SESSIONS = """
            DELETE FROM directory.session WHERE provider IN (SELECT kind FROM directory.provider WHERE is_suspended)
               AND account IS DISTINCT FROM ?::uuid""";
    /** A company must not lose its sign-in because an administrator leaves. The provider keeps its sponsors. */
    private static final String RELEASE_PROVIDERS = """
            UPDATE directory.origin SET account = NULL FROM directory.account AS me
             WHERE me.account = origin.account AND me.account = ? AND kind = 'provider' AND NOT
            """ + Origins.MANAGES;
    private static final String HAND_OVER = """
            UPDATE directory.origin SET account = NULL FROM directory.account AS me
             WHERE me.account = origin.account AND me.account = ? AND needs_review AND
            """ + IS_LOST;
    private static final String END_SESSIONS = "DELETE FROM directory.session WHERE creator = ?";
    private static final String END_LOST_SESSIONS = END_SESSIONS
            + " AND (SELECT is_disabled OR NOT is_administrator FROM directory.account WHERE account = creator)";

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
    public static void ofAppointees(Connection connection, UUID account, Optional<UUID> issuer) throws SQLException {
        suspend(connection, MARK_PROVIDERS, account);
        Sql.run(connection, END_PROVIDER_SESSIONS, issuer.orElse(null));
        List<UUID> demoted;
        do {  // an appointee may have appointed another while the statement waited for its row
            demoted = Sql.rows(connection, DEMOTE, row -> row.getObject(1, UUID.class), account, account,
                    issuer.orElse(null));
            for (UUID appointee : demoted) {
                Sql.run(connection, MARK_DEMOTED, appointee);
                suspend(connection, MARK_UNMANAGED, appointee);
                Sql.run(connection, END_SESSIONS, appointee);
                Sql.run(connection, HAND_OVER, appointee);
            }
        } while (!demoted.isEmpty());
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
     * Suspends what an account has set up in a group that it has left, or as the administrator that it no longer is.
     * The remaining members and the administrators review it. Otherwise an intruder could hide a token from every
     * reset, by creating it with a second administrator and deleting that one.
     */
    public static void ofLostRights(Connection connection, UUID account) throws SQLException {
        Sql.run(connection, RELEASE_PROVIDERS, account);
        suspend(connection, MARK_LOST, account);
        Sql.run(connection, END_LOST_SESSIONS, account);
        Sql.run(connection, HAND_OVER, account);
    }

    private static void suspend(Connection connection, String mark, Object... values) throws SQLException {
        Effects.SUSPEND.apply(connection, Sql.rows(connection, mark, Effects.Row::of, values));
    }
}
