package apidrive.directory.people.signin;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.time.Duration;
import java.util.UUID;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.DirectoryRoom;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.JwtSigner;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.credential.Devices;
import apidrive.directory.people.credential.Sessions;

/**
 * Gives the command line a short session when a person allows it in a browser, so that it needs no password. As with
 * {@link Devices}, a request is only a signed text. It has the hash of a refresh token, which the consent makes valid.
 *
 * @param signer must not be used for any other tokens
 */
public record ProgramSignIns(Database database, JwtSigner signer) {
    private static final Duration LIFETIME = Duration.ofMinutes(15);  // for one command

    /**
     * The new session is no more recent than that of the browser, and ends with its password or provider. Its id is
     * new: with that of the request, a second consent would revive the running requests of a session that has ended.
     */
    private static final String INSERT = """
            INSERT INTO directory.session (id, request, hash, kind, account, credential, provider, name, client,
                                           user_agent, created_at, max_idle, ends_at)
            SELECT gen_random_uuid(), ?, ?, 'program', account, credential, provider, name, ?::cidr, ?, created_at,
                   given.lifetime, LEAST(ends_at, now() + given.lifetime)
              FROM directory.session, (SELECT ?::interval) AS given (lifetime) WHERE id = ?
                ON CONFLICT (request) DO NOTHING""";

    /** The program keeps {@code refreshToken} secret, and has a person open a page with {@code signedRequest}. */
    public record Started(TokenText refreshToken, String signedRequest) {
    }

    /** Signs a request, which a person can allow for {@link JwtSigner#LIFETIME}. Throws MALFORMED for a bad name. */
    public Started start(Devices.Request request) {
        TokenText token = TokenText.random();
        return new Started(token, signer.sign(new Document().with("name", Account.label(request.name()))
                .with("client", request.client()).with("id", token.id().toString()).with("hash", token.hash()))
                .text());
    }

    /** Returns a request. Throws NOT_FOUND if it is forged or expired. */
    public Devices.Request find(String signedRequest) {
        return request(signer.verify(signedRequest).orElseThrow(ProgramSignIns::ended));
    }

    /** Records a person's consent. Throws NOT_FOUND, NO_FREE_SLOT, and UNAUTHENTICATED if the session has ended. */
    public void allow(Identity person, String signedRequest, Audit.Actor actor) {
        Document claims = signer.verify(signedRequest).orElseThrow(ProgramSignIns::ended);
        Devices.Request request = request(claims);
        database.run(connection -> {
            DirectoryRoom.read(connection).requireNotExhausted();
            Credentials.lockSession(connection, person.requireSession());
            Sessions.makeRoom(connection, person.requireAccount());
            if (Sql.run(connection, INSERT, UUID.fromString(claims.text("id").orElseThrow()),
                    claims.text("hash").orElseThrow(), request.client(), request.name(), LIFETIME.toString(),
                    person.requireSession()) == 0) {
                throw ended();
            }
            Audit.recordSuccess(connection, actor, "sign-in", "for " + request.name() + " at " + request.client());
        });
    }

    private static Devices.Request request(Document claims) {
        return new Devices.Request(claims.text("name").orElseThrow(), claims.text("client").orElseThrow());
    }

    private static ProblemException ended() {
        return NOT_FOUND.because("this request was used already, or it is too old; run the command again");
    }
}
