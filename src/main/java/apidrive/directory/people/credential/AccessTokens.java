package apidrive.directory.people.credential;

import java.util.Optional;
import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.JwtSigner;

/** The JWTs of sessions. Each is valid until it expires or its session ends. Thread-safe. */
public record AccessTokens(JwtSigner signer, Sessions sessions) {

    public JwtSigner.Jwt sign(Sessions.Opened session) {
        return signer.sign(new Document().with("sub", session.identity().name())
                .with("sid", session.secret().id().toString()));
    }

    /** Returns the identity that a JWT authenticates; empty if the JWT is invalid. */
    public Optional<Identity> verify(String jwt) {
        return signer.verify(jwt).flatMap(claims -> claims.text("sid")).map(UUID::fromString).flatMap(sessions::find)
                .map(Sessions.Session::identity);
    }
}
