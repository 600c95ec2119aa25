package apidrive.client.crypto;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.wire.Digest;
import apidrive.common.wire.EncryptedForm;

/**
 * The key pair of a person, and the envelopes that it makes and opens. The envelope of a space key needs the private
 * key of its sender. With an ephemeral key instead, a server could hand out a space key of its own choice.
 */
final class AccountKey {
    private static final byte[] VERSION = {1};
    private static final int SALT_END = VERSION.length + Sealer.SALT_BYTES;
    private static final int SENDER_END = SALT_END + EncryptedForm.PUBLIC_KEY_BYTES;
    private static final int FINGERPRINT_DIGITS = 40;

    private final byte[] privateKey;
    private final byte[] publicKey;

    AccountKey(byte[] privateKey, byte[] publicKey) {
        this.privateKey = privateKey.clone();
        this.publicKey = publicKey.clone();
    }

    static AccountKey generate() {
        Curve.Pair pair = Curve.generate();
        return new AccountKey(pair.privateKey(), pair.publicKey());
    }

    /** Opens the envelope of a private key; empty if the secret is wrong, or the public key was replaced. */
    static Optional<AccountKey> open(byte[] publicKey, byte[] envelope, UnlockSecret secret) {
        return salt(envelope).flatMap(salt -> secret.sealer(salt).open(publicKey, from(SALT_END, envelope)))
                .map(privateKey -> new AccountKey(privateKey, publicKey));
    }

    /** What people compare to be sure whose public key they have: ten groups of four hexadecimal digits. */
    static String fingerprint(byte[] publicKey) {
        return Digest.of(publicKey).toString().substring(0, FINGERPRINT_DIGITS).replaceAll(".{4}", "$0 ").strip();
    }

    /** The public key that made the envelope of a space key, if the envelope opens. */
    static byte[] sender(byte[] envelope) {
        return Arrays.copyOfRange(Arrays.copyOf(envelope, SENDER_END), SALT_END, SENDER_END);
    }

    byte[] publicKey() {
        return publicKey.clone();
    }

    /** Returns an envelope with the private key. {@code salt} is 32 random bytes. */
    byte[] wrap(UnlockSecret secret, byte[] salt) {
        return Bytes.join(VERSION, salt, secret.sealer(salt).seal(publicKey, privateKey));
    }

    /** Returns an envelope with the key of a space for a public key. {@code salt} is 32 random bytes. */
    byte[] wrap(SpaceKey key, String space, byte[] recipient, byte[] salt) {
        Sealer sealer = sealer(recipient, salt)
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, "the public key is not valid"));
        return Bytes.join(VERSION, salt, publicKey, sealer.seal(context(publicKey, recipient, space), key.secret()));
    }

    /** Opens the envelope of a space key; empty if it is for another person or space, or was changed. */
    Optional<SpaceKey> unwrap(String space, byte[] envelope) {
        byte[] sender = sender(envelope);
        return salt(envelope).flatMap(salt -> sealer(sender, salt))
                .flatMap(sealer -> sealer.open(context(sender, publicKey, space), from(SENDER_END, envelope)))
                .filter(secret -> secret.length == Sealer.KEY_BYTES).map(SpaceKey::new);
    }

    private Optional<Sealer> sealer(byte[] otherPublicKey, byte[] salt) {
        return Curve.agree(privateKey, otherPublicKey).map(shared -> new Sealer(shared, salt, "space key"));
    }

    private static byte[] context(byte[] sender, byte[] recipient, String space) {
        return Bytes.join(sender, recipient, space.getBytes(UTF_8));
    }

    private static Optional<byte[]> salt(byte[] envelope) {
        return envelope.length > SALT_END && envelope[0] == VERSION[0]
                ? Optional.of(Arrays.copyOfRange(envelope, VERSION.length, SALT_END)) : Optional.empty();
    }

    private static byte[] from(int start, byte[] bytes) {
        return Arrays.copyOfRange(bytes, Math.min(start, bytes.length), bytes.length);
    }
}
