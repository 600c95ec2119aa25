package apidrive.directory.account;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.origin.Appointees;
import apidrive.directory.origin.Origins;
import apidrive.directory.origin.Sponsor;
import apidrive.directory.origin.Suspension;

/**
 * The accounts in which an administrator could have signed in without the owner noticing: through a server that the
 * administrator named for an identity provider, through a link to another person, or through a password that the
 * owner never needs. The calling method owns the transaction.
 *
 * <p>Only administrators lose their access while the server stays in the settings. Ending that of all accounts was
 * rejected: after a real move of the server, one forgotten password would disconnect all devices of the company.
 * For the same reason, ordinary accounts are spared if the server stayed for 30 days before it was replaced.
 */
public final class Exposures {
    static final String END_ACCESS = "end-exposed-access";  // in the audit log

    private static final String RECORD_SIGN_IN = """
            INSERT INTO directory.exposure (account, sponsor, server)
            SELECT ?, unnest(server_sponsors), server FROM directory.provider WHERE id = ?
                ON CONFLICT (account, sponsor, server) DO UPDATE SET is_trusted = false WHERE exposure.is_trusted""";
    /** An unlink counts from the time of the link, through which an intruder may have created credentials. */
    private static final String RECORD_LINK = """
            INSERT INTO directory.exposure (account, sponsor, server, since)
            SELECT given.account, new.sponsor, given.server, COALESCE(link.since, now())
              FROM (SELECT ?::uuid, ?::text) AS given (account, server)
             CROSS JOIN (SELECT unnest(sponsors || name) FROM directory.account WHERE account = ?::uuid)
                AS new (sponsor)
              LEFT JOIN directory.exposure AS link
                ON (link.account, link.sponsor, link.server) = (given.account, new.sponsor, '')
                ON CONFLICT DO NOTHING""";
    /**
     * The {@code server} of an exposure through a password. No provider has this server, so a reset also ends the
     * exposure of an account that was demoted.
     */
    private static final String BY_PASSWORD = "password link";
    /**
     * The {@code server} of an account that was unlinked. That is rare, unlike the first links of a company, and lets
     * an intruder in without the owner noticing. So a reset ends this exposure for an ordinary account too.
     */
    private static final String BY_UNLINK = "unlink";
    private static final String RECORD_PASSWORD = """
            INSERT INTO directory.exposure (account, sponsor, server, since)
            SELECT account, unnest(sponsors), ?, 'epoch'
              FROM directory.account WHERE account = ? AND NOT EXISTS (
                   SELECT FROM directory.credential
                    WHERE account = account.account AND kind = 'password' AND created_at < now() - interval '30 days')
                ON CONFLICT DO NOTHING""";
    private static final String IS_LINKED = "SELECT FROM directory.provider_link WHERE account = ?";
    private static final String ADMINISTERS_OR_WAS_RESET = """
            SELECT FROM directory.account
             WHERE account = ? AND (is_administrator OR reset_at > now() - interval '30 days')""";
    /** A sign-in holds this lock while it records its exposure. */
    private static final String LOCK_PROVIDERS = "SELECT FROM directory.provider ORDER BY kind FOR NO KEY UPDATE";
    /**
     * A row stays while its way in does, or an intruder could use it up with a reset of their own. That holds for a
     * link that still exists, and for the actor's own account, whose spared session could be the intruder's.
     */
    private static final String TAKE = """
            WITH found AS (
                SELECT exposure.*, name FROM directory.exposure JOIN directory.account USING (account) WHERE %s),
            deleted AS (
                DELETE FROM directory.exposure WHERE account IS DISTINCT FROM ?::uuid
                   AND (account, sponsor, server) IN (SELECT account, sponsor, server FROM found)
                   AND (server <> '' OR NOT EXISTS (SELECT FROM directory.provider_link
                                                     WHERE account = exposure.account AND linked_by IS NOT NULL)))
            SELECT name, min(since) FROM found GROUP BY name ORDER BY name""";
    private static final String TAKE_OF_SPONSOR = TAKE.formatted("""
            sponsor = ? AND name <> sponsor
            AND (is_administrator
                 OR server <> '' AND NOT is_trusted AND server NOT IN (SELECT server FROM directory.provider))""");
    /** The links of the appointees work until they are suspended, so one may have been used during the reset. */
    private static final String TAKE_PASSWORDS =
            TAKE.formatted("sponsor = ? AND name <> sponsor AND server = '" + BY_PASSWORD + "'");
    private static final String TAKE_OF_SERVER =
            TAKE.formatted("server IN (SELECT server FROM directory.provider WHERE id = ? AND is_suspended)");
    private static final String TAKE_OF_LINK = TAKE.formatted("""
            account = ? AND server = '' AND name <> sponsor AND NOT EXISTS (
                SELECT FROM directory.account AS linker
                 WHERE linker.name = sponsor AND GREATEST(linker.created_at, linker.reset_at) < since)""");
    private static final String TRUST = """
            UPDATE directory.exposure SET is_trusted = true FROM directory.provider
             WHERE id = ? AND provider.server = exposure.server AND NOT is_suspended
               AND server_since < now() - interval '30 days'""";
    /** An intruder may have demoted the account, and its provider gives the rights back. */
    private static final String LIMIT_TOKENS = """
            UPDATE directory.credential SET administers = false
              FROM directory.exposure JOIN directory.account USING (account)
             WHERE sponsor = ? AND NOT is_administrator AND credential.account = exposure.account
               AND credential.created_at >= since AND administers AND kind <> 'password'""";
    /** Mailed links have no origin, and nor has an administrator's password link for their own account. */
    private static final String END_OWN_LINKS = """
            DELETE FROM directory.credential USING directory.exposure
             WHERE sponsor = ? AND credential.account = exposure.account AND credential.created_at >= since
               AND kind = 'link' AND NOT EXISTS (SELECT FROM directory.origin WHERE token = id)""";
    private static final String SET_RESET = "UPDATE directory.account SET reset_at = now() WHERE account = ?";
    private static final String END_CREDENTIALS = """
            DELETE FROM directory.credential WHERE account = ? AND created_at >= ? AND id IS DISTINCT FROM
                   COALESCE(?::uuid, (SELECT credential FROM directory.session WHERE id = ?::uuid))""";

    private record Exposed(String name, Instant since) {
        static Exposed of(ResultSet row) throws SQLException {
            return new Exposed(row.getString(1), Instants.nullable(row, 2).orElseThrow());
        }
    }

    private Exposures() {
    }

    /** Records that an account signs in through a locked provider. Does nothing if its server has no sponsors. */
    public static void recordSignIn(Connection connection, UUID account, UUID provider) throws SQLException {
        Sql.run(connection, RECORD_SIGN_IN, account, provider);
    }

    /** Records that an administrator has linked an account; {@code sponsor} is empty if no account answers for it. */
    public static void recordLink(Connection connection, UUID account, Optional<UUID> sponsor) throws SQLException {
        Sql.run(connection, RECORD_LINK, account, "", sponsor.orElse(null));
        TakeoverRecords.addChangedSignIn(connection, account, sponsor);
    }

    /**
     * Ends the access through a link that is being removed, if its creator or a sponsor has since been reset or
     * deleted, or has suspended a credential. The actor's session stays.
     */
    public static void endOfLink(Connection connection, UUID account, Audit.Actor actor) throws SQLException {
        end(connection, TAKE_OF_LINK, account, actor);
    }

    /** Records that an administrator has unlinked an account. */
    public static void recordUnlink(Connection connection, UUID account, Audit.Actor actor) throws SQLException {
        Sql.run(connection, RECORD_LINK, account, BY_UNLINK, Origins.lockAccount(connection, actor).orElse(null));
    }

    /**
     * Records that any sponsor may have chosen the password of an account that is being linked, and so have all its
     * credentials. Does nothing for the first password of an ordinary account, or for one of more than 30 days, with
     * which its owner must have signed in.
     */
    public static void recordPasswordBeforeLink(Connection connection, UUID account) throws SQLException {
        if (Sql.exists(connection, ADMINISTERS_OR_WAS_RESET, account)) {
            Sql.run(connection, RECORD_PASSWORD, BY_PASSWORD, account);
        }
    }

    /** An owner without a provider notices a stranger's password, and asks for another reset. */
    static void recordPasswordIfLinked(Connection connection, UUID account) throws SQLException {
        if (Sql.exists(connection, IS_LINKED, account)) {
            Sql.run(connection, RECORD_PASSWORD, BY_PASSWORD, account);
        }
    }

    /**
     * Ends the access to the accounts that {@code sponsor} has exposed; the session or credential of the actor stays.
     * Then suspends its administrators and providers, with {@code issuer} as in {@link Appointees#suspend}.
     * The newer tokens of the exposed accounts that are spared never administer.
     */
    static void endWithAppointees(Connection connection, Sponsor sponsor, Optional<UUID> issuer, Audit.Actor actor)
            throws SQLException {
        Sql.rows(connection, LOCK_PROVIDERS, row -> true);
        end(connection, TAKE_OF_SPONSOR, sponsor.name(), actor);
        Appointees.suspend(connection, sponsor, issuer);
        Sql.run(connection, END_OWN_LINKS, sponsor.name());
        end(connection, TAKE_PASSWORDS, sponsor.name(), actor);
        Sql.run(connection, LIMIT_TOKENS, sponsor.name());
    }

    /**
     * Ends the access for an administrator's request, and spares that administrator. Throws FORBIDDEN if the request
     * would suspend its own token, because it is unknown who has that.
     */
    static void endWithAppointees(Connection connection, Sponsor sponsor, Audit.Actor actor) throws SQLException {
        Origins.lockAccount(connection, actor);
        Optional<UUID> issuer = Origins.personBehind(connection, actor);
        boolean hadAccess = actor.hasAccess(connection);
        endWithAppointees(connection, sponsor, issuer, actor);
        if (issuer.isEmpty() && hadAccess && !actor.hasAccess(connection)) {
            throw FORBIDDEN.because("this would suspend the token or link that you use, so nothing was changed; sign "
                    + "in with your own account, or with a link from 'apidrive admin-link'");
        }
    }

    /**
     * Ends the access that came through the server of a provider, before that is replaced or removed. Ends nothing
     * unless the provider is suspended. The session of the actor stays.
     */
    public static void endOfServer(Connection connection, UUID provider, Audit.Actor actor) throws SQLException {
        end(connection, TAKE_OF_SERVER, provider, actor);
        Sql.run(connection, TRUST, provider);
    }

    private static void end(Connection connection, String take, Object key, Audit.Actor actor) throws SQLException {
        UUID session = actor.session().orElse(null);
        for (Exposed exposed : Sql.rows(connection, take, Exposed::of, key, actor.account().orElse(null))) {
            UUID account = Accounts.lockForRevocation(connection, exposed.name()).id();
            Audit.recordSideEffect(connection, actor, END_ACCESS, exposed.name());
            Sql.run(connection, SET_RESET, account);
            Sessions.signOutAll(connection, account, actor.session());
            Sql.run(connection, END_CREDENTIALS, account, exposed.since(), actor.credential().orElse(null), session);
            Revocation.endCloudSignIns(connection, account);
            Revocation.endUploads(connection, account);
            Suspension.ofAccount(connection, account, false);
        }
    }
}
