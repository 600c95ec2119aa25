package apidrive.directory.account;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.factor.SecondFactors;
import apidrive.directory.origin.Origins;
import apidrive.directory.origin.Sponsor;
import com.google.common.collect.Sets;

/**
 * The accounts that an administrator could have taken over: with a reset link, through an e-mail address, by removing
 * the second factor, or by a link to a person of an identity provider. Their access ends if that administrator is
 * locked out or leaves distrusted within 30 days. Ending it at every reset was rejected: two administrators who reset
 * each other would never both have a password. The calling method owns the transaction.
 */
final class Takeovers {
    private static final String TAKE = """
            DELETE FROM directory.exposure USING directory.account
             WHERE exposure.account = account.account AND sponsor = ? AND since > now() - interval '30 days'
               AND server = ? AND name <> ? AND account.account IS DISTINCT FROM ?::uuid
            RETURNING name""";
    /** Without the row lock, an account could make the lock-out fail by deleting itself. */
    private static final String NEW_ACCOUNTS = """
            SELECT name FROM directory.account
             WHERE (? = ANY (sponsors) AND created_at > now() - interval '30 days' OR account IN (
                    SELECT account FROM directory.exposure WHERE sponsor = ? AND since > now() - interval '30 days'))
               AND NOT is_group AND name <> ? AND account IS DISTINCT FROM ?::uuid
               FOR KEY SHARE""";

    private Takeovers() {
    }

    /**
     * Does what {@link Exposures#endWithAppointees(Connection, Sponsor, Audit.Actor)} does. Then ends the access to
     * the accounts that {@code sponsor} could have taken over, except that of the actor; returns their sorted names.
     *
     * @param includesNew whether that also holds for the accounts that came through it, or that it has exposed or
     *                    enabled, in the last 30 days; the enabled ones are disabled again. Only a person can decide
     *                    that: on a new drive, these are all accounts
     */
    static List<String> endWithExposures(Connection connection, Sponsor sponsor, boolean includesNew,
            Audit.Actor actor) throws SQLException {
        Exposures.endWithAppointees(connection, sponsor, actor);  // first, because it suspends the unused links
        UUID spared = Origins.personBehind(connection, actor).orElse(null);
        Set<String> taken = take(connection, sponsor, TakeoverRecords.RESET, spared);
        Set<String> enabled = includesNew ? take(connection, sponsor, TakeoverRecords.ENABLED, spared) : Set.of();
        Set<String> names = new TreeSet<>(Sets.union(taken, enabled));
        if (includesNew) {
            names.addAll(Sql.rows(connection, NEW_ACCOUNTS, row -> row.getString(1), sponsor.name(), sponsor.name(),
                    sponsor.name(), spared));
        }
        for (String name : names) {
            Account account = Accounts.lockForRevocation(connection, name);
            Audit.recordSideEffect(connection, actor, Exposures.END_ACCESS, name);
            new Revocation(connection, account.id(), Optional.of(Credential.OF_SETTINGS)).endEverything(false);
            if (taken.contains(name)) {  // the intruder's factor would keep the owner from using a mailed invitation
                SecondFactors.delete(connection, account.id());
            }
            if (enabled.contains(name)) {  // a former employee could get a new password by e-mail
                Accounts.setDisabled(connection, name, true, withoutSession(actor));
            }
        }
        return List.copyOf(names);
    }

    /** Deletes the recent records of one kind, and returns the names of their accounts. {@code spared} may be null. */
    private static Set<String> take(Connection connection, Sponsor sponsor, String kind, UUID spared)
            throws SQLException {
        return Set.copyOf(Sql.rows(connection, TAKE, row -> row.getString(1), Sponsor.RESET_PREFIX + sponsor.name(),
                kind, sponsor.name(), spared));
    }

    /** The session of an administrator who locks their own account has ended by now. */
    private static Audit.Actor withoutSession(Audit.Actor actor) {
        return new Audit.Actor(actor.name(), actor.client());
    }
}
