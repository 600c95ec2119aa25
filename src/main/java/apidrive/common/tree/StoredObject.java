package apidrive.common.tree;

import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;

/**
 * The root, size, digests and label of a stored object.
 *
 * @param root     SHA-256 of its root chunk, from which its id is derived
 * @param uploader a hash that stands for the client that may change the label; empty if there is none
 */
public record StoredObject(Digest root, long size, ObjectDigests digests, Label label, String uploader) {
    /** An object whose label no client may change. */
    public StoredObject(Digest root, long size, ObjectDigests digests, Label label) {
        this(root, size, digests, label, "");
    }

    public StoredObject withUploader(String hash) {
        return new StoredObject(root, size, digests, label, hash);
    }

    /**
     * A text that differs for different bytes, for entity tags: the SHA-256, or else the composite hash. Ciphertext
     * has neither, and gets its id.
     */
    public String tag() {
        return digests.sha256().or(digests::composite).orElseGet(() -> id().toString());
    }

    /** The id with which clients request the object. */
    public ChunkId id() {
        return ChunkId.of(root);
    }
}
