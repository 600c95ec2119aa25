package apidrive.api.storage;

import java.util.Optional;
import java.util.UUID;

import apidrive.common.wire.Document;
import apidrive.piece.cloud.Authorization;
import apidrive.piece.cloud.Provider;

/**
 * What a node must remember while a browser is at a provider. The browser keeps it, in a signed cookie.
 *
 * @param session the session that connects a store; empty for a visitor who signs in
 * @param space   the space of that store; empty for a shared store
 * @param next    where the browser goes at the end
 */
record PendingSignIn(Authorization authorization, Optional<UUID> session, Optional<String> space, String next) {
    static PendingSignIn of(Document claims) {
        Authorization authorization = new Authorization(Provider.valueOf(claims.text("Provider").orElseThrow()),
                claims.text("RedirectUri").orElseThrow(), claims.text("State").orElseThrow(),
                claims.text("Verifier").orElseThrow());
        return new PendingSignIn(authorization, claims.text("Session").map(UUID::fromString), claims.text("Space"),
                claims.text("Next").orElseThrow());
    }

    Document claims() {
        return new Document().with("Provider", authorization.provider().name())
                .with("RedirectUri", authorization.redirectUri()).with("State", authorization.state())
                .with("Verifier", authorization.verifier()).with("Session", session.map(UUID::toString).orElse(null))
                .with("Space", space.orElse(null)).with("Next", next);
    }
}
