package apidrive.directory.people.credential;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

import apidrive.common.sql.Database;
import apidrive.common.sql.DirectoryRoom;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.AccessCheck;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.FormerNames;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.identity.RecentSignIn;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.CredentialLimit;
import apidrive.directory.base.secret.TokenText;

/**
 * Tokens, app passwords, access keys, and links that work once. Only their hashes are stored; only
 * {@link AccessKeys} also stores encrypted secrets. Thread-safe.
 */
public final class Credentials {
    private static final int MAX_PER_ACCOUNT = 200;
    private static final String INSERT = """
            INSERT INTO directory.credential (id, account, kind, name, hash, administers, ends_at,
                                              access, folder_space, folder_path, folder_entry)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?::bigint) ON CONFLICT (id) DO NOTHING""";
    static final String SELECT = """
            SELECT id, kind, credential.name, account.name AS holder, account, credential.created_at,
                   administers AND is_administrator IS NOT FALSE AND kind <> 'backup-token' AS acts_as_administrator,
                   used_at, ends_at, hash, encrypted_secret, access, folder_space, folder_path, folder_entry,
                   (SELECT COALESCE(maker.name, 'a former administrator')
                      FROM directory.origin LEFT JOIN directory.account AS maker USING (account)
                     WHERE credential.account IS NULL AND token = id AND origin.account IS NOT NULL) AS maker,
                   is_device, given_id, %s, %s
              FROM directory.credential LEFT JOIN directory.account USING (account)
             WHERE kind <> 'password' AND is_disabled IS NOT TRUE AND is_paused IS NOT TRUE AND %s
            """.formatted(LastUse.COLUMN, FormerNames.COLUMN, AccessCheck.IS_IN_FORCE);
    static final String BY_ID = SELECT + "AND id = ?";
    private static final String OF_ACCOUNT = SELECT + "AND account = ? AND kind <> 'link' ORDER BY 6, id";
    private static final String OF_NODE = SELECT + "AND account IS NULL ORDER BY 6, id";
    static final String USE = LastUse.update("credential");
    private static final String LOCK = """
            SELECT name FROM directory.credential
             WHERE id = ? AND account IS NOT DISTINCT FROM ?::uuid AND kind <> 'password' FOR UPDATE""";
    private static final String DELETE = "DELETE FROM directory.credential WHERE id = ?";
    private static final String DELETE_ENDED =
            "DELETE FROM directory.credential WHERE ends_at <= (SELECT directory.guarded(now()))";
    private static final String LOCK_ACCOUNT_OF_SESSION = """
            SELECT FROM directory.account WHERE account = (SELECT account FROM directory.session WHERE id = ?)
               FOR NO KEY UPDATE""";
    private static final String LOCK_SESSION = "SELECT id FROM directory.session WHERE id = ? FOR KEY SHARE";

    private final Database database;

    public Credentials(Database database) {
        this.database = database;
    }

    /** Creates a credential with a random secret, in the caller's transaction. */
    public static TokenText create(Connection connection, Credential.Draft draft) throws SQLException {
        return insert(connection, TokenText.random(), draft);
    }

    /** Stores a credential with this secret, in the caller's transaction. Throws MALFORMED if its id is in use. */
    public static TokenText insert(Connection connection, TokenText text, Credential.Draft draft) throws SQLException {
        CredentialLimit limit = draft.limit();
        if (Sql.run(connection, INSERT, text.id(), draft.account().orElse(null), draft.kind().text(), draft.name(),
                text.hash(), draft.administers(), draft.endsAt().orElse(null), limit.access().text(),
                limit.path().map(FilePath::space).orElse(null), limit.path().map(FilePath::toString).orElse(null),
                limit.folder().map(CredentialLimit.Folder::entry).orElse(null)) == 0) {
            throw MALFORMED.because("this token exists already");
        }
        return text;
    }

    /**
     * Stores a credential like {@link #insert}, and records who has made it. Throws like {@link RecentSignIn} if it
     * administers.
     */
    public static TokenText issue(Connection connection, TokenText text, Credential.Draft draft, Audit.Actor actor)
            throws SQLException {
        if (draft.administers() && actor.isAdministrator()) {
            RecentSignIn.require(connection, actor);
        }
        insert(connection, text, draft);
        Origins.record(connection, Origins.Target.of(OriginKind.CREDENTIAL, text.id()), actor);
        return text;
    }

    /** Creates a credential for the account of a session. Throws UNAUTHENTICATED if the session has just ended. */
    public TokenText create(UUID session, Credential.Draft draft, Audit.Actor actor) {
        return database.inTransaction(connection -> create(connection, session, draft, actor));
    }

    static TokenText create(Connection connection, UUID session, Credential.Draft draft, Audit.Actor actor)
            throws SQLException {
        requireRoom(connection, session, draft.account().orElseThrow());
        Audit.recordSuccess(connection, actor, "create-" + draft.kind().text(), draft.name());
        return issue(connection, TokenText.random(), draft, actor);
    }

    /**
     * {@linkplain #lockSession Locks a session} that adds a credential. Throws FORBIDDEN if there are too many, and
     * NO_FREE_SLOT on an exhausted disk.
     */
    public static void requireRoom(Connection connection, UUID session, UUID account) throws SQLException {
        DirectoryRoom.read(connection).requireNotExhausted();
        lockSession(connection, session);
        requireRoom(connection, account);
    }

    /** Throws FORBIDDEN if the account has too many credentials. */
    static void requireRoom(Connection connection, UUID account) throws SQLException {
        if (Sql.rows(connection, OF_ACCOUNT, _ -> true, account).size() >= MAX_PER_ACCOUNT) {
            throw FORBIDDEN.because("you have " + MAX_PER_ACCOUNT + " tokens, app passwords and keys; delete some")
                    .withReason("too-many", MAX_PER_ACCOUNT);
        }
        // Credentials that have ended do not count above, so they must not pile up until the job deletes them.
        Sql.run(connection, DELETE_ENDED + " AND account = ?", account);
    }

    /** Returns the credential with this text; empty if it is unknown or has ended, or its account is disabled. */
    public Optional<Credential> find(String text) {
        return find(text, Credentials::credential);
    }

    /** Returns a credential without checking a secret; empty if it is unknown, has ended, or is disabled. */
    public Optional<Credential> find(UUID id) {
        return database.first(BY_ID, Credentials::credential, id);
    }

    /** Authenticates a request, and records the use. Empty for links, grants and backup tokens. */
    public Optional<Identity> authenticate(String text) {
        return authenticate(text, Credential.Kind::isToken);
    }

    /** Authenticates a request with a backup token, and records the use. Empty for all other credentials. */
    public Optional<Identity> authenticateBackup(String text) {
        return authenticate(text, Credential.Kind.BACKUP_TOKEN::equals);
    }

    private Optional<Identity> authenticate(String text, Predicate<Credential.Kind> isAccepted) {
        return find(text, row -> LastUse.of(credential(row), row)).filter(use -> isAccepted.test(use.found().kind()))
                .map(use -> use.record(database, USE, use.found().id()).identity());
    }

    private <T> Optional<T> find(String text, Sql.Reader<T> reader) {
        return TokenText.parse(text).flatMap(token -> database.first(BY_ID, row -> token.matches(row.getString("hash"))
                ? Optional.of(reader.read(row)) : Optional.<T>empty(), token.id()))
                .flatMap(found -> found);
    }

    /** Returns the valid credentials of an account, oldest first; those of the node if {@code account} is empty. */
    public List<Credential> list(Optional<UUID> account) {
        return database.rows(account.isPresent() ? OF_ACCOUNT
                : OF_NODE, Credentials::credential, account.stream().toArray());
    }

    /** Deletes a credential of this account, or of the node, and ends its sessions. Throws NOT_FOUND. */
    public void revoke(Optional<UUID> account, UUID id, Audit.Actor actor) {
        database.run(connection -> {
            Audit.recordSuccess(connection, actor, "revoke-token", Sql.first(connection, LOCK, row -> row.getString(1),
                    id, account.orElse(null)).orElseThrow(() -> NOT_FOUND.because("there is no token " + id)));
            Sql.run(connection, DELETE, id);
        });
    }

    /** Deletes a link; returns false if it was used or revoked meanwhile. */
    public static boolean consume(Connection connection, Credential link) throws SQLException {
        return Sql.run(connection, DELETE, link.id()) > 0;
    }

    void deleteExpired() {
        database.update(DELETE_ENDED);
    }

    /**
     * Keeps a session from being ended before this transaction commits. Locks its account first, to avoid deadlocks.
     * Throws UNAUTHENTICATED if it has ended.
     */
    public static void lockSession(Connection connection, UUID id) throws SQLException {
        Sql.first(connection, LOCK_ACCOUNT_OF_SESSION, _ -> true, id);
        if (!Sql.exists(connection, LOCK_SESSION, id)) {
            throw UNAUTHENTICATED.because("your session has ended; sign in again");
        }
    }

    static Credential credential(ResultSet row) throws SQLException {
        UUID id = row.getObject("id", UUID.class);
        String holder = row.getString("holder");
        Identity identity = new Identity(holder == null ? actorName(row) : holder,
                Optional.ofNullable(row.getObject("account", UUID.class)), row.getBoolean("acts_as_administrator"),
                Optional.empty(), Optional.of(id), CredentialLimits.read(row), FormerNames.read(row));
        return new Credential(id, Credential.Kind.parse(row.getString("kind")).orElseThrow(), row.getString("name"),
                row.getBoolean("is_device"), identity, Instants.instant(row, "created_at"),
                Instants.nullable(row, "used_at"), Instants.nullable(row, "ends_at"),
                Optional.ofNullable(row.getString("given_id")));
    }

    /** Returns the name of a token of the drive in logs, such as: ada's token "backup". No account can have it. */
    private static String actorName(ResultSet row) throws SQLException {
        return "%s's %s \"%s\"".formatted(Objects.requireNonNullElse(row.getString("maker"), "the operator"),
                row.getString("kind"), row.getString("name"));
    }
}
