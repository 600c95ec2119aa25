package apidrive.http.auth;

import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.JwtSigner;
import apidrive.directory.people.credential.AccessTokens;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.credential.ImportedPasswords;
import apidrive.directory.people.credential.Sessions;
import jakarta.servlet.http.HttpServletRequest;

/** Looks up the token or cookie of a request. Thread-safe. */
@FunctionalInterface
public interface IdentitySource {
    /** Returns the client; empty if the request has no credentials that this source knows. */
    Optional<Identity> find(HttpServletRequest request);

    /** The credentials and sessions in a database. {@code jwts} signed the access tokens of these sessions. */
    static IdentitySource of(Database database, JwtSigner jwts, ImportedPasswords imported) {
        Credentials credentials = new Credentials(database);
        Sessions sessions = new Sessions(database);
        AccessTokens tokens = new AccessTokens(jwts, sessions);
        return request -> {
            Optional<String> token = AuthHeaders.token(request);
            if (token.isEmpty()) {
                return AuthHeaders.session(request).map(sessions::authenticate)
                        .orElseGet(() -> AuthHeaders.importedPassword(request).flatMap(imported::authenticate));
            }
            return credentials.authenticate(token.get()).or(() -> sessions.authenticateKey(token.get()))
                    .or(() -> tokens.verify(token.get()));
        };
    }

    default IdentitySource or(IdentitySource other) {
        return request -> find(request).or(() -> other.find(request));
    }
}
