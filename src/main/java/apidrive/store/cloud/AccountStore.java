package apidrive.store.cloud;

import apidrive.store.ByteStore;

/** A store in an account with a {@link Provider}. */
interface AccountStore extends ByteStore {
    /** Asks the provider whose account this is. Throws STORE_UNAVAILABLE. */
    Profile profile();
}
