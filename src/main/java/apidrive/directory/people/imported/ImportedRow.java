package apidrive.directory.people.imported;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.people.account.Accounts;

/**
 * A locked account, with what Nextcloud last said of it.
 *
 * @param password     the credential of the imported password
 * @param ownsPassword whether an import may still decide about the password
 * @param isBarred     whether an administrator has locked the account, or its provider has disabled it
 * @param ownsQuota    whether the space still has the imported quota
 */
record ImportedRow(Account account, String displayName, Optional<String> email, boolean isAdministrator,
        boolean isDisabled, Optional<String> passwordDigest, Optional<UUID> password, boolean ownsPassword,
        boolean isBarred, List<UUID> groups, boolean ownsQuota, List<UUID> devices) {
    private static final String NAME = """
            SELECT name FROM directory.imported_account AS imported JOIN directory.account USING (account)
             WHERE instance = ? AND imported.is_group = ? AND id = ?""";
    private static final String SELECT = """
            SELECT locked_at IS NOT NULL OR is_disabled_by_provider AS is_barred,
                   space.quota IS NOT DISTINCT FROM imported.quota AS owns_quota,
                   password IS NOT DISTINCT FROM (
                       SELECT id FROM directory.credential WHERE account = imported.account AND kind = 'password')
                   AND NOT EXISTS (SELECT FROM directory.provider_link WHERE account = imported.account)
                       AS owns_password,
                   imported.*
              FROM directory.imported_account AS imported JOIN directory.account USING (account)
              JOIN directory.space USING (account)
             WHERE account = ?""";

    /** Locks an imported person or group; empty if no run has brought it. */
    static Optional<ImportedRow> lock(Connection connection, String instance, boolean isGroup, String id)
            throws SQLException {
        Optional<String> name = Sql.first(connection, NAME, row -> row.getString(1), instance, isGroup, id);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        Account account = Accounts.lock(connection, name.get());
        return Sql.first(connection, SELECT, row -> of(account, row), account.id());
    }

    /** Locks an imported person. Throws NOT_FOUND. */
    static ImportedRow lockPerson(Connection connection, String instance, String uid) throws SQLException {
        return lock(connection, instance, false, uid)
                .orElseThrow(() -> NOT_FOUND.because("no import has brought '" + uid + "'"));
    }

    private static ImportedRow of(Account account, ResultSet row) throws SQLException {
        return new ImportedRow(account, row.getString("display_name"), Optional.ofNullable(row.getString("email")),
                row.getBoolean("is_administrator"), row.getBoolean("is_disabled"),
                Optional.ofNullable(row.getString("password_digest")),
                Optional.ofNullable(row.getObject("password", UUID.class)), row.getBoolean("owns_password"),
                row.getBoolean("is_barred"), Sql.list(row, "groups", UUID.class), row.getBoolean("owns_quota"),
                Sql.list(row, "devices", UUID.class));
    }
}
