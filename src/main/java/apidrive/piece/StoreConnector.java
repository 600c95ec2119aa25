package apidrive.piece;

import apidrive.directory.features.store.StoreAddress;

/** Gives access to the stores of one or more kinds. Thread-safe. */
@FunctionalInterface
public interface StoreConnector {
    /** Returns a handle without contacting the store. This is cheap, and the handle need not be closed. */
    ByteStore open(StoreAddress address);
}
