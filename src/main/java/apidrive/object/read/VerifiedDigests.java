package apidrive.object.read;

import apidrive.common.wire.ChunkId;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/** Remembers which objects were verified against which hash. Thread-safe. */
final class VerifiedDigests {
    private static final long MAX_ENTRIES = 65_536;  // a few MiB of heap; a forgotten object is hashed again

    private record Key(ChunkId root, String hash) {
    }

    private final Cache<Key, Boolean> verified = Caffeine.newBuilder().maximumSize(MAX_ENTRIES)
            .executor(Runnable::run).build();

    /** Returns a view that verifies the hash on a full read, or the object itself if it is already verified. */
    OpenObject withVerification(OpenObject object, String hash) {
        Key key = new Key(object.object().id(), hash);
        return verified.getIfPresent(key) != null ? object
                : object.withVerification(hash, () -> verified.put(key, Boolean.TRUE));
    }
}
