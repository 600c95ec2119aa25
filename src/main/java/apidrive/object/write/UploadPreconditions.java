package apidrive.object.write;

import java.util.List;
import java.util.Optional;

import apidrive.common.wire.Digest;

/**
 * Conditions on the bytes of an object that a client stores.
 *
 * @param expected  the required SHA-256, if any
 * @param sha1      the required SHA-1, if any, in lower-case hexadecimal; only public bytes have one
 * @param sha512    the required SHA-512, in the same form; only public bytes have one
 * @param onlyNew   whether to refuse the object if the network already has these bytes
 * @param noneMatch the object is refused if the network already has one with any of these SHA-256s
 */
public record UploadPreconditions(Optional<Digest> expected, Optional<String> sha1, Optional<String> sha512,
        boolean onlyNew, List<Digest> noneMatch) {
    public static final UploadPreconditions NONE = new UploadPreconditions(Optional.empty(), Optional.empty(),
            Optional.empty(), false, List.of());

    /** Requires this SHA-256, if present. */
    public static UploadPreconditions ofSha256(Optional<Digest> sha256) {
        return new UploadPreconditions(sha256, Optional.empty(), Optional.empty(), false, List.of());
    }

    /** Requires this SHA-1, in lower-case hexadecimal digits. */
    public static UploadPreconditions ofSha1(String hex) {
        return new UploadPreconditions(Optional.empty(), Optional.of(hex), Optional.empty(), false, List.of());
    }

    /** Requires this SHA-512, in lower-case hexadecimal digits. */
    public static UploadPreconditions ofSha512(String hex) {
        return new UploadPreconditions(Optional.empty(), Optional.empty(), Optional.of(hex), false, List.of());
    }
}
