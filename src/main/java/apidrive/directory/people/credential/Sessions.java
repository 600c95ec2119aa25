package apidrive.directory.people.credential;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.text.LowerCase;
import apidrive.common.text.UpperCase;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.people.account.FactorRequirement;

/** The sessions of browsers, which send a cookie, and of programs, which have a refresh token. Thread-safe. */
public final class Sessions {
    /** How long the session of a browser lasts at most. */
    public static final Duration BROWSER_LIFETIME = Duration.ofHours(12);
    private static final Duration BROWSER_IDLE = Duration.ofHours(2);
    /** How long the session of a browser that stays signed in lasts at most. */
    public static final Duration REMEMBERED_LIFETIME = Duration.ofDays(30);
    private static final Duration PROGRAM_LIFETIME = Duration.ofDays(90);
    private static final Duration PROGRAM_IDLE = Duration.ofDays(30);
    /** For how long a sign-in counts as proof that the owner is present. */
    public static final Duration RECENT_SIGN_IN = Duration.ofMinutes(5);

    private static final int MAX_PER_ACCOUNT = 1_000;

    private static final String LOCK_ACCOUNT =
            "SELECT FROM directory.account WHERE account = ?::uuid FOR NO KEY UPDATE";
    /** Instead of the account, so that a sign-in does not wait for a slow change of its groups. */
    private static final String LOCK_PASSWORD =
            "SELECT FROM directory.credential WHERE account = ?::uuid AND kind = 'password' FOR NO KEY UPDATE";
    private static final String NEEDS_PROVIDER = """
            SELECT is_paused OR EXISTS (SELECT FROM directory.provider WHERE is_only_way_in AND NOT is_off)
              FROM directory.account WHERE account = ?::uuid""";
    private static final String SET_PROVIDER = "UPDATE directory.session SET provider = ? WHERE id = ?";
    /** Inserts nothing if the credential has been deleted since it was checked. */
    private static final String INSERT = """
            INSERT INTO directory.session (id, hash, kind, account, credential, name, client, user_agent,
                                          max_idle, ends_at)
            SELECT ?, ?, ?, ?::uuid, used, ?, ?::cidr, left(?, 300), ?::interval, now() + ?::interval
              FROM (SELECT ?::uuid) AS given (used)
             WHERE used IS NULL OR EXISTS (SELECT FROM directory.credential WHERE id = used)""";
    /** A provider of OpenID Connect asks for the second factor itself. */
    private static final String SELECT = """
            SELECT id, COALESCE(account.name, session.name COLLATE "C") AS name, account,
                   is_administrator IS NOT FALSE AS acts_as_administrator, hash, kind,
                   host(client) AS address, user_agent, session.created_at, used_at,
                   account IS NOT NULL AND session.provider IS DISTINCT FROM 'oidc' AND %s AS needs_second_factor,
                   %s
              FROM directory.session LEFT JOIN directory.account USING (account)
             WHERE is_disabled IS NOT TRUE AND is_paused IS NOT TRUE AND LEAST(ends_at, used_at + max_idle) > now()
               AND file IS NULL
            """.formatted(FactorRequirement.IS_UNMET, LastUse.COLUMN);
    private static final String BY_ID = SELECT + "AND id = ?";
    private static final String BY_REFRESH_TOKEN = SELECT + "AND ? IN (id, request) AND kind = 'program'";
    private static final String OF_ACCOUNT = SELECT + "AND account = ? ORDER BY used_at DESC LIMIT " + MAX_PER_ACCOUNT;
    /**
     * A script that signs in for each request pushes out its own sessions first: it never uses one again. The last
     * sign-in stays, or a stolen session could push it out with sessions for the command line. A locked session
     * stays until the next sign-in, because its request may wait for the password that this one has locked.
     */
    private static final String DELETE_SURPLUS = """
            DELETE FROM directory.session WHERE id IN (
                SELECT id FROM directory.session WHERE id = ANY (ARRAY(
                       SELECT id FROM directory.session WHERE account = ?::uuid AND file IS NULL
                        ORDER BY created_at = max(created_at) OVER () DESC, used_at > created_at DESC, used_at DESC
                       OFFSET ?)) FOR UPDATE SKIP LOCKED)""";
    private static final String USE = LastUse.update("session");
    private static final String ROTATE = """
            UPDATE directory.session SET old_hash = hash, hash = ?, used_at = now() WHERE id = ? AND hash = ?""";
    private static final String DELETE_REPLAYED = "DELETE FROM directory.session WHERE id = ? AND old_hash = ?";
    private static final String DELETE = """
            DELETE FROM directory.session WHERE id = ? AND account IS NOT DISTINCT FROM ?::uuid""";
    private static final String LOCK_TOKEN = """
            SELECT origin.account FROM directory.credential LEFT JOIN directory.origin ON token = id
             WHERE id = ? FOR NO KEY UPDATE OF credential""";
    private static final String SET_CREATOR = "UPDATE directory.session SET creator = ?::uuid WHERE id = ?";
    private static final String DELETE_ALL =
            "DELETE FROM directory.session WHERE account = ? AND id IS DISTINCT FROM ?::uuid";
    private static final String DELETE_CREATED_BY = "DELETE FROM directory.session WHERE creator = ?";
    /**
     * An idle session admits no new request, but its row stays: it may be idle because of a long transfer. An expired
     * one stays until its {@link FileAddresses} have expired too.
     */
    private static final String DELETE_ENDED = """
            DELETE FROM directory.session AS ended
             WHERE ends_at <= (SELECT directory.guarded(now()))
               AND NOT EXISTS (SELECT FROM directory.session WHERE parent = ended.id)""";

    /** How a client uses the secret of its session. */
    public enum Kind {
        /** As a cookie. */
        BROWSER,
        /** As a refresh token, to get JWTs. */
        PROGRAM,
        /** As a cookie or as a token, with each request. Clients of Cloudstrype do this. */
        KEY
    }

    /** The browser or program that signs in, and its address. A browser that {@code staysSignedIn} may be idle. */
    public record Device(Kind kind, String client, String userAgent, boolean staysSignedIn) {
        public Device(Kind kind, String client, String userAgent) {
            this(kind, client, userAgent, false);
        }

        /** Returns this device with a session of {@link #REMEMBERED_LIFETIME}. */
        public Device remembered() {
            return new Device(kind, client, userAgent, true);
        }

        /** How long a new session lasts at most. */
        public Duration lifetime() {
            return kind != Kind.BROWSER ? PROGRAM_LIFETIME : staysSignedIn ? REMEMBERED_LIFETIME : BROWSER_LIFETIME;
        }

        private Duration maxIdle() {
            return kind != Kind.BROWSER ? PROGRAM_IDLE : staysSignedIn ? REMEMBERED_LIFETIME : BROWSER_IDLE;
        }
    }

    /** A session, with the hash of its secret. While it {@code needsSecondFactor}, it can only set one up. */
    public record Session(UUID id, Identity identity, String hash, Device device, Instant createdAt, Instant usedAt,
            boolean needsSecondFactor) {
    }

    /** A session with its new secret: the cookie or the refresh token. */
    public record Opened(Identity identity, TokenText secret) {
    }

    private final Database database;

    public Sessions(Database database) {
        this.database = database;
    }

    /** Opens a session with an administrator's token or link that has no account. Empty for any other text. */
    public Optional<Opened> openWithToken(String text, Device device) {
        return new Credentials(database).find(text)
                .filter(found -> found.identity().account().isEmpty() && found.identity().isAdministrator())
                .flatMap(found -> database.inTransaction(connection -> openWithToken(connection, found, device)));
    }

    private static Optional<Opened> openWithToken(Connection connection, Credential token, Device device)
            throws SQLException {
        Optional<Optional<UUID>> creator = Sql.first(connection, LOCK_TOKEN,
                row -> Optional.ofNullable(row.getObject(1, UUID.class)), token.id());
        boolean isLink = token.kind() == Credential.Kind.LINK;
        if (creator.isEmpty()) {
            return Optional.empty();
        }
        String name = token.identity().name();
        Audit.recordSuccess(connection, new Audit.Actor(name, device.client()), "sign-in",
                "by " + token.kind().text());
        Opened session = open(connection, name, null, isLink ? null : token.id(), device).orElseThrow();
        Sql.run(connection, SET_CREATOR, creator.get().orElse(null), session.secret().id());
        if (isLink) {
            Credentials.consume(connection, token);
        }
        return Optional.of(session);
    }

    /** Opens a session for an administrator who has used a link from the command line. */
    public Opened openForOperator(String name, Device device) {
        return database.inTransaction(connection -> {
            Audit.recordSuccess(connection, new Audit.Actor(name, device.client()), "sign-in", "by link");
            return open(connection, name, null, null, device).orElseThrow();
        });
    }

    /**
     * Opens a session; empty if the credential no longer works. {@code account} and {@code credential} may be null.
     * Throws FORBIDDEN if the account must sign in through an identity provider, and for a program whose account must
     * first set up a second factor.
     */
    public static Optional<Opened> open(Connection connection, String name, UUID account, UUID credential,
            Device device) throws SQLException {
        Sql.run(connection, credential == null ? LOCK_ACCOUNT : LOCK_PASSWORD, account);
        if (Sql.first(connection, NEEDS_PROVIDER, row -> row.getBoolean(1), account).orElse(false)) {
            throw FORBIDDEN.because("sign in with single sign-on; this drive accepts no other way for your account")
                    .withReason("sign-on-only");
        }
        return insert(connection, name, account, credential, device);
    }

    /** Opens a session for which the identity provider of this kind vouches; empty if the account is disabled. */
    public static Optional<Opened> openByProvider(Connection connection, Account account, String provider,
            Device device) throws SQLException {
        Sql.first(connection, LOCK_ACCOUNT, _ -> true, account.id());
        Optional<Opened> opened = insert(connection, account.name(), account.id(), null, device);
        if (opened.isPresent()) {
            Sql.run(connection, SET_PROVIDER, provider, opened.get().secret().id());
        }
        return opened;
    }

    /** Ends sessions of an account until it can have one more. */
    public static void makeRoom(Connection connection, UUID account) throws SQLException {
        Sql.run(connection, DELETE_SURPLUS, account, MAX_PER_ACCOUNT - 1);
    }

    private static Optional<Opened> insert(Connection connection, String name, UUID account, UUID credential,
            Device device) throws SQLException {
        makeRoom(connection, account);
        TokenText secret = TokenText.random();
        Sql.run(connection, INSERT, secret.id(), secret.hash(), LowerCase.of(device.kind().name()), account,
                name, device.client(), device.userAgent(), device.maxIdle().toString(), device.lifetime().toString(),
                credential);
        Optional<Session> session = Sql.first(connection, BY_ID, Sessions::session, secret.id());
        if (device.kind() != Kind.BROWSER && session.filter(Session::needsSecondFactor).isPresent()) {
            throw FORBIDDEN.because("this drive requires a second factor; sign in with a browser, and set one up");
        }
        return session.map(opened -> new Opened(opened.identity(), secret));
    }

    /** Authenticates a browser by its cookie, and records the use. */
    public Optional<Identity> authenticate(String cookie) {
        return authenticate(cookie, Set.of(Kind.BROWSER, Kind.KEY), false);
    }

    /** Authenticates a browser that must first set up a second factor. All other methods refuse its session. */
    public Optional<Identity> authenticateForSetUp(String cookie) {
        return authenticate(cookie, Set.of(Kind.BROWSER), true);
    }

    /** Authenticates a client that sends a {@link Kind#KEY} as a token, and records the use. */
    public Optional<Identity> authenticateKey(String key) {
        return authenticate(key, Set.of(Kind.KEY), false);
    }

    private Optional<Identity> authenticate(String text, Set<Kind> kinds, boolean needsSecondFactor) {
        return TokenText.parse(text).flatMap(secret -> database.first(BY_ID, row -> LastUse.of(session(row), row),
                        secret.id()).filter(use -> secret.matches(use.found().hash())))
                .filter(use -> kinds.contains(use.found().device().kind()))
                .filter(use -> use.found().needsSecondFactor() == needsSecondFactor)
                .map(use -> use.record(database, USE, use.found().id()).identity());
    }

    /** Returns a session; empty if it has ended, or its account is disabled or must first set up a second factor. */
    public Optional<Session> find(UUID id) {
        return findAny(id).filter(session -> !session.needsSecondFactor());
    }

    /** Returns a session, also one that must first set up a second factor. */
    public Optional<Session> findAny(UUID id) {
        return database.first(BY_ID, Sessions::session, id);
    }

    /**
     * Replaces a refresh token with a new one; empty if it is not valid. Reusing the previous token ends the session,
     * because it may be stolen (RFC 9700 §4.14.2). Other wrong tokens do not: every JWT shows the session's id.
     */
    public Optional<Opened> refresh(String text) {
        Optional<TokenText> old = TokenText.parse(text);
        return old.flatMap(token -> database.first(BY_REFRESH_TOKEN, Sessions::session, token.id()))
                .filter(session -> !session.needsSecondFactor())
                .flatMap(session -> database.inTransaction(connection -> {
                    TokenText next = new TokenText(session.id(), Secret.random());
                    if (Sql.run(connection, ROTATE, next.hash(), session.id(), old.get().hash()) == 1) {
                        return Optional.of(new Opened(session.identity(), next));
                    }
                    Sql.run(connection, DELETE_REPLAYED, session.id(), old.get().hash());
                    return Optional.empty();
                }));
    }

    /** Returns up to 1,000 sessions of an account, the most recently used first. */
    public List<Session> list(UUID account) {
        return database.rows(OF_ACCOUNT, Sessions::session, account);
    }

    /** Ends a session of this account, or one without an account. Returns false if there is no such session. */
    public boolean signOut(Optional<UUID> account, UUID id, Audit.Actor actor) {
        return database.inTransaction(connection -> {
            boolean isEnded = Sql.run(connection, DELETE, id, account.orElse(null)) == 1;
            if (isEnded) {
                Audit.add(connection, actor, "sign-out", actor.name(), Audit.DONE);  // its own session may be gone
            }
            return isEnded;
        });
    }

    /** Ends the sessions of a locked account, except {@code spared}. Sign-ins wait until the transaction ends. */
    public static void signOutAll(Connection connection, UUID account, Optional<UUID> spared) throws SQLException {
        Sql.run(connection, LOCK_PASSWORD, account);
        Sql.run(connection, DELETE_ALL, account, spared.orElse(null));
    }

    /** Ends the sessions that were opened with the tokens and links of the drive that an account has created. */
    public static void signOutCreatedBy(Connection connection, UUID account) throws SQLException {
        Sql.run(connection, DELETE_CREATED_BY, account);
    }

    void deleteExpired() {
        database.update(DELETE_ENDED);
    }

    private static Session session(ResultSet row) throws SQLException {
        UUID id = row.getObject("id", UUID.class);
        Identity identity = new Identity(row.getString("name"),
                Optional.ofNullable(row.getObject("account", UUID.class)), row.getBoolean("acts_as_administrator"),
                Optional.of(id), Optional.empty());
        Kind kind = Kind.valueOf(UpperCase.of(row.getString("kind")));
        return new Session(id, identity, row.getString("hash"),
                new Device(kind, row.getString("address"), row.getString("user_agent")),
                Instants.instant(row, "created_at"), Instants.instant(row, "used_at"),
                row.getBoolean("needs_second_factor"));
    }
}
