package apidrive.directory.features.news;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

import apidrive.common.job.Job;
import apidrive.common.language.Language;
import apidrive.common.mail.Mail;
import apidrive.common.mail.Mailer;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.AccountLanguages;

/**
 * Sends each person one e-mail about all news since the last: at most one in 15 minutes, and six in 24 hours, whatever
 * others do. Each node with a mail server runs it; the person's row decides which of them sends. An e-mail that the
 * mail server refuses is not repeated; the Files page still shows its news. Alerts have an e-mail of their own,
 * which does not wait, and which neither the limits nor the person's choice can hold back.
 */
public final class NewsMailJob implements Job {
    /** News wait this long, so that an upload of several files or a corrected share makes one e-mail. */
    private static final Duration DELAY = Duration.ofMinutes(2);
    private static final Duration MAX_AGE = Duration.ofDays(2);  // longer than news can wait for the daily limit
    private static final int MAX_PER_DAY = 6;
    private static final int BATCH = 20;  // in the mailer's queue, where links that reset passwords wait behind them
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final Duration BUSY = Duration.ofSeconds(2);

    /** Its parameter is the time of the job. */
    private static final String MAY_SEND = """
            (GREATEST(sent_at[1] + interval '15 minutes', sent_at[%d] + interval '24 hours') > ?) IS NOT TRUE"""
            .formatted(MAX_PER_DAY);
    /** May find a person whose news are gone or unwanted. Such a person gets no e-mail, and is not found again. */
    private static final String DUE = """
            WITH span (since, until) AS (SELECT ?::timestamptz, ?::timestamptz),
            event (target, at) AS MATERIALIZED (
                SELECT substring(subject FROM '^account (.*)')::uuid, max(created_at) FROM directory.share, span
                 WHERE created_at > since AND created_at <= until GROUP BY 1
                 UNION ALL
                SELECT creator, (SELECT max(logged_at) FROM directory.change, span
                                  WHERE %s AND logged_at > since AND logged_at <= until)
                  FROM directory.share JOIN directory.right USING (space, entry, subject)
                 WHERE secret IS NOT NULL AND may_add
                 UNION ALL
                SELECT reader, stopped_at FROM span, %s WHERE stopped_at > since AND stopped_at <= until)
            SELECT DISTINCT account FROM event LEFT JOIN directory.membership ON group_id = target
              JOIN directory.account ON account = COALESCE(member, target)
              LEFT JOIN directory.notification USING (account)
             WHERE email IS NOT NULL AND NOT is_disabled AND at > GREATEST(mailed_until, seen_until, 'epoch') AND %s
             LIMIT %d""".formatted(News.FROM_LINK, News.STOPS_WITH_READERS, MAY_SEND, BATCH);
    private static final String ADD = "INSERT INTO directory.notification (account) VALUES (?) ON CONFLICT DO NOTHING";
    private static final String LOCK = """
            SELECT email, GREATEST(mailed_until, seen_until, ?::timestamptz), mails_shares, mails_files
              FROM directory.notification JOIN directory.account USING (account)
             WHERE account = ? AND email IS NOT NULL AND %s FOR UPDATE OF notification""".formatted(MAY_SEND);
    private static final String ADVANCE = """
            UPDATE directory.notification SET mailed_until = GREATEST(mailed_until, ?),
                   sent_at = CASE WHEN ? THEN (?::timestamptz || sent_at)[1:%d] ELSE sent_at END
             WHERE account = ?""".formatted(MAX_PER_DAY);
    private static final String DUE_ALERTS = """
            SELECT DISTINCT account, email FROM directory.alert_reader JOIN directory.account USING (account)
             WHERE NOT is_mailed AND email IS NOT NULL AND NOT is_disabled LIMIT\s""" + BATCH;
    private static final String CLAIM_ALERTS = """
            WITH claimed AS (UPDATE directory.alert_reader SET is_mailed = true WHERE account = ? AND NOT is_mailed
                             RETURNING alert AS id)
            %s JOIN claimed USING (id) ORDER BY at DESC""".formatted(Alert.SELECT);

    private record Reader(String email, Instant toldUntil, Notifications.Choice choice) {
    }

    private final Database database;
    private final BooleanSupplier isDirectoryUp;
    private final Mailer mailer;
    private final URI url;
    private final AtomicInteger waiting = new AtomicInteger();

    /** Links in e-mails begin with {@code url}. */
    public NewsMailJob(Database database, BooleanSupplier isDirectoryUp, Mailer mailer, URI url) {
        this.database = database;
        this.isDirectoryUp = isDirectoryUp;
        this.mailer = mailer;
        this.url = url;
    }

    @Override
    public String name() {
        return "news-mail";
    }

    @Override
    public String description() {
        return "Sends e-mails about alerts, new shares, and files that have arrived through links";
    }

    @Override
    public Duration step(Instant now) {
        if (waiting.get() > 0 || !isDirectoryUp.getAsBoolean()) {
            return BUSY;
        }
        if (!mailer.hasServer()) {
            return IDLE;
        }
        List<Map.Entry<UUID, String>> alerted =
                database.rows(DUE_ALERTS, row -> Map.entry(Sql.uuid(row), row.getString(2)));
        alerted.forEach(person -> offer(connection -> claimAlerts(connection, person.getKey(), person.getValue())));
        List<UUID> due = database.rows(DUE, Sql::uuid, now.minus(MAX_AGE), now.minus(DELAY), now);
        due.forEach(person -> offer(connection -> claim(connection, person, now)));
        return due.size() == BATCH || alerted.size() == BATCH ? BUSY : IDLE;
    }

    private void offer(Database.Work<Optional<Mail>> claim) {
        if (mailer.offer(() -> write(claim))) {
            waiting.incrementAndGet();
        }
    }

    /** Runs on the mailer's thread, which then sends the e-mail without a connection to the database. */
    private Optional<Mail> write(Database.Work<Optional<Mail>> claim) {
        try {
            return database.inTransactionByIndex(claim);
        } finally {
            waiting.decrementAndGet();
        }
    }

    private Optional<Mail> claimAlerts(Connection connection, UUID person, String email) throws SQLException {
        List<Alert> alerts = Sql.rows(connection, CLAIM_ALERTS, Alert::of, person);
        return alerts.isEmpty() ? Optional.empty() : Optional.of(mailTo(connection, person, email).ofAlerts(alerts));
    }

    private Optional<Mail> claim(Connection connection, UUID person, Instant now) throws SQLException {
        Sql.run(connection, ADD, person);
        Optional<Reader> reader = Sql.first(connection, LOCK, row -> new Reader(row.getString(1),
                Instants.instant(row, 2), Notifications.Choice.of(row)), now.minus(MAX_AGE), person, now);
        if (reader.isEmpty()) {
            return Optional.empty();
        }
        Instant until = now.minus(DELAY);
        News news = reader.get().choice().select(News.read(connection, person, reader.get().toldUntil(), until));
        Sql.run(connection, ADVANCE, until, !news.isEmpty(), now, person);
        return news.isEmpty() ? Optional.empty()
                : Optional.of(mailTo(connection, person, reader.get().email()).of(news, news.spaces(connection)));
    }

    private NewsMail mailTo(Connection connection, UUID person, String email) throws SQLException {
        Language language = AccountLanguages.ofMail(connection, person).orElse(Language.ENGLISH);
        return new NewsMail(email, language, mailer.driveName(), url);
    }
}
