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

/**
 * The accounts whose password an administrator could have chosen, with a reset link or through an e-mail
 * address. Their access ends if that administrator is locked out or leaves distrusted within 30 days. Ending it at
 * every reset was rejected: two administrators who reset each other would never both have a password. The calling
 * method owns the transaction.
 */
final class Takeovers {
    /**
     * Only a link that another administrator or an operator has received ends the suspicion. An intruder in the
     * account can get a mailed link or one for itself, which have no origin, or have its link kept in a review.
     */
    private static final String DELETE_EARLIER = """
            DELETE FROM directory.exposure WHERE account = ? AND server = 'reset' AND EXISTS (
                SELECT FROM directory.origin WHERE token = ? AND token_holder IS NOT DISTINCT FROM account)""";

    /**
     * Skips only the first password of a new account. An account is not new if it has been reset, has had any way to
     * sign in, or was invited again later: by then it may have groups and shares.
     */
    private static final String RECORD = """
            INSERT INTO directory.exposure (account, sponsor, server)
            SELECT DISTINCT person.account, ? || unnest(giver.sponsors || giver.name), 'reset'
              FROM directory.account AS person, directory.account AS giver
             WHERE person.account = ? AND giver.account <> person.account
               AND (person.reset_at IS NOT NULL
                    OR person.created_at + interval '1 hour'
                       < (SELECT created_at FROM directory.credential WHERE id = ?)
                    OR EXISTS (SELECT FROM directory.credential WHERE account = person.account AND kind <> 'link')
                    OR EXISTS (SELECT FROM directory.provider_link WHERE account = person.account)
                    OR EXISTS (SELECT FROM directory.exposure WHERE account = person.account)
                    OR EXISTS (SELECT FROM directory.origin WHERE account = person.account AND kind <> 'email'))
               AND giver.account IN (
                   SELECT unnest(ARRAY[account, token_holder]) FROM directory.origin WHERE token = ?
                    UNION ALL
                   SELECT account FROM directory.origin WHERE ? AND kind = 'email' AND target = ?)
                ON CONFLICT (account, sponsor, server) DO UPDATE SET since = now()""";

    private static final String TAKE = """
            DELETE FROM directory.exposure USING directory.account
             WHERE exposure.account = account.account AND sponsor = ? AND since > now() - interval '30 days'
               AND name <> ? AND account.account IS DISTINCT FROM ?::uuid
            RETURNING name""";
    /** Without the row lock, an account could make the lock-out fail by deleting itself. */
    private static final String NEW_ACCOUNTS = """
            SELECT name FROM directory.account
             WHERE ? = ANY (sponsors) AND created_at > now() - interval '30 days' AND NOT is_group
               AND name <> ? AND account IS DISTINCT FROM ?::uuid
               FOR KEY SHARE""";

    private Takeovers() {
    }

    /** Records who could have got the link with which a locked account sets its password. Call it before its use. */
    static void record(Connection connection, Account account, Credential link) throws SQLException {
        Sql.run(connection, DELETE_EARLIER, account.id(), link.id());
        Sql.run(connection, RECORD, Sponsor.RESET_PREFIX, account.id(), link.id(), link.id(),
                link.isMailed(), account.id());
    }

    /**
     * Does what {@link Exposures#endWithAppointees(Connection, Sponsor, Audit.Actor)} does. Then ends the access to
     * the accounts that {@code sponsor} could have taken over, except that of the actor; returns their sorted names.
     *
     * @param includesNew whether that also holds for the accounts that came through it in the last 30 days. Only a
     *                    person can decide that: on a new drive, these are all accounts
     */
    static List<String> endWithExposures(Connection connection, Sponsor sponsor, boolean includesNew,
            Audit.Actor actor) throws SQLException {
        Exposures.endWithAppointees(connection, sponsor, actor);  // first, because it suspends the unused links
        UUID spared = Origins.personBehind(connection, actor).orElse(null);
        Set<String> taken = Set.copyOf(Sql.rows(connection, TAKE, row -> row.getString(1),
                Sponsor.RESET_PREFIX + sponsor.name(), sponsor.name(), spared));
        Set<String> names = new TreeSet<>(taken);
        if (includesNew) {
            names.addAll(Sql.rows(connection, NEW_ACCOUNTS, row -> row.getString(1), sponsor.name(), sponsor.name(),
                    spared));
        }
        for (String name : names) {
            Account account = Accounts.lockForRevocation(connection, name);
            Audit.recordSideEffect(connection, actor, Exposures.END_ACCESS, name);
            new Revocation(connection, account.id(), Optional.of(Credential.OF_SETTINGS)).endEverything(false);
            if (taken.contains(name)) {  // the intruder's factor would keep the owner from using a mailed invitation
                SecondFactors.delete(connection, account.id());
            }
        }
        return List.copyOf(names);
    }
}
