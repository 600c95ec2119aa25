package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.people.signin.ExternalSignIn;

/** Locks the account of a person who has left, or whose password or credential was stolen. Thread-safe. */
public record AccountLock(Database database) {
    private static final String MARK =
            "UPDATE directory.account SET locked_at = now() WHERE account = ? AND locked_at IS NULL";
    private static final String DELETE_CREDENTIALS = "DELETE FROM directory.credential WHERE account = ?";
    private static final String DELETE_TOKENS_OF_DRIVE = """
            DELETE FROM directory.credential WHERE account IS NULL AND administers
               AND (SELECT account FROM directory.origin WHERE token = id) = ?""";
    private static final String END_JOIN_TOKENS = """
            UPDATE directory.join_token SET ends_at = now()
             WHERE ends_at > now() AND (SELECT account FROM directory.origin WHERE target = id) = ?""";
    private static final String IS_CREATOR = """
            SELECT WHERE ?::uuid IN ((SELECT account FROM directory.origin WHERE token = ?::uuid),
                                     (SELECT creator FROM directory.session WHERE id = ?::uuid))""";

    /**
     * Disables an account, and ends its password, sessions and credentials, so that enabling it lets no thief back in.
     * What colleagues have stays. Changes no share, so it is fast however many there are. Throws NOT_FOUND, and
     * MALFORMED for a group and for the administrator's own account.
     */
    public void apply(String name, Audit.Actor administrator) {
        database.run(connection -> apply(connection, name, administrator));
    }

    /** Locks an account like {@link #apply(String, Audit.Actor)}, in the caller's transaction. */
    static void apply(Connection connection, String name, Audit.Actor administrator) throws SQLException {
        Account account = Accounts.lock(connection, name);
        requireOther(connection, account, administrator);
        if (Sql.run(connection, MARK, account.id()) > 0) {
            Audit.recordSuccess(connection, administrator, "lock-account", account.name());
        }
        Accounts.update(connection, name, AccountUpdate.ofDisabled(true), administrator);
        ExternalSignIn.endOtherSignIns(connection, account.id());
        Sql.run(connection, DELETE_CREDENTIALS, account.id());
        Sql.run(connection, DELETE_TOKENS_OF_DRIVE, account.id());
        Sql.run(connection, END_JOIN_TOKENS, account.id());
    }

    /** Throws MALFORMED if the administrator's own access would end with this account. */
    static void requireOther(Connection connection, Account account, Audit.Actor administrator) throws SQLException {
        if (administrator.account().equals(Optional.of(account.id())) || Sql.exists(connection, IS_CREATOR,
                account.id(), administrator.credential().orElse(null), administrator.session().orElse(null))) {
            throw MALFORMED.because("your own access would end with this account; ask another administrator, or use "
                    + "'apidrive admin-link'");
        }
    }
}
