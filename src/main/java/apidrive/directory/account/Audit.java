package apidrive.directory.account;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;

/** The append-only table of sign-ins, account changes, and administrators' actions. Thread-safe. */
public final class Audit {
    /** The outcome of a successful action. */
    public static final String DONE = "done";
    private static final int MAX_LENGTH = 500;  // characters of a subject or an outcome

    private static final String INSERT = """
            INSERT INTO directory.audit (actor, client, action, subject, outcome) VALUES (?, ?::cidr, ?, ?, ?)""";
    private static final String PAGE = """
            SELECT number, at, actor, client::text, action, subject, outcome
              FROM directory.audit WHERE number < ? ORDER BY number DESC LIMIT ?""";

    /** The source of an action: the token's name, and the client's address (null for the command line). */
    public record Actor(String name, String client) {
    }

    /** A row of the audit table. */
    public record Entry(long number, Instant at, String actor, Optional<String> client, String action, String subject,
            String outcome) {
    }

    private final Database database;

    public Audit(Database database) {
        this.database = database;
    }

    /** Records a successful action in the transaction that performs it, so that both commit or neither does. */
    public static void recordSuccess(Connection connection, Actor actor, String action, String subject)
            throws SQLException {
        add(connection, actor, action, subject, DONE);
    }

    /** Records an action that was refused, or that does not run in a single transaction. */
    public void add(Actor actor, String action, String subject, String outcome) {
        database.autocommit(connection -> {
            add(connection, actor, action, subject, outcome);
            return null;
        });
    }

    public boolean isEmpty() {
        return page(Long.MAX_VALUE, 1).isEmpty();
    }

    /** Returns at most {@code limit} rows with a number below {@code before}, newest first. */
    public List<Entry> page(long before, int limit) {
        return database.rows(PAGE, row -> new Entry(row.getLong(1), Instants.instant(row, 2), row.getString(3),
                Optional.ofNullable(row.getString(4)), row.getString(5), row.getString(6), row.getString(7)), before,
                limit);
    }

    private static void add(Connection connection, Actor actor, String action, String subject, String outcome)
            throws SQLException {
        Sql.run(connection, INSERT, actor.name(), actor.client(), action, truncate(subject), truncate(outcome));
    }

    private static String truncate(String text) {
        return text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) : text;
    }
}
