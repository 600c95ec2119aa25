package apidrive.directory.people.credential;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NAME_TAKEN;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

import apidrive.common.config.S3Key;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.identity.RecentSignIn;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.features.access.SessionPolicy;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/** The secrets of access keys. Checking an S3 signature needs the secret, so it is stored encrypted. Thread-safe. */
public final class AccessKeys {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final String STORE = "UPDATE directory.credential SET encrypted_secret = ? WHERE id = ?";
    private static final String STORE_GIVEN =
            "UPDATE directory.credential SET encrypted_secret = ?, given_id = ? WHERE id = ?";
    private static final String LOCK_GIVEN_ID = "SELECT pg_advisory_xact_lock(hashtextextended('key id ' || ?, 0))";
    private static final String HOLDER = """
            SELECT account.name FROM directory.credential JOIN directory.account USING (account) WHERE given_id = ?""";
    /** A former member may still have a share in the group's space, but S3 would also show its earlier versions. */
    private static final String FIND = Credentials.SELECT + """
            AND encrypted_secret IS NOT NULL AND (folder_space IS NULL OR folder_space = account.name OR EXISTS (
                SELECT FROM directory.membership JOIN directory.account AS team ON team.account = group_id
                 WHERE member = credential.account AND team.name = folder_space))
            """;
    private static final String BY_ID = FIND + "AND id = ? AND given_id IS NULL";
    private static final String BY_GIVEN_ID = FIND + "AND given_id = ?";

    /**
     * An access key, and the client that a signature with it authenticates.
     *
     * @param endsAt empty if it works until it is revoked
     * @param policy only a temporary key can have one
     */
    public record Key(String id, Identity identity, String secret, Optional<Instant> endsAt,
            Optional<SessionPolicy> policy) {
        /** Omits the secret, so that it is never logged. */
        @Override
        public String toString() {
            return identity.toString();
        }
    }

    private final Database database;
    private final MasterKey masterKey;
    /** The keys whose use was recorded within the last minute. */
    private final Cache<UUID, Integer> used =
            Caffeine.newBuilder().expireAfterWrite(LastUse.PRECISION).executor(Runnable::run).build();

    public AccessKeys(Database database, MasterKey masterKey) {
        this.database = database;
        this.masterKey = masterKey;
    }

    /** Creates an access key for the account of a session. Throws UNAUTHENTICATED if the session has just ended. */
    public TokenText create(UUID session, Credential.Draft draft, Audit.Actor actor) {
        return database.inTransaction(connection -> {
            TokenText text = Credentials.create(connection, session, draft, actor);
            Sql.run(connection, STORE, masterKey.encrypt(text.text()), text.id());
            return text;
        });
    }

    /**
     * Creates an access key whose id and secret an administrator has chosen; returns the id of its credential. The
     * secret works only in S3 signatures. Throws MALFORMED, NAME_TAKEN, and like {@link RecentSignIn}.
     */
    public UUID createGiven(String id, String secret, Credential.Draft draft, Audit.Actor actor) {
        if (!S3Key.ID.matcher(id).matches() || ID.matcher(id).matches()) {
            throw MALFORMED.because("the key ID " + S3Key.ID_RULE + ", and cannot be a UUID");
        }
        if (!S3Key.SECRET.matcher(secret).matches()) {
            throw MALFORMED.because("the secret " + S3Key.SECRET_RULE);
        }
        return database.inTransaction(connection -> {
            RecentSignIn.require(connection, actor);
            Credentials.requireRoom(connection, draft.account().orElseThrow());
            Sql.exists(connection, LOCK_GIVEN_ID, id);
            Sql.first(connection, HOLDER, row -> row.getString(1), id).ifPresent(holder -> {
                throw NAME_TAKEN.because(holder + " already has an access key with the ID " + id);
            });
            UUID credential = Credentials.issue(connection, TokenText.random(), draft, actor).id();
            Sql.run(connection, STORE_GIVEN, masterKey.encrypt(secret), id, credential);
            Audit.recordSuccess(connection, actor, "create-access-key",
                    Sql.first(connection, HOLDER, row -> row.getString(1), id).orElseThrow() + " " + id);
            return credential;
        });
    }

    /**
     * Returns a key; empty if it is unknown or has ended, its account is disabled or has left the key's group, or the
     * master key has changed.
     */
    public Optional<Key> find(String id) {
        if (ID.matcher(id).matches()) {
            return database.first(BY_ID, this::key, UUID.fromString(id)).flatMap(found -> found);
        }
        return Optional.of(id).filter(S3Key.ID.asMatchPredicate())
                .flatMap(given -> database.first(BY_GIVEN_ID, this::key, given)).flatMap(found -> found);
    }

    /** Returns this client as it is now; empty if its key is revoked or has expired, or its account is disabled. */
    public Optional<Identity> refresh(Identity identity) {
        return new Credentials(database).find(identity.token().orElseThrow()).map(Credential::identity);
    }

    /** Records that the key of this client signed a request. */
    public void recordUse(Identity identity) {
        UUID id = identity.token().orElseThrow();
        if (used.getIfPresent(id) == null) {  // waits outside the cache, whose lock also covers other keys
            used.put(id, database.update(Credentials.USE, id));
        }
    }

    private Optional<Key> key(ResultSet row) throws SQLException {
        Credential credential = Credentials.credential(row);
        return masterKey.decrypt(row.getString("encrypted_secret")).map(secret -> new Key(
                credential.givenId().orElse(credential.id().toString()), credential.identity(), secret,
                credential.endsAt(), Optional.empty()));
    }
}
