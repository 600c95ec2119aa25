package apidrive.directory.base.identity;

import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.connection.DirectoryConnection;
import apidrive.directory.base.right.Subjects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The append-only table of sign-ins, account changes, and administrators' actions. Thread-safe.
 *
 * <p>Rows stay for a year. The actions of administrators always get a row. Apart from those, an actor gets 200 rows a
 * day each for sign-ins and refused sign-ins, and 5,000 for changes; further ones go to the node's log. Refusing them
 * was rejected: an intruder could then keep the owner from signing in, or from revoking a token. The first 20 of each
 * action always get a row, so that a flood of one action hides no other.
 */
public final class Audit {
    /** The outcome of a successful action. */
    public static final String DONE = "done";
    /** An action that always gets a row, because {@link #wasDeletedLately} depends on it. */
    public static final String DELETE_ACCOUNT = "delete-account";
    private static final Logger LOG = LoggerFactory.getLogger(Audit.class);
    private static final int MAX_LENGTH = 500;  // characters of a subject or an outcome

    private static final int MAX_PER_DAY = 200;  // of each kind that a stranger can cause
    private static final int MAX_CHANGES_PER_DAY = 5_000;  // a manager's script may fill a large group
    private static final int MIN_PER_ACTION = 20;  // rows a day, also beyond these limits
    private static final String LOCK_ACCOUNT =
            "SELECT FROM directory.account WHERE account = ?::uuid FOR NO KEY UPDATE";
    private static final String LAST_OF_DAY = " (further actions of this kind are only in the servers' logs)";
    /** Counts nothing for the changes of an administrator. */
    private static final String ROWS_LEFT = """
            SELECT GREATEST(? - count(*), ? - count(*) FILTER (WHERE action = ?)) FROM directory.audit
             WHERE actor = ? AND at > now() - interval '1 day' AND outcome = ? AND starts_with(action, 'sign-') = ?
               AND (? OR EXISTS (SELECT FROM directory.account WHERE account = ?::uuid AND NOT is_administrator))""";
    private static final String RECENT_DELETION = """
            SELECT FROM directory.audit
             WHERE action = '%s' AND subject = ? AND at > now() - interval '30 days'""".formatted(DELETE_ACCOUNT);
    private static final String DELETE_OLD = "SELECT directory.delete_old_audit_rows()";
    private static final String INSERT = """
            INSERT INTO directory.audit (actor, client, action, subject, outcome, server, account, credential)
            VALUES (?, ?::cidr, ?, ?, ?, ?, ?::uuid, ?::uuid)""";
    private static final String PAGE = """
            SELECT number, at, directory.present_name(account, actor, at), client::text, action, subject, outcome,
                   server
              FROM directory.audit WHERE number < ? ORDER BY number DESC LIMIT ?""";

    /**
     * The source of an action.
     *
     * @param name       of the account or token
     * @param client     the client's address; null for the command line
     * @param credential id of the token or key that the client sent; empty for a session
     */
    public record Actor(String name, String client, Optional<UUID> account, Optional<UUID> session,
            Optional<UUID> credential, boolean isAdministrator) {
        /** The name of an operator who uses the command line, or a token from it. */
        public static final String COMMAND_LINE = "command line";

        /** An actor that has not signed in. */
        public Actor(String name, String client) {
            this(name, client, Optional.empty(), Optional.empty(), Optional.empty(), false);
        }

        /** An account that has proved who it is without a session. */
        public static Actor of(Account account, String client) {
            return new Actor(account.name(), client, Optional.of(account.id()), Optional.empty(), Optional.empty(),
                    false);
        }

        /** Returns the id of the credential or session that the client sent. */
        public Optional<UUID> signIn() {
            return credential.or(() -> session);
        }

        /** Throws UNAUTHENTICATED if the session, credential or administrator's rights of the request have ended. */
        public void requireAccess(Connection connection) throws SQLException {
            if (!hasAccess(connection)) {
                throw UNAUTHENTICATED.because("your access has ended since this request began; sign in again");
            }
        }

        /** Whether {@link #requireAccess} would pass; always true for an actor that has not signed in. */
        public boolean hasAccess(Connection connection) throws SQLException {
            return AccessCheck.passes(connection, new Identity(name, account, isAdministrator, session, credential));
        }

        /** Locks the row of the actor's account, if it has one, until the transaction ends. */
        public void lockAccount(Connection connection) throws SQLException {
            Sql.run(connection, LOCK_ACCOUNT, account.orElse(null));
        }

        /** A token of the drive can have any name, so the name alone does not tell. */
        private boolean isAnonymous() {
            return name.equals(Subjects.EVERYBODY) && session.isEmpty() && credential.isEmpty();
        }
    }

    /** A row of the audit table. {@code server} is empty for a change of the directory alone. */
    public record Entry(long number, Instant at, String actor, Optional<String> client, String action, String subject,
            String outcome, Optional<String> server) {
    }

    private final DirectoryConnection directory;
    private final URI server;

    /** {@code server} is the URL of this node. */
    public Audit(DirectoryConnection directory, URI server) {
        this.directory = directory;
        this.server = server;
    }

    /**
     * Records a successful action in the transaction that performs it, so that both commit or neither does. Throws
     * UNAUTHENTICATED if the actor's access has ended, because the request may have waited for a lock. So call it
     * after taking locks, and before a change that can end the actor's own access.
     */
    public static void recordSuccess(Connection connection, Actor actor, String action, String subject)
            throws SQLException {
        actor.requireAccess(connection);
        add(connection, actor, action, subject, DONE);
    }

    /** Records a wrong password or code. The caller's transaction must commit, although the request fails. */
    public static void recordRefusedSignIn(Connection connection, Actor actor, String means) throws SQLException {
        add(connection, actor, "sign-in", means, "refused");
    }

    /**
     * Records an action of this server that was refused, or that does not run in one transaction of the directory.
     * Without the directory, writes it to the log instead, so that an operator can still act on the server.
     */
    public void add(Actor actor, String action, String subject, String outcome) {
        if (directory.isUp()) {
            directory.database().run(connection -> add(connection, actor, action, subject, outcome, server));
        } else {
            LOG.warn("action of an administrator, not in the audit log {}", line(actor, action, subject, outcome));
        }
    }

    /** Returns at most {@code limit} rows with a number below {@code before}, newest first. */
    public List<Entry> page(long before, int limit) {
        return directory.database().rows(PAGE, row -> new Entry(row.getLong(1), Instants.instant(row, 2),
                row.getString(3), Optional.ofNullable(row.getString(4)), row.getString(5), row.getString(6),
                row.getString(7), Optional.ofNullable(row.getString(8))), before, limit);
    }

    /** Records an action with any outcome, in the caller's transaction. */
    public static void add(Connection connection, Actor actor, String action, String subject, String outcome)
            throws SQLException {
        add(connection, actor, action, subject, outcome, null);
    }

    /** Whether an account with this name was deleted in the last 30 days. */
    public static boolean wasDeletedLately(Connection connection, String account) throws SQLException {
        return Sql.exists(connection, RECENT_DELETION, account);
    }

    /** Deletes a batch of the rows that are older than a year, by the clock of the database. */
    public static void deleteOld(Database database) {
        database.first(DELETE_OLD, _ -> true);
    }

    private static void add(Connection connection, Actor actor, String action, String subject, String outcome,
            URI server) throws SQLException {
        long left = action.equals(DELETE_ACCOUNT) ? MAX_PER_DAY : rowsLeft(connection, actor, action, outcome);
        if (left <= 0) {
            LOG.info("action beyond the daily limit of the audit log {}", line(actor, action, subject, outcome));
            return;
        }
        Sql.run(connection, INSERT, actor.name(), actor.client(), action,
                truncate(subject) + (left == 1 ? LAST_OF_DAY : ""), truncate(outcome),
                Objects.toString(server, null), actor.account().orElse(null), actor.signIn().orElse(null));
    }

    private static long rowsLeft(Connection connection, Actor actor, String action, String outcome)
            throws SQLException {
        boolean isSignIn = action.startsWith("sign-");
        boolean isOpenToStrangers = isSignIn || actor.isAnonymous();
        return Sql.first(connection, ROWS_LEFT, row -> row.getLong(1),
                isOpenToStrangers ? MAX_PER_DAY : MAX_CHANGES_PER_DAY, MIN_PER_ACTION, action, actor.name(), outcome,
                isSignIn, isOpenToStrangers, actor.account().orElse(null)).orElseThrow();
    }

    private static String line(Actor actor, String action, String subject, String outcome) {
        return "actor=%s client=%s action=%s subject=%s outcome=%s".formatted(oneLine(actor.name()), actor.client(),
                action, oneLine(subject), oneLine(outcome));
    }

    private static String oneLine(String text) {
        return truncate(text).replaceAll("\\p{Cntrl}", " ");
    }

    private static String truncate(String text) {
        return text.length() > MAX_LENGTH ? text.substring(0, MAX_LENGTH) : text;
    }
}
