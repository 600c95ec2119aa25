package apidrive.common.config;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;

import apidrive.common.wire.Digest;

/**
 * A secret key, and while that key is being replaced also the other one. Code signs and encrypts with
 * {@link #current}, and accepts each of {@link #all}. The keys may change from one call to the next. Thread-safe.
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

    /** Returns a short name for each key, which does not reveal it. */
    default List<String> fingerprints() {
        return all().stream().map(key -> {
            MessageDigest digest = Digest.begin("SHA-256");
            digest.update("apidrive key fingerprint:".getBytes(StandardCharsets.US_ASCII));
            return HexFormat.of().formatHex(digest.digest(key), 0, Long.BYTES);
        }).toList();
    }

    /** Returns a ring with one derived key for each key of this ring. */
    default KeyRing map(UnaryOperator<byte[]> derivation) {
        return () -> all().stream().map(derivation).toList();
    }
}
