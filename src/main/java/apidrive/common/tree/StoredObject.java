package apidrive.common.tree;

import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;

/**
 * The root, size, digests and label of a stored object.
 *
 * @param root SHA-256 of its root chunk, from which its id is derived
 */
public record StoredObject(Digest root, long size, ObjectDigests digests, Label label) {
    /** The id with which clients request the object. */
    public ChunkId id() {
        return ChunkId.of(root);
    }
}
