package apidrive.common.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import apidrive.common.config.TlsFiles;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;

/** Reads a certificate chain and its key in PEM format (RFC 7468). The key is in PKCS #8, PKCS #1 or SEC 1. */
public final class PemFiles {
    private static final String PKCS8 = "PRIVATE KEY";
    private static final Map<String, String> SIGNATURES = Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");

    private PemFiles() {
    }

    /** Throws {@link IOException} with a message for the operator, which names the file and what is wrong with it. */
    public static ServerCertificate read(TlsFiles files) throws IOException {
        List<X509Certificate> chain = readChain(files.certificate());
        PublicKey publicKey = chain.get(0).getPublicKey();
        PemObject block = readKey(files.key());
        try {
            PrivateKey key = ServerCertificate.parseKey(pkcs8(block, publicKey), chain);
            requireMatch(key, publicKey);
            return new ServerCertificate(key, chain);
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw new IOException("the key in " + files.key() + " does not belong to the first certificate in "
                    + files.certificate(), e);
        }
    }

    private static List<X509Certificate> readChain(Path file) throws IOException {
        List<X509Certificate> chain = new ArrayList<>();
        try {
            for (PemObject block : readBlocks(file, "CERTIFICATE")) {
                chain.add(ServerCertificate.parseChain(block.getContent()).get(0));
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " contains a damaged certificate", e);
        }
        return List.copyOf(chain);
    }

    private static PemObject readKey(Path file) throws IOException {
        PemObject block = readBlocks(file, PKCS8).get(0);
        if (block.getType().startsWith("ENCRYPTED") || !block.getHeaders().isEmpty()) {  // headers name a cipher
            throw new IOException(file + " needs a passphrase; remove it with: openssl pkey -in FILE -out NEW_FILE");
        }
        return block;
    }

    /** Returns the blocks whose label ends with {@code type}; at least one. */
    private static List<PemObject> readBlocks(Path file, String type) throws IOException {
        List<PemObject> blocks = new ArrayList<>();
        try (PemReader reader = new PemReader(Files.newBufferedReader(file, ISO_8859_1))) {
            for (PemObject block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                if (block.getType().endsWith(type) && block.getContent().length > 0) {
                    blocks.add(block);
                }
            }
        } catch (NoSuchFileException e) {
            throw new IOException(file + " does not exist", e);
        } catch (AccessDeniedException e) {
            throw new IOException("the user " + System.getProperty("user.name") + " may not read " + file, e);
        } catch (IOException | IllegalStateException e) {
            throw new IOException(file + " is not a complete PEM file (" + e.getMessage() + ")", e);
        }
        if (blocks.isEmpty()) {
            throw new IOException(file + " has no line -----BEGIN " + type + "-----");
        }
        return blocks;
    }

    /** PKCS #8 is a key in one of the older formats together with its algorithm, which the public key names too. */
    private static byte[] pkcs8(PemObject block, PublicKey publicKey) throws IOException {
        return block.getType().equals(PKCS8) ? block.getContent()
                : new PrivateKeyInfo(SubjectPublicKeyInfo.getInstance(publicKey.getEncoded()).getAlgorithm(),
                        ASN1Primitive.fromByteArray(block.getContent())).getEncoded();
    }

    private static void requireMatch(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
        Signature test = Signature.getInstance(SIGNATURES.getOrDefault(key.getAlgorithm(), key.getAlgorithm()));
        test.initSign(key);
        test.update(publicKey.getEncoded());
        byte[] signature = test.sign();
        test.initVerify(publicKey);
        test.update(publicKey.getEncoded());
        if (!test.verify(signature)) {
            throw new GeneralSecurityException("the test signature is wrong");
        }
    }
}
