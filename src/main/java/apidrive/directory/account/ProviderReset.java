package apidrive.directory.account;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.origin.Suspension;

/** The reset of an account by its owner, who signs in through an identity provider and has no password to change. */
public record ProviderReset(Database database) {
    private static final String RECENT_PROVIDER = """
            SELECT provider FROM directory.session
             WHERE id = ? AND provider IS NOT NULL AND created_at > now() - ?::interval""";

    /**
     * Ends all sessions and credentials, and suspends what the account has set up. Returns a new session, because an
     * administrator's reset may suspend the provider. Throws FORBIDDEN unless the client has signed in through a
     * provider in the last five minutes.
     */
    public Sessions.Opened endEverything(Identity identity, Sessions.Device device) {
        return new PriorityTransaction(database, identity.isAdministrator()).call(connection -> {
            Account account = Accounts.lockForRevocation(connection, identity.name());
            Credentials.lockSession(connection, identity.requireSession());
            String provider = Sql.first(connection, RECENT_PROVIDER, row -> row.getString(1),
                    identity.requireSession(), Passwords.RECENT_SIGN_IN.toString())
                    .orElseThrow(() -> FORBIDDEN.because("sign in again with single sign-on first"));
            new Revocation(connection, account.id(), Optional.empty(), Optional.of(provider)).endEverything(false);
            if (account.isAdministrator()) {
                Suspension.ofAppointees(connection, account.id(), Optional.empty());
            }
            Audit.recordSuccess(connection, Audit.Actor.of(account, device.client()), "reset-account", account.name());
            return Sessions.openByProvider(connection, account, provider, device).orElseThrow();
        });
    }
}
