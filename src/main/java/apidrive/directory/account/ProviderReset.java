package apidrive.directory.account;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.time.Instant;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.origin.Sponsor;

/** The reset of an account by its owner, who signs in through an identity provider and has no password to change. */
public record ProviderReset(Database database) {
    private static final String RECENT_PROVIDER = """
            SELECT provider, ends_at FROM directory.session
             WHERE id = ? AND provider IS NOT NULL AND created_at > now() - ?::interval""";
    /** The provider has not been asked again. A stolen session could otherwise renew itself for ever. */
    private static final String BACKDATE = """
            UPDATE directory.session SET created_at = created_at - ?::interval, ends_at = LEAST(ends_at, ?)
             WHERE id = ?""";

    private record SignIn(String provider, Instant endsAt) {
    }

    /**
     * Ends all sessions and credentials, and suspends what the account has set up. Returns a new session, because an
     * administrator's reset may suspend the provider. That session does not count as a recent sign-in, and ends no
     * later than the old one. Throws FORBIDDEN unless the client has signed in through a provider in the last five
     * minutes.
     */
    public Sessions.Opened endEverything(Identity identity, Sessions.Device device) {
        // Before the freeze, or an old stolen session could keep the owner out with resets that fail.
        SignIn signIn = database.first(RECENT_PROVIDER,
                row -> new SignIn(row.getString(1), Instants.instant(row, "ends_at")),
                identity.requireSession(), Sessions.RECENT_SIGN_IN.toString())
                .orElseThrow(() -> FORBIDDEN.because("sign in again with single sign-on first"));
        PriorityTransaction transaction = new PriorityTransaction(database, identity);
        return transaction.callOwnReset(identity.name(), Optional.empty(), connection -> {
            Account account = Accounts.lockForRevocation(connection, identity.name());
            Credentials.lockSession(connection, identity.requireSession());
            new Revocation(connection, account.id(), Optional.empty(), Optional.of(signIn.provider()))
                    .endEverything(false);
            Audit.Actor actor = Audit.Actor.of(account, device.client());
            if (account.isAdministrator()) {
                Exposures.endWithAppointees(connection, Sponsor.of(account), Optional.empty(), actor);
            }
            Audit.recordSuccess(connection, actor, "reset-account", account.name());
            Sessions.Opened session =
                    Sessions.openByProvider(connection, account, signIn.provider(), device).orElseThrow();
            Sql.run(connection, BACKDATE, Sessions.RECENT_SIGN_IN.toString(), signIn.endsAt(), session.secret().id());
            return session;
        });
    }
}
