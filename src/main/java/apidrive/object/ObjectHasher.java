package apidrive.object;

import java.security.MessageDigest;

import apidrive.common.tree.ObjectDigests;
import apidrive.common.wire.Digest;

/** Computes the SHA-1, SHA-256 and SHA-512 of an object in one pass. */
public final class ObjectHasher {
    private final MessageDigest sha1;
    private final MessageDigest sha256;
    private final MessageDigest sha512;
    private long bytes;

    public ObjectHasher() {
        this(Digest.begin("SHA-1"), Digest.begin("SHA-256"), Digest.begin("SHA-512"), 0);
    }

    private ObjectHasher(MessageDigest sha1, MessageDigest sha256, MessageDigest sha512, long bytes) {
        this.sha1 = sha1;
        this.sha256 = sha256;
        this.sha512 = sha512;
        this.bytes = bytes;
    }

    public void update(byte[] data) {
        sha1.update(data);
        sha256.update(data);
        sha512.update(data);
        bytes += data.length;
    }

    /** Returns the number of bytes so far. */
    public long bytes() {
        return bytes;
    }

    /** Returns an independent copy of the current state. */
    public ObjectHasher copy() {
        try {
            return new ObjectHasher((MessageDigest) sha1.clone(), (MessageDigest) sha256.clone(),
                    (MessageDigest) sha512.clone(), bytes);
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("Java cannot copy its digests", e);
        }
    }

    /** Returns the digests of all bytes. The hasher must not be used afterwards. */
    public ObjectDigests digests() {
        return ObjectDigests.of(sha1.digest(), sha256.digest(), sha512.digest());
    }
}
