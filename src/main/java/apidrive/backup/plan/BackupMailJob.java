package apidrive.backup.plan;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;

import apidrive.common.health.Check;
import apidrive.common.job.Job;
import apidrive.common.language.Language;
import apidrive.common.mail.Mail;
import apidrive.common.mail.Mailer;
import apidrive.common.sql.Database;
import apidrive.directory.dumps.catalog.BackupStatus;

/**
 * Tells the administrators when backups get into trouble, and again each week while that lasts. A new drive has a day
 * for its first backup. Each full node runs it. Links begin with {@code url}.
 */
public record BackupMailJob(Database database, BooleanSupplier isDirectoryUp, BackupWatch watch, Mailer mailer,
        URI url) implements Job {
    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final String RECIPIENTS = """
            SELECT DISTINCT email FROM directory.account
             WHERE is_administrator AND NOT is_disabled AND email IS NOT NULL
               AND (? OR EXISTS (SELECT FROM directory.account WHERE created_at < now() - interval '1 day'))""";

    @Override
    public String name() {
        return "backup-mail";
    }

    @Override
    public String description() {
        return "Sends the administrators an e-mail when a backup fails or is missing";
    }

    @Override
    public Duration step(Instant now) {
        if (isDirectoryUp.getAsBoolean() && mailer.hasServer()) {
            report(watch.check(), new BackupStatus(database));
        }
        return INTERVAL;
    }

    private void report(Check check, BackupStatus status) {
        if (check.isOk()) {
            status.forgetMail();
            return;
        }
        List<String> recipients =
                database.rows(RECIPIENTS, row -> row.getString(1), status.read().failure().isPresent());
        if (!recipients.isEmpty() && status.claimMail()) {
            List<String> refusals = recipients.stream().flatMap(to -> mailer.send(new Mail(to, Language.ENGLISH,
                    mailer.driveName() + ": " + check.reason(), check.advice(), url + "/admin/#backups")).stream())
                    .toList();
            if (refusals.size() == recipients.size()) {
                status.forgetMail();
            }
        }
    }
}
