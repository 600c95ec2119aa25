package apidrive.common.config;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A secret key, and while that key is being replaced also the other one. Code signs and encrypts with {@link #current},
 * and accepts each of {@link #all}. The keys may change from one call to the next. Thread-safe.
 */
@FunctionalInterface
public interface KeyRing {
    /** Returns at least one key; the first is the current one. */
    List<byte[]> all();

    /** Returns a ring that always has only this key. */
    static KeyRing of(byte[] key) {
        return () -> List.of(key);
    }

    default byte[] current() {
        return all().get(0);
    }

    /** Returns a ring with one derived key for each key of this ring. */
    default KeyRing map(UnaryOperator<byte[]> derivation) {
        return () -> all().stream().map(derivation).toList();
    }
}
