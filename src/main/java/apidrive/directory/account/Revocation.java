package apidrive.directory.account;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.origin.Suspension;
import apidrive.directory.right.Subjects;

/**
 * Ends the access that an intruder may have to an account. The transaction must have locked the account.
 *
 * @param kept     id of a credential that stays with its sessions, such as a new password
 * @param provider kind of the identity provider through which the owner resets the account; its link stays
 */
record Revocation(Connection connection, UUID account, Optional<UUID> kept, Optional<String> provider) {
    private static final String DELETE_ALL =
            "DELETE FROM directory.credential WHERE account = ? AND id IS DISTINCT FROM ?::uuid";
    private static final String DELETE_OLD = DELETE_ALL + " AND kind IN ('password', 'link')";
    /** A session from a cloud provider has no credential, whose deletion would end it. */
    private static final String END_PROVIDER_SESSIONS =
            "DELETE FROM directory.session WHERE account = ? AND credential IS NULL";
    private static final String END_PROVIDER_SIGN_IN = """
            UPDATE directory.store SET allows_sign_in = false
             WHERE allows_sign_in AND space IN (SELECT space FROM directory.space WHERE account = ?)""";
    /** An invitation that is accepted has no password yet, and no requests that could still run. */
    private static final String SET_RESET = """
            UPDATE directory.account SET reset_at = now()
             WHERE account = ? AND (EXISTS (SELECT FROM directory.credential WHERE account = account.account)
                                    OR EXISTS (SELECT FROM directory.session WHERE account = account.account)
                                    OR EXISTS (SELECT FROM directory.provider_link WHERE account = account.account)
                                    OR EXISTS (SELECT FROM directory.origin WHERE account = account.account))""";
    /**
     * An intruder who was an administrator may have linked the account to another person of an identity provider. The
     * owner removes only a link that the account could have made, and so cannot escape a provider that disables it.
     */
    private static final String UNLINK = """
            UPDATE directory.provider_link SET account = NULL, signed_in_at = NULL
             WHERE account = ? AND linked_by IS NOT NULL AND COALESCE(kind <> ?, true) AND (? OR kind IN (
                   SELECT kind FROM directory.provider, directory.account AS me
                    WHERE me.account = provider_link.account AND me.name = ANY (provider.sponsors)))""";
    /** An address stays while a linked person has it. */
    private static final String REMOVE_PROVIDER_EMAIL = """
            UPDATE directory.account SET email = NULL WHERE account = ? AND email = provider_email AND NOT EXISTS (
                SELECT FROM directory.provider_link WHERE account = account.account AND email = account.email)""";
    /** The URL of a resumable upload works without a credential, and shows the key of a finished one. */
    private static final String END_UPLOADS =
            "UPDATE directory.upload SET expires_at = 'epoch', writer = NULL WHERE uploader = ?";

    Revocation(Connection connection, UUID account, Optional<UUID> kept) {
        this(connection, account, kept, Optional.empty());
    }

    /** Ends the old password, reset links, sign-ins with providers, and the sessions of all these. */
    void endSignIns() throws SQLException {
        Sql.run(connection, DELETE_OLD, account, kept.orElse(null));
        Sql.run(connection, END_PROVIDER_SESSIONS, account);
        endCloudSignIns(connection, account);
    }

    /**
     * Also ends all other credentials and resumable uploads, and suspends what the account has set up.
     * For {@code isAddressProven} see {@link Suspension#ofAccount}.
     */
    void endEverything(boolean isAddressProven) throws SQLException {
        endCredentials();
        Sql.run(connection, REMOVE_PROVIDER_EMAIL, account);
        Suspension.ofAccount(connection, account, isAddressProven);
    }

    /** Ends the sign-ins, all other credentials, and resumable uploads. */
    void endCredentials() throws SQLException {
        Sql.run(connection, SET_RESET, account);
        endSignIns();  // waits until the tokens that the sessions are creating are committed, so they are found next
        Sql.run(connection, DELETE_ALL, account, kept.orElse(null));
        Sql.run(connection, UNLINK, account, provider.orElse(null), provider.isEmpty());
        endUploads(connection, account);
    }

    /** Keeps the cloud accounts that are connected to an account from signing in. */
    static void endCloudSignIns(Connection connection, UUID account) throws SQLException {
        Sql.run(connection, END_PROVIDER_SIGN_IN, account);
    }

    /** Ends all resumable uploads of an account. The objects of finished ones stay. */
    static void endUploads(Connection connection, UUID account) throws SQLException {
        Sql.run(connection, END_UPLOADS, Subjects.account(account));
    }
}
