package apidrive.directory.people.credential;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.DirectoryRoom;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.secret.JwtSigner;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.base.secret.TokenText;

/**
 * The access that people give applications. A grant is a credential with a single-use secret: first the authorization
 * code, then each refresh token. The previous secret may be a replay of a stolen one, so it revokes the grant (RFC
 * 6749 §4.1.2, RFC 9700 §4.14.2), and so does any failed exchange of the code. Other wrong secrets do not, because
 * access tokens are JWTs that name their grant. Thread-safe.
 */
public final class Grants {
    private static final Duration CODE_LIFETIME = Duration.ofMinutes(1);
    private static final Duration REFRESH_LIFETIME = Duration.ofDays(30);
    private static final int MAX_PER_APPLICATION = 10;  // grants per account; each device needs one
    private static final int MAX_PER_ACCOUNT = 200;  // grants to all applications

    private static final String INSERT = """
            INSERT INTO directory.credential (id, account, kind, name, hash, administers, ends_at, application, scope)
            VALUES (?, ?, 'grant', ?, ?, false, now() + ?::interval, ?, ?)""";
    private static final String DELETE_OLDEST = """
            DELETE FROM directory.credential WHERE id IN (
                SELECT id FROM directory.credential WHERE account = ? AND application = COALESCE(?::uuid, application)
                ORDER BY COALESCE(used_at, created_at) DESC OFFSET ?)""";
    private static final String SELECT = """
            SELECT credential.id, person.name, person.account, application.id, scope, credential.hash, ends_at
            FROM directory.credential
            JOIN directory.account AS person USING (account)
            JOIN directory.application ON application.id = credential.application
            JOIN directory.account AS owner ON owner.account = application.owner
            WHERE credential.id = ? AND ends_at > now() AND NOT person.is_disabled AND NOT owner.is_disabled
              AND NOT person.is_paused""";
    private static final String ROTATE = """
            UPDATE directory.credential SET old_hash = hash, hash = ?, used_at = now(), ends_at = now() + ?::interval
            WHERE id = ? AND hash = ?""";
    private static final String DELETE_REPLAYED =
            "DELETE FROM directory.credential WHERE id = ? AND (old_hash IS NULL OR old_hash = ?)";

    /** A valid grant. Its identity has no session and is never an administrator. Scopes are separated by spaces. */
    public record Grant(UUID id, Identity identity, UUID application, String scope, String hash, Instant endsAt) {
    }

    /** An access or refresh token that is valid. */
    public record Token(Grant grant, Instant expiresAt) {
    }

    /** New tokens for an application. */
    public record Issued(JwtSigner.Jwt accessToken, TokenText refreshToken, String scope) {
    }

    /** The values that an application must repeat with its code. Without PKCE the challenge is empty. */
    public record Binding(String redirectUri, String challenge) {

        /** Hashes all three values together: one comparison checks them, and a code cannot act as a refresh token. */
        private String hash(TokenText code) {
            return Secret.hash(code.secret() + " " + challenge + " " + redirectUri);
        }
    }

    private final Database database;
    private final JwtSigner signer;

    /** {@code signer} must not be used for any other tokens. */
    public Grants(Database database, JwtSigner signer) {
        this.database = database;
        this.signer = signer;
    }

    /** Records the consent of a signed-in person; returns the authorization code. Throws NO_FREE_SLOT. */
    public TokenText create(Identity person, Application application, String scope, Binding binding,
            Audit.Actor actor) {
        TokenText code = TokenText.random();
        return database.inTransaction(connection -> {
            DirectoryRoom.read(connection).requireNotExhausted();
            Credentials.lockSession(connection, person.requireSession());
            Sql.run(connection, INSERT, code.id(), person.requireAccount(), application.name(), binding.hash(code),
                    CODE_LIFETIME.toString(), application.id(), scope);
            Origins.record(connection, Origins.Target.of(OriginKind.CREDENTIAL, code.id()), actor);
            Sql.run(connection, DELETE_OLDEST, person.requireAccount(), application.id(), MAX_PER_APPLICATION);
            Sql.run(connection, DELETE_OLDEST, person.requireAccount(), null, MAX_PER_ACCOUNT);
            Audit.recordSuccess(connection, actor, "create-grant", application.name() + ": " + scope);
            return code;
        });
    }

    /** Exchanges an authorization code; empty if it is not valid for this application and binding. */
    public Optional<Issued> redeem(Application application, String code, Binding binding) {
        return TokenText.parse(code).flatMap(secret -> rotate(application, secret.id(), binding.hash(secret)));
    }

    /** Exchanges a refresh token; empty if it is not valid for this application. */
    public Optional<Issued> refresh(Application application, String refreshToken) {
        return TokenText.parse(refreshToken).flatMap(secret -> rotate(application, secret.id(), secret.hash()));
    }

    /** Verifies an access token; empty if it has expired, or its grant has ended. */
    public Optional<Token> findAccessToken(String text) {
        return signer.verify(text).flatMap(claims -> find(UUID.fromString(claims.text("grant").orElseThrow()))
                .map(grant -> new Token(grant, Instant.ofEpochSecond(claims.number("exp").orElseThrow()))));
    }

    /** Returns a valid access or refresh token of this application, without using it up. */
    public Optional<Token> findToken(Application application, String text) {
        return TokenText.parse(text).flatMap(secret -> find(secret.id()).filter(grant -> secret.matches(grant.hash())))
                .map(grant -> new Token(grant, grant.endsAt())).or(() -> findAccessToken(text))
                .filter(token -> token.grant().application().equals(application.id()));
    }

    private Optional<Issued> rotate(Application application, UUID id, String hash) {
        TokenText next = new TokenText(id, Secret.random());
        return find(id).filter(grant -> grant.application().equals(application.id()))
                .flatMap(grant -> database.inTransaction(connection -> {
                    if (Sql.run(connection, ROTATE, next.hash(), REFRESH_LIFETIME.toString(), id, hash) == 0) {
                        Sql.run(connection, DELETE_REPLAYED, id, hash);
                        return Optional.empty();
                    }
                    Document claims = new Document().with("sub", grant.identity().name()).with("grant", id.toString())
                            .with("jti", UUID.randomUUID().toString());
                    return Optional.of(new Issued(signer.sign(claims), next, grant.scope()));
                }));
    }

    private Optional<Grant> find(UUID id) {
        return database.first(SELECT, Grants::grant, id);
    }

    private static Grant grant(ResultSet row) throws SQLException {
        UUID id = row.getObject(1, UUID.class);
        Identity identity = new Identity(row.getString(2), Optional.of(row.getObject(3, UUID.class)), false,
                Optional.empty(), Optional.of(id));
        return new Grant(id, identity, row.getObject(4, UUID.class), row.getString(5), row.getString(6),
                Instants.instant(row, 7));
    }
}
