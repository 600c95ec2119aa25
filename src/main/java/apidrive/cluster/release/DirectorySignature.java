package apidrive.cluster.release;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.membership.member.Packer;
import apidrive.cluster.membership.member.Unpacker;
import apidrive.common.wire.NodeId;

/**
 * The proof that a directory, in one epoch, has decided what a message says: the public key, the epoch, and an Ed25519
 * signature (RFC 8032) of the purpose, the epoch and the message. Immutable.
 */
public final class DirectorySignature {
    /** Bytes of {@link #encoded}. */
    public static final int BYTES = NodeKey.PUBLIC_BYTES + Long.BYTES + NodeKey.SIGNATURE_BYTES;

    /** The kind of a message. It is signed too, so that no message is valid as one of another kind. */
    public enum Purpose {
        RELEASE, PIECE_DELETION, BLOCK, LEASE_REMOVAL, MEMBER_COMMAND
    }

    private final byte[] publicKey;
    private final long epoch;
    private final byte[] signature;

    private DirectorySignature(byte[] publicKey, long epoch, byte[] signature) {
        this.publicKey = publicKey;
        this.epoch = epoch;
        this.signature = signature;
    }

    public static DirectorySignature sign(DirectorySigner signer, Purpose purpose, byte[] message) {
        return new DirectorySignature(signer.key().publicKey(), signer.epoch(),
                signer.key().sign(signedBytes(purpose, signer.epoch(), message)));
    }

    /** Reads {@link #encoded}, without verifying it. Throws MALFORMED if the length is wrong. */
    public static DirectorySignature decode(byte[] encoded) {
        Unpacker in = Unpacker.bounded(encoded, BYTES);
        return new DirectorySignature(in.getRaw(NodeKey.PUBLIC_BYTES), in.get64(), in.getRaw(NodeKey.SIGNATURE_BYTES));
    }

    public byte[] encoded() {
        return new Packer(BYTES).putRaw(publicKey).put64(epoch).putRaw(signature).toBytes();
    }

    /** The id of the directory: the hash of the public key. */
    public NodeId directory() {
        return NodeId.of(publicKey);
    }

    public long epoch() {
        return epoch;
    }

    /** Throws FORBIDDEN unless {@link #directory} has signed this message in {@link #epoch}. */
    public void verify(Purpose purpose, byte[] message) {
        if (epoch < 1 || !NodeKey.verify(publicKey, signedBytes(purpose, epoch, message), signature)) {
            throw FORBIDDEN.because("the signature of the directory is not valid");
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DirectorySignature that && Arrays.equals(encoded(), that.encoded());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(signature);
    }

    private static byte[] signedBytes(Purpose purpose, long epoch, byte[] message) {
        return new Packer().putBytes(("apidrive directory " + purpose).getBytes(US_ASCII)).put64(epoch).putRaw(message)
                .toBytes();
    }
}
