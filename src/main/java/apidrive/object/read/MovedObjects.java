package apidrive.object.read;

import java.util.Optional;

import apidrive.common.wire.Digest;

/** Finds encrypted objects whose bytes have moved from chunks to other stores. */
@FunctionalInterface
public interface MovedObjects {
    MovedObjects NONE = root -> Optional.empty();

    /** Returns the encrypted bytes; empty if the object is still in chunks. */
    Optional<StoredBytes> open(Digest root);
}
