package apidrive.object;

import java.util.HexFormat;
import java.util.stream.Stream;

import apidrive.common.tree.ObjectDigests;
import apidrive.common.wire.Digest;
import apidrive.common.wire.MultiHasher;

/** Computes the hashes that are kept: SHA-1, SHA-256 and SHA-512 of public bytes, MD5 and SHA-256 of private ones. */
public final class ObjectHasher {
    private final MultiHasher hasher;
    private final boolean isPrivate;

    /** A hasher for public bytes. */
    public ObjectHasher() {
        this(new MultiHasher(), false);
        Stream.of("SHA-1", "SHA-256", "SHA-512").map(Digest::begin).forEach(hasher::add);
    }

    private ObjectHasher(MultiHasher hasher, boolean isPrivate) {
        this.hasher = hasher;
        this.isPrivate = isPrivate;
    }

    /**
     * Returns a hasher for the plain bytes of a private file. It sees all bytes that {@code shared} gets. If the
     * protocol has added SHA-1 to that, the SHA-1 is kept too.
     */
    public static ObjectHasher ofPrivate(MultiHasher shared) {
        Stream.of("MD5", "SHA-256").map(Digest::begin).forEach(shared::add);
        return new ObjectHasher(shared, true);
    }

    public void update(byte[] data) {
        hasher.update(data, 0, data.length);
    }

    /** Returns the number of bytes so far. */
    public long bytes() {
        return hasher.bytes();
    }

    /** Returns an independent copy of the current state. */
    public ObjectHasher copy() {
        return new ObjectHasher(hasher.copy(), isPrivate);
    }

    /** Returns the digests of all bytes. No bytes may follow. */
    public ObjectDigests digests() {
        return isPrivate ? ObjectDigests.ofPrivate(hasher.digestIfAdded("SHA-1"), hasher.digest("SHA-256"))
                : ObjectDigests.of(hasher.digest("SHA-1"), hasher.digest("SHA-256"), hasher.digest("SHA-512"));
    }

    /** Returns the MD5 of private bytes in lower-case hexadecimal digits. No bytes may follow. */
    public String md5() {
        return HexFormat.of().formatHex(hasher.digest("MD5"));
    }
}
