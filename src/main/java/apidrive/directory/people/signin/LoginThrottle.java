package apidrive.directory.people.signin;

import static apidrive.common.problem.Problem.LOCKED_OUT;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.directory.base.secret.PasswordThrottle;
import apidrive.directory.base.secret.Secret;

/**
 * Limits the steps around a sign-in that need no account, such as registrations, and e-mails. It counts them in the
 * directory, so all nodes agree. Passwords have the {@link PasswordThrottle}, which shares the table. Thread-safe.
 */
public final class LoginThrottle {
    private static final int PER_ADDRESS = 250;  // a whole office may take the same step at once
    private static final int PER_RECIPIENT = 5;
    private static final int PER_SENDER = 100;
    private static final Duration PERIOD = PasswordThrottle.MEMORY;
    /** Changes no row if the limit is reached. */
    private static final String COUNT = """
            INSERT INTO directory.sign_in_failure AS known (counter, failures, failed_at) VALUES (?, 1, ?)
                ON CONFLICT (counter, client) DO UPDATE
               SET failures = CASE WHEN known.failed_at > ? THEN known.failures + 1 ELSE 1 END,
                   failed_at = CASE WHEN known.failed_at > ? THEN known.failed_at ELSE excluded.failed_at END
             WHERE known.failed_at <= ? OR known.failures < ?""";
    private static final String DELETE_OLD = "DELETE FROM directory.sign_in_failure WHERE failed_at <= ?";

    private final Database database;
    private final InstantSource clock;

    public LoginThrottle(Database database, InstantSource clock) {
        this.database = database;
        this.clock = clock;
    }

    /**
     * Counts a step of an address. Throws LOCKED_OUT after 250 of its kind in 15 minutes.
     *
     * @param steps the kind as the refusal names it, such as {@code registrations}
     */
    public void count(String steps, String client) {
        count(steps + " from one address", client, PER_ADDRESS);
    }

    /** Counts an e-mail to a recipient. Throws LOCKED_OUT after five in 15 minutes. */
    public void countMail(String recipient) {
        count("e-mails to one recipient", recipient, PER_RECIPIENT);
    }

    /** Counts an e-mail that an account sends. Throws LOCKED_OUT after 100 in 15 minutes. */
    public void countMailFrom(UUID account) {
        count("e-mails from one account", account.toString(), PER_SENDER);
    }

    /** Deletes expired counters, also those of wrong passwords. */
    public void deleteOld(Instant now) {
        database.update(DELETE_OLD, now.minus(PERIOD));
    }

    private void count(String steps, String subject, int limit) {
        Instant now = clock.instant();
        Instant expired = now.minus(PERIOD);
        if (database.update(COUNT, Secret.sha256(steps + " " + subject), now, expired, expired, expired, limit) == 0) {
            throw LOCKED_OUT.because("at most " + limit + " " + steps + " are allowed in " + PERIOD.toMinutes()
                    + " minutes; try again later", PERIOD);
        }
    }
}
