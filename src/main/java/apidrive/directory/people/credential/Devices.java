package apidrive.directory.people.credential;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.secret.JwtSigner;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.base.secret.TokenText;

/**
 * Gives app passwords to the sync apps on people's devices. An app gets its password in exchange for a single-use
 * code: either the poll token of a request that a person has allowed, or a code that it has scanned.
 *
 * <p>A request is only a signed text, so anonymous clients store nothing and cannot crowd out others. A person's
 * consent creates the row of the app password, with the hash of the code in place of a password's. So whatever ends
 * app passwords also ends codes. The password itself is chosen in the exchange, and never stored. Thread-safe.
 */
public final class Devices {
    /** How long a code works after the consent. The Android app polls only when the person returns to it. */
    private static final Duration CODE_LIFETIME = Duration.ofMinutes(10);
    private static final String NAME_BEFORE_SCAN = "QR code";

    private static final String INSERT = """
            INSERT INTO directory.credential (id, account, kind, is_device, name, hash, administers, ends_at)
            VALUES (?, ?, 'app-password', true, ?, ?, false, now() + ?::interval) ON CONFLICT (id) DO NOTHING""";
    private static final String EXISTS = "SELECT FROM directory.credential WHERE id = ?";
    private static final String EXCHANGE = """
            UPDATE directory.credential SET hash = ?, name = COALESCE(?, credential.name), ends_at = NULL,
                   used_at = now()
              FROM directory.account
             WHERE id = ? AND hash = ? AND ends_at > now() AND account.account = credential.account AND NOT is_disabled
            RETURNING account.name""";

    /** A device's request for access: the name that it gives itself, and its address. */
    public record Request(String name, String client) {
    }

    /** The app keeps {@code pollToken} secret, and opens a page with {@code signedRequest} in the browser. */
    public record Started(String pollToken, String signedRequest) {
    }

    /** A code to scan, and the id of the app password that it will become. */
    public record ScanCode(UUID id, String code) {
    }

    /** The name of an account, and a new app password for it. */
    public record Login(String account, TokenText password) {
    }

    /** The hash of a code. It includes the code's purpose, so a code works neither as a password nor as the other. */
    private record CodeHash(String hex) {
        static CodeHash ofPollToken(String token) {
            return new CodeHash(Secret.hash("poll " + token));
        }

        static CodeHash ofScanCode(String code) {
            return new CodeHash(Secret.hash("scan " + code));
        }

        /** The id of the code's row: the first 128 bits. */
        UUID id() {
            return new UUID(Long.parseUnsignedLong(hex, 0, 16, 16), Long.parseUnsignedLong(hex, 16, 32, 16));
        }
    }

    private record Verified(Request request, CodeHash hash) {
    }

    private final Database database;
    private final JwtSigner signer;

    /** {@code signer} must not be used for any other tokens. */
    public Devices(Database database, JwtSigner signer) {
        this.database = database;
        this.signer = signer;
    }

    /** Signs a request, which a person can allow for {@link JwtSigner#LIFETIME}. Throws MALFORMED for a bad name. */
    public Started start(Request request) {
        String token = Secret.random();
        return new Started(token, signer.sign(new Document().with("name", Account.label(request.name()))
                .with("client", request.client()).with("hash", CodeHash.ofPollToken(token).hex())).text());
    }

    /** Returns a request that waits for consent. Throws NOT_FOUND if it is forged, expired or allowed already. */
    public Request find(String signedRequest) {
        Verified verified = verify(signedRequest);
        if (database.first(EXISTS, _ -> true, verified.hash().id()).isPresent()) {
            throw ended();
        }
        return verified.request();
    }

    /**
     * Records the consent of a signed-in person, and returns the id of the app password. Throws like {@link #find},
     * FORBIDDEN if the account has too many credentials, and UNAUTHENTICATED if the session has just ended.
     */
    public UUID allow(Identity person, String signedRequest, Audit.Actor actor) {
        Verified verified = verify(signedRequest);
        Request request = verified.request();
        database.run(connection -> {
            insert(connection, person, request.name(), verified.hash(), actor);
            Audit.recordSuccess(connection, actor, "connect-device", request.name() + " at " + request.client());
        });
        return verified.hash().id();
    }

    /** Creates a code for a signed-in person to scan. Throws FORBIDDEN and UNAUTHENTICATED like {@link #allow}. */
    public ScanCode createScanCode(Identity person, Audit.Actor actor) {
        String code = Secret.random();
        CodeHash hash = CodeHash.ofScanCode(code);
        database.run(connection -> {
            insert(connection, person, NAME_BEFORE_SCAN, hash, actor);
            Audit.recordSuccess(connection, actor, "connect-device", NAME_BEFORE_SCAN);
        });
        return new ScanCode(hash.id(), code);
    }

    /** Exchanges a poll token; empty if its request was not allowed, or the token has ended or was used. */
    public Optional<Login> exchangePollToken(String token) {
        return exchange(CodeHash.ofPollToken(token), null);
    }

    /** Exchanges a scanned code, and names the device; empty if the code is unknown, has ended or was used. */
    public Optional<Login> exchangeScanCode(String code, String deviceName) {
        return exchange(CodeHash.ofScanCode(code), Account.label(deviceName));
    }

    private Optional<Login> exchange(CodeHash hash, String newName) {
        TokenText password = new TokenText(hash.id(), Secret.random());
        return database.inTransaction(connection -> Sql.first(connection, EXCHANGE,
                row -> new Login(row.getString(1), password), password.hash(), newName, hash.id(), hash.hex()));
    }

    private static void insert(Connection connection, Identity person, String name, CodeHash hash, Audit.Actor actor)
            throws SQLException {
        Credentials.requireRoom(connection, person.requireSession(), person.requireAccount());
        if (Sql.run(connection, INSERT, hash.id(), person.requireAccount(), name, hash.hex(),
                CODE_LIFETIME.toString()) == 0) {
            throw ended();
        }
        Origins.record(connection, Origins.Target.of(OriginKind.CREDENTIAL, hash.id()), actor);
    }

    private Verified verify(String signedRequest) {
        Document claims = signer.verify(signedRequest).orElseThrow(Devices::ended);
        return new Verified(new Request(claims.text("name").orElseThrow(), claims.text("client").orElseThrow()),
                new CodeHash(claims.text("hash").orElseThrow()));
    }

    private static ProblemException ended() {
        return NOT_FOUND.because("this request was used already, or it is too old; start again in the app");
    }
}
