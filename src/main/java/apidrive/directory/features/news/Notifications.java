package apidrive.directory.features.news;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;

/** The news that a person has not seen yet, and the person's choice of e-mails. Thread-safe. */
public final class Notifications {
    static final Duration MAX_AGE = Duration.ofDays(14);
    private static final int MAX_DISMISSED = 200;  // several times as many as the news have at once
    private static final String SEEN = """
            SELECT GREATEST((SELECT seen_until FROM directory.notification WHERE account = ?), now() - ?::interval),
                   now(), (SELECT dismissed FROM directory.notification WHERE account = ?) AS dismissed""";
    private static final String DISMISS = """
            INSERT INTO directory.notification AS old (account, dismissed) VALUES (?, ARRAY[?::integer])
            ON CONFLICT (account) DO UPDATE SET dismissed = (excluded.dismissed || old.dismissed)[1:%d]"""
            .formatted(MAX_DISMISSED);
    private static final String SET_SEEN = """
            INSERT INTO directory.notification AS old (account, seen_until) VALUES (?, LEAST(?::timestamptz, now()))
                ON CONFLICT (account) DO UPDATE SET seen_until = GREATEST(old.seen_until, excluded.seen_until)""";
    private static final String CHOICE =
            "SELECT mails_shares, mails_files FROM directory.notification WHERE account = ?";
    private static final String CHOOSE = """
            INSERT INTO directory.notification (account, mails_shares, mails_files) VALUES (?, ?, ?)
                ON CONFLICT (account) DO UPDATE
               SET mails_shares = excluded.mails_shares, mails_files = excluded.mails_files""";

    /** Whether a person wants e-mail about new shares and stopped links, and about files that arrive through links. */
    public record Choice(boolean mailsShares, boolean mailsFiles) {
        static Choice of(ResultSet row) throws SQLException {
            return new Choice(row.getBoolean("mails_shares"), row.getBoolean("mails_files"));
        }

        /** Returns the news without the kinds that the person wants no e-mail about. */
        News select(News news) {
            return new News(mailsShares ? news.shares() : List.of(), mailsFiles ? news.arrivals() : List.of(),
                    mailsShares ? news.stops() : List.of());
        }
    }

    /** {@code until} is the time for {@link #markSeen}, which then hides no later news. */
    public record Unseen(News news, Instant until) {
    }

    private record Span(Instant from, Instant until, List<Integer> dismissed) {
    }

    private final Database database;

    public Notifications(Database database) {
        this.database = database;
    }

    /** Returns the news of the last 14 days that the person has neither seen nor dismissed. */
    public Unseen unseen(UUID person) {
        return database.inTransactionByIndex(connection -> {
            Span span = Sql.first(connection, SEEN, row -> new Span(Instants.instant(row, 1),
                    Instants.instant(row, 2), Sql.list(row, "dismissed", Integer.class)),
                    person, MAX_AGE.toString(), person).orElseThrow();
            return new Unseen(News.read(connection, person, span.from(), span.until()).without(span.dismissed()),
                    span.until());
        });
    }

    /** Hides the news up to this time. No e-mail is sent about them either. */
    public void markSeen(UUID person, Instant until) {
        database.update(SET_SEEN, person, until);
    }

    /** Hides the one item of the news that has this number. */
    public void dismiss(UUID person, int number) {
        database.update(DISMISS, person, number);
    }

    public Choice choice(UUID person) {
        return database.first(CHOICE, Choice::of, person).orElse(new Choice(true, true));
    }

    public void choose(UUID person, Choice choice) {
        database.update(CHOOSE, person, choice.mailsShares(), choice.mailsFiles());
    }
}
