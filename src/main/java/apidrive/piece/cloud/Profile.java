package apidrive.piece.cloud;

import java.util.Optional;

/**
 * The owner of an account with a provider.
 *
 * @param uid   never changes; unique only within the provider
 * @param email may be unverified, so it proves nothing
 */
public record Profile(String uid, Optional<String> name, Optional<String> email) {
}
