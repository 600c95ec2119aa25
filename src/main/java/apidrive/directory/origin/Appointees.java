package apidrive.directory.origin;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.account.Audit;

/** Acts on the administrators that owe their rights to a {@link Sponsor}. The calling method owns the transaction. */
public final class Appointees {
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
            RETURNING number, kind""".formatted(Suspension.IS_LOST);
    private static final String MARK_PROVIDERS = """
            UPDATE directory.origin SET needs_review = true, account = NULL FROM directory.provider
             WHERE id = origin.provider AND ? = ANY (sponsors)
            RETURNING number, origin.kind""";
    private static final String END_PROVIDER_SESSIONS = """
            DELETE FROM directory.session WHERE provider IN (SELECT kind FROM directory.provider WHERE is_suspended)
               AND account IS DISTINCT FROM ?::uuid""";
    private static final String SHOW_ROLES = """
            INSERT INTO directory.origin (kind, target, space, actor, client, needs_review, credential_kind,
                                          credential_name, created_at)
            SELECT DISTINCT ON (target, space)
                   'member', target, space, actor, client, true, credential_kind, credential_name, created_at
              FROM directory.origin WHERE ?::uuid IN (account, person) AND kind = 'role' AND NOT EXISTS (
                   SELECT FROM directory.origin AS shown
                    WHERE (shown.kind, shown.target, shown.space) = ('member', origin.target, origin.space)
                      AND shown.account IS NULL AND shown.needs_review)""";

    private Appointees() {
    }

    /**
     * Suspends the rights of the administrators that an account appointed or could take over, also through others, and
     * what they have set up with these rights. They could otherwise undo the reset, or approve each other in the
     * review. The remaining administrators review them. So it is with the identity providers that any of them has
     * changed, which could appoint others.
     *
     * @param issuer the administrator who created the reset link, and keeps the rights
     */
    public static void suspend(Connection connection, Sponsor sponsor, Optional<UUID> issuer) throws SQLException {
        Suspension.suspend(connection, MARK_PROVIDERS, sponsor.name());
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
                Suspension.ofAppointee(connection, appointee);
            }
        } while (!demoted.isEmpty());
        Suspension.suspend(connection, MARK_LEFT_SHARES, sponsor.name());
    }

    /**
     * Shows the remaining administrators the roles that a former one has given as a manager, or has got from one.
     * Those may lead back only to its rights as an administrator, whose origin ends with them.
     */
    public static void showRolesOf(Connection connection, UUID formerAdministrator) throws SQLException {
        Sql.run(connection, SHOW_ROLES, formerAdministrator);
    }
}
