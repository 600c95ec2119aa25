package apidrive.directory.base.secret;

import java.text.ParseException;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;

import apidrive.common.config.KeyRing;
import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;

/** A key that is not in the database. It encrypts secrets that must stay readable, and signs JWTs. Thread-safe. */
public final class MasterKey implements Seal {
    private static final String ENCRYPTION = "stored secrets";
    /** Characters. A longer header could contain a certificate that fills the heap before it is authenticated. */
    private static final int MAX_HEADER_LENGTH = 256;

    private final KeyRing ring;

    public MasterKey(KeyRing ring) {
        this.ring = ring;
    }

    public MasterKey(byte[] key) {
        this(KeyRing.of(key));
    }

    /** The keys as their file has them. */
    public KeyRing ring() {
        return ring;
    }

    /** Returns keys of 32 bytes for this purpose only: the current one, and those that are still accepted. */
    public KeyRing keys(String purpose) {
        return ring.map(key -> Secret.sha256(purpose + ":" + HexFormat.of().formatHex(key)));
    }

    /** Returns a signer whose tokens are valid for this purpose only. */
    public JwtSigner signer(String purpose, InstantSource clock) {
        return new JwtSigner(keys(purpose), clock);
    }

    /** Encrypts with AES-256-GCM; returns a JWE in compact form (RFC 7516). */
    @Override
    public String encrypt(String text) {
        byte[] key = keys(ENCRYPTION).current();
        JWEObject jwe = new JWEObject(header(key), new Payload(text));
        try {
            jwe.encrypt(new DirectEncrypter(key));
        } catch (JOSEException e) {
            throw new IllegalStateException("Java lacks AES-256-GCM", e);
        }
        return jwe.serialize();
    }

    /** Returns the text with which all results of {@link #encrypt} begin until the current key changes. */
    public String currentPrefix() {
        return header(keys(ENCRYPTION).current()).toBase64URL() + ".";
    }

    /** Returns the text; empty if it was encrypted with a key that is not accepted. */
    @Override
    public Optional<String> decrypt(String encrypted) {
        return keys(ENCRYPTION).all().stream().flatMap(key -> decrypt(encrypted, key).stream()).findFirst();
    }

    /** Whether {@code proof} is {@code claim}, {@linkplain #encrypt encrypted} by a holder of an accepted key. */
    public boolean proves(String proof, String claim) {
        return decrypt(proof).equals(Optional.of(claim));
    }

    private static JWEHeader header(byte[] key) {
        return new JWEHeader.Builder(JWEAlgorithm.DIR, EncryptionMethod.A256GCM)
                .keyID(KeyRing.of(key).fingerprints().get(0)).build();
    }

    private static Optional<String> decrypt(String encrypted, byte[] key) {
        if (encrypted.indexOf('.') > MAX_HEADER_LENGTH) {
            return Optional.empty();
        }
        try {
            JWEObject jwe = JWEObject.parse(encrypted);
            jwe.decrypt(new DirectDecrypter(key));
            return Optional.of(jwe.getPayload().toString());
        } catch (ParseException | JOSEException | RuntimeException _) {  // some malformed texts throw unchecked
            return Optional.empty();
        }
    }
}
