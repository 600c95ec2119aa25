package apidrive.piece.cloud;

import apidrive.piece.ByteStore;

/** A store in an account with a {@link Provider}. */
interface AccountStore extends ByteStore {
    /** Asks the provider whose account this is. Throws STORE_UNAVAILABLE. */
    Profile profile();
}
