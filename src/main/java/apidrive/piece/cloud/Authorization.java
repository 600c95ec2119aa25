package apidrive.piece.cloud;

import java.util.Base64;

import apidrive.common.wire.Digest;

/**
 * A request for a user's consent at a provider.
 *
 * @param redirectUri where the provider sends the browser afterwards
 * @param state       a random value that the provider passes back
 * @param verifier    43 to 128 random, URL-safe characters; the consent page gets only their hash (RFC 7636 §4.1)
 */
public record Authorization(Provider provider, String redirectUri, String state, String verifier) {
    String challenge() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Digest.ofText(verifier).bytes());
    }

    @Override
    public String toString() {
        return provider.title();  // never the secrets
    }
}
