package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.KEY_CONFLICT;

import java.sql.Connection;
import java.sql.SQLException;

import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;

/**
 * Changes the name of an account or group and of its space. Rights refer to ids, so little else changes. Logs keep
 * the old name, and their readers translate it with {@code directory.present_name}.
 */
final class AccountRename {
    private static final int MAX_FORMER_NAMES = 100;
    private static final String IS_ENCRYPTED = "SELECT FROM directory.space WHERE account = ? AND key_id IS NOT NULL";
    /** An envelope counts as accepted if its sender has the name of its holder, which a rename must not change. */
    private static final String RENAME = """
            WITH given (id, was, becomes) AS (SELECT ?::uuid, ?::text, ?::text),
                 former AS (INSERT INTO directory.former_name (account, name) SELECT id, was FROM given),
                 own AS (UPDATE directory.space SET name = becomes FROM given WHERE account = id),
                 limits AS (
                     UPDATE directory.credential SET folder_space = becomes FROM given WHERE folder_space = was),
                 origins AS (
                     UPDATE directory.origin SET actor = becomes FROM given WHERE account = id AND actor = was),
                 envelopes AS (
                     UPDATE directory.space_key
                        SET sender = CASE sender WHEN was THEN becomes ELSE sender || ' (deleted)' END FROM given
                      WHERE space IN (SELECT space FROM directory.space_key WHERE account = id)
                        AND (sender = was OR sender = becomes AND account = id))
            UPDATE directory.account
               SET name = becomes, display_name = CASE display_name WHEN was THEN becomes ELSE display_name END
              FROM given WHERE account = id""";
    private static final String DELETE_SURPLUS = """
            DELETE FROM directory.former_name WHERE account = ? AND renamed_at IN (
                SELECT renamed_at FROM directory.former_name WHERE account = ? ORDER BY renamed_at DESC OFFSET ?)""";

    private AccountRename() {
    }

    /** Renames an account that is locked with its space. Throws like {@link Accounts#rename}. */
    static void apply(Connection connection, Account account, String newName, Audit.Actor actor) throws SQLException {
        String wanted = AccountNames.require(newName);
        if (wanted.equals(account.name())) {
            return;
        }
        if (AccountNames.isReserved(account.name())) {
            throw FORBIDDEN.because("the drive itself needs the name '" + account.name() + "'");
        }
        if (Sql.exists(connection, IS_ENCRYPTED, account.id())) {
            throw KEY_CONFLICT.because("the key of encrypted files is bound to the short name '" + account.name()
                    + "', so only the name that people see can change");
        }
        AccountNames.requireFree(connection, wanted, account.email());
        Audit.recordSuccess(connection, actor, "rename-account", account.name() + " to " + wanted);
        Sql.run(connection, RENAME, account.id(), account.name(), wanted);
        Sql.run(connection, DELETE_SURPLUS, account.id(), account.id(), MAX_FORMER_NAMES);
    }
}
