package apidrive.object.write;

import java.util.List;
import java.util.Optional;

import apidrive.wire.Digest;

/**
 * Conditions on the bytes of an object that a client stores.
 *
 * @param expected SHA-256 of the bytes; empty for any bytes
 * @param sha1     SHA-1 of the bytes, in lower-case hexadecimal digits; empty for any bytes
 * @param sha512   SHA-512 of the bytes, in the same form
 * @param onlyNew  whether the object is refused if the network has these bytes already
 * @param noneMatch      SHA-256s: if the network has an object with one of them already, the new object is refused
 */
public record StorePreconditions(Optional<Digest> expected, Optional<String> sha1, Optional<String> sha512,
        boolean onlyNew, List<Digest> noneMatch) {
    public static final StorePreconditions NONE = new StorePreconditions(Optional.empty(), Optional.empty(),
            Optional.empty(), false, List.of());

    /** Requires this SHA-256; empty for any bytes. */
    public static StorePreconditions ofSha256(Optional<Digest> sha256) {
        return new StorePreconditions(sha256, Optional.empty(), Optional.empty(), false, List.of());
    }

    /** Requires this SHA-1, in lower-case hexadecimal digits. */
    public static StorePreconditions ofSha1(String hex) {
        return new StorePreconditions(Optional.empty(), Optional.of(hex), Optional.empty(), false, List.of());
    }

    /** Requires this SHA-512, in lower-case hexadecimal digits. */
    public static StorePreconditions ofSha512(String hex) {
        return new StorePreconditions(Optional.empty(), Optional.empty(), Optional.of(hex), false, List.of());
    }
}
