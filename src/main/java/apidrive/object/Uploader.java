package apidrive.object;

import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;

/**
 * The client that stored an object without a path, and may delete it.
 *
 * @param subject identifies the client's account or secret; other clients cannot guess it
 */
public record Uploader(String subject) {
    /** A hash of root and subject, which nodes store and send. It allows deleting only this object. */
    public String proof(ChunkId root) {
        return Digest.ofText(root + " " + subject).toString();
    }

    /** Another hash of root and subject, which all replicas of the root store. It allows only changing the label. */
    public String labelProof(ChunkId root) {
        return Digest.ofText("label " + root + " " + subject).toString();
    }
}
