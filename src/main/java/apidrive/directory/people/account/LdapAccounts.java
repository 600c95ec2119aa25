package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;

/**
 * An account that is linked to the LDAP server has its only password there. A stored one would hide that password, and
 * would go on working after the company has changed it. The calling method owns the transaction.
 */
public final class LdapAccounts {
    private static final String IS_LINKED = """
            SELECT FROM directory.provider_link JOIN directory.provider USING (kind, issuer)
             WHERE kind = 'ldap' AND account = ? AND NOT is_off
            """;
    private static final String IS_NAME_OF_OTHER = """
            SELECT FROM directory.provider_link JOIN directory.provider USING (kind, issuer)
             WHERE kind = 'ldap' AND lower(provider_link.name) = ? AND account <> ? AND NOT is_off LIMIT 1""";
    private static final String KEEP_SESSION = "UPDATE directory.session SET credential = NULL WHERE id = ?::uuid";
    private static final String DELETE_PASSWORD =
            "DELETE FROM directory.credential WHERE account = ? AND kind IN ('password', 'link')";

    private LdapAccounts() {
    }

    /** Removes the stored password of an administrator who links their own account. Their session stays. */
    public static void removeOwnPassword(Connection connection, Audit.Actor actor) throws SQLException {
        Sql.run(connection, KEEP_SESSION, actor.session().orElse(null));
        Sql.run(connection, DELETE_PASSWORD, actor.account().orElseThrow());
    }

    /** Removes a password that a linked account got while the provider was turned off, with its sessions. */
    public static void removePassword(Connection connection, Account account, Audit.Actor actor) throws SQLException {
        Accounts.lock(connection, account.name());
        Audit.recordSuccess(connection, actor, "remove-password", account.name());
        Sql.run(connection, DELETE_PASSWORD, account.id());
    }

    /** False while the provider is turned off, so that an administrator can regain an account with a link. */
    static boolean includes(Connection connection, UUID account) throws SQLException {
        return Sql.exists(connection, IS_LINKED, account);
    }

    /** Whether the person of another account has this account's name at the server. */
    public static boolean hasNamesake(Connection connection, Account account) throws SQLException {
        return Sql.exists(connection, IS_NAME_OF_OTHER, account.name(), account.id());
    }

    /** Throws FORBIDDEN if the account is linked. */
    public static void refuse(Connection connection, Account account) throws SQLException {
        if (includes(connection, account.id())) {
            throw FORBIDDEN.because("the password of '" + account.name() + "' is in the company's directory (LDAP); "
                    + "change it there").withReason("password-elsewhere");
        }
    }

    /** Throws FORBIDDEN unless the account is still linked. A change of the provider waits for the transaction. */
    public static void requireLinked(Connection connection, Account account) throws SQLException {
        if (Sql.first(connection, IS_LINKED + "FOR NO KEY UPDATE OF provider", _ -> true, account.id()).isEmpty()) {
            throw FORBIDDEN.because("single sign-on has just been changed or turned off");
        }
    }
}
