package apidrive.directory.people.signin;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.SECOND_FACTOR;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.people.account.AccountNames;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.FactorRequirement;
import apidrive.directory.people.credential.Sessions;

/**
 * The steps of a sign-in for which a cloud or an identity provider, not a stored password, proves who the client is.
 * The calling method owns the transaction.
 */
public final class ExternalSignIn {
    private static final int MAX_DISPLAY_LENGTH = 64;
    private static final String HAS_EMAIL = "SELECT true FROM directory.account WHERE email = ?";
    private static final String IS_LINKED = "SELECT FROM directory.provider_link WHERE account = ?";
    private static final String END_CLOUD_SIGN_INS = """
            UPDATE directory.store SET allows_sign_in = false
             WHERE allows_sign_in AND space IN (SELECT space FROM directory.space WHERE account = ?)""";
    /** An address that another account has stays there. */
    private static final String SET_PROFILE = """
            UPDATE directory.account
               SET display_name = ?, email = (SELECT ? EXCEPT SELECT email FROM directory.account
                                                               WHERE email = ? AND account <> ?)
             WHERE account = ? RETURNING email""";
    private static final String MARK_EMAIL = "UPDATE directory.account SET provider_email = email WHERE account = ?";

    private ExternalSignIn() {
    }

    /**
     * Opens a session of a locked account. Throws FORBIDDEN if it is disabled or has an identity provider, and
     * SECOND_FACTOR if it has or needs one: a person's cloud account is no proof of a second factor.
     */
    public static Sessions.Opened open(Connection connection, Account account, String provider, Sessions.Device device)
            throws SQLException {
        if (Sql.exists(connection, IS_LINKED, account.id())) {
            throw FORBIDDEN.because("this account signs in with single sign-on").withReason("sign-on-only");
        }
        Audit.recordSuccess(connection, new Audit.Actor(account.name(), device.client()), "sign-in", "by " + provider);
        if (account.hasSecondFactor() || FactorRequirement.isUnmet(connection, account.id())) {
            throw SECOND_FACTOR.because("this account needs a second factor; sign in with your password");
        }
        return Sessions.open(connection, account.name(), account.id(), null, device)
                .orElseThrow(() -> FORBIDDEN.because("this account is disabled"));
    }

    /** Opens a session through the identity provider of this kind. Throws FORBIDDEN if the account is disabled. */
    public static Sessions.Opened openByProvider(Connection connection, Account account, String kind,
            Sessions.Device device) throws SQLException {
        Audit.recordSuccess(connection, new Audit.Actor(account.name(), device.client()), "sign-in", "by " + kind);
        return Sessions.openByProvider(connection, account, kind, device)
                .orElseThrow(() -> FORBIDDEN.because("this account is disabled"));
    }

    /** Ends the password of a locked account, its reset links, its sign-ins with clouds, and its sessions. */
    public static void endOtherSignIns(Connection connection, UUID account) throws SQLException {
        Passwords.delete(connection, account, Optional.empty());
        Sql.run(connection, END_CLOUD_SIGN_INS, account);
    }

    /**
     * Sets what an identity provider says of a person; an empty value changes nothing. Returns the account. A new
     * address gets no reset links, because a password would outlast the person's access at the provider.
     */
    public static Account setProfile(Connection connection, String name, Optional<String> displayName,
            Optional<String> email, Audit.Actor actor) throws SQLException {
        Account old = Accounts.lock(connection, name);
        String address = email.or(old::email).orElse(null);
        Optional<String> stored = Sql.first(connection, SET_PROFILE, row -> Optional.ofNullable(row.getString(1)),
                displayName.orElse(old.displayName()), address, address, old.id(), old.id()).orElseThrow();
        if (!stored.equals(old.email())) {
            Sql.run(connection, MARK_EMAIL, old.id());
            Origins.delete(connection, Origins.Target.of(OriginKind.EMAIL, old.id()));  // that of the old address
        }
        if (old.email().isPresent() && !stored.equals(old.email())) {
            Accounts.deleteLinks(connection, old.id());
            Audit.recordSuccess(connection, actor, "change-email", name);
        }
        return Accounts.get(connection, name);
    }

    /**
     * Creates an account without a password. Its name is derived from the e-mail address. Throws MALFORMED if another
     * account has that address: an address at a provider does not prove that the client owns the account.
     */
    public static Account register(Connection connection, Optional<String> displayName, Optional<String> email,
            String client) throws SQLException {
        Optional<String> address = email.flatMap(Account::parseEmail);
        if (Sql.exists(connection, HAS_EMAIL, address.orElse(null))) {
            throw MALFORMED.because("an account with this e-mail address exists; sign in first, then connect");
        }
        Optional<String> label = displayName.filter(text -> text.length() <= MAX_DISPLAY_LENGTH
                && text.chars().noneMatch(Character::isISOControl));
        String wanted = address.map(text -> text.split("[@+]", 2)[0]).flatMap(AccountNames::derive)
                .filter(name -> !AccountNames.isReserved(name)).orElse("user");
        return Accounts.register(connection,
                Accounts.Draft.person(AccountNames.freeName(connection, wanted), label, address), client);
    }
}
