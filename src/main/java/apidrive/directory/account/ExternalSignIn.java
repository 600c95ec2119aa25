package apidrive.directory.account;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.right.Subjects;

/**
 * The steps of a sign-in for which a cloud provider, not a password, proves who the client is. The calling method
 * owns the transaction.
 */
public final class ExternalSignIn {
    private static final int MAX_NAME_LENGTH = 56;  // leaves room for a number
    private static final int MAX_DISPLAY_LENGTH = 64;
    private static final String IS_TAKEN = "SELECT true FROM directory.space WHERE name = ?";
    private static final String HAS_EMAIL = "SELECT true FROM directory.account WHERE email = ?";

    private ExternalSignIn() {
    }

    /** Returns an account, and locks it against a concurrent password reset. Throws NOT_FOUND. */
    public static Account lock(Connection connection, String name) throws SQLException {
        return Accounts.lock(connection, name);
    }

    /** Keeps a session from being ended before the transaction commits. Throws UNAUTHENTICATED if it has ended. */
    public static void lockSession(Connection connection, UUID session) throws SQLException {
        Credentials.lockSession(connection, session);
    }

    /** Opens a session of a locked account. Throws FORBIDDEN if the account is disabled. */
    public static Sessions.Opened open(Connection connection, Account account, String provider, Sessions.Device device)
            throws SQLException {
        Audit.recordSuccess(connection, new Audit.Actor(account.name(), device.client()), "sign-in", "by " + provider);
        return Sessions.open(connection, account.name(), account.id(), null, device)
                .orElseThrow(() -> FORBIDDEN.because("this account is disabled"));
    }

    /**
     * Creates an account without a password. Its name is derived from the e-mail address. Throws MALFORMED if another
     * account has that address: an address at a provider does not prove that the client owns the account.
     */
    public static Account register(Connection connection, Optional<String> displayName, Optional<String> email,
            String client) throws SQLException {
        Optional<String> address = email.flatMap(Account::parseEmail);
        if (Sql.first(connection, HAS_EMAIL, row -> true, address.orElse(null)).isPresent()) {
            throw MALFORMED.because("an account with this e-mail address exists; sign in first, then connect");
        }
        Optional<String> label = displayName.filter(text -> text.length() <= MAX_DISPLAY_LENGTH
                && text.chars().noneMatch(Character::isISOControl));
        String wanted = address.map(text -> text.split("[@+]", 2)[0]).flatMap(Account::parseName)
                .filter(name -> name.length() <= MAX_NAME_LENGTH && !Accounts.isReserved(name)).orElse("user");
        String name = wanted;
        for (int number = 2; Sql.first(connection, IS_TAKEN, row -> true, name).isPresent(); number++) {
            name = wanted + number;
        }
        return Accounts.create(connection, Accounts.Draft.person(name, label, address),
                new Audit.Actor(Subjects.EVERYBODY, client));
    }
}
