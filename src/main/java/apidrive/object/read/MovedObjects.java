package apidrive.object.read;

import java.util.Optional;

import apidrive.common.wire.Digest;

/** Finds encrypted objects whose bytes are not in chunks: they have moved to other stores, or are inline. */
@FunctionalInterface
public interface MovedObjects {
    MovedObjects NONE = _ -> Optional.empty();

    /** Returns the encrypted bytes; empty if the object is in chunks. */
    Optional<StoredBytes> open(Digest root);
}
