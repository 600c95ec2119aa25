package apidrive.directory.files.rewind;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.name.FileName;
import apidrive.common.sql.Sql;
import apidrive.common.text.Keyword;
import apidrive.common.text.LowerCase;
import apidrive.common.text.UpperCase;
import apidrive.directory.base.right.Caller;

/**
 * A source of changes that can be undone: a person, or one device, key, browser, link or rewind.
 *
 * @param id        of the account, credential, session, share or rewind
 * @param name      of the person or credential, the User-Agent of a browser, or the path of a link; empty if ended
 * @param owner     the account to which it belongs; empty for a token of the drive, and for a link that has ended
 * @param ownerName the short name of that account; empty if it has been deleted
 */
public record Actor(UUID id, Kind kind, Optional<String> name, Optional<UUID> owner, Optional<String> ownerName) {
    /**
     * Whether a row of {@code change} is one of the actor, given the columns {@code actor_id} and {@code person}; see
     * {@link #person}. The oldest rows have only a name.
     */
    static final String HAS_ROW = """
            (actor_id IN (change.account, change.credential, change.rewind) OR change.actor = 'link ' || actor_id
             OR change.account IS NULL AND change.credential IS NULL AND change.actor = person
                AND directory.present_name(NULL, person, change.at) = person) IS TRUE""";
    /** The columns that {@link #of} reads, for the columns {@code actor_id} and {@code logged_account} before it. */
    public static final String DESCRIBE = """
            LATERAL (SELECT known.*, account.name AS owner_name FROM (
                SELECT 'person', name, account FROM directory.account WHERE account = actor_id
                 UNION ALL
                SELECT CASE WHEN is_device THEN 'device' ELSE 'key' END, name, account
                  FROM directory.credential WHERE id = actor_id
                 UNION ALL
                SELECT 'browser', user_agent, account FROM directory.session WHERE id = actor_id
                 UNION ALL
                SELECT 'link', (SELECT path FROM directory.locate(space, entry)), creator
                  FROM directory.share WHERE id = actor_id AND directory.is_link(subject)
                 UNION ALL
                SELECT 'ended', NULL, logged_account
                 LIMIT 1) AS known (kind, name, owner)
              LEFT JOIN directory.account ON account.account = owner) AS described""";

    private static final String ID = """
            SELECT COALESCE(
                (SELECT account FROM directory.account WHERE name = text),
                CASE WHEN text ~ '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' THEN text::uuid END)
              FROM (SELECT ?::text) AS given (text)""";
    private static final String FIND =
            "SELECT * FROM (SELECT ?::uuid, ?::uuid) AS given (actor_id, logged_account), " + DESCRIBE;
    private static final String LAST_ROW = """
            SELECT account FROM directory.change, (SELECT ?::uuid, NULL::text) AS given (actor_id, person)
             WHERE %s ORDER BY at DESC, number DESC LIMIT 1""".formatted(HAS_ROW);

    /** What an actor is. */
    public enum Kind implements Keyword {
        PERSON, DEVICE,
        /** A token, an access key, an app password that is no device's, or an app's access. */
        KEY,
        /** A session, also that of the command line. */
        BROWSER, LINK,
        /** Only the log still knows it: a rewind, or a credential, session, link or account that is gone. */
        ENDED
    }

    /** Finds an actor by its id, or a person by the short name. Throws NOT_FOUND. */
    static Actor find(Connection connection, String idOrName) throws SQLException {
        FileName.requireCharacters(idOrName);
        UUID id = Sql.first(connection, ID, Actor::optionalId, LowerCase.of(idOrName)).orElseThrow()
                .orElseThrow(Actor::notFound);
        Actor known = Sql.first(connection, FIND, Actor::of, id, null).orElseThrow();
        if (known.kind != Kind.ENDED) {
            return known;
        }
        Optional<UUID> owner = Sql.first(connection, LAST_ROW, Actor::optionalId, id).orElseThrow(Actor::notFound);
        return Sql.first(connection, FIND, Actor::of, id, owner.orElse(null)).orElseThrow();
    }

    static Actor of(ResultSet row) throws SQLException {
        return new Actor(row.getObject("actor_id", UUID.class), Kind.valueOf(UpperCase.of(row.getString("kind"))),
                Optional.ofNullable(row.getString("name")), Optional.ofNullable(row.getObject("owner", UUID.class)),
                Optional.ofNullable(row.getString("owner_name")));
    }

    static RuntimeException notFound() {
        return NOT_FOUND.because("there is no such person, device, key or link, or it has changed nothing");
    }

    /** The short name if this is a person; otherwise null. */
    String person() {
        return kind == Kind.PERSON ? ownerName.orElseThrow() : null;
    }

    boolean belongsTo(Caller caller) {
        return owner.isPresent() && owner.equals(caller.account());
    }

    private static Optional<UUID> optionalId(ResultSet row) throws SQLException {
        return Optional.ofNullable(row.getObject(1, UUID.class));
    }
}
