package apidrive.http.oidc;

import apidrive.common.wire.Document;
import apidrive.directory.base.secret.Secret;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;

/**
 * One sign-in, from the way to the provider until the way back. Only the browser's cookie has the secret, from which
 * state, nonce and PKCE verifier are derived. So a code is of no use in another browser (RFC 9700 §2.1).
 */
public record Attempt(String secret, String issuer, String redirectUri) {
    /** Reads {@link #claims}. */
    public static Attempt of(Document claims) {
        return new Attempt(claims.text("secret").orElseThrow(), claims.text("issuer").orElseThrow(),
                claims.text("redirect").orElseThrow());
    }

    public Document claims() {
        return new Document().with("secret", secret).with("issuer", issuer).with("redirect", redirectUri);
    }

    public String state() {
        return Secret.derive(secret, "state");
    }

    Nonce nonce() {
        return new Nonce(Secret.derive(secret, "nonce"));
    }

    CodeVerifier verifier() {
        return new CodeVerifier(Secret.derive(secret, "verifier"));
    }

    /** Omits the secret, so that it is never logged. */
    @Override
    public String toString() {
        return redirectUri;
    }
}
