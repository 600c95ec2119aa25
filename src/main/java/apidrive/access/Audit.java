package apidrive.access;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.sql.Database;
import apidrive.sql.Instants;
import apidrive.sql.Sql;

/** The append-only table of sign-ins, changes of accounts, and actions of administrators. Threads may share it. */
public final class Audit {
    /** The outcome of what was done as asked. */
    public static final String DONE = "done";
    private static final int LONGEST = 500;  // characters of a subject or an outcome

    private static final String INSERT = """
            INSERT INTO apidrive.audit (actor, client, action, subject, outcome) VALUES (?, ?::cidr, ?, ?, ?)""";
    private static final String PAGE = """
            SELECT number, at, actor, client::text, action, subject, outcome
              FROM apidrive.audit WHERE number < ? ORDER BY number DESC LIMIT ?""";

    /** Who did it: the name of the token, and the address it came from, null for the command line. */
    public record Actor(String name, String client) {
    }

    /** One row. */
    public record Entry(long number, Instant at, String actor, Optional<String> client, String action, String subject,
            String outcome) {
    }

    private final Database database;

    public Audit(Database database) {
        this.database = database;
    }

    /** Adds a row in the transaction that did {@code action}, so that neither is there without the other. */
    public static void done(Connection connection, Actor actor, String action, String subject) throws SQLException {
        add(connection, actor, action, subject, DONE);
    }

    /** Adds a row for what is no transaction of ours, or what was refused. */
    public void add(Actor actor, String action, String subject, String outcome) {
        database.autocommit(connection -> {
            add(connection, actor, action, subject, outcome);
            return null;
        });
    }

    /** Whether nothing was ever done here. */
    public boolean isEmpty() {
        return page(Long.MAX_VALUE, 1).isEmpty();
    }

    /** At most {@code limit} rows with a number below {@code before}, the latest first. */
    public List<Entry> page(long before, int limit) {
        return database.autocommit(connection -> Sql.rows(connection, PAGE, row ->
                new Entry(row.getLong(1), Instants.instant(row, 2), row.getString(3),
                        Optional.ofNullable(row.getString(4)), row.getString(5), row.getString(6), row.getString(7)),
                before, limit));
    }

    private static void add(Connection connection, Actor actor, String action, String subject, String outcome)
            throws SQLException {
        Sql.run(connection, INSERT, actor.name(), actor.client(), action, shortened(subject), shortened(outcome));
    }

    private static String shortened(String text) {
        return text.length() > LONGEST ? text.substring(0, LONGEST) : text;
    }
}
