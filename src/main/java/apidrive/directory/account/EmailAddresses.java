package apidrive.directory.account;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NAME_TAKEN;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * Which account an e-mail address belongs to. One that a reset has suspended stays with its account: the owner may
 * know no other name with which to sign in and keep it.
 */
final class EmailAddresses {
    private static final String SET_EMAIL =
            "UPDATE directory.account SET email = ?, provider_email = NULL WHERE account = ?";
    private static final String BY_SUSPENDED_EMAIL = """
            SELECT target FROM directory.origin WHERE kind = 'email' AND needs_review AND saved ->> 'Email' = ?
             ORDER BY created_at DESC LIMIT 1""";
    private static final String OF_OTHER = "SELECT FROM directory.account WHERE email = ? AND account <> ?";

    private EmailAddresses() {
    }

    /** Sets or removes an address. Only an administrator can take a suspended one. Throws MALFORMED and NAME_TAKEN. */
    static void set(Connection connection, UUID account, Optional<String> typed, Audit.Actor actor)
            throws SQLException {
        String email = typed.map(Account::requireEmail).orElse(null);
        if (email != null && (Sql.exists(connection, OF_OTHER, email, account) || !actor.isAdministrator()
                && !suspendedOwner(connection, email).orElse(account).equals(account))) {
            throw NAME_TAKEN.because("another account has this e-mail address");
        }
        Sql.run(connection, SET_EMAIL, email, account);
    }

    /** Returns the account in whose review this address waits. */
    static Optional<UUID> findSuspended(Database database, String typed) {
        return Account.parseEmail(typed)
                .flatMap(email -> database.autocommit(connection -> suspendedOwner(connection, email)));
    }

    private static Optional<UUID> suspendedOwner(Connection connection, String email) throws SQLException {
        return Sql.first(connection, BY_SUSPENDED_EMAIL, row -> row.getObject(1, UUID.class), email);
    }
}
