package apidrive.directory.people.mail;

import java.time.Instant;
import java.util.Optional;

import apidrive.common.health.Check;
import apidrive.common.mail.Mailer;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.text.Phrases;

/** Stores the last success and the last failure of the e-mails of all nodes, for the admin page. Thread-safe. */
public final class MailStatus implements Mailer.Listener {
    private static final String SENT = """
            INSERT INTO directory.mail_status (sent_at) VALUES (now())
                ON CONFLICT (only_one) DO UPDATE SET sent_at = excluded.sent_at""";
    private static final String FAILED = """
            INSERT INTO directory.mail_status (failed_at, recipient, failure) VALUES (now(), ?, ?)
                ON CONFLICT (only_one) DO UPDATE
               SET failed_at = excluded.failed_at, recipient = excluded.recipient, failure = excluded.failure""";
    private static final String LAST_SENT = "SELECT sent_at FROM directory.mail_status WHERE sent_at IS NOT NULL";
    private static final String LAST_FAILURE =
            "SELECT failed_at, recipient, failure FROM directory.mail_status WHERE failed_at IS NOT NULL";

    /** An e-mail that no mail server has accepted. */
    public record Failure(Instant at, String recipient, String reason) {
    }

    private final Database database;

    public MailStatus(Database database) {
        this.database = database;
    }

    @Override
    public void record(String recipient, Optional<String> failure) {
        failure.ifPresentOrElse(reason -> database.update(FAILED, recipient, reason), () -> database.update(SENT));
    }

    /** Returns a warning if the last e-mail has failed. */
    public Check check() {
        return lastFailure().filter(failure -> failure.at().isAfter(lastSent().orElse(Instant.MIN)))
                .map(failure -> Check.warning("The last e-mail, to " + failure.recipient() + ", was not sent",
                        Phrases.sentence(failure.reason()) + " Check the mail server, and send a test e-mail."))
                .orElse(Check.ok("No e-mail has failed"));
    }

    public Optional<Instant> lastSent() {
        return database.first(LAST_SENT, row -> Instants.instant(row, 1));
    }

    public Optional<Failure> lastFailure() {
        return database.first(LAST_FAILURE,
                row -> new Failure(Instants.instant(row, 1), row.getString(2), row.getString(3)));
    }
}
