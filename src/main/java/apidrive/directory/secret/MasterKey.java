package apidrive.directory.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.text.ParseException;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;

import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;

/** A key that is not in the database. It encrypts secrets that must stay readable, and signs JWTs. Thread-safe. */
public final class MasterKey {
    private static final int MIN_LENGTH = 16;
    private static final String ENCRYPTION = "stored secrets";

    private final String key;

    public MasterKey(byte[] key) {
        this.key = HexFormat.of().formatHex(key);
    }

    /** Reads the key from a file. If there is none, creates it with a random key, readable by its owner only. */
    public static MasterKey load(Path file) throws IOException {
        if (!Files.exists(file)) {
            Path folder = Files.createDirectories(file.toAbsolutePath().getParent());
            Path draft = Files.createTempFile(folder, "master", ".tmp");
            try {
                Files.writeString(draft, Secret.random() + "\n", StandardOpenOption.WRITE, StandardOpenOption.SYNC);
                Files.createLink(file, draft);  // unlike a rename, this never replaces a key
            } catch (FileAlreadyExistsException e) {
                return read(file);  // another process created it meanwhile
            } finally {
                Files.delete(draft);
            }
        }
        return read(file);
    }

    /** Returns a signer whose tokens are valid for this purpose only. */
    public JwtSigner signer(String purpose, InstantSource clock) {
        return new JwtSigner(derive(purpose), clock);
    }

    /** Encrypts with AES-256-GCM; returns a JWE in compact form (RFC 7516). */
    public String encrypt(String text) {
        JWEObject jwe = new JWEObject(new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM), new Payload(text));
        try {
            jwe.encrypt(new DirectEncrypter(derive(ENCRYPTION)));
        } catch (JOSEException e) {
            throw new IllegalStateException("Java lacks AES-256-GCM", e);
        }
        return jwe.serialize();
    }

    /** Returns the text; empty if it was encrypted with another key. */
    public Optional<String> decrypt(String encrypted) {
        try {
            JWEObject jwe = JWEObject.parse(encrypted);
            jwe.decrypt(new DirectDecrypter(derive(ENCRYPTION)));
            return Optional.of(jwe.getPayload().toString());
        } catch (ParseException | JOSEException e) {
            return Optional.empty();
        }
    }

    private static MasterKey read(Path file) throws IOException {
        String key = Files.readString(file).strip();
        if (key.length() < MIN_LENGTH) {
            throw new IOException(file + " has fewer than " + MIN_LENGTH + " characters");
        }
        return new MasterKey(key.getBytes(UTF_8));
    }

    private byte[] derive(String purpose) {
        return Secret.sha256(purpose + ":" + key);
    }
}
