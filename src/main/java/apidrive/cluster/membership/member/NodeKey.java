package apidrive.cluster.membership.member;

import java.security.SecureRandom;
import java.util.Arrays;

import apidrive.common.wire.NodeId;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;

/**
 * A node's Ed25519 key pair (RFC 8032). It is created at the first start and never leaves the node. Thread-safe.
 *
 * <p>Uses Bouncy Castle, which verifies several times as fast as the JDK: a node that joins a network of a million
 * nodes verifies a million signatures.
 */
public final class NodeKey {
    /** Bytes of a raw public key. */
    public static final int PUBLIC_BYTES = 32;
    /** Bytes of a signature. */
    public static final int SIGNATURE_BYTES = 64;
    /** Bytes of {@link #encoded()}. */
    public static final int ENCODED_BYTES = 64;

    private final Ed25519PrivateKeyParameters secret;
    private final byte[] publicKey;
    private final NodeId id;

    private NodeKey(Ed25519PrivateKeyParameters secret) {
        this.secret = secret;
        this.publicKey = secret.generatePublicKey().getEncoded();
        this.id = NodeId.of(publicKey);
    }

    /** Generates a key pair; the secret is 32 bytes from {@code random}. */
    public static NodeKey generate(SecureRandom random) {
        return new NodeKey(new Ed25519PrivateKeyParameters(random));
    }

    /** Parses {@link #encoded()}; throws IllegalArgumentException if the secret and public keys do not match. */
    public static NodeKey ofEncoded(byte[] encoded) {
        if (encoded.length != ENCODED_BYTES) {
            throw new IllegalArgumentException("a node key has 64 bytes, not " + encoded.length);
        }
        NodeKey key = new NodeKey(new Ed25519PrivateKeyParameters(encoded, 0));
        if (!Arrays.equals(key.encoded(), encoded)) {
            throw new IllegalArgumentException("the secret and the public half of the node key do not match");
        }
        return key;
    }

    /** Whether the signature is valid for this message and public key; false for malformed input. */
    public static boolean verify(byte[] publicKey, byte[] message, byte[] signature) {
        try {
            Ed25519Signer verifier = new Ed25519Signer();
            verifier.init(false, new Ed25519PublicKeyParameters(publicKey));
            verifier.update(message, 0, message.length);
            return verifier.verifySignature(signature);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    public NodeId id() {
        return id;
    }

    /** The raw public key, 32 bytes, a copy. */
    public byte[] publicKey() {
        return publicKey.clone();
    }

    /** The seed and the raw public key (64 bytes), for {@link #ofEncoded}. Must be kept secret. */
    public byte[] encoded() {
        byte[] encoded = Arrays.copyOf(secret.getEncoded(), ENCODED_BYTES);
        System.arraycopy(publicKey, 0, encoded, Ed25519PrivateKeyParameters.KEY_SIZE, PUBLIC_BYTES);
        return encoded;
    }

    /** The signature of {@code message}, 64 bytes; the same each time. */
    public byte[] sign(byte[] message) {
        Ed25519Signer signer = new Ed25519Signer();
        signer.init(true, secret);
        signer.update(message, 0, message.length);
        return signer.generateSignature();
    }

    /** Omits the key, which must never be logged. */
    @Override
    public String toString() {
        return "NodeKey[" + id + "]";
    }
}
