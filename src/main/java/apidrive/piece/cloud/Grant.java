package apidrive.piece.cloud;

import java.util.Map;

import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreSecrets;

/**
 * A user's consent to use an account with a provider.
 *
 * @param address that of a new store in the account; its setting {@link #UID} identifies the account
 * @param tokens  in memory only; they change if a request needs a refresh
 */
public record Grant(Provider provider, Profile profile, StoreAddress address, StoreSecrets tokens) {
    public static final String UID = "Uid";

    /** The secrets to save. */
    public Map<String, String> secrets() {
        return tokens.read(address.id());
    }
}
