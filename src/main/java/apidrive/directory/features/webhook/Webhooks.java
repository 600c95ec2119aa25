package apidrive.directory.features.webhook;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Roles;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.log.Fold;
import apidrive.directory.files.lookup.PathLookup;

/**
 * Creates, changes and deletes webhooks. The caller must be the owner of the space, a member or an administrator, and
 * have {@linkplain Caller#requireSignIn signed in}; otherwise methods throw NOT_FOUND or FORBIDDEN. Thread-safe.
 */
public final class Webhooks {
    /** In the whole drive. Each may use a thread and a connection, so that none waits for another. */
    public static final int MAX_IN_ALL = 200;
    private static final int MAX_PER_SPACE = 20;
    private static final int MAX_URL_LENGTH = 2_000;
    private static final Duration RETRY = Duration.ofSeconds(5);

    private static final String OF_SPACE = Webhook.SELECT + "WHERE space = ? ORDER BY created_at, id";
    private static final String FIND = Webhook.SELECT + "WHERE space = ? AND id = ?";
    private static final String INSERT = """
            INSERT INTO directory.webhook (id, space, path, url, secret, filters, created_at, epoch, position)
            SELECT ?, space, ?, ?, ?, ?::jsonb, ?, COALESCE((SELECT epoch FROM directory.identity), 1), %s + 1
              FROM (SELECT ?::integer) AS webhook (space)
             WHERE (SELECT count(*) FROM directory.webhook) < %d
               AND (SELECT count(*) FROM directory.webhook AS other WHERE other.space = webhook.space) < %d"""
            .formatted(Webhook.HEAD, MAX_IN_ALL, MAX_PER_SPACE);
    private static final String UPDATE = """
            UPDATE directory.webhook
               SET is_paused = COALESCE(?::boolean, is_paused), filters = COALESCE(?::jsonb, filters), retry_at = NULL
             WHERE id = ?""";
    private static final String DELETE = "DELETE FROM directory.webhook WHERE id = ?";

    /** What a new webhook needs. The caller has checked the address of {@code url}. */
    public record Draft(FilePath folder, URI url, List<EventFilter> filters, String encryptedSecret) {
    }

    private final Directory directory;
    private final Database database;
    private final Predicate<Caller> mayAdd;

    /** {@code mayAdd} says whether the policy of the drive lets a caller make the nodes call an address. */
    public Webhooks(Directory directory, Database database, Predicate<Caller> mayAdd) {
        this.directory = directory;
        this.database = database;
        this.mayAdd = mayAdd;
    }

    public boolean mayAdd(Caller caller) {
        return mayAdd.test(caller);
    }

    /** Throws unless the caller may create a webhook in the space. */
    public void requireMayAdd(String space, Caller caller) {
        database.autocommit(connection -> space(connection, space, caller));
        if (!mayAdd(caller)) {
            throw FORBIDDEN.because("only administrators add webhooks to this drive; ask one to add it for you, or to "
                    + "allow it on the admin page").withReason("administrators-only");
        }
    }

    /**
     * Creates a webhook for the changes that follow. Throws FILE_NOT_FOUND, SPACE_ENCRYPTED, MALFORMED, BUSY, and
     * FORBIDDEN also if there are too many.
     */
    public Webhook create(Draft draft, Caller caller) {
        FilePath folder = draft.folder();
        requireMayAdd(folder.space(), caller);
        if (draft.url().toString().length() > MAX_URL_LENGTH) {
            throw MALFORMED.because("the URL of a webhook has at most " + MAX_URL_LENGTH + " characters");
        }
        Fold.catchUp(database, folder.space());
        return directory.change(Action.CONFIGURE, folder, caller, change -> {
            Connection connection = change.connection();
            int space = PathLookup.require(connection, folder, caller).space();
            if (!Fold.run(connection, space)) {  // no writer runs now, so each later row of the log lists its files
                throw BUSY.because("the log of this space is busy with a large change", RETRY);
            }
            UUID id = UUID.randomUUID();
            if (Sql.run(connection, INSERT, id, folder.toString(), draft.url().toString(), draft.encryptedSecret(),
                    EventFilter.json(draft.filters()), change.now(), space) == 0) {
                throw FORBIDDEN.because("a space can have at most " + MAX_PER_SPACE + " webhooks, and the drive "
                        + MAX_IN_ALL).withReason("too-many", MAX_PER_SPACE);
            }
            Origins.record(connection, new Origins.Target(OriginKind.WEBHOOK, id, Optional.of(space)), caller.actor());
            Webhook created = Sql.first(connection, FIND, Webhook::of, space, id).orElseThrow();
            audit(connection, caller, "add-webhook", created);
            return created;
        });
    }

    /** Returns the webhooks of a space, the oldest first. */
    public List<Webhook> list(String space, Caller caller) {
        return database.inSnapshot(connection -> ofSpace(connection, space(connection, space, caller)));
    }

    public Webhook find(String space, UUID id, Caller caller) {
        return database.inSnapshot(connection -> find(connection, space, id, caller));
    }

    /** Sets the values that are present, and ends any wait for the next attempt. */
    public void update(String space, UUID id, Optional<Boolean> isPaused, Optional<List<EventFilter>> filters,
            Caller caller) {
        database.run(connection -> update(connection, find(connection, space, id, caller), isPaused, filters, caller));
    }

    /** Deletes a webhook. Its receiver gets no event that is still waiting. */
    public void delete(String space, UUID id, Caller caller) {
        database.run(connection -> {
            audit(connection, caller, "remove-webhook", find(connection, space, id, caller));
            Sql.run(connection, DELETE, id);
        });
    }

    static List<Webhook> ofSpace(Connection connection, int space) throws SQLException {
        return Sql.rows(connection, OF_SPACE, Webhook::of, space);
    }

    static void update(Connection connection, Webhook webhook, Optional<Boolean> isPaused,
            Optional<List<EventFilter>> filters, Caller caller) throws SQLException {
        Sql.run(connection, UPDATE, isPaused.orElse(null), filters.map(EventFilter::json).orElse(null), webhook.id());
        boolean isTakenOver = webhook.isStopped() && isPaused.equals(Optional.of(false));
        if (isTakenOver) {
            Origins.record(connection, new Origins.Target(OriginKind.WEBHOOK, webhook.id(),
                    Optional.of(webhook.space())), caller.actor());
        }
        if (isTakenOver || isPaused.orElse(webhook.isPaused()) != webhook.isPaused()
                || !filters.orElse(webhook.filters()).equals(webhook.filters())) {
            audit(connection, caller, "change-webhook", webhook);
        }
    }

    private static Webhook find(Connection connection, String space, UUID id, Caller caller) throws SQLException {
        return Sql.first(connection, FIND, Webhook::of, space(connection, space, caller), id)
                .orElseThrow(() -> NOT_FOUND.because("there is no such webhook"));
    }

    private static int space(Connection connection, String name, Caller caller) throws SQLException {
        return Roles.managedSpace(connection, name, caller.requireSignIn());
    }

    /** Names only the host, because the rest of a URL may be a secret. */
    private static void audit(Connection connection, Caller caller, String action, Webhook webhook)
            throws SQLException {
        Audit.recordSuccess(connection, caller.actor(), action,
                webhook.folder().space() + " " + webhook.id() + " " + webhook.url().getHost());
    }
}
