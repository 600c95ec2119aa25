package apidrive.api.s3.request;

import java.util.Optional;
import java.util.function.Function;

import apidrive.directory.base.identity.Identity;
import apidrive.directory.people.credential.AccessKeys;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/** Saves reading and decrypting an access key for each request; see {@link Identity#isReusable}. Thread-safe. */
public final class RecentKeys {
    private static final long MAX_BYTES = 5 << 20;  // about 10,000 keys

    private final Function<String, Optional<AccessKeys.Key>> source;
    private final Cache<String, AccessKeys.Key> keys = Caffeine.newBuilder().maximumWeight(MAX_BYTES)
            .weigher((String id, AccessKeys.Key key) -> key.identity().cachedBytes())
            .expireAfterWrite(Identity.REUSE).executor(Runnable::run).build();

    /** {@code source} finds an access key by its id. */
    public RecentKeys(Function<String, Optional<AccessKeys.Key>> source) {
        this.source = source;
    }

    /** Whether a request lists or uses objects. It then has no effect and reveals nothing without a path's lookup. */
    public static boolean appliesTo(RequestHead head) {
        return !head.bucket().isEmpty() && (!head.key().isEmpty() || head.method().equals("GET"))
                && head.parameters().keySet().stream().noneMatch(Operation.SUBRESOURCES::contains);
    }

    /** Returns the key with this id, which may have been revoked within {@link Identity#REUSE}. */
    public Optional<AccessKeys.Key> find(String id) {
        return Optional.ofNullable(keys.getIfPresent(id)).or(() -> {  // waits outside the locks of the cache
            Optional<AccessKeys.Key> found = source.apply(id);
            found.filter(key -> key.identity().isReusable()).ifPresent(key -> keys.put(id, key));
            return found;
        });
    }

    /** Makes the next request of this client read its key again. */
    public void forget(Identity client) {
        keys.asMap().values().removeIf(key -> key.identity().equals(client));
    }
}
