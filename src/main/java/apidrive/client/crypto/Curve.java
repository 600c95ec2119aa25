package apidrive.client.crypto;

import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.InvalidKeySpecException;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.KeyAgreement;

import apidrive.common.wire.EncryptedForm;

/** Key agreement on P-256, the curve that all browsers have. Keys are bytes as in SEC 1 §2.3. */
final class Curve {
    private static final ECGenParameterSpec P256 = new ECGenParameterSpec("secp256r1");
    private static final int NUMBER_BYTES = 32;
    private static final byte UNCOMPRESSED = 4;

    record Pair(byte[] privateKey, byte[] publicKey) {
    }

    private Curve() {
    }

    static Pair generate() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(P256);
            KeyPair pair = generator.generateKeyPair();
            ECPoint point = ((ECPublicKey) pair.getPublic()).getW();
            return new Pair(bytes(((ECPrivateKey) pair.getPrivate()).getS()),
                    Bytes.join(new byte[] {UNCOMPRESSED}, bytes(point.getAffineX()), bytes(point.getAffineY())));
        } catch (GeneralSecurityException e) {
            throw Sealer.unsupported(e);
        }
    }

    /** Returns the shared secret of ECDH; empty if the public key is not a point of the curve. */
    static Optional<byte[]> agree(byte[] privateKey, byte[] publicKey) {
        if (publicKey.length != EncryptedForm.PUBLIC_KEY_BYTES || publicKey[0] != UNCOMPRESSED) {
            return Optional.empty();
        }
        ECPoint point = new ECPoint(new BigInteger(1, publicKey, 1, NUMBER_BYTES),
                new BigInteger(1, publicKey, 1 + NUMBER_BYTES, NUMBER_BYTES));
        try {
            AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
            parameters.init(P256);
            ECParameterSpec curve = parameters.getParameterSpec(ECParameterSpec.class);
            KeyFactory keys = KeyFactory.getInstance("EC");
            KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
            agreement.init(keys.generatePrivate(new ECPrivateKeySpec(new BigInteger(1, privateKey), curve)));
            agreement.doPhase(keys.generatePublic(new ECPublicKeySpec(point, curve)), true);
            return Optional.of(agreement.generateSecret());
        } catch (InvalidKeyException | InvalidKeySpecException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw Sealer.unsupported(e);
        }
    }

    private static byte[] bytes(BigInteger number) {
        return HexFormat.of().parseHex("%064x".formatted(number));
    }
}
